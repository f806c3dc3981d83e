import type { Client } from '../client.js';
import type { ChatState } from '../logic/chat_state.js';
import type { ChatMessage } from '../types.js';

/** Further seen messages stay unread until the timeline shows them. */
const seenMax = 5000;

/** One call loads this many of the messages between two replies. */
const lookAhead = 30;

const ofChats = new WeakMap<ChatState, ThreadReading>();

/** What the user has seen in the threads of one chat, beyond the chat's one read position. */
export class ThreadReading {
  private readonly seen = new Set<number>();
  /** For each root, the last message that the user has seen or skipped. */
  private readonly reached = new Map<number, number>();

  private constructor(private readonly state: ChatState) {}

  /** A restore from a backup replaces the state, and so this object too. */
  static of(state: ChatState): ThreadReading {
    const reading = ofChats.get(state) ?? new ThreadReading(state);
    ofChats.set(state, reading);
    return reading;
  }

  readTo(root: number): number {
    return Math.max(this.state.unread.readTo, this.reached.get(root) ?? 0);
  }

  /** Returns true if the user has come further in the thread. */
  reach(root: number, seq: number): boolean {
    if (seq <= this.readTo(root)) return false;
    this.reached.set(root, seq);
    return true;
  }

  see(seqs: readonly number[]): void {
    for (const x of seqs)
      if (x > this.state.unread.readTo && this.seen.size < seenMax) this.seen.add(x);
  }

  /** Moves the read position. It loads the messages in between, so call it after each change. */
  advance(chat: Client): void {
    const { seen, state } = this;
    const { readTo } = state.unread;
    seen.forEach((x) => x <= readTo && seen.delete(x));
    if (seen.size === 0) return;
    const end = state.sequencer.released ?? 0;
    const find = (seq: number) => chat.message(state.chat, seq);
    const needsNoReading = (x?: ChatMessage | null) =>
      x === null ||
      (!!x && (x.recalled || x.mine || !!x.quiet || (chat.isLine(x) && !x.flags.redDot)));
    let next = readTo + 1;
    while (next <= end && (seen.has(next) || needsNoReading(find(next)))) next += 1;
    if (next <= end && find(next) === undefined)
      for (let x = next; x < next + lookAhead && x <= end; x += 1) find(x);
    // A mark also ends the user's own unread mark, so it needs a message that was seen.
    if ([...seen].some((x) => x < next)) chat.markRead(state.chat, next - 1);
  }
}
