import { type ClientApi, isFinal } from '../api.js';
import type { ChatState } from '../logic/chat_state.js';
import { named } from '../logic/ids.js';
import { applyTotals } from '../logic/reaction_notices.js';
import { type Host, Job } from './job.js';

/** The calls of the chat that the reactions must keep their order with. */
export interface History {
  inOrder(work: () => Promise<void>): Promise<void>;
  reread(seqs: number[]): Promise<unknown>;
  check(): void;
  /** The size to which the node shortens a pinned message, or 0. */
  previewBytes: number;
}

/** Clears `stale` before `load`, so that a change during the call causes another one. */
async function refresh(part: { stale: boolean }, load: () => Promise<void>): Promise<void> {
  if (!part.stale) return;
  part.stale = false;
  await load().catch((error: unknown) => {
    part.stale ||= !isFinal(error);
    throw error;
  });
}

/** Keeps the reactions, the receipts, the pins and the unread mark of one chat current. */
export class FeedbackLoader {
  private readonly reacting: Job;
  private readonly receiving: Job;
  private readonly pinning: Job;
  private readonly unmarking: Job;

  constructor(
    private readonly state: ChatState,
    private readonly api: ClientApi,
    private readonly host: Host,
    private readonly history: History,
  ) {
    this.reacting = new Job(host, 200, () =>
      refresh(state.reactions, () => history.inOrder(() => this.followReactions())),
    );
    this.receiving = new Job(host, 1000, () => refresh(state.receipts, () => this.loadReceipts()));
    this.pinning = new Job(host, 200, () => this.refreshPins());
    this.unmarking = new Job(host, 200, () => history.inOrder(() => this.endUnreadMark()));
  }

  check(): void {
    const { reactions, receipts, pins, inbox } = this.state;
    if (reactions.stale) this.reacting.request();
    if (receipts.wanted && receipts.stale) this.receiving.request();
    if (pins.wanted && pins.stale) this.pinning.request();
    if (inbox.endIsDue) this.unmarking.request();
  }

  stop(): void {
    this.reacting.stop();
    this.receiving.stop();
    this.pinning.stop();
    this.unmarking.stop();
  }

  /** Loads the pins after a change by this user. If that fails, a job repeats it. */
  async reloadPins(): Promise<void> {
    this.state.pins.stale = true;
    await this.refreshPins().catch((error: unknown) => this.host.failed(error));
    this.check();
  }

  /** Loads the receipts now, unless those of these own messages are current. */
  async needReceipts(seqs: readonly number[]): Promise<void> {
    seqs.forEach((x) => this.state.receipts.show(x, this.api.uid, Date.now()));
    await refresh(this.state.receipts, () => this.loadReceipts());
  }

  private refreshPins(): Promise<void> {
    return this.history.inOrder(() => refresh(this.state.pins, () => this.loadPins()));
  }

  private async loadPins(): Promise<void> {
    const { state, api } = this;
    // A live chat shows the whole pinned message, and cannot load the rest.
    const previewBytes = state.observer.isWatched?.(state.chat) ? 0 : this.history.previewBytes;
    const page = await api.call('/message/pins', {
      ...named(state.chat),
      ...(previewBytes > 0 && { preview_bytes: previewBytes }),
    });
    page.pins.forEach(({ message: row }) => state.reactions.read(row, false));
    const all = page.pins.map(({ message: row, pinned_by: by, pinned_at_ms: time }) => ({
      by,
      time,
      message: state.convert(row),
    }));
    state.pins.replace(page.pin_version, all, (seq) => state.find(seq));
    this.history.check();
  }

  private async endUnreadMark(): Promise<void> {
    const { state } = this;
    if (!state.inbox.endIsDue) return;
    await this.api
      .call('/conversation/settings', { ...named(state.chat), marked_unread: 0 })
      .catch((error: unknown) => {
        state.inbox.endIsDue &&= !isFinal(error);
        throw error;
      });
    state.inbox.change({ markedUnread: false }, state.progress);
  }

  private async loadReceipts(): Promise<void> {
    this.state.receipts.beginLoad();
    const { receipts } = await this.api.call('/channel/receipts', named(this.state.chat));
    this.state.receipts.replace(receipts);
  }

  private async followReactions(): Promise<void> {
    const { state } = this;
    const { reactions } = state;
    for (let more = true; more;) {
      const page = await this.api.call('/reaction/sync', {
        ...named(state.chat),
        seq: reactions.position,
      });
      if (page.reset) reactions.dropThrough(Infinity);
      applyTotals(state, page, true);
      page.reactions.filter((x) => x.uid).forEach((x) => state.react(x));
      // A row without a uid says that an erased user had reacted, but not which user. And no row
      // says which of the counts of a message must fall.
      const unclear = page.reactions
        .filter((x) => !page.counts?.some((y) => y.message_seq === x.message_seq))
        .filter(
          (x) => !x.uid || x.seq > (reactions.countsOf(x.message_seq)?.reaction_seq ?? x.seq),
        );
      const seqs = [...new Set(unclear.map((x) => x.message_seq))];
      seqs.forEach((x) => reactions.dropRows(x));
      if (seqs.length > 0) await this.history.reread(seqs);
      seqs.forEach((x) => state.announceReactions(x));
      reactions.position = page.seq;
      more = page.more === 1;
    }
  }
}
