import type { ChatMessage } from '../types.js';

/** This is twice what a window and the single messages can have together. */
const entriesMax = 20_000;

/** When the messages of one chat expire. All times are those of the node. */
export class Lifetimes {
  /** No message expires before this time. */
  next = Infinity;
  private readonly ends = new Map<number, number>();

  /** `isKept` says whether the chat still has a copy of a message. */
  constructor(private readonly isKept: (seq: number) => boolean) {}

  update({ seq, expiresAt }: ChatMessage): void {
    if (!expiresAt) return;
    // The newest ones can still be on their way into the window.
    if (this.ends.size >= entriesMax)
      for (const x of [...this.ends.keys()].slice(0, -entriesMax / 4))
        if (!this.isKept(x)) this.ends.delete(x);
    this.ends.set(seq, expiresAt);
    this.next = Math.min(this.next, expiresAt);
  }

  /** Returns and forgets the messages that have expired. */
  take(now: number): number[] {
    const ended = [...this.ends].flatMap(([seq, end]) => (end <= now ? seq : []));
    ended.forEach((x) => this.ends.delete(x));
    this.next = Math.min(...this.ends.values());
    return ended;
  }
}
