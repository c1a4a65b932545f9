// A finished upload gets its thumbnail, and is selected for "Add to playlist".
const boxOf = (row: Element) => row.querySelector('[name=ids]') as HTMLInputElement;

export function select(row: Element, videoId: string): void {
  Object.assign(boxOf(row), { value: videoId, disabled: false, checked: true, defaultChecked: true });
}

export function deselect(row: Element): void {
  Object.assign(boxOf(row), { disabled: true, checked: false, defaultChecked: false });
}

/** A video without a poster keeps the icon. */
export function showPoster(row: Element, videoId: string): void {
  const poster = Object.assign(new Image(), { alt: '', src: `/web/videos/${videoId}/poster/0` });
  poster.onload = () => row.querySelector('.thumb')?.replaceChildren(poster);
}

// The form is reset once it is accepted. Only the uploads that ended meanwhile stay selected.
document.getElementById('uploaded')?.addEventListener('submit', () => {
  for (const row of document.querySelectorAll('.upload')) boxOf(row).defaultChecked = false;
});
