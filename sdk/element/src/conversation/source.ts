// What a list of messages shows: a chat, or one of its threads.
import type { Chat, ChatId, ChatMessage, ChatSummary, Payload, Timeline } from '@jindou/client';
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

/** Leaves out the notes, which are not read together with their ticket. */
export const ownUnread = (x: ChatSummary) => x.unread - (x.notes?.unread ?? 0);

/** Is true if the chat is silent whatever the user chooses. */
export const onlyObserves = (x: ChatSummary) => x.observer && !x.alerted;

/** Returns the summary of the row that stands for a chat. For notes, that is their ticket. */
export const rowOf = (chat: Chat, id: ChatId) => chat.summary(chat.summary(id).notesOf ?? id);

export function sourceOf(chat: Chat, id: ChatId, route: Route): Source {
  const summary = chat.summary(id);
  return {
    ...summary,
    ...chat.timeline(id),
    unread: ownUnread(summary),
    route,
    // A press on a card, or a reply in a thread, must not skip the unread messages.
    sent: (summary.last?.payload?.reply as Payload | undefined)?.keep_unread
      ? undefined
      : summary.last,
    open: (around) => chat.open(id, around),
    loadOlder: () => chat.loadOlder(id),
    loadNewer: () => chat.loadNewer(id),
  };
}
