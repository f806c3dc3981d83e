// The entry `@jindou/client/threads`. A page can load it late.
import type { Client } from './client.js';
import { OpenThread } from './threads/open_thread.js';
import type { Thread } from './threads/types.js';
import type { Chat, ChatId } from './types.js';

export type * from './threads/types.js';

/**
 * Loads the thread of the message `seq`, which is its root or a reply, and keeps it current until
 * `close`. It begins with the first replies.
 */
export const openThread = (chat: Chat, id: ChatId, seq: number): Thread =>
  new OpenThread(chat as Client, id, seq);
