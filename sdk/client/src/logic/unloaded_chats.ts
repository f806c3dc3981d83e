import type { CallResponse } from '../calls.js';
import type { ChatFilter } from '../inbox_types.js';
import type { ChatId } from '../types.js';
import { chatKey, chatOf } from './ids.js';
import { badgeOf } from './inbox_marks.js';

/** A chat in the response of `/conversation/unread`. */
export type UnreadRow = NonNullable<CallResponse<'/conversation/unread'>['conversations']>[number];

export interface SavedPages {
  /** The place of the next page. It is undefined after the last one. */
  next?: string;
  /** By chat key, for each unloaded chat with unread messages: its badge and its last message. */
  unread: Record<string, [count: number, lastSeq: number]>;
}

const badgeOfRow = (x: UnreadRow) =>
  badgeOf(x.unread, !!x.mute, { archived: !!x.archived, markedUnread: !!x.marked_unread });

/** What is known of the chats on the pages that are not loaded. */
export class UnloadedChats {
  /** Plain JSON, which belongs to the cursor. It is undefined if the first list was whole. */
  saved?: SavedPages;
  /** The place of the next page of each filtered list that has loaded one. */
  private readonly filtered = new Map<ChatFilter, string | undefined>();

  /** A filtered list begins where that of all chats ends, because the chats above are loaded. */
  nextOf(filter?: ChatFilter): string | undefined {
    const next = this.saved?.next;
    return next && filter && this.filtered.has(filter) ? this.filtered.get(filter) : next;
  }

  advance(filter: ChatFilter | undefined, next: string | undefined): void {
    if (filter) this.filtered.set(filter, next);
    else if (this.saved) this.saved.next = next;
  }

  get unread(): number {
    return Object.values(this.saved?.unread ?? {}).reduce((sum, [count]) => sum + count, 0);
  }

  begin(next: string, rows: readonly UnreadRow[]): void {
    this.filtered.clear();
    this.saved = {
      next,
      unread: Object.fromEntries(
        rows.map((x) => [chatKey(chatOf(x)), [badgeOfRow(x), x.last_msg_seq]]),
      ),
    };
  }

  /**
   * Forgets a chat whose row has arrived, or which is removed. Returns where its history ended
   * at the first login, so that only later messages are announced. A chat that had no unread
   * message then ended at its read position, which is `readTo` now.
   */
  take(chat: ChatId, readTo = 0): number | undefined {
    const known = this.saved?.unread[chatKey(chat)];
    delete this.saved?.unread[chatKey(chat)];
    return this.saved && (known?.[1] ?? readTo);
  }

  /** Notes that a full list has named all chats. */
  end(): void {
    this.saved &&= { unread: {} };
  }
}
