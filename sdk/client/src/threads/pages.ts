import type { CallResponse } from '../calls.js';
import type { ChatState } from '../logic/chat_state.js';
import type { ChatMessage } from '../types.js';

const pageRows = 50;

/** This many replies fill a screen. */
const screenRows = 20;

/** The replies are among the 5,000 single messages of the chat, and each can quote another one. */
const repliesMax = 2000;

type ThreadPage = CallResponse<'/message/thread'>;
type Call = (request: { message_seq: number }) => Promise<ThreadPage>;

/** Knows which part of a thread is loaded. The chat has the messages, and keeps them current. */
export class ThreadPages {
  root: number;
  loaded = false;
  more = true;
  wantsMore = true;
  wantsOlder = false;
  /** The count of the last page. It is needed if there is no root that has one. */
  count = 0;
  private lacksRoot = false;
  /** The loaded part begins after `before`, and ends with `after` or else has no `more`. */
  private before = 0;
  private after = 0;
  /** The loaded part must move to this sequence number. */
  private goal?: number;
  /** The state of the chat before the last call. */
  private checked = { released: 0, changes: 0 };
  /** The user's replies since the start. They are shown before their page is loaded. */
  private readonly own = new Set<number>();

  constructor(
    readonly state: ChatState,
    seq: number,
  ) {
    this.root = this.rootOf(seq);
    // A thread that the chat has completely needs no call, so it also opens offline.
    const root = state.loaded(this.root);
    const replies = state.replies.of(this.root).flatMap((x) => state.loaded(x) ?? []);
    const note = state.replies.notes.get(this.root);
    if (!root || note?.parent || state.replies.isStale(this.root)) return;
    if (replies.length !== (state.replies.complete(root).replyCount ?? 0)) return;
    [root, ...replies].forEach((x) => x.shortened || state.singles.keep(x));
    this.loaded = true;
    this.more = this.wantsMore = false;
  }

  get isRootHidden(): boolean {
    return this.lacksRoot || this.root <= this.state.hiddenTo;
  }

  /** The loaded replies, oldest first. */
  get seqs(): number[] {
    return this.inRange.slice(-repliesMax);
  }

  get hasOlder(): boolean {
    return this.start > this.floor;
  }

  /** Is true while the application waits for replies. */
  get isLoading(): boolean {
    return this.goal !== undefined || this.wantsOlder || this.wantsMore;
  }

  get unsent(): ChatMessage[] {
    const { pending } = this.state;
    return [...pending.values()].filter((x) => x.reply && this.rootOf(x.reply.seq) === this.root);
  }

  /** Is true if `seqs` has the whole thread. */
  get isComplete(): boolean {
    return !this.more && !this.hasOlder;
  }

  get isDue(): boolean {
    if (this.needsPage) return true;
    if (!this.isRootHidden) return false;
    // Without the root, the chat cannot check a reply to it, and has no count.
    const { released, changes } = this.position;
    const counts = !this.isComplete;
    return (
      (counts && changes !== this.checked.changes) ||
      [...this.state.replies.notes].some(
        ([seq, { parent, root }]) =>
          seq > this.checked.released &&
          seq <= released &&
          (parent ? parent.seq >= this.root : counts && root === this.root),
      )
    );
  }

  /** Keeps a new reply, because the timeline can be at another place of the history. */
  arrive(message: ChatMessage): void {
    if (this.rootOf(message.seq) !== this.root) return;
    if (message.mine && this.more) this.own.add(message.seq);
    // The chat keeps no copy with the mark of a block. The view loads such a message.
    if (!message.blocked && !message.reply?.blocked) this.state.singles.keep(message);
  }

  /** Asks for the replies around `seq`, unless they are loaded. */
  moveTo(seq: number): void {
    const isAfterStart = !this.hasOlder || seq > this.start;
    const isLoaded = this.loaded && isAfterStart && (!this.more || seq <= this.after);
    this.goal = isLoaded ? undefined : seq;
  }

  async load(call: Call): Promise<void> {
    if (this.goal !== undefined) await this.loadAround(call, this.goal);
    else if (this.wantsOlder) await this.loadOlder(call);
    else await this.loadNewer(call);
  }

  private async loadNewer(call: Call): Promise<void> {
    const { position } = this;
    const onlyCounts = this.more && !this.needsPage;
    const page = await this.read(call, this.after, onlyCounts ? 1 : pageRows);
    this.checked = position;
    if (onlyCounts) return;
    this.after = Math.max(this.after, page.next_after_seq);
    // A page can be empty. And a view that has reached the end stays there.
    this.wantsMore = !!page.more && (!this.more || page.messages.length === 0);
    this.more &&= !!page.more;
    this.loaded = true;
  }

  private async loadOlder(call: Call): Promise<void> {
    this.before = await this.readBack(call, this.start, screenRows);
    this.wantsOlder = false;
    const [last, dropped] = this.inRange.slice(repliesMax - 1);
    if (!last || !dropped) return;
    Object.assign(this, { after: last, more: true });
    this.own.clear();
  }

  /** The former part stays until the new one is complete. */
  private async loadAround(call: Call, goal: number): Promise<void> {
    const { state, position } = this;
    const seq = Math.min(goal, state.sequencer.newest);
    const root = state.loaded(this.root);
    const count = root && state.replies.complete(root).replyCount;
    const start = count && count <= pageRows ? 0 : Math.max(0, seq - pageRows / 2);
    let page = await this.read(call, start);
    const found = page.messages.filter((x) => x.message_seq < seq).length;
    while (page.more && page.next_after_seq < seq)
      page = await this.read(call, page.next_after_seq);
    const before = await this.readBack(call, start, screenRows - found);
    if (this.goal !== goal) return;
    Object.assign(this, { before, after: page.next_after_seq, more: !!page.more, loaded: true });
    this.checked = position;
    this.goal = undefined;
    this.wantsMore = this.wantsOlder = false;
    this.own.clear();
  }

  /**
   * Loads at least `wanted` replies up to `end`, and returns the number after which none is
   * missing. The node only pages forward, so this searches for a page that reaches `end`.
   */
  private async readBack(call: Call, end: number, wanted: number): Promise<number> {
    const spacing = (end - this.floor) / this.count;
    let span = this.count <= pageRows ? end : Math.max(pageRows, Math.ceil(spacing * screenRows));
    let [before, found] = [end, 0];
    while (before > this.floor && found < wanted) {
      const start = Math.max(this.floor, before - span);
      const page = await this.read(call, start);
      if (page.more && page.next_after_seq < before && span > 1) {
        span = Math.ceil((before - start) / 2);
      } else {
        found += page.messages.filter((x) => x.message_seq <= before).length;
        before = start;
        span *= 4;
      }
    }
    return before;
  }

  private async read(call: Call, after: number, limit = pageRows): Promise<ThreadPage> {
    const { state } = this;
    const range = { after_seq: after, limit };
    const page = await call({ message_seq: this.root, ...range });
    for (const row of [page.root ?? [], page.messages].flat()) state.singles.keep(state.read(row));
    this.count = page.reply_count;
    this.root = page.root_seq || this.root;
    this.lacksRoot = !page.root;
    return page;
  }

  private get needsPage(): boolean {
    return this.isLoading || (this.more && this.own.size > 0 && this.seqs.length < repliesMax);
  }

  /** The user can read no reply up to this number. */
  private get floor(): number {
    return Math.max(this.root, this.state.hiddenTo);
  }

  /** `seqs` has the replies after this number. */
  private get start(): number {
    return this.inRange.reverse()[repliesMax] ?? this.before;
  }

  private get inRange(): number[] {
    const { replies, hiddenTo } = this.state;
    const end = this.more ? this.after : Infinity;
    return replies
      .of(this.root)
      .filter((x) => x > Math.max(hiddenTo, this.before) && (x <= end || this.own.has(x)))
      .sort((a, b) => a - b);
  }

  private get position() {
    const { sequencer, extraVersion, hiddenTo } = this.state;
    return { released: sequencer.released ?? 0, changes: extraVersion + hiddenTo };
  }

  private rootOf(seq: number): number {
    return this.state.replies.notes.get(seq)?.root || seq;
  }
}
