import { flag } from './api.js';
import type { InboxMarks } from './data_types.js';
import { Getters } from './getters.js';
import type { ChatFilter, ChatSelection, Pin, PinnedMessages } from './inbox_types.js';
import { chatKey, named, personType } from './logic/ids.js';
import { selectionOf } from './logic/labels.js';
import type { Session } from './session.js';
import type { ChatId, ChatMessage, Settings } from './types.js';

/** The actions with which a user sorts chats and messages. `Client` adds the rest of `Chat`. */
export class InboxClient extends Getters implements PinnedMessages {
  constructor(session: Session) {
    super(session);
    // Until the catch-up has ended, the settings can be outdated.
    const due = () => session.status === 'online' && session.list.notes.correction();
    const job = session.job(async () => {
      const change = due();
      if (change) await this.storeSettings(...change);
    });
    this.subscribe(() => due() && job.request());
  }

  async loadMoreChats(which?: ChatFilter | ChatSelection): Promise<void> {
    const { list } = this.session;
    const { labels } = selectionOf(which);
    const before = list.rows(labels).length;
    // The list of another filter can have loaded all chats of a page.
    do await list.loadMore(selectionOf(which));
    while (this.hasMoreChats(which) && list.rows(labels).length === before);
  }

  async changeSettings(chat: ChatId, changes: Partial<Settings & InboxMarks>): Promise<void> {
    const { archived, mute, pinned } = changes;
    const notes = this.notesOf(chat);
    // Otherwise unread notes would bring the ticket back at once.
    // A deleted ticket shows the settings of its notes.
    const shared = this.stateOf(chat).listed ? { archived } : { archived, mute, pinned };
    if (notes && Object.values(shared).some((x) => x !== undefined))
      await this.storeSettings(notes, shared);
    await this.storeSettings(chat, changes);
  }

  private async storeSettings(chat: ChatId, changes: Partial<Settings & InboxMarks>) {
    const { api, list, persistence, account } = this.session;
    if (changes.draft !== undefined) persistence.drafts.drop(chat);
    const loader = list.of(chat);
    const { listed, progress: seen } = loader.state;
    const body = {
      mute: flag(changes.mute),
      stick: flag(changes.pinned),
      draft: changes.draft,
      archived: flag(changes.archived),
      // A message that is still on its way keeps the chat in the inbox.
      message_seq: changes.archived && listed ? seen.newest : undefined,
      marked_unread: flag(changes.markedUnread),
    };
    await loader.inOrder(async () => {
      await api.call('/conversation/settings', { ...named(chat), ...body });
      const state = this.stateOf(chat);
      const { mute, pinned, draft } = state.settings;
      const isMarking = changes.archived === true || changes.markedUnread === true;
      state.inbox.change(changes, isMarking ? { ...seen, mute } : state.progress);
      state.settings = {
        mute: changes.mute ?? mute,
        pinned: changes.pinned ?? pinned,
        draft: changes.draft ?? draft,
      };
    });
    if (!this.stateOf(chat).listed && changes.draft !== undefined) {
      account.outdate('drafts');
      list.request();
    }
    this.session.changed();
  }

  async deleteChat(chat: ChatId): Promise<void> {
    const notes = this.notesOf(chat);
    if (notes) await this.deleteChat(notes);
    // A draft would keep the chat in the list.
    this.session.persistence.drafts.drop(chat);
    if (chat.type === personType && this.stateOf(chat).settings.draft)
      await this.changeSettings(chat, { draft: '' });
    const before = this.stateOf(chat).sequencer.newest;
    await this.session.api.call('/conversations/delete', named(chat));
    // So would a failed message.
    for (const x of [...this.stateOf(chat).pending.values()].filter((y) => y.state === 'failed'))
      void this.session.persistence.waiting.discard(x);
    // Only the node knows whether a message that came meanwhile is deleted too.
    if (this.stateOf(chat).sequencer.newest === before) this.session.list.remove(chat, 'deleted');
    this.session.list.request(chat);
  }

  pins(chat: ChatId): readonly Pin[] {
    const { state, feedback } = this.session.list.of(chat);
    if (!state.pins.wanted) {
      state.pins.wanted = true;
      feedback.check();
    }
    return this.session.cache.of(`pins ${chatKey(chat)}`, () =>
      state.pins.after(state.hiddenTo).map((x) => ({ ...x, message: this.shown(x.message) })),
    );
  }

  pin(message: ChatMessage): Promise<void> {
    return this.setPin(message, true);
  }

  unpin(message: ChatMessage): Promise<void> {
    return this.setPin(message, false);
  }

  private notesOf(chat: ChatId): ChatId | undefined {
    const notes = this.session.list.notes.find(this.stateOf(chat).links.notes);
    return notes?.listed ? notes.chat : undefined;
  }

  private async setPin({ chat, id }: ChatMessage, pinned: boolean): Promise<void> {
    const { api, list } = this.session;
    await api.call('/message/pin', { ...named(chat), message_id: id, pinned: Number(pinned) });
    // The notice can take a second.
    await list.of(chat).feedback.reloadPins();
    this.session.changed();
  }
}
