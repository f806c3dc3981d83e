import { ChatError, type ClientApi, isFinal } from '../api.js';
import type { CallResponse } from '../calls.js';
import type { ChatState } from '../logic/chat_state.js';
import { dropExpired } from '../logic/endings.js';
import { groupType, named } from '../logic/ids.js';
import { lastOf } from '../logic/last.js';
import { differs, hasButtons, messageOfRow, recalled } from '../logic/messages.js';
import { isUndone } from '../logic/restore.js';
import type { ChatMessage } from '../types.js';
import { FeedbackLoader } from './feedback_loader.js';
import { type Host, Job } from './job.js';

export const pageRowsMax = 100;
const screenRows = 30;

/** A timer stands still while the device sleeps, so a long wait is checked in parts. */
const expiryWaitMaxMs = 60_000;

export const towardOlder = 0;
export const towardNewer = 1;

export type ExtraRow = CallResponse<'/message/extra/sync'>['extras'][number];

/**
 * Makes the calls for one chat. They run one after the other, so that a page from before an
 * edit cannot arrive after that edit.
 */
export class ChatLoader {
  readonly feedback: FeedbackLoader;
  private queue: Promise<unknown> = Promise.resolve();
  private readonly repairing: Job;
  private readonly reopening: Job;
  private readonly fetching: Job;
  private readonly rereading: Job;
  private expiryTimer?: ReturnType<typeof setTimeout>;

  constructor(
    readonly state: ChatState,
    private readonly api: ClientApi,
    private readonly host: Host,
    previewBytes = 0,
  ) {
    this.repairing = new Job(host, 100, () => this.inOrder(() => this.repair()));
    this.reopening = new Job(host, 100, () => this.reopen());
    this.fetching = new Job(host, 100, () => this.inOrder(() => this.fetchSingles()));
    this.rereading = new Job(host, 100, async () => {
      await this.readNewest().catch((error: unknown) => {
        if (!isFinal(error)) throw error;
      });
    });
    this.feedback = new FeedbackLoader(state, api, host, {
      inOrder: (x) => this.inOrder(x),
      reread: (seqs) => this.reread({ message_seqs: seqs }),
      check: () => this.check(),
      previewBytes,
    });
  }

  /** Starts the calls that the state needs, if any. */
  check(): void {
    const { sequencer, streams, extraVersion, newestExtraVersion } = this.state;
    const stale = this.staleReplies().length + streams.staleIds.length;
    const hasGap = sequencer.hasGap && !this.state.isOnlyWatched; // `Watch` repairs that.
    if (hasGap || extraVersion < newestExtraVersion || stale > 0) this.repairing.request();
    this.feedback.check();
    if (this.state.mustReopen) this.reopening.request();
    if (this.state.singles.due) this.fetching.request();
    this.awaitExpiry();
  }

  /** Removes the messages whose time has come. It needs no connection. */
  expire(): void {
    const ended = this.state.lifetimes.take(this.api.nodeTime());
    this.awaitExpiry();
    if (ended.length === 0) return;
    const drop = () => {
      ended.forEach((x) => dropExpired(this.state, x));
      this.check();
      this.host.changed();
    };
    drop();
    // A page that is under way can bring them back.
    void this.inOrder(drop);
  }

  /** The list leaves out a chat whose messages are all recalled, but its history shows them. */
  readTombstones(): void {
    if (this.state.window.loaded) this.rereading.request();
  }

  stop(): void {
    this.repairing.stop();
    this.feedback.stop();
    this.reopening.stop();
    this.fetching.stop();
    this.rereading.stop();
    clearTimeout(this.expiryTimer);
  }

  /** Returns a message, null if the user cannot read it, or undefined while it loads. */
  single(seq: number): ChatMessage | null | undefined {
    const { window, singles, hiddenTo } = this.state;
    // The number can come from another user, and an invalid one would fail the call for all.
    if (!Number.isSafeInteger(seq) || seq <= hiddenTo) return null;
    // All viewers would ask for the message that a reply quotes.
    if (this.state.isOnlyWatched) return this.state.loaded(seq) ?? null;
    const message = window.find(seq) ?? singles.ask(seq);
    if (message === undefined) this.fetching.request();
    return message?.flags.command ? null : message;
  }

  open(goal?: number | 'unread'): Promise<void> {
    return this.load(async () => {
      const { window, sequencer, hasNewer, unread } = this.state;
      const around = goal === 'unread' ? unread.value > 0 && unread.readTo + 1 : goal;
      if (around ? window.find(around) : window.loaded && !hasNewer) return;
      // A page that begins past the end has fewer messages, but shows where the chat ends.
      const start = around
        ? Math.max(around, Math.min(around + screenRows / 2, sequencer.newest + 1))
        : 0;
      const { messages, more } = await this.page(start, towardOlder, screenRows);
      const last = lastOf(messages)?.seq ?? 0;
      this.state.start(last);
      if (start && last === start) await this.findEndAfter(last);
      const end = Math.max(last, Math.min(start || Infinity, sequencer.released ?? 0));
      // The node takes such a short page for the beginning of the chat.
      const mayHaveOlder = last < start && (messages[0]?.seq ?? start) > this.state.hiddenTo + 1;
      window.replace(messages, more || mayHaveOlder, end);
      messages.forEach((x) => sequencer.offer(x));
    });
  }

  /** Replaces the window by the newest page. Returns its start if that skips messages. */
  async readNewest(): Promise<number | undefined> {
    const { state } = this;
    let skip: number | undefined;
    await this.load(async () => {
      const { released } = state.sequencer;
      const rows = released === undefined ? screenRows : pageRowsMax;
      const { messages, more, missing } = await this.pageBefore(0, rows);
      const first = messages[0]?.seq ?? 0;
      const last = Math.max(lastOf(messages)?.seq ?? 0, ...missing);
      state.start(last);
      // A member misses no message, so the history fills the gap.
      if (state.isOnlyWatched) {
        state.sequencer.settle(messages, last);
        if (more && first > (released ?? first) + 1) skip = first;
      }
      state.window.replace(messages, more, Math.max(last, state.sequencer.released ?? 0));
    });
    return skip;
  }

  loadOlder(): Promise<void> {
    const { window } = this.state;
    const before = window.messages()[0]?.seq;
    return this.inOrder(async () => {
      // Scrolling asks for the same page many times.
      if (!window.hasOlder || before !== window.messages()[0]?.seq) return;
      const start = before === undefined ? window.end : before - 1;
      const page = start > 0 ? await this.pageBefore(start, screenRows) : undefined;
      window.addOlder(page?.messages ?? [], !!page?.more && page.messages.length > 0);
      this.check();
      this.host.changed();
    });
  }

  loadNewer(): Promise<void> {
    const { window, sequencer } = this.state;
    const after = window.end;
    return this.load(async () => {
      if (!this.state.hasNewer || after !== window.end) return;
      const { messages, through, more } = await this.pageAfter(after, screenRows);
      if (more) await this.findEndAfter(through);
      window.addNewer(messages, after, through);
      messages.forEach((x) => sequencer.offer(x));
    });
  }

  /** Reads a message again that this user has changed. The notice can take a second. */
  async refresh({ seq }: Pick<ChatMessage, 'seq'>): Promise<ChatMessage | undefined> {
    const found = await this.inOrder(() => this.reread({ message_seqs: [seq] })).catch(
      (error: unknown) => this.host.failed(error),
    );
    this.host.changed();
    return found?.[0];
  }

  /** Reads the newest loaded message of a user in a group again, to learn of a sanction. */
  async rereadSender(uid: string): Promise<ChatMessage[]> {
    const { chat, window } = this.state;
    const last = lastOf(window.messages().filter((x) => x.from === uid && !x.recalled));
    if (!last || chat.type !== groupType) return [];
    return (await this.rowsOf([last.seq])).map((x) => messageOfRow(chat, x, ''));
  }

  /** Runs `work` after all calls of this chat that have begun. */
  inOrder<Result>(work: () => Result | Promise<Result>): Promise<Result> {
    const result = this.queue.then(() => this.state.replies.ask()).then(work);
    this.queue = result.catch(() => undefined);
    return result;
  }

  private awaitExpiry(): void {
    const waitMs = this.state.lifetimes.next - this.api.nodeTime();
    clearTimeout(this.expiryTimer);
    if (waitMs < Infinity && !this.fetching.isStopped)
      this.expiryTimer = setTimeout(
        () => this.expire(),
        Math.max(0, Math.min(waitMs, expiryWaitMaxMs)),
      );
  }

  /** Pushed messages wait during `work`, so that they follow its page without a gap. */
  private load(work: () => Promise<void>): Promise<void> {
    return this.inOrder(async () => {
      this.state.paused = true;
      try {
        await work();
      } finally {
        this.state.paused = false;
        this.state.release();
        this.check();
        this.host.changed();
      }
    });
  }

  private async page(start: number, mode: number, limit: number) {
    const page = await this.api.call('/channel/messagesync', {
      ...named(this.state.chat),
      start_message_seq: start,
      pull_mode: mode,
      limit,
    });
    const messages = (page.messages ?? []).map((x) => this.state.read(x));
    // The feed of changes skips a message that the window already has in its new state.
    messages.forEach((x) => this.state.updateCopies(x));
    return { messages, more: page.more === 1, missing: page.missing_seqs ?? [] };
  }

  /** Skips the pages of a watcher that have only hidden lines. `missing` is that of the first. */
  private async pageBefore(start: number, limit: number) {
    const first = await this.page(start, towardOlder, limit);
    let page = first;
    while (page.more && page.messages.length === 0 && page.missing[0])
      page = await this.page(page.missing[0] - 1, towardOlder, limit);
    return { ...page, missing: first.missing };
  }

  /** Returns all messages that exist after `after`, up to the returned `through`. */
  private async pageAfter(after: number, limit: number) {
    const known = this.state.sequencer.newest;
    const { messages, more, missing } = await this.page(after + 1, towardNewer, limit);
    const last = Math.max(0, lastOf(messages)?.seq ?? 0, ...missing);
    return { messages, more, through: more && last > 0 ? last : Math.max(last, known) };
  }

  /** A row does not count the recalled messages at the end, so they can follow a full page. */
  private async findEndAfter(last: number): Promise<void> {
    const { sequencer } = this.state;
    if (last < sequencer.newest) return;
    const { messages } = await this.page(0, towardOlder, 1);
    messages.forEach((x) => sequencer.offer(x));
  }

  private async repair(): Promise<void> {
    const { state } = this;
    state.release();
    while (state.sequencer.hasGap) {
      const page = await this.pageAfter(state.sequencer.released ?? 0, pageRowsMax).catch(
        (error: unknown) => {
          // A user can get pushes of a channel whose history is closed to them.
          if (error instanceof ChatError && error.status === 403)
            return { messages: [], through: state.sequencer.newest };
          throw error;
        },
      );
      state.sequencer.settle(page.messages, page.through);
      state.release();
      this.host.changed();
    }
    while (state.extraVersion < state.newestExtraVersion) await this.applyExtras();
    await this.rereadStreams();
    await this.rereadReplies();
    this.check();
  }

  private async applyExtras(): Promise<void> {
    const { state } = this;
    const known = state.newestExtraVersion;
    const page = await this.api.call('/message/extra/sync', {
      ...named(state.chat),
      extra_version: state.extraVersion,
    });
    state.hide(page.hidden_to_seq ?? 0);
    // Remove recalled text first, in case the next call fails.
    const recalls = page.extras.filter((x) => x.revoke).map((x) => x.message_seq);
    for (const seq of recalls) {
      const message = state.find(seq);
      if (message && !message.recalled) state.revise(state.streams.complete(recalled(message)));
    }
    const seqs = page.extras.map((x) => x.message_seq).filter((x) => !state.find(x)?.recalled);
    if (seqs.length > 0) await this.reread({ message_seqs: seqs });
    // A page can have brought the tombstone of a reply, but not the new count of its root.
    recalls.forEach((x) => state.replies.recall(x));
    state.extraVersion = page.more ? page.extra_version : Math.max(page.extra_version, known);
  }

  private async rereadStreams(): Promise<void> {
    const { streams } = this.state;
    const ids = streams.staleIds;
    if (ids.length === 0) return;
    streams.mark(ids, false);
    await this.reread({ message_ids: ids }).catch((error: unknown) => {
      streams.mark(ids, error instanceof ChatError && error.temporary);
      throw error;
    });
  }

  private staleReplies(): number[] {
    const seqs = this.state.replies.settle();
    return this.state.isOnlyWatched ? [] : seqs.slice(0, screenRows);
  }

  private async rereadReplies(): Promise<void> {
    const seqs = this.staleReplies();
    if (seqs.length === 0) return;
    const { state } = this;
    state.replies.ask();
    const found = (await this.rowsOf(seqs)).map((x) => state.convert(x));
    for (const seq of seqs) {
      const [known, message] = [state.loaded(seq), found.find((x) => x.seq === seq)];
      if (!message) state.replies.notes.delete(seq);
      // The buttons work again, so the next press must not be on the old version.
      else if (known && hasButtons(known) && differs(known, message)) state.revise(message);
    }
  }

  /** Returns no rows if the user may not read the chat. */
  private async rowsOf(seqs: number[]) {
    const page = await this.api
      .call('/messages', { ...named(this.state.chat), message_seqs: seqs })
      .catch((error: unknown) => {
        if (!isFinal(error)) throw error;
      });
    return page?.messages ?? [];
  }

  private async reread(which: object): Promise<ChatMessage[]> {
    const { state } = this;
    const page = await this.api.call('/messages', { ...named(state.chat), ...which });
    const found = (page.messages ?? []).map((x) => state.read(x));
    for (const message of found) {
      const known = state.find(message.seq);
      if (!known || differs(known, message)) state.revise(message);
    }
    return found;
  }

  private async fetchSingles(): Promise<void> {
    const { state } = this;
    const seqs = state.singles.begin(screenRows);
    if (seqs.length === 0) return;
    state.singles.end((await this.rowsOf(seqs)).map((x) => state.read(x)));
    this.check();
  }

  private async reopen(): Promise<void> {
    this.state.mustReopen = false;
    await Promise.all([this.open(), this.compareSamples()]).catch((error: unknown) => {
      this.state.mustReopen ||= error instanceof ChatError && error.temporary;
      throw error;
    });
  }

  private async compareSamples(): Promise<void> {
    const { state } = this;
    const samples = state.samples.filter((x) => x.seq > state.hiddenTo);
    const rows = samples.length > 0 ? await this.rowsOf(samples.map((x) => x.seq)) : [];
    const found = rows.map((x) => messageOfRow(state.chat, x, ''));
    if (isUndone(samples, found)) state.undoneAt = Date.now();
    state.samples = [];
  }
}
