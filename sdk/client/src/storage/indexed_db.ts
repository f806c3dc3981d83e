import { textOr } from '../logic/payloads.js';
import type { ChatStorage } from '../option_types.js';

const table = 'entries';

/** Returns a storage in the browser's database `name`. Users can share it, but servers cannot. */
export function indexedDbStorage(name: string): ChatStorage {
  let opening: Promise<IDBDatabase> | undefined;
  const forget = () => {
    opening = undefined;
  };
  const open = () =>
    new Promise<IDBDatabase>((done, fail) => {
      const request = indexedDB.open(name);
      request.onupgradeneeded = () => request.result.createObjectStore(table);
      // eslint-disable-next-line @typescript-eslint/prefer-promise-reject-errors -- This event sets the error.
      request.onerror = () => fail(request.error);
      request.onsuccess = () => {
        const database = request.result;
        // An open connection would block the page that deletes the database.
        database.onclose = database.onversionchange = () => {
          forget();
          database.close();
        };
        done(database);
      };
    });

  async function run<Result>(mode: IDBTransactionMode, work: (store: IDBObjectStore) => Result) {
    try {
      const transaction = (await (opening ??= open())).transaction(table, mode);
      const result = work(transaction.objectStore(table));
      // Without this, a reload right after `send` would abort the transaction.
      transaction.commit?.();
      return await new Promise<Result>((done, fail) => {
        transaction.oncomplete = () => done(result);
        // eslint-disable-next-line @typescript-eslint/prefer-promise-reject-errors -- Only a call of `abort` leaves no error.
        transaction.onabort = () => fail(transaction.error);
      });
    } catch (error) {
      // Safari can lose a connection without an event.
      opening?.then((x) => x.close(), forget);
      forget();
      throw error;
    }
  }

  const channel = () => globalThis.BroadcastChannel && new BroadcastChannel(name);

  return {
    async read(prefix) {
      const range = IDBKeyRange.bound(prefix, `${prefix}\uffff`);
      const [keys, values] = await run(
        'readonly',
        (x) => [x.getAllKeys(range), x.getAll(range)] as const,
      );
      // A file has no text.
      return keys.result.map((key, i) => [key as string, textOr(values.result[i])]);
    },
    readFile: async (key) => (await run('readonly', (x) => x.get(key))).result as Blob | undefined,
    writeFile: (key, file) => run('readwrite', (x) => x.put(file, key)),
    write: (key, value) => run('readwrite', (x) => (value ? x.put(value, key) : x.delete(key))),
    // A page without HTTPS has no locks. The node then drops the second copy of a message.
    lock: (key, work) => navigator.locks?.request(name + key, work),
    announce(text) {
      const sender = channel();
      sender?.postMessage(text);
      sender?.close();
    },
    listen(listener) {
      const receiver = channel();
      receiver?.addEventListener('message', ({ data }) => listener(String(data)));
      return () => receiver?.close();
    },
  };
}
