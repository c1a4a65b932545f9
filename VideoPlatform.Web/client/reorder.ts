// Dragging in a playlist. A drop fills in the row's position and submits it, as the keyboard does.
let dragged: HTMLElement | undefined;

const rows = () => [...document.querySelectorAll<HTMLElement>('.order > li')];
const rowOf = ({ target }: Event) => rows().find(row => row.contains(target as Node));

/** Shows on which side of a row the dragged one would land. */
function mark(target?: HTMLElement): void {
  const all = rows();
  for (const row of all) delete row.dataset.drop;
  if (dragged && target && target !== dragged) target.dataset.drop = all.indexOf(target) < all.indexOf(dragged) ? 'before' : 'after';
}

function hover(event: DragEvent): void {
  const target = dragged && rowOf(event);
  mark(target);
  if (target) event.preventDefault();
}

document.addEventListener('dragstart', event => {
  dragged = rowOf(event);
  if (!dragged || !event.dataTransfer) return;
  const { left, top } = dragged.getBoundingClientRect();
  event.dataTransfer.setData('text/plain', dragged.querySelector('.name')?.textContent ?? '');
  event.dataTransfer.setDragImage(dragged, event.clientX - left, event.clientY - top);
  event.dataTransfer.effectAllowed = 'move';
});
document.addEventListener('dragenter', hover);
document.addEventListener('dragover', hover);
document.addEventListener('drop', event => {
  const [target, place] = [rowOf(event), dragged?.querySelector<HTMLInputElement>('input[name=place]')];
  if (!target || !place) return;
  event.preventDefault();
  if (target === dragged) return;
  place.valueAsNumber = rows().indexOf(target) + 1;
  place.form?.requestSubmit();
});
document.addEventListener('dragend', () => {
  dragged = undefined;
  mark();
});
