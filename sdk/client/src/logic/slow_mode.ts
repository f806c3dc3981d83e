import type { ChatId } from '../types.js';
import { chatKey } from './ids.js';

/** Follows when slow mode lets the user send again. The node decides, so this is only for show. */
export class SlowMode {
  /** The start of each wait. Its end follows from the group's setting, which can change. */
  private readonly starts = new Map<string, number>();

  /** `pauseMs` returns the pause that the user must keep between two messages. */
  constructor(private readonly pauseMs: (chat: ChatId) => number) {}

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
