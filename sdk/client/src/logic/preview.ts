import type { ChatMessage } from '../types.js';
import { later } from './messages.js';

/**
 * The message that the row of a chat shows. The node's rows leave out recalled messages, so a
 * recall leads back to the message before it, as a reload would.
 */
export class Preview {
  /** The newest stored message, also if it is recalled. */
  newest?: ChatMessage;
  /** Stands in while `newest` is recalled. The next row of the node corrects it. */
  fallback?: ChatMessage;

  get shown(): ChatMessage | undefined {
    return [this.newest, this.fallback].find((x) => x && !x.recalled);
  }

  /** Takes a stored message, unless a newer one is known. */
  take(message: ChatMessage): void {
    if (message.seq > (this.newest?.seq ?? 0)) {
      this.fallback = this.shown;
      this.newest = message;
    }
    this.update(message);
  }

  /** Takes the last message of a row of the node. */
  report(message?: ChatMessage): void {
    this.fallback = message && later(this.find(message.seq), message);
  }

  /** Takes another copy of a message, if it is one of the two. */
  update(message: ChatMessage): void {
    if (this.newest?.seq === message.seq) this.newest = later(this.newest, message);
    if (this.fallback?.seq === message.seq) this.fallback = later(this.fallback, message);
  }

  find(seq: number): ChatMessage | undefined {
    return [this.newest, this.fallback].find((x) => x?.seq === seq);
  }

  drop(seq: number): void {
    if (this.fallback?.seq === seq) this.fallback = undefined;
    if (this.newest?.seq === seq) this.newest = this.fallback;
  }

  dropThrough(seq: number): void {
    if (this.newest && this.newest.seq <= seq) this.newest = undefined;
    if (this.fallback && this.fallback.seq <= seq) this.fallback = undefined;
  }
}
