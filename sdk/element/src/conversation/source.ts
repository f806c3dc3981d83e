// What a list of messages shows: a chat, or one of its threads.
import type { ChatMessage, ChatSummary, Timeline } from '@jindou/client';
import type { Thread } from '@jindou/client/threads';

import type { Route } from '../frame/session';

export interface Source
  extends
    Timeline,
    Pick<ChatSummary, 'unread' | 'readTo'>,
    Pick<Thread, 'open' | 'loadOlder' | 'loadNewer'> {
  /** Differs for each chat and each thread. */
  key: string;
  /** Is a new object whenever the user goes to a message. */
  route: Route;
  /** The newest message, if sending it leads to the end. */
  sent?: ChatMessage;
  error?: unknown;
  /** Is set for a thread. It leaves out messages of the chat, so it marks single ones as read. */
  thread?: Thread;
}
