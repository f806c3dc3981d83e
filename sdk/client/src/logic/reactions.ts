import type { CallResponse } from '../calls.js';
import type { Reaction } from '../types.js';

/** A removed reaction has an empty `emoji`. `seq` counts the changes of reactions in the chat. */
export type ReactionRow = Pick<
  CallResponse<'/reaction/sync'>['reactions'][number],
  'message_seq' | 'uid' | 'emoji' | 'seq'
>;

export const noReactions: readonly Reaction[] = [];

/** Groups the rows of one message by emoji, in the order in which the users have reacted. */
export function grouped(rows: Iterable<ReactionRow>): Reaction[] {
  const byEmoji = new Map<string, string[]>();
  for (const { emoji, uid } of [...rows].filter((x) => x.emoji).sort((a, b) => a.seq - b.seq)) {
    const uids = byEmoji.get(emoji) ?? [];
    uids.push(uid);
    byEmoji.set(emoji, uids);
  }
  return [...byEmoji].map(([emoji, uids]) => ({ emoji, uids }));
}

/**
 * The reactions of one chat. It takes rows of the history and of the feed in any order. It keeps
 * the rows of removed reactions, so that a late page of the history cannot bring them back.
 */
export class Reactions {
  /** The feed is applied up to this number. */
  position = 0;
  /** The feed has more. */
  stale = false;
  private readonly byMessage = new Map<
    number,
    { rows: Map<string, ReactionRow>; shown?: readonly Reaction[] }
  >();

  /** Returns false if the row is known already, or out of date. */
  apply(row: ReactionRow): boolean {
    const rows = this.byMessage.get(row.message_seq)?.rows ?? new Map<string, ReactionRow>();
    if (row.seq <= (rows.get(row.uid)?.seq ?? 0)) return false;
    this.byMessage.set(row.message_seq, { rows: rows.set(row.uid, row) });
    return true;
  }

  /** Returns the same array until the reactions to this message change. */
  of(messageSeq: number): readonly Reaction[] {
    const entry = this.byMessage.get(messageSeq);
    return entry ? (entry.shown ??= grouped(entry.rows.values())) : noReactions;
  }

  rowsOf(messageSeq: number): ReactionRow[] {
    return [...(this.byMessage.get(messageSeq)?.rows.values() ?? [])];
  }

  drop(messageSeq: number): void {
    this.byMessage.delete(messageSeq);
  }

  /** Drops all that belongs to other messages. */
  retain(isKept: (messageSeq: number) => boolean): void {
    [...this.byMessage.keys()].filter((x) => !isKept(x)).forEach((x) => this.drop(x));
  }

  dropThrough(messageSeq: number): void {
    this.retain((x) => x > messageSeq);
  }
}
