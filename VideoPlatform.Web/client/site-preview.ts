// Shows the site's name and accent colour as they are typed. An empty field has its default, which is its placeholder.

function typed(name: string): string {
  const field = document.querySelector(`.site-settings [name=${name}]`) as HTMLInputElement;
  return field.value.trim() || field.placeholder;
}

function show(): void {
  const preview = document.querySelector('.site-preview') as HTMLElement;
  const digits = /^#?([\da-f]{6})$/i.exec(typed('accent'))?.[1];
  preview.querySelector('strong')?.replaceChildren(typed('name'));
  if (digits) preview.style.color = `#${digits}`;
}

document.addEventListener('input', show);
addEventListener('refreshed', show);
show();

export {};
