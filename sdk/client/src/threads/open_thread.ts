import type { ChatError } from '../chat_error.js';
import type { Client } from '../client.js';
import { chatKey, named } from '../logic/ids.js';
import { lastOf } from '../logic/last.js';
import { reuse } from '../logic/reuse.js';
import type { Session } from '../session.js';
import type { Job } from '../sync/job.js';
import type { ChatId, ChatMessage, DraftDetails, SendOptions } from '../types.js';
import { draftOf, saveDraft } from './draft.js';
import { ThreadPages } from './pages.js';
import { ThreadReading } from './reading.js';
import type { Thread, ThreadView } from './types.js';

/** Makes the calls and the view of one thread. */
export class OpenThread implements Thread {
  private readonly session: Session;
  private readonly job: Job;
  private readonly ends: (() => void)[];
  private known?: { pages: ThreadPages; listed: boolean };
  private error?: ChatError;
  private last?: ThreadView;
  /** The place of the last `open`. */
  private goal?: number;
  private closed = false;
  private readonly waiting: { done: () => void; fail: (error: ChatError) => void }[] = [];

  constructor(
    private readonly chat: Client,
    private readonly id: ChatId,
    private readonly seq: number,
  ) {
    this.session = chat['session'];
    this.job = this.session.job(() => this.load());
    this.ends = [
      chat.subscribe(() => this.check()),
      chat.on('message', (x) => chatKey(x.chat) === chatKey(id) && this.pages.arrive(x)),
    ];
    this.check();
  }

  view = (): ThreadView => {
    const { chat, id, pages, error } = this;
    const { seqs, loaded } = pages;
    const isKnown = (seq: number) => loaded || !!pages.state.loaded(seq);
    const find = (seq: number) => (isKnown(seq) ? chat.message(id, seq) : undefined);
    const root = pages.isRootHidden ? null : find(pages.root);
    const stored = seqs.flatMap((x) => find(x) ?? []).filter((x) => !x.recalled);
    const count = root ? (root.replyCount ?? 0) : pages.isComplete ? stored.length : pages.count;
    const unsent = pages.unsent.filter((x) => !stored.some((y) => y.key === x.key));
    const readTo = this.reading.readTo(pages.root);
    const view = {
      rootSeq: pages.root,
      root,
      replies: [...stored, ...unsent],
      count,
      loaded,
      hasOlder: loaded && pages.hasOlder,
      hasMore: loaded && pages.more,
      readTo,
      unread: stored.filter((x) => x.seq > readTo && !x.mine).length,
      replyTo: root === null ? lastOf(stored) : root,
      ...draftOf(chat, id, pages.root),
      error,
    };
    this.last = reuse(error === this.last?.error && this.last, view);
    return this.last;
  };

  async open(around?: number | 'unread'): Promise<void> {
    const { pages, reading } = this;
    const { unread, sequencer } = pages.state;
    if (!around && reading.reach(pages.root, sequencer.newest)) this.session.changed();
    const firstUnread = unread.value > 0 ? reading.readTo(pages.root) + 1 : Infinity;
    this.goal = around === 'unread' ? firstUnread : around || Infinity;
    pages.moveTo(this.goal);
    // Without a connection, the loaded part is all there is. It also has the unsent replies.
    if (pages.loaded && !this.session.connected()) this.retry();
    else await this.loading();
  }

  loadOlder(): Promise<void> {
    this.pages.wantsOlder ||= this.pages.hasOlder;
    return this.loading();
  }

  loadNewer(): Promise<void> {
    this.loadMore();
    return this.loading();
  }

  loadMore(): void {
    this.pages.wantsMore ||= this.pages.more;
    this.retry();
  }

  markRead(seqs: readonly number[]): void {
    const { reading } = this;
    reading.see(seqs);
    if (reading.reach(this.pages.root, Math.max(0, ...seqs))) this.session.changed();
    reading.advance(this.chat);
  }

  setDraft(text: string, details: DraftDetails = {}): void {
    saveDraft(this.chat, this.id, this.view(), { ...details, text });
    this.session.changed(this.id);
  }

  send(content: string | object, options: SendOptions = {}): ChatMessage {
    const { replyTo = this.view().replyTo } = options;
    if (!replyTo) throw new TypeError('the thread has no message to answer');
    return this.chat.send(this.id, content, { keepUnread: true, ...options, replyTo });
  }

  close(): void {
    this.closed = true;
    this.job.stop();
    this.waiting.splice(0).forEach((x) => x.done());
    this.ends.forEach((end) => end());
  }

  /** Starts again when the chat is removed or returns, and after a restore from a backup. */
  private get pages(): ThreadPages {
    const { state } = this.session.list.of(this.id);
    if (state !== this.known?.pages.state || state.listed !== this.known.listed) {
      const pages = new ThreadPages(state, this.known?.pages.root ?? this.seq);
      if (this.goal !== undefined) pages.moveTo(this.goal);
      this.known = { pages, listed: state.listed };
      this.error = undefined;
    }
    return this.known.pages;
  }

  private get reading(): ThreadReading {
    return ThreadReading.of(this.pages.state);
  }

  private retry(): void {
    this.error = undefined;
    this.check();
  }

  /** Ends when the wanted replies are loaded, or the thread is closed. */
  private loading(): Promise<void> {
    if (this.closed) return Promise.resolve();
    return new Promise((done, fail) => {
      this.waiting.push({ done, fail });
      this.retry();
    });
  }

  private check(): void {
    if (this.chat.status === 'closed') return this.close();
    const { pages, error } = this;
    if (pages.isDue && !error) this.job.request();
    if (error || !pages.isLoading)
      this.waiting.splice(0).forEach((x) => (error ? x.fail(error) : x.done()));
    this.reading.advance(this.chat);
  }

  private async load(): Promise<void> {
    const { list, api } = this.session;
    await list.ready(this.id);
    const { pages } = this;
    if (!pages.isDue || this.error) return;
    const loader = list.of(this.id);
    try {
      await loader.inOrder(() =>
        pages.load((x) => api.call('/message/thread', { ...named(this.id), ...x })),
      );
    } catch (cause) {
      // This entry can have its own copy of the class, so `instanceof` would fail.
      const error = cause as ChatError;
      if (error.temporary || error.status === 401) throw error;
      if (pages === this.pages) this.error = error;
    }
    loader.check();
  }
}
