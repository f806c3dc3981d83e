import type { ChatMessage } from '../types.js';
import { later } from './messages.js';

/** More messages than this do not wait behind a gap. They are read from the history instead. */
const heldMax = 1000;

/**
 * Releases the messages of one chat once each, in the order of their sequence numbers.
 * They can be offered in any order and several times.
 */
export class Sequencer {
  /** Everything up to here is released, or is older than the start. Undefined before `start`. */
  released: number | undefined;
  /** The highest sequence number that is known to exist. */
  newest = 0;
  /** An earlier membership has released the messages up to here. */
  floor = 0;
  /** The key of the own message whose result can still move the start back. See `start`. */
  awaited: string | undefined;
  private oldest = Infinity;
  /** The history has been read up to here, so a message that is not held does not exist. */
  private settled = 0;
  private readonly held = new Map<number, ChatMessage>();

  /**
   * Begins after `seq`, or earlier if an earlier message is known. Only the first call counts.
   * The own message `inFlight` can be an earlier one, because an HTTP response can overtake its
   * SENDACK. So nothing is released until `confirmStart`.
   */
  start(seq: number, inFlight?: string): void {
    if (this.released !== undefined) return;
    this.released = Math.max(this.floor, Math.min(seq, this.oldest - 1));
    if (this.released > this.floor) this.awaited = inFlight;
  }

  /** Takes the sequence number of the awaited message, or 0 if it was rejected. */
  confirmStart(seq: number): void {
    this.awaited = undefined;
    if (seq > this.floor && seq <= (this.released ?? 0)) {
      this.expect(this.released ?? 0);
      this.released = seq - 1;
    }
  }

  /** Drops the copies that wait, so that they are read from the history. */
  forgetHeld(): void {
    this.held.clear();
  }

  /** Returns a message that waits. */
  find(seq: number): ChatMessage | undefined {
    return this.held.get(seq);
  }

  drop(seq: number): void {
    this.held.delete(seq);
  }

  /** Notes that a message with this number exists. */
  expect(seq: number): void {
    this.newest = Math.max(this.newest, seq);
    if (seq > 0) this.oldest = Math.min(this.oldest, seq);
  }

  offer(message: ChatMessage): void {
    if (message.seq <= (this.released ?? this.floor)) return;
    this.expect(message.seq);
    if (this.held.size < heldMax || this.held.has(message.seq)) this.hold(message);
  }

  /** Takes all messages that exist between `released` and `through`. */
  settle(messages: readonly ChatMessage[], through: number): void {
    for (const x of messages) {
      if (x.seq > (this.released ?? 0)) this.hold(x);
    }
    this.expect(through);
    this.settled = Math.max(this.settled, through);
  }

  /** Returns the messages that are next in order. */
  release(): ChatMessage[] {
    const result: ChatMessage[] = [];
    if (this.released === undefined || this.awaited) return result;
    for (const [seq, message] of [...this.held].sort((a, b) => a[0] - b[0])) {
      if (seq > Math.max(this.released, this.settled) + 1) break;
      result.push(message);
      this.held.delete(seq);
      this.released = seq;
    }
    this.released = Math.max(this.released, this.settled);
    return result;
  }

  /** Is true after `release` if the history must be read. */
  get hasGap(): boolean {
    return this.released !== undefined && !this.awaited && this.newest > this.released;
  }

  private hold(message: ChatMessage): void {
    this.held.set(message.seq, later(this.held.get(message.seq), message));
  }
}
