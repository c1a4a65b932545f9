// Posts a form. If one of its changed fields was also changed elsewhere, the visitor chooses a value, and the form is sent again.
import { post } from '../post.js';

type Side = { value: string; text: string };
type FieldConflict = { name: string; wasName: string; label: string; mine: Side; theirs: Side };

/** The server knows a playlist only by its id, but the form has its title. */
function nameOptions({ name, mine, theirs }: FieldConflict, form?: HTMLFormElement): void {
  const field = form?.elements.namedItem(name);
  if (!(field instanceof HTMLSelectElement)) return;
  for (const side of [mine, theirs]) side.text = [...field.options].find(option => option.value === side.value)?.text ?? side.text;
}

/** Like post(). Afterwards the data has the values that the visitor chose. */
export async function save(action: string, data: FormData, form?: HTMLFormElement): ReturnType<typeof post> {
  try {
    return await post(action, data);
  } catch (failure) {
    const { conflicts } = failure as { conflicts?: FieldConflict[] };
    for (const conflict of conflicts ?? []) nameOptions(conflict, form);
    const keepsMine = conflicts && (await (await import('./conflicts.ts')).choose(conflicts));
    if (!keepsMine) throw failure;
    for (const [index, { name, wasName, theirs }] of conflicts.entries()) {
      data.set(wasName, theirs.value);
      if (!keepsMine[index]) data.set(name, theirs.value);
    }
    return save(action, data, form);
  }
}
