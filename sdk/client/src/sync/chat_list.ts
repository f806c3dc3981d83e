import { ChatError, type ClientApi, isFinal } from '../api.js';
import { takeAssignment } from '../logic/assignment.js';
import type { ConversationRow } from '../logic/chat_inputs.js';
import { ChatState } from '../logic/chat_state.js';
import { chatKey, chatOf, group, named, personType } from '../logic/ids.js';
import {
  type Badge,
  hasLabels,
  labelsField,
  type Selection,
  selectionKey,
} from '../logic/labels.js';
import { afterRestore } from '../logic/restore.js';
import { UnloadedChats } from '../logic/unloaded_chats.js';
import type { ChatId } from '../types.js';
import { ChatCounts } from './chat_counts.js';
import { ChatLoader, pageRowsMax } from './chat_loader.js';
import { type Host, Job } from './job.js';
import { LabelCounts } from './label_counts.js';
import { ListCalls, type SyncPage } from './list_calls.js';
import type { ListObserver, ListPosition, Removal } from './list_types.js';
import { Notes } from './notes.js';

/**
 * A notice, or the last push of a chat, can be lost. A sync after this pause finds the change. The
 * pause is random, so that clients do not stay in step after a common login or notice.
 */
const syncPauseMs = () => 30_000 + Math.random() * 60_000;

/** With this many messages per chat, a short absence needs no call per chat. */
const recentsAfterLogin = 10;

/** With `paging`, a page has this many chats, which fill several screens. */
const listRows = 50;

/** All chats of the user, kept current with the cursor of `/conversation/sync`. */
export class ChatList {
  readonly pages = new UnloadedChats();
  readonly notes = new Notes(this);
  readonly labels: LabelCounts;
  readonly counts: ChatCounts;
  private readonly calls: ListCalls;
  private readonly byKey = new Map<string, ChatLoader>();
  private readonly job: Job;
  private nextSync?: ReturnType<typeof setTimeout>;
  private cursor = '';
  private first = true;
  private afterLogin = false;
  /** Is true from a login until a sync has named all that has changed before it. */
  private missedNotices = false;
  /** Is true from a start without a valid cursor until the unlisted groups are checked. */
  private missedErasures = true;
  private wantsFullList = false;
  /** The chats that have a draft, and are in the list for that reason alone. */
  private drafted = new Set<string>();
  /** The listed chats that a full list has not named so far. */
  private unnamed = new Map<string, ChatId>();
  /** Is true while the pages of a full list arrive. */
  private resetting = false;
  /** The chats whose row has arrived, or for which the node has none. */
  private readonly asked = new WeakSet<ChatLoader>();
  /** For each selection, the page that the application waits for. */
  private readonly wantedPages = new Map<string, Selection & { after?: string; isFirst?: true }>();
  private waiting: { done: () => void; fail: (error: unknown) => void }[] = [];
  private stopped = false;

  constructor(
    private readonly api: ClientApi,
    private readonly host: Host,
    private readonly observer: ListObserver,
    private readonly previewBytes = 0,
    private readonly paging = false,
  ) {
    this.job = new Job(host, 200, () => this.sync());
    this.labels = new LabelCounts(api, host);
    this.counts = new ChatCounts(api, host);
    this.calls = new ListCalls(api, previewBytes);
  }

  get position(): ListPosition {
    return { cursor: this.cursor, pages: this.pages.saved };
  }

  /** Goes on from stored chats, which count as the first list. */
  set position({ cursor, pages }: ListPosition) {
    this.cursor = cursor;
    this.pages.saved = pages;
    this.first = this.missedErasures = false;
    this.waiting.splice(0).forEach((x) => x.done());
  }

  get hasMore(): boolean {
    return !!this.pages.saved?.next;
  }

  /** Of all chats, also of those that are not loaded. */
  badges(): Badge[] {
    const listed = this.all().filter((x) => x.state.listed);
    return [...listed.map(({ state: x }): Badge => [x.badge, x.labels]), ...this.pages.badges()];
  }

  all(): ChatLoader[] {
    return [...this.byKey.values()];
  }

  /** The chats of the list. A first message puts a chat there while it is still on its way. */
  shown(): ChatId[] {
    return this.all()
      .map((x) => x.state)
      .filter(
        (x) =>
          x.listed ||
          x.pending.size > 0 ||
          this.drafted.has(chatKey(x.chat)) ||
          (x.chat.type === personType && this.observer.draft(x.chat)),
      )
      .map((x) => x.chat);
  }

  /** The same without notes. These keep their ticket in the list, also if it was deleted. */
  rows(labels: readonly string[]): ChatId[] {
    const rows = this.shown().map((chat) => {
      const loader = this.of(chat);
      const { links, last } = loader.state;
      const ticket = links.ticket && this.of(group(links.ticket));
      return ticket ? last && !this.lacksRow(ticket) && ticket : loader;
    });
    return [...new Set(rows)].flatMap((x) =>
      x && hasLabels(x.state.labels, labels) ? x.state.chat : [],
    );
  }

  /** Takes all drafts of one-to-one chats. The sync has them only for listed chats. */
  takeDrafts(drafts: readonly { chat: ChatId; draft: string }[]): void {
    const texts = new Map(drafts.map((x) => [chatKey(this.of(x.chat).state.chat), x.draft]));
    for (const key of [...this.drafted, ...texts.keys()]) {
      const state = this.byKey.get(key)?.state;
      if (state && !state.listed)
        state.settings = { ...state.settings, draft: texts.get(key) ?? '' };
    }
    this.drafted = new Set(texts.keys());
  }

  find(chat: ChatId): ChatLoader | undefined {
    return this.byKey.get(chatKey(chat));
  }

  /** A chat that can be on a later page gets its row with the next sync. */
  of(chat: ChatId): ChatLoader {
    const { id, type } = chat;
    if (this.hasMore && !this.find(chat)) this.request();
    return this.find(chat) ?? this.put(new ChatState({ id, type }, this.observer));
  }

  request(): void {
    this.job.request();
  }

  /** Reads all chats again, and not only the changed ones. */
  requestFullList(): void {
    this.wantsFullList = true;
    this.request();
  }

  loggedIn(): void {
    this.calls.shortens = true;
    this.labels.loggedIn();
    this.counts.version += 1;
    this.afterLogin = true;
    this.missedNotices = true;
    for (const x of this.all()) x.state.streams.interrupt();
    this.request();
  }

  /** Waits for the first list, and for the row of `chat`. */
  ready(chat?: ChatId): Promise<void> {
    if (chat) this.of(chat);
    return this.syncWhile(() => this.first || (!!chat && this.lacksRow(this.of(chat))));
  }

  wantCount(labels: readonly string[]): void {
    if (this.labels.want(labels)) this.request();
  }

  /** The first page of all chats can have none with these labels. */
  wantFirstPage(labels: readonly string[]): void {
    const key = selectionKey({ labels });
    if (!key || this.wantedPages.has(key)) return;
    this.wantedPages.set(key, { labels, isFirst: true });
    this.labels.want(labels);
    this.request();
  }

  nextOf(which: Selection): string | undefined {
    return this.labels.find(which.labels)?.failure ? undefined : this.pages.nextOf(which);
  }

  async loadMore(which: Selection): Promise<void> {
    const [key, after] = [selectionKey(which), this.nextOf(which)];
    this.wantCount(which.labels);
    const set = this.labels.find(which.labels);
    if (after) this.wantedPages.set(key, { ...which, after });
    await this.syncWhile(() => set?.isDue || (!!after && after === this.nextOf(which)));
    if (set?.failure) throw set.failure;
  }

  /** Is false while a group may have been erased unnoticed. Another one can then have its id. */
  takesWrites(chat: ChatId): boolean {
    const loader = this.find(chat);
    if (loader?.state.generation === undefined) return true;
    if (this.missedNotices || this.missedErasures) return false;
    if (this.lacksRow(loader)) this.request();
    return !this.lacksRow(loader);
  }

  remove(chat: ChatId, why: Removal): void {
    this.pages.take(chat);
    this.counts.version += 1;
    const loader = this.find(chat);
    if (!loader) return;
    // A deleted chat can be open, and must be opened again after an erasure.
    // Deleted notes can have a draft, which must go when they are lost.
    const { listed, links, window, observed } = loader.state;
    const wasShown = listed || (why === 'left' ? links.ticket : why === 'erased' && window.loaded);
    // The whole chat is newer than the backup.
    if (loader.state.samples.splice(0).length > 0) loader.state.undoneAt = Date.now();
    loader.state.unlist();
    this.drafted.delete(chatKey(chat));
    if (why !== 'deleted') {
      loader.stop();
      delete this.notes.find(links.ticket)?.links.notes;
      const { state } = this.put(loader.state.afterLeaving());
      if (why === 'erased') Object.assign(state, { labels: [], generation: undefined });
      else if (this.observer.keepsUnsent)
        loader.state.pending.forEach((x, key) => x.state === 'sent' || state.pending.set(key, x));
    }
    if (wasShown) this.observer.onRemoved(chat, why === 'left', observed);
    this.host.changed();
  }

  stop(): void {
    this.stopped = true;
    clearTimeout(this.nextSync);
    this.job.stop();
    this.counts.job.stop();
    this.all().forEach((x) => x.stop());
    this.waiting.splice(0).forEach((x) => x.fail(new ChatError(0, 'closed', 'the chat is closed')));
  }

  clear(): void {
    this.byKey.clear();
    this.pages.end();
  }

  private async syncWhile(isWaiting: () => boolean): Promise<void> {
    while (!this.stopped) {
      if (!isWaiting()) return;
      if (!this.first) this.request();
      await new Promise<void>((done, fail) => this.waiting.push({ done, fail }));
    }
    throw new ChatError(0, 'closed', 'the chat is closed');
  }

  private lacksRow(loader: ChatLoader): boolean {
    return this.hasMore && !loader.state.listed && !this.asked.has(loader);
  }

  private put(state: ChatState): ChatLoader {
    const loader = new ChatLoader(state, this.api, this.host, this.previewBytes);
    this.byKey.set(chatKey(state.chat), loader);
    return loader;
  }

  private async sync(): Promise<void> {
    clearTimeout(this.nextSync);
    if (!this.stopped) this.nextSync = setTimeout(() => this.request(), syncPauseMs());
    await this.observer.beforeSync();
    if (this.wantsFullList) this.cursor = '';
    this.wantsFullList = false;
    const pushedBefore = this.all().filter((x) => x.state.sequencer.newest > 0);
    const count = this.afterLogin && !this.first ? recentsAfterLogin : 1;
    this.afterLogin = false;
    const paged = this.paging && this.first && !this.cursor && (await this.loadFirstPage());
    for (let more = !paged; more;) {
      const page = await this.calls.sync(this.cursor, count);
      this.take(page);
      more = page.more === 1;
    }
    this.unnamed.forEach((x) => this.remove(x, x.type === personType ? 'deleted' : 'left'));
    this.unnamed.clear();
    if (this.resetting) this.pages.end();
    this.resetting = false;
    await this.labels.load(this.hasMore, (rows) =>
      this.pages.add(rows.filter((x) => !this.find(chatOf(x))?.state.listed)),
    );
    await this.loadWantedRows().catch((error: unknown) => {
      if (!isFinal(error)) throw error;
      this.requestFullList(); // This node of the cluster is older than 0.5.0.
    });
    if (this.missedErasures) await this.observer.checkUnlisted();
    this.missedErasures = false;
    // Some channels, such as data channels, have messages but no conversation.
    for (const { state } of pushedBefore) {
      state.sequencer.start(state.sequencer.newest);
      state.release();
    }
    this.first = false;
    if (this.missedNotices) this.all().forEach((x) => x.state.receipts.reconnected());
    this.missedNotices = this.afterLogin;
    this.all().forEach((x) => x.check());
    this.waiting.splice(0).forEach((x) => x.done());
    this.observer.onSynced();
  }

  /** Returns false if the node is older than 0.5.0. */
  private async loadFirstPage(): Promise<boolean> {
    try {
      const { conversations, cursor = '', next } = await this.calls.page({ limit: listRows });
      // The counts are read after the cursor, so the next sync names each later change.
      if (next) {
        const counts = await this.api.call('/conversation/unread', { per_chat: 1 });
        const rows = counts.conversations ?? [];
        this.pages.begin(next, rows);
        // No mention brings a muted group back from the archive, and only its row names one.
        const silent = rows.filter((x) => x.mute && x.archived && x.channel_type !== personType);
        silent.slice(0, pageRowsMax).forEach((x) => this.of(chatOf(x)));
      }
      this.takeRows(conversations);
      this.cursor = cursor;
      return true;
    } catch (error) {
      if (!isFinal(error)) throw error;
      return false;
    }
  }

  /** Loads the next page, and the chats of later pages that the application has named. */
  private async loadWantedRows(): Promise<void> {
    for (const wanted of this.wantedPages.values()) {
      const { filter, labels, isFirst } = wanted;
      const after = this.nextOf(wanted);
      if (isFirst) wanted.after ??= after;
      if (!after || after !== wanted.after) continue;
      const which = { filter, ...labelsField(labels) };
      const page = await this.calls.page({ ...which, after, limit: listRows });
      this.pages.advance(wanted, page.next);
      this.takeRows(page.conversations);
    }
    for (const lacking = this.all().filter((x) => this.lacksRow(x)); lacking.length > 0;) {
      const some = lacking.splice(0, pageRowsMax);
      const channels = some.map((x) => named(x.state.chat));
      for (let after: string | undefined = ''; after !== undefined;) {
        const page = await this.calls.page({ channels, after });
        this.takeRows(page.conversations);
        after = page.next;
      }
      some.forEach((x) => this.asked.add(x));
    }
  }

  private take(page: SyncPage): void {
    if (page.reset_reason === 'content_epoch' || page.reset_reason === 'other_store')
      this.forgetMessages();
    this.resetting ||= !!page.reset;
    if (page.reset) {
      const listed = this.all().filter((x) => x.state.listed);
      this.unnamed = new Map(listed.map(({ state: x }) => [chatKey(x.chat), x.chat]));
      this.missedErasures = true;
      this.counts.version += 1;
    }
    for (const x of page.removed) {
      // The chat can have got a new message while this page was on its way.
      if (this.find(chatOf(x))?.state.listed) this.request();
      this.remove(chatOf(x), x.reason === 'left' ? 'left' : 'deleted');
    }
    this.takeRows(page.conversations);
    this.cursor = page.cursor;
  }

  private takeRows(rows: readonly ConversationRow[]): void {
    for (const row of rows) {
      const chat = chatOf(row);
      const known = this.find(chat)?.state.generation;
      if (known !== undefined && known !== (row.generation ?? 0)) this.observer.onErased(chat);
      const loader = this.find(chat) ?? this.put(new ChatState(chat, this.observer));
      this.unnamed.delete(chatKey(chat));
      this.asked.add(loader);
      takeAssignment(loader.state, row);
      loader.state.report(row, this.first, this.pages.take(chat, row.readed_to_msg_seq));
      if (row.notes_of) this.notes.link(row.notes_of, chat.id);
      this.observer.onRow(loader.state.chat, row.changes ?? []);
    }
  }

  private forgetMessages(): void {
    this.first = true;
    this.all().forEach((x) => x.stop());
    this.all().forEach((x) => this.put(afterRestore(x.state)));
  }
}
