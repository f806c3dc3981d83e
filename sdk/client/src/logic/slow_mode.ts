import type { ChatId, ChatMessage } from '../types.js';
import { chatKey } from './ids.js';

/** Follows when slow mode lets the user send again. The node decides, so this is only for show. */
export class SlowMode {
  /** The start of each wait. Its end follows from the group's setting, which can change. */
  private readonly starts = new Map<string, number>();
  /** One press of Send can make several files, and their uploads must not be lost. */
  private readonly patient = new WeakSet<object>();

  /** `pauseMs` returns the pause that the user must keep between two messages. */
  constructor(private readonly pauseMs: (chat: ChatId) => number) {}

  /** A file waits instead of failing, as does a message behind it. `unsent` ends with `item`. */
  queued(item: object, unsent: Iterable<ChatMessage>): void {
    if ([...unsent].some((x) => x.state === 'sending' && (x.upload ?? x.file)))
      this.patient.add(item);
  }

  isPatient(item: object): boolean {
    return this.patient.has(item);
  }

  sent(chat: ChatId, now: number): void {
    if (this.pauseMs(chat) > 0) this.starts.set(chatKey(chat), now);
  }

  /** A rejected message begins no wait, unless the node names one. */
  rejected(chat: ChatId, now: number, retryAfterMs?: number): void {
    if (retryAfterMs) this.starts.set(chatKey(chat), now + retryAfterMs - this.pauseMs(chat));
    else this.starts.delete(chatKey(chat));
  }

  endOf(chat: ChatId): number {
    const start = this.starts.get(chatKey(chat));
    return start === undefined ? 0 : start + this.pauseMs(chat);
  }
}
