// The part of the public interface with which users sort their chats and messages.
import type { ChatId, ChatMessage } from './types.js';

/** They follow the user to other devices, and move no read position or receipt. */
export interface InboxMarks {
  /** A new message brings an archived chat back, unless the chat is muted. */
  readonly archived: boolean;
  /** It ends with `markRead`, and when the user sends a message. */
  readonly markedUnread: boolean;
}

/**
 * `inbox` has the chats that are not archived. `unread` has those of them that have unread
 * messages or are marked as unread.
 */
export type ChatFilter = 'inbox' | 'unread' | 'archived';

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
