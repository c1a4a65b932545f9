// On a phone, the watch page shows one of its course, chapters and transcript at a time. The style sheet hides the others.
document.addEventListener('click', ({ target }) => {
  const chosen = (target as Element).closest('.beside-tabs button');
  for (const button of chosen?.parentElement?.children ?? []) button.ariaPressed = `${button === chosen}`;
});
