import { withDefaults } from '../defaults.js';
import type { Options } from '../types.js';
import { UserStorage } from './storage.js';

/**
 * Removes the unsent messages, files, drafts and chats of `options.uid` from the storage, as
 * `logout` does, but without a chat. Without a uid, it removes those of all users.
 */
export function clearStorage(
  address: string | readonly string[],
  options: Pick<Options, 'uid' | 'storage'> = {},
): Promise<void> {
  const storage = new UserStorage(withDefaults(options, address).storage, () => undefined);
  if (options.uid) storage.open(options.uid);
  return storage.clear();
}
