// What the list of chats needs from the session, and what it stores.
import type { ChatObserver } from '../logic/chat_inputs.js';
import type { SavedPages } from '../logic/unloaded_chats.js';
import type { ChatId } from '../types.js';

/** After `left`, the user is no longer a member. After `erased`, nothing of the group stays. */
export type Removal = 'deleted' | 'left' | 'erased';

/** Where the next sync goes on. It is stored with the chats. */
export interface ListPosition {
  cursor: string;
  pages?: SavedPages;
}

export interface ListObserver extends ChatObserver {
  /** The sync waits for this, so that it shows no message before the blocks are known. */
  beforeSync(): Promise<void>;
  /** The node has named a chat. `changes` says what has changed in it. */
  onRow(chat: ChatId, changes: readonly string[]): void;
  /** `left` is true if the user is no longer a member. */
  onRemoved(chat: ChatId, left: boolean, observer: boolean): void;
  /** Returns the draft that was typed on this device. */
  draft(chat: ChatId): string | undefined;
  /** Is true if unsent messages stay when the user is no longer a member. */
  readonly keepsUnsent: boolean;
  /** A row has the id of a known group, but another generation. */
  onErased(group: ChatId): void;
  /** Finds the erased groups among the chats that have no row. */
  checkUnlisted(): Promise<void>;
  /** The list has caught up with the node. */
  onSynced(): void;
}
