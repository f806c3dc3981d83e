// What the state of a chat gets from the node and from the session.
import type { CallResponse } from '../calls.js';
import type { Features } from '../moderation_types.js';
import type { ChatId, ChatMessage } from '../types.js';

/** A chat in the response of `/conversation/sync`. */
export type ConversationRow = CallResponse<'/conversation/page'>['conversations'][number];

export interface ChatObserver {
  uid(): string;
  features(): Features;
  isWatched?(chat: ChatId): boolean;
  /** `sentHere` is true for a message that this connection has sent. */
  onMessage(message: ChatMessage, sentHere: boolean): void;
  onUpdate(message: ChatMessage): void;
  onReaction(chat: ChatId, seq: number): void;
}

/** Reads the fields that the list and `/channel/get` have in common. */
export const groupFactsOf = (row: Pick<ConversationRow, 'labels' | 'observer' | 'alerted'>) => ({
  labels: row.labels ?? [],
  observed: !!row.observer,
  alerted: !!row.alerted,
});
