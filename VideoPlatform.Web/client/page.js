/** The page of a share link adds its secret. */
export const pageHeaders = new Headers({ Accept: 'text/html' });

/** Fetches a page of this site. Returns undefined if there is no answer, or another page came instead, such as the one to sign in. */
export async function pageAt(address) {
  const response = await fetch(address, { headers: pageHeaders }).catch(() => undefined);
  if (response?.ok && !response.redirected) return new DOMParser().parseFromString(await response.text(), 'text/html');
}
