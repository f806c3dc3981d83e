import { withDefaults } from '../defaults.js';
import type { Options } from '../types.js';
import { announceLogout } from './logouts.js';
import { UserStorage } from './storage.js';

/**
 * Removes the unsent messages, files, drafts and chats of `options.uid` from the storage, as
 * `logout` does, but without a chat. It also closes that user's chats in all tabs. Without a uid,
 * it does both for all users.
 */
export async function clearStorage(
  address: string | readonly string[],
  options: Pick<Options, 'uid' | 'storage'> = {},
): Promise<void> {
  const storage = new UserStorage(withDefaults(options, address).storage, () => undefined);
  if (options.uid) storage.open(options.uid);
  try {
    announceLogout(address, options.storage, options.uid);
  } finally {
    await storage.clear();
  }
}
