/** A client repeats the command `typing` at this interval. */
const repeatMs = 3000;

/** A user counts as typing for this long after the last command. */
export const typingMs = 5000;

/** Who is typing in one chat. */
export class Typing {
  private readonly until = new Map<string, number>();
  private sentAt = -Infinity;

  start(uid: string, now: number): void {
    this.until.set(uid, now + typingMs);
  }

  stop(uid: string): void {
    this.until.delete(uid);
  }

  uids(now: number): string[] {
    for (const [uid, end] of this.until) {
      if (end <= now) this.until.delete(uid);
    }
    return [...this.until.keys()];
  }

  /** Returns true if this key press of the own user must be announced. */
  announces(now: number): boolean {
    if (now - this.sentAt < repeatMs) return false;
    this.sentAt = now;
    return true;
  }

  /** Notes that the own user has sent the message, which ends the typing for the others. */
  sent(): void {
    this.sentAt = -Infinity;
  }
}
