import type { ChatMessage } from '../types.js';
import { later } from './messages.js';

/** A window has at most this many messages, and each of them can quote another one. */
const messagesMax = 5000;

/** The messages of one chat that the application has asked for by their sequence numbers. */
export class SingleMessages {
  /** A message that the user cannot read is null. The one that was asked for last is at the end. */
  private readonly known = new Map<number, ChatMessage | null>();
  private readonly wanted = new Set<number>();
  private readonly loading = new Set<number>();

  get due(): boolean {
    return this.wanted.size > 0;
  }

  find(seq: number): ChatMessage | undefined {
    return this.known.get(seq) ?? undefined;
  }

  /** Returns undefined if the message must be loaded first. */
  ask(seq: number): ChatMessage | null | undefined {
    const message = this.known.get(seq);
    if (message !== undefined) {
      this.known.delete(seq);
      this.known.set(seq, message);
    } else if (this.wanted.size < messagesMax) {
      this.wanted.add(seq);
    }
    return message;
  }

  /** Returns the numbers to load next. */
  begin(count: number): number[] {
    const seqs = [...this.wanted].slice(0, count);
    this.loading.clear();
    seqs.forEach((x) => this.loading.add(x));
    return seqs;
  }

  /** Takes the messages that the node has for the numbers of `begin`. */
  end(messages: readonly ChatMessage[]): void {
    for (const seq of this.loading) {
      this.wanted.delete(seq);
      this.known.set(seq, this.known.get(seq) ?? null);
    }
    messages.forEach((x) => this.update(x));
    this.loading.clear();
    this.trim();
  }

  /** Takes a message that the application will ask for. */
  keep(message: ChatMessage): void {
    this.known.set(message.seq, later(this.find(message.seq), message));
    this.trim();
  }

  /** Takes another copy of a message, if the application has asked for that message. */
  update(message: ChatMessage): void {
    if (this.known.has(message.seq) || this.loading.has(message.seq))
      this.known.set(message.seq, later(this.find(message.seq), message));
  }

  drop(seq: number): void {
    if (this.known.has(seq)) this.known.set(seq, null);
  }

  dropThrough(seq: number): void {
    for (const x of [...this.known.keys()].filter((y) => y <= seq)) this.known.delete(x);
  }

  /** Also drops the response that is under way. */
  forget(): void {
    this.known.clear();
    this.loading.clear();
  }

  private trim(): void {
    for (const seq of [...this.known.keys()].slice(0, -messagesMax)) this.known.delete(seq);
  }
}
