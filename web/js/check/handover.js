// Passes a file from a diagram's page to the history checker. It waits in the browser's database meanwhile.

/** @typedef {{ name: string, bytes: ArrayBuffer }} FileCopy */

const STORE = "files";

/** The key of the file in the database, and the key in the checker's fragment that announces it. */
export const DROPPED = "dropped";

/**
 * Runs one transaction on the store, and resolves to the result of its request once it has committed.
 * @param {(store: IDBObjectStore) => IDBRequest} request
 * @returns {Promise<any>}
 */
function transact(request) {
  return new Promise((resolve, reject) => {
    const opening = indexedDB.open("bivalent-handover");
    opening.onupgradeneeded = () => opening.result.createObjectStore(STORE);
    opening.onerror = () => reject(opening.error);
    opening.onsuccess = () => {
      const transaction = opening.result.transaction(STORE, "readwrite");
      const made = request(transaction.objectStore(STORE));
      transaction.oncomplete = () => resolve(made.result);
      transaction.onabort = () => reject(transaction.error);
      opening.result.close();
    };
  });
}

/**
 * Stores a file for the checker, and returns the fragment that makes the checker fetch it.
 * @param {File} file
 */
export async function handOver(file) {
  /** @param {File | FileCopy} value */
  const put = (value) => transact((store) => store.put(value, DROPPED));
  await put(file)
    // In a private window, WebKit's database refuses a file, but accepts its bytes.
    .catch(async () => put({ name: file.name, bytes: await file.arrayBuffer() }))
    // If the browser refuses both, the checker finds no file and asks for it again.
    .catch(() => {});
  return DROPPED;
}

/**
 * Removes the stored file from the database and returns it.
 * @returns {Promise<File | undefined>}
 */
export const takeOver = () =>
  transact((store) => {
    const request = store.get(DROPPED);
    store.delete(DROPPED);
    return request;
  }).then(
    (/** @type {File | FileCopy | undefined} */ stored) =>
      !stored || stored instanceof File ? stored : new File([stored.bytes], stored.name),
    () => undefined,
  );
