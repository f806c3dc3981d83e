// The part of the public interface with which users sort their chats and messages.
import type { ChatId, ChatMessage, ChatSummary } from './data_types.js';

/**
 * `inbox` has the chats that are not archived. `unread` has those of them that have unread
 * messages or notes, or are marked as unread. An observed chat needs notes or `alerted` for that.
 * `alerting` has the chats that count in `unread()`, so no muted ones.
 */
export type ChatFilter = 'inbox' | 'unread' | 'alerting' | 'archived';

/** Selects the groups that have all of up to four labels. Invalid ones throw `invalid_labels`. */
export interface LabelOptions {
  readonly labels?: readonly string[];
}

export interface ChatSelection extends LabelOptions {
  readonly filter?: ChatFilter;
}

/** The numbers for one set of labels. They leave out archived chats. */
export interface ChatCount {
  readonly chats: number;
  /** How many of them have unread messages or notes, or the mark. Observed and muted ones count. */
  readonly unread: number;
  /** How many of them count in `unread()`. */
  readonly alerting: number;
  /** Is true if a limit of the node has cut the count, so that there can be more. */
  readonly incomplete: boolean;
}

/** The list of chats. Any number of selections can be in use at once. */
export interface ChatLists {
  /** Pinned chats come first, then the newest. Without a filter, it has archived chats too. */
  chats(which?: ChatFilter | ChatSelection): readonly ChatSummary[];
  /** Is true if `loadMoreChats` can add older chats to the list. */
  hasMoreChats(which?: ChatFilter | ChatSelection): boolean;
  /** Loads the next page of the list. Calls that are made together load one page. */
  loadMoreChats(which?: ChatFilter | ChatSelection): Promise<void>;
  /** The sum of the `badge` of these chats, also of those that are not loaded. */
  unread(which?: LabelOptions): number;
  /** The same for each label, without a call. It can miss all but the newest 1,000 unread chats. */
  unreadByLabel(): ReadonlyMap<string, number>;
  /**
   * Counts the chats for each of up to eight sets of labels, where an empty set has all chats.
   * It is undefined while it loads. Changes cost no call.
   */
  counts(sets: readonly (readonly string[])[]): readonly ChatCount[] | undefined;
}

export interface Pin {
  /** With `Options.previewBytes`, it can be `shortened`. */
  readonly message: ChatMessage;
  /** The uid of the user who has pinned it. It is empty for the back end, or if it is hidden. */
  readonly by: string;
  /** The time of the pin, in milliseconds since 1970. */
  readonly time: number;
}

/** A chat has up to 20 pinned messages, which all of its users see. */
export interface PinnedMessages {
  /** The newest message comes first. */
  pins(chat: ChatId): readonly Pin[];
  /**
   * In a group, only the owner and the administrators can call these two. In a one-to-one chat,
   * `unpin` fails for a pin of the back end.
   */
  pin(message: ChatMessage): Promise<void>;
  unpin(message: ChatMessage): Promise<void>;
}
