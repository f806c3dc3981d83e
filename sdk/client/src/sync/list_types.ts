// What the list of chats needs from the session, what it stores, and what it offers its parts.
import type { ChatObserver, ConversationRow } from '../logic/chat_inputs.js';
import type { Named } from '../logic/ids.js';
import type { SavedPages, UnloadedChats, UnreadRow } from '../logic/unloaded_chats.js';
import type { ChatId } from '../types.js';
import type { ChatLoader } from './chat_loader.js';
import type { LabelCounts } from './label_counts.js';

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
  /** Is called before the node is asked for some chats, or for all. Its result is called after. */
  beforeRows(chats?: readonly ChatId[]): () => void;
  /** Is false for a guest, and with the option `watchOnly`. */
  hasList(): boolean;
  /** Unread messages that the client will not announce again have begun to alert the user. */
  onAssigned(chat: ChatId): void;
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
  wantProfile(chat: ChatId): void;
  /** Some chats were read by their ids. */
  onLookedUp(): void;
  /** The list has caught up with the node. */
  onSynced(): void;
}

/** What the calls and the counts need from `ChatList`, which describes these members. */
export interface SyncedList {
  readonly pages: UnloadedChats;
  readonly labels: LabelCounts;
  readonly asked: WeakSet<ChatLoader>;
  readonly isLoaded: boolean;
  readonly hasMore: boolean;
  all(): ChatLoader[];
  find(chat: ChatId): ChatLoader | undefined;
  of(chat: ChatId): ChatLoader;
  lacking(): ChatId[];
  requestFullList(): void;
  beginPages(next: string, rows: readonly UnreadRow[]): void;
  takeRows(rows: readonly ConversationRow[], began: number, isLaterPage?: boolean): void;
  takeRemoval(x: Named & { reason: string }, began: number, isLookup?: boolean): void;
  remove(chat: ChatId, why: Removal): void;
  forgetMessages(): void;
}
