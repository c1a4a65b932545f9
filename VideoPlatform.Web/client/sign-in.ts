// Browsers do not send an address's fragment, such as #t=90, so the page adds it to where the sign-in returns.
// A long one can be a link's secret, which must stay out of queries and logs.
const fragment = /^#[\w=:.,-]{1,20}$/.test(location.hash) ? location.hash : '';
const continued = (next: string) => (next === '' || next.includes('#') ? next : next + fragment);

for (const field of document.querySelectorAll<HTMLInputElement>('input[type=hidden][name=next]')) field.value = continued(field.value);
for (const link of document.querySelectorAll<HTMLAnchorElement>('a[href^="/"][href*="?next="]')) {
  link.search = `${new URLSearchParams({ next: continued(new URLSearchParams(link.search).get('next') ?? '') })}`;
}

export {};
