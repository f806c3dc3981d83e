// The part of the public interface for live chats.
import type { ChatId } from './data_types.js';

export interface WatchView {
  /** It has `ended` while the group is not public, or the user is barred. It returns by itself. */
  readonly state: 'starting' | 'watching' | 'ended';
  /** About how many are watching. It is 0 until the node has said that. */
  readonly watchers: number;
  readonly paused: boolean;
  /** The number of messages that have come during the pause. */
  readonly waiting: number;
  /** Messages were skipped before each of these sequence numbers. They cause no event. */
  readonly skips: readonly number[];
}

export interface GroupWatch {
  /** Works like the getters of `Chat`. `chat.subscribe` reports changes. */
  view(): WatchView;
  /** Keeps new messages out of the timeline, so that the user can read it, or call `loadOlder`. */
  pause(): void;
  /** Goes on with the newest messages. After `ended`, it asks the node again at once. */
  resume(): void;
  close(): void;
}

export interface LiveChats {
  /** Is true for the token of a guest, who can only watch. */
  readonly isGuest: boolean;
  /**
   * Watches a public group until `close`, also after a reconnect. `timeline` then has its newest
   * 100 messages, and the other getters, the actions and the events work as for a member.
   * The group does not enter the list of chats.
   */
  watchGroup(group: ChatId): GroupWatch;
  /** From when slow mode lets the user send again, by this device's `Date.now()`. */
  sendableAt(chat: ChatId): number;
}
