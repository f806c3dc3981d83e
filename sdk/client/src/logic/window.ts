import type { ChatMessage } from '../types.js';
import { later } from './messages.js';
import { quoteTextOf } from './payloads.js';

/** New messages push the oldest ones out of a window of this size. */
export const messagesMax = 5000;

/** A range of the history of one chat that has no gaps. */
export class MessageWindow {
  loaded = false;
  hasOlder = false;
  /** The window has every message from its first one up to this sequence number. */
  end = 0;
  limit = messagesMax;
  /** While this is true, it takes no newer messages. */
  frozen = false;
  private readonly bySeq = new Map<number, ChatMessage>();

  /** Replaces the range. Messages that stay keep their keys. */
  replace(messages: readonly ChatMessage[], hasOlder: boolean, end: number): void {
    const merged = messages.map((x) => later(this.bySeq.get(x.seq), x));
    this.bySeq.clear();
    this.add(merged);
    Object.assign(this, { loaded: true, hasOlder, end });
  }

  addOlder(messages: readonly ChatMessage[], hasOlder: boolean): void {
    this.add(messages);
    this.hasOlder = hasOlder;
  }

  /** Adds all messages after `after` up to `through`, unless that would leave a gap. */
  addNewer(messages: readonly ChatMessage[], after: number, through: number): void {
    if (!this.loaded || this.frozen || after > this.end) return;
    this.add(messages);
    this.end = Math.max(this.end, through);
    if (messages.length === 0 || this.bySeq.size <= this.limit) return;
    for (const x of this.messages().slice(0, -this.limit)) this.bySeq.delete(x.seq);
    this.hasOlder = true;
  }

  dropThrough(seq: number): void {
    for (const x of this.messages().filter((x) => x.seq <= seq)) {
      this.bySeq.delete(x.seq);
      this.hasOlder = false;
    }
    this.end = Math.max(this.end, seq);
  }

  drop(seq: number): void {
    this.bySeq.delete(seq);
  }

  /**
   * Takes another copy of a message, if the window has that message. A device that is offline lets
   * a message expire although it was recalled, so a tombstone also fills a gap.
   */
  update(message: ChatMessage): void {
    if (this.bySeq.has(message.seq) || (message.recalled && this.covers(message.seq)))
      this.add([message]);
  }

  find(seq: number): ChatMessage | undefined {
    return this.bySeq.get(seq);
  }

  messages(): ChatMessage[] {
    return [...this.bySeq.values()].sort((a, b) => a.seq - b.seq);
  }

  /**
   * Returns a reply with the current state of the message that it quotes. The quote in its
   * payload is from before any edit or recall, and its sender could have invented it.
   */
  withCurrentQuote(message: ChatMessage): ChatMessage {
    const quoted = message.reply && this.bySeq.get(message.reply.seq);
    if (!quoted) return message;
    const { seq, from, recalled } = quoted;
    return { ...message, reply: { seq, from, text: quoteTextOf(quoted), recalled } };
  }

  private covers(seq: number): boolean {
    const isAfterStart = !this.hasOlder || [...this.bySeq.keys()].some((x) => x < seq);
    return this.loaded && isAfterStart && seq <= this.end;
  }

  private add(messages: readonly ChatMessage[]): void {
    for (const x of messages) this.bySeq.set(x.seq, later(this.bySeq.get(x.seq), x));
  }
}
