import { indexedDbStorage } from './storage/indexed_db.js';
import type { ChatStorage, Options } from './types.js';

export const defaultStorage = (address: string | readonly string[]): ChatStorage | undefined =>
  globalThis.indexedDB && indexedDbStorage(`jindou ${[address].flat().sort()[0]}`);

/**
 * Returns the options of an application with the defaults of `@jindou/client`. The adapter does
 * not call this, so a missing option must mean the adapter's behaviour everywhere else.
 */
export function withDefaults(options: Options, address: string | readonly string[]): Options {
  return {
    ...options,
    storage: options.storage ?? defaultStorage(address),
    paging: options.paging ?? true,
    cleanPictures: options.cleanPictures ?? true,
  };
}
