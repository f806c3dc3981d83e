import type { CallResponse } from '../calls.js';
import type { Receipt } from '../types.js';

export interface Mark {
  read_seq: number;
  delivered_seq: number;
}

/** A member cannot see the messages up to `joined_after_seq`. */
export type ReceiptRow = CallResponse<'/channel/receipts'>['receipts'][number];

const none: Mark = { read_seq: 0, delivered_seq: 0 };

/** Positions never fall, and reading implies delivery. */
function higher(a: Mark, b: Partial<Mark>): Mark {
  const read = Math.max(a.read_seq, b.read_seq ?? 0);
  return { read_seq: read, delivered_seq: Math.max(read, a.delivered_seq, b.delivered_seq ?? 0) };
}

/** How far this device has received and read one chat, and how much of that the node knows. */
export class OwnMarks {
  private current = none;
  private reported = none;
  private othersTo = 0;

  /** Notes that other users can have written up to `seq`. */
  expect(seq: number): void {
    this.othersTo = Math.max(this.othersTo, seq);
  }

  deliver(seq: number): void {
    this.expect(seq);
    this.current = higher(this.current, { delivered_seq: seq });
  }

  /** The user's own messages need no mark. */
  read(seq: number): void {
    if (this.othersTo > this.current.read_seq)
      this.current = higher(this.current, { read_seq: seq });
  }

  /** The mark that must be reported, if any. */
  get due(): Mark | undefined {
    const { current, reported } = this;
    return current.read_seq > reported.read_seq || current.delivered_seq > reported.delivered_seq
      ? current
      : undefined;
  }

  get readIsDue(): boolean {
    return this.current.read_seq > this.reported.read_seq;
  }

  /** The node has moved the read position back, so the next reading needs a mark again. */
  rewind(seq: number): void {
    this.current = { ...this.current, read_seq: seq };
    this.reported = { ...this.reported, read_seq: seq };
  }

  confirm(mark: Mark): void {
    this.reported = higher(this.reported, mark);
  }
}

/** While the connection lasts, the pause between two checks doubles up to the second value. */
const checkPauseMinMs = 2 * 60_000;
const checkPauseMaxMs = 8 * 60_000;

/**
 * The marks of the members of one chat. Notices keep them current for the user's own messages. A
 * notice can be lost, so a change that the sync reports is checked if it matters on screen.
 */
export class Receipts {
  /** Is true once the application has asked for them. Until then, they are not loaded. */
  wanted = false;
  stale = true;
  private listed = false;
  private byUid = new Map<string, ReceiptRow>();
  /** A lost notice can have changed the receipts of the messages up to here. */
  private uncheckedTo = 0;
  private checkPauseMs = 0;
  private checkedAt = 0;

  /** The sync has reported new marks in a chat that ends at `lastSeq`. */
  expect(lastSeq: number): void {
    this.uncheckedTo = Math.max(this.uncheckedTo, lastSeq);
  }

  /** No notice has arrived while the connection was down, so the next check does not wait. */
  reconnected(): void {
    this.checkPauseMs = 0;
  }

  /** The list that is requested now covers all changes that were reported so far. */
  beginLoad(): void {
    this.uncheckedTo = 0;
  }

  /** Notes that the receipt of a message is shown. Returns true if the list must be loaded. */
  show(seq: number, sender: string, now: number): boolean {
    this.wanted = true;
    const pauses = Math.abs(now - this.checkedAt) < this.checkPauseMs;
    if (this.stale || seq > this.uncheckedTo || pauses) return this.stale;
    const known = this.of(seq, sender);
    if (known && known.delivered.length + known.waiting.length === 0) return false;
    this.checkedAt = now;
    this.checkPauseMs = Math.min(Math.max(2 * this.checkPauseMs, checkPauseMinMs), checkPauseMaxMs);
    this.stale = true;
    return true;
  }

  /** Takes all current members. A group that is too large has none. */
  replace(rows: readonly ReceiptRow[]): void {
    this.byUid = new Map(rows.map((x) => [x.uid, this.merged(x)]));
    this.listed = rows.length > 0;
  }

  /** Takes the rows of a notice, which can overtake the list. */
  raise(rows: readonly ReceiptRow[]): void {
    for (const x of rows) {
      this.stale ||= !this.byUid.has(x.uid);
      this.byUid.set(x.uid, this.merged(x));
    }
  }

  of(seq: number, sender: string): Receipt | undefined {
    if (!this.listed || seq === 0) return undefined;
    const result = { read: [] as string[], delivered: [] as string[], waiting: [] as string[] };
    for (const [uid, x] of this.byUid) {
      const step = x.read_seq >= seq ? 'read' : x.delivered_seq >= seq ? 'delivered' : 'waiting';
      if (uid !== sender && seq > (x.joined_after_seq ?? 0)) result[step].push(uid);
    }
    return result;
  }

  private merged(x: ReceiptRow): ReceiptRow {
    return { ...x, ...higher(this.byUid.get(x.uid) ?? none, x) };
  }
}
