// The only part of the recorder that every page loads.
export const databaseName = 'recordings';

/** Whether this browser can hold recordings. It does not create the database. */
export async function hasRecorded(): Promise<boolean> {
  try {
    return !indexedDB.databases || (await indexedDB.databases()).some(each => each.name === databaseName);
  } catch {
    return false; // the browser denies this page all storage
  }
}
