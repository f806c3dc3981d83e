import { ChatError, type ClientApi, isFinal } from '../api.js';
import { chatKey, chatOf, named, personType } from '../logic/ids.js';
import { labelsField, type Selection } from '../logic/labels.js';
import { tick } from '../logic/ticks.js';
import type { ChatId } from '../types.js';
import { pageRowsMax } from './chat_loader.js';
import { type Host, Job } from './job.js';
import { ListCalls, type SyncPage } from './list_calls.js';
import type { ListObserver, SyncedList } from './list_types.js';
import { Lookups, type Wanted } from './lookups.js';

/**
 * A notice, or the last push of a chat, can be lost. A sync after this pause finds the change. The
 * pause is random, so that clients do not stay in step after a common login or notice.
 */
const syncPauseMs = () => 30_000 + Math.random() * 60_000;

/** With this many messages per chat, a short absence needs no call per chat. */
const recentsAfterLogin = 10;

/** With `paging`, a page has this many chats, which fill several screens. */
const listRows = 50;

/**
 * Makes the calls that keep the list current. The cost of a sync grows with the number of the
 * user's chats, so a chat that a notice names is read by its id, without waiting for a sync.
 */
export class ListSync {
  readonly job: Job;
  readonly lookupJob: Job;
  readonly lookups = new Lookups(() => this.lookupJob.request());
  cursor = '';
  /** Is true until the first list has arrived. */
  first = true;
  /** Is true from a login until a sync has named all that has changed before it. */
  missedNotices = false;
  /** Is true from a start without a valid cursor until the unlisted groups are checked. */
  missedErasures = true;
  wantsFullList = false;
  /** For each selection, the page that the application waits for. */
  readonly wantedPages = new Map<string, Selection & { after?: string; isFirst?: true }>();
  private readonly calls: ListCalls;
  private nextSync?: ReturnType<typeof setTimeout>;
  /** Ends when the latest sync knows the features and the blocks. */
  private prepared?: Promise<void>;
  private afterLogin = false;
  /** The listed chats that a full list has not named so far, and when that list began. */
  private unnamed?: { chats: ChatId[]; began: number };
  private waiting: (() => void)[] = [];
  private stopped = false;

  constructor(
    private readonly list: SyncedList,
    private readonly api: ClientApi,
    host: Host,
    private readonly observer: ListObserver,
    previewBytes: number,
    private readonly paging: boolean,
  ) {
    this.job = new Job(host, 200, () => this.sync());
    this.lookupJob = new Job(host, 200, () => this.lookUpWanted());
    this.calls = new ListCalls(api, previewBytes);
  }

  loggedIn(): void {
    this.afterLogin = this.missedNotices = true;
    this.job.request();
  }

  /** Requests `job` until the wait is over. */
  async runWhile(job: Job, isWaiting: () => boolean): Promise<void> {
    while (!this.stopped) {
      if (!isWaiting()) return;
      if (!this.first) job.request();
      await new Promise<void>((done) => this.waiting.push(done));
    }
    throw new ChatError(0, 'closed', 'the chat is closed');
  }

  /** Lets each `runWhile` check its condition again. */
  wake(): void {
    this.waiting.splice(0).forEach((x) => x());
  }

  stop(): void {
    this.stopped = true;
    clearTimeout(this.nextSync);
    this.job.stop();
    this.lookupJob.stop();
    this.wake();
  }

  private async sync(): Promise<void> {
    const { list, observer } = this;
    clearTimeout(this.nextSync);
    if (!this.stopped) this.nextSync = setTimeout(() => this.job.request(), syncPauseMs());
    await (this.prepared = observer.beforeSync());
    if (!observer.hasList()) {
      this.first = this.missedErasures = this.missedNotices = false;
      this.wake();
      return observer.onSynced();
    }
    if (this.wantsFullList) this.cursor = '';
    this.wantsFullList = false;
    const finish = this.begin();
    const count = this.afterLogin && !this.first ? recentsAfterLogin : 1;
    this.afterLogin = false;
    if (this.paging && this.first && !this.cursor) await this.loadFirstPage();
    else await this.catchUp(count);
    await list.labels.load(list.hasMore, (rows) =>
      list.pages.add(rows.filter((x) => !list.find(chatOf(x))?.state.listed)),
    );
    await this.loadWantedRows();
    if (this.missedErasures) await observer.checkUnlisted();
    this.first = this.missedErasures = false;
    if (this.missedNotices) list.all().forEach((x) => x.state.receipts.reconnected());
    this.missedNotices = this.afterLogin;
    finish();
    observer.onSynced();
    this.lookupJob.request();
  }

  /** Call this before the node is asked for `chats`, or for all. Call the result afterwards. */
  private begin(chats?: ChatId[]): () => void {
    const loaders = () => chats?.flatMap((x) => this.list.find(x) ?? []) ?? this.list.all();
    const pushedBefore = loaders().filter(({ state: x }) => x.sequencer.newest && !x.isOnlyWatched);
    const afterRows = this.observer.beforeRows(chats);
    return () => {
      // Some channels, such as data channels, have messages but no conversation.
      for (const { state } of pushedBefore) {
        state.sequencer.start(state.sequencer.newest);
        state.release();
      }
      loaders().forEach((x) => x.check());
      this.wake();
      afterRows();
    };
  }

  private async catchUp(count: number): Promise<void> {
    const { list } = this;
    for (let more = true; more;) {
      const began = tick();
      const page = await this.calls.sync(this.cursor, count);
      if (page.reset) this.reset(page, began);
      more = page.more === 1;
      // The full list of a long inbox has hundreds of pages.
      if (page.reset && more && list.hasMore) {
        await this.loadFirstPage(list.all().map((x) => x.state.chat));
        return this.dropUnnamed();
      }
      for (const x of page.removed) list.takeRemoval(x, began);
      list.takeRows(page.conversations, began);
      this.cursor = page.cursor;
    }
    if (this.unnamed) list.pages.end();
    this.dropUnnamed();
  }

  private reset({ reset_reason: reason }: SyncPage, began: number): void {
    const { list } = this;
    if (reason === 'content_epoch' || reason === 'other_store') {
      this.first = true;
      list.forgetMessages();
    }
    const chats = list.all().flatMap(({ state: x }) => (x.listed ? x.chat : []));
    this.unnamed = { chats, began };
    this.missedErasures = true;
  }

  private dropUnnamed(): void {
    const { list, lookups, unnamed } = this;
    this.unnamed = undefined;
    for (const chat of unnamed?.chats ?? []) {
      const isNamed = (lookups.named.get(chatKey(chat))?.[1] ?? 0) > (unnamed?.began ?? 0);
      const state = list.find(chat)?.state;
      // A lookup also names a chat that has no row.
      if (!isNamed || (state?.listed && !state.hasHadRow))
        list.remove(chat, chat.type === personType ? 'deleted' : 'left');
    }
  }

  /** It also reads the `loaded` chats again. */
  private async loadFirstPage(loaded: ChatId[] = []): Promise<void> {
    const { list } = this;
    const began = tick();
    const { conversations, cursor = '', next } = await this.calls.page({ limit: listRows });
    // The counts are read after the cursor, so the next sync names each later change.
    const counts = next && (await this.api.call('/conversation/unread', { per_chat: 1 }));
    if (counts) {
      const rows = counts.conversations ?? [];
      list.beginPages(next, rows);
      // No mention brings a muted group back from the archive, and only its row names one.
      const silent = rows.filter((x) => x.mute && x.archived && x.channel_type !== personType);
      silent.slice(0, pageRowsMax).forEach((x) => list.of(chatOf(x)));
    } else {
      list.pages.end();
    }
    list.takeRows(conversations, began);
    await this.lookUp(loaded.map((chat) => ({ chat, changes: ['profile', 'members'] })));
    this.cursor = cursor;
  }

  /** Loads the next page, and the chats of later pages that the application has named. */
  private async loadWantedRows(): Promise<void> {
    const { list } = this;
    for (const wanted of this.wantedPages.values()) {
      const { filter, labels, isFirst } = wanted;
      const after = list.pages.nextOf(wanted);
      if (isFirst) wanted.after ??= after;
      if (!after || after !== wanted.after) continue;
      const began = tick();
      const page = await this.calls.page({
        filter,
        ...labelsField(labels),
        after,
        limit: listRows,
      });
      list.pages.advance(wanted, page.next);
      list.takeRows(page.conversations, began, true);
    }
    if (this.first) await this.lookUp(list.lacking().map((chat) => ({ chat, changes: [] })));
  }

  private async lookUpWanted(): Promise<void> {
    const { lookups, observer } = this;
    await this.prepared;
    if (this.first) return; // The end of the sync requests this job again.
    const all = lookups.take(this.list.lacking());
    if (all.length === 0) return;
    const finish = this.begin(all.map((x) => x.chat));
    await this.lookUp(all).catch((error: unknown) => {
      if (isFinal(error)) this.job.request();
      else all.forEach((x) => lookups.want(x.chat, x.changes));
      throw error;
    });
    finish();
    observer.onLookedUp();
  }

  private async lookUp(all: readonly Wanted[]): Promise<void> {
    const { list } = this;
    const changes = new Map(all.map((x) => [chatKey(x.chat), x.changes]));
    for (let i = 0; i < all.length; i += pageRowsMax) {
      const some = all.slice(i, i + pageRowsMax).map((x) => x.chat);
      const loaders = some.flatMap((x) => list.find(x) ?? []);
      for (let after: string | undefined = ''; after !== undefined;) {
        const began = tick();
        const page = await this.calls.page({ channels: some.map(named), after });
        // Without a cursor, a row names all changes since the chat began.
        const rows = page.conversations.map((x) => ({
          ...x,
          changes: changes.get(chatKey(chatOf(x))),
        }));
        list.takeRows(rows, began);
        for (const x of page.removed ?? []) list.takeRemoval(x, began, true);
        after = page.next;
      }
      loaders.forEach((x) => list.asked.add(x));
    }
  }
}
