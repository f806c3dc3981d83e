import type { InboxMarks, Settings } from '../data_types.js';
import type { ChatState } from '../logic/chat_state.js';
import { group } from '../logic/ids.js';
import type { ChatId } from '../types.js';

interface List {
  all(): { state: ChatState }[];
  find(chat: ChatId): { state: ChatState } | undefined;
  of(chat: ChatId): { state: ChatState };
}

/** Joins each ticket with its internal notes, which the node lists as a group of their own. */
export class Notes {
  constructor(private readonly list: List) {}

  /** The list then loads the row that it lacks, because the two can be on different pages. */
  link(ticket: string, notes: string): void {
    const { state } = this.list.of(group(ticket));
    const other = this.list.of(group(notes)).state;
    state.links.notes = notes;
    other.links.ticket = ticket;
    other.isLost = false;
    if (state.generation === undefined) state.labels = other.labels;
  }

  find(id?: string): ChatState | undefined {
    return id ? this.list.find(group(id))?.state : undefined;
  }

  /**
   * Returns a change that brings a ticket and its notes back in step, if any. Unread notes bring
   * the ticket back from the archive, where nobody would find the cause of the count. Notes are
   * muted like their ticket, also if they are newer than that choice, or the node would push them.
   */
  correction(): [ChatId, Partial<Settings & InboxMarks>] | undefined {
    for (const { state: notes } of this.list.all()) {
      const ticket = this.find(notes.links.ticket);
      if (!notes.listed || !ticket?.listed) continue;
      const { mute } = ticket.settings;
      if (!ticket.onlyObserved && notes.settings.mute !== mute) return [notes.chat, { mute }];
      if (notes.badge > 0 && ticket.inbox.now(ticket.progress).archived)
        return [ticket.chat, { archived: false }];
    }
    return undefined;
  }
}
