import type { ClientApi } from '../api.js';
import { afterLeaving } from '../logic/after_leaving.js';
import { takeAssignment } from '../logic/assignment.js';
import type { ConversationRow } from '../logic/chat_inputs.js';
import { ChatState } from '../logic/chat_state.js';
import { chatKey, chatOf, group, groupType, type Named, personType } from '../logic/ids.js';
import { type Badge, hasLabels, type Selection, selectionKey } from '../logic/labels.js';
import { afterRestore } from '../logic/restore.js';
import { UnloadedChats, type UnreadRow } from '../logic/unloaded_chats.js';
import type { ChatId } from '../types.js';
import { ChatCounts } from './chat_counts.js';
import { ChatLoader } from './chat_loader.js';
import type { Host } from './job.js';
import { LabelCounts } from './label_counts.js';
import { ListSync } from './list_sync.js';
import type { ListObserver, ListPosition, Removal } from './list_types.js';
import { Notes } from './notes.js';

/** All chats of the user. `ListSync` keeps them current. */
export class ChatList {
  readonly pages = new UnloadedChats();
  readonly notes = new Notes(this);
  readonly labels: LabelCounts;
  readonly counts: ChatCounts;
  /** The chats whose row has arrived, or for which the node has none. */
  readonly asked = new WeakSet<ChatLoader>();
  private readonly sync: ListSync;
  private readonly byKey = new Map<string, ChatLoader>();
  /** The chats that have a draft, and are in the list for that reason alone. */
  private drafted = new Set<string>();

  constructor(
    private readonly api: ClientApi,
    private readonly host: Host,
    private readonly observer: ListObserver,
    private readonly previewBytes = 0,
    paging = false,
  ) {
    this.sync = new ListSync(this, api, host, observer, previewBytes, paging);
    this.labels = new LabelCounts(api);
    this.counts = new ChatCounts(api, host, this);
  }

  get position(): ListPosition {
    return { cursor: this.sync.cursor, pages: this.pages.saved };
  }

  /** Goes on from stored chats, which count as the first list. */
  set position({ cursor, pages }: ListPosition) {
    const { sync } = this;
    sync.cursor = cursor;
    this.pages.saved = pages;
    sync.first = sync.missedErasures = false;
    sync.wake();
  }

  /** Is false until the first list has arrived. */
  get isLoaded(): boolean {
    return !this.sync.first;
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
          (x.pending.size > 0 && !x.isOnlyWatched) ||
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

  /** Takes the node's time minus that of this device. Unsent messages are dated with it. */
  setClock(offsetMs: number): void {
    const step = offsetMs - this.api.clockOffsetMs;
    this.api.clockOffsetMs = offsetMs;
    for (const { pending } of this.all().map((x) => x.state))
      for (const [key, x] of pending)
        if (x.state !== 'sent') pending.set(key, { ...x, time: x.time + step });
    this.host.changed();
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

  /** A chat that can be on a later page gets its row soon. */
  of(chat: ChatId): ChatLoader {
    const { id, type } = chat;
    if (this.hasMore && !this.find(chat)) this.sync.lookupJob.request();
    return this.find(chat) ?? this.put(new ChatState({ id, type }, this.observer));
  }

  /** The chats that can be on a later page. */
  lacking(): ChatId[] {
    return this.all().flatMap((x) => (this.lacksRow(x) ? x.state.chat : []));
  }

  /** Asks the node for the row of `chat`, or for all changes. */
  request(chat?: ChatId, changes?: readonly string[]): void {
    if (chat && !this.observer.hasList()) return;
    if (chat) this.sync.lookups.want(chat, changes);
    else this.sync.job.request();
  }

  /** Reads all chats again, and not only the changed ones. */
  requestFullList(): void {
    this.sync.wantsFullList = true;
    this.request();
  }

  /** The node lists mentions without their senders, so only it can remove the blocked ones. */
  blocksChanged(): void {
    if (this.all().some(({ state }) => state.mentions.after(state.unread.readTo).length > 0))
      this.requestFullList();
  }

  loggedIn(): void {
    this.counts.loggedIn();
    for (const x of this.all()) x.state.streams.interrupt();
    this.sync.loggedIn();
  }

  /** Waits for the first list, and for the row of `chat`. */
  ready(chat?: ChatId): Promise<void> {
    const { sync } = this;
    if (chat) this.of(chat);
    return sync.runWhile(
      sync.lookupJob,
      () => sync.first || (!!chat && this.lacksRow(this.of(chat))),
    );
  }

  wantCount(labels: readonly string[]): void {
    if (this.labels.want(labels)) this.request();
  }

  /** The first page of all chats can have none with these labels. */
  wantFirstPage(labels: readonly string[]): void {
    const key = selectionKey({ labels });
    if (!key || this.sync.wantedPages.has(key)) return;
    this.sync.wantedPages.set(key, { labels, isFirst: true });
    this.labels.want(labels);
    this.request();
  }

  async loadMore(which: Selection): Promise<void> {
    const [key, after] = [selectionKey(which), this.pages.nextOf(which)];
    this.wantCount(which.labels);
    const set = this.labels.find(which.labels);
    if (after) this.sync.wantedPages.set(key, { ...which, after });
    await this.sync.runWhile(
      this.sync.job,
      () => set?.isDue || (!!after && after === this.pages.nextOf(which)),
    );
  }

  /** Is false while a group may have been erased unnoticed. Another one can then have its id. */
  takesWrites(chat: ChatId): boolean {
    const loader = this.find(chat);
    if (loader?.state.generation === undefined) return true;
    if (this.sync.missedNotices || this.sync.missedErasures) return false;
    if (this.lacksRow(loader)) this.request(chat);
    return !this.lacksRow(loader);
  }

  remove(chat: ChatId, why: Removal): void {
    this.uncount(chat);
    const loader = this.find(chat);
    if (!loader) return;
    // A deleted chat can be open, and must be opened again after an erasure.
    // Deleted notes can have a draft, which must go when they are lost.
    const { listed, links, window, observed, isLost } = loader.state;
    const wasShown =
      listed || (why === 'left' ? links.ticket && !isLost : why === 'erased' && window.loaded);
    // The whole chat is newer than the backup.
    if (loader.state.samples.splice(0).length > 0) loader.state.undoneAt = Date.now();
    loader.state.unlist();
    this.drafted.delete(chatKey(chat));
    if (why === 'deleted') {
      loader.readTombstones();
    } else {
      loader.stop();
      delete this.notes.find(links.ticket)?.links.notes;
      const { state } = this.put(afterLeaving(loader.state));
      this.asked.add(this.of(chat));
      if (why === 'erased') Object.assign(state, { labels: [], generation: undefined });
      else if (this.observer.keepsUnsent)
        loader.state.pending.forEach((x, key) => x.state === 'sent' || state.pending.set(key, x));
    }
    if (wasShown) this.observer.onRemoved(chat, why === 'left', observed);
    this.host.changed();
  }

  stop(): void {
    this.sync.stop();
    this.counts.job.stop();
    this.all().forEach((x) => x.stop());
  }

  clear(): void {
    this.byKey.clear();
    this.pages.end();
  }

  /** Takes the unread chats that follow a first page. All that is known of later pages is void. */
  beginPages(next: string, rows: readonly UnreadRow[]): void {
    if (this.pages.saved) {
      this.sync.wantedPages.clear();
      this.labels.outdate();
      this.counts.outdate();
    }
    const unloaded = rows.filter((x) => !this.find(chatOf(x))?.state.listed);
    this.pages.begin(next, unloaded);
  }

  /** Takes the rows of a call. The messages of a later page are older than the first login. */
  takeRows(rows: readonly ConversationRow[], began: number, isLaterPage = false): void {
    const { first, lookups } = this.sync;
    for (const row of rows) {
      const chat = chatOf(row);
      if (!lookups.accepts(chat, began, row.changes)) continue;
      const known = this.find(chat)?.state.generation;
      if (known !== undefined && known !== (row.generation ?? 0)) this.observer.onErased(chat);
      const loader = this.find(chat) ?? this.put(new ChatState(chat, this.observer));
      const { state } = loader;
      this.asked.add(loader);
      const [, lastSeq, labels] = this.pages.take(chat) ?? [];
      // The earlier role in an unloaded chat is unknown, but an assignment also changes the labels.
      const isRelabelled = labels && !row.observer && labels.join() !== (row.labels ?? []).join();
      const isAssigned = takeAssignment(state, row, began) || isRelabelled;
      // Only later messages are announced. An unloaded chat that was not among the unread ones
      // ended at its read position, unless the user only observes it.
      const end =
        isLaterPage && row.observer && !row.alerted ? row.last_msg_seq : row.readed_to_msg_seq;
      state.report(row, first, this.pages.saved && (lastSeq ?? end));
      if (row.notes_of) this.notes.link(row.notes_of, chat.id);
      this.observer.onRow(state.chat, row.changes ?? []);
      if (isAssigned && !first && state.badge && state.unread.value)
        this.observer.onAssigned(state.chat);
    }
  }

  /** A lookup also names the chats that have never had a row. */
  takeRemoval(x: Named & { reason: string }, began: number, isLookup = false): void {
    const chat = chatOf(x);
    if (!this.sync.lookups.accepts(chat, began)) return;
    const state = this.find(chat)?.state;
    const isLost = isLookup && x.reason === 'left';
    // Only a sync says whether the group was erased. A long list leaves that to the periodic one.
    // The same holds for deleted notes, which have no row, but can have a draft.
    const needsSync = state?.generation !== undefined || (state?.links.ticket && !state.isLost);
    // A push lists a group without a row. Only a sync says whether it is new or already lost.
    const isPushed = chat.type === groupType && !state?.hasHadRow && !!state?.sequencer.newest;
    if (isLost && ((needsSync && !this.hasMore) || isPushed)) this.request();
    // A new chat gets its conversation a moment later, and a data channel never gets one.
    if (isLost && !state?.hasHadRow) return this.uncount(chat);
    // The chat can have got a new message while this response was on its way.
    if (state?.listed) this.request(chat);
    this.remove(chat, x.reason === 'left' ? 'left' : 'deleted');
    // Notes can keep a deleted ticket in the list. Only its profile then has them, and its labels.
    if (x.reason !== 'left' && (state?.links.notes || (this.hasMore && chat.type !== personType)))
      this.observer.wantProfile(chat);
  }

  forgetMessages(): void {
    this.all().forEach((x) => x.stop());
    this.all().forEach((x) => this.put(afterRestore(x.state)));
  }

  private uncount(chat: ChatId): void {
    this.pages.take(chat);
    this.counts.removed(chat);
  }

  private lacksRow(loader: ChatLoader): boolean {
    return this.hasMore && !loader.state.listed && !this.asked.has(loader);
  }

  private put(state: ChatState): ChatLoader {
    const loader = new ChatLoader(state, this.api, this.host, this.previewBytes);
    this.byKey.set(chatKey(state.chat), loader);
    return loader;
  }
}
