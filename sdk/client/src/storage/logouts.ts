// Passes a logout to the other tabs of the browser.
import { defaultStorage } from '../defaults.js';
import type { Options } from '../types.js';

type Address = string | readonly string[];

/** Without a uid, the text is for all users. */
const textOf = (uid?: string) => `logout ${uid ?? ''}`;

/** A chat without such a storage uses only the channel of the default one, which stores nothing. */
const channelOf = (address: Address, storage: Options['storage']) =>
  storage && storage.announce ? storage : defaultStorage(address);

export function announceLogout(address: Address, storage: Options['storage'], uid?: string): void {
  channelOf(address, storage)?.announce?.(textOf(uid));
}

/** Calls `listener` when another tab logs out the user whom `uid` returns. The result ends that. */
export const followLogouts = (
  address: Address,
  storage: Options['storage'],
  uid: () => string,
  listener: () => void,
): (() => void) | undefined =>
  channelOf(address, storage)?.listen?.((text) => {
    if (uid() && (text === textOf(uid()) || text === textOf())) listener();
  });
