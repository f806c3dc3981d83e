import type { CallResponse } from '../calls.js';
import type { Reaction } from '../types.js';
import type { MessageRow } from './messages.js';
import { Polls } from './polls.js';

/** A removed reaction has an empty `emoji`. `seq` counts the changes of reactions in the chat. */
export type ReactionRow = Pick<
  CallResponse<'/reaction/sync'>['reactions'][number],
  'message_seq' | 'uid' | 'emoji' | 'seq'
>;

/** Stands for the rows of a message that has very many, or is in a crowd. */
export type CountsRow = NonNullable<CallResponse<'/reaction/sync'>['counts']>[number];

interface Entry {
  /** With `counts`, it has only the row of this user. */
  rows: Map<string, ReactionRow>;
  counts?: CountsRow;
  shown?: readonly Reaction[];
}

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

/** Returns the reactions of a row of the history. */
export const reactionsIn = (row: MessageRow): Reaction[] =>
  row.reaction_counts?.map(({ emoji, count }) => ({ emoji, uids: [], count })) ??
  grouped(row.reactions ?? []);

function shownOf({ rows, counts }: Entry): Reaction[] {
  const listed = grouped(rows.values());
  if (!counts) return listed;
  const all = counts.reaction_counts.map(({ emoji, count }) => ({
    emoji,
    uids: listed.find((x) => x.emoji === emoji)?.uids ?? [],
    count,
  }));
  // The counts of an event have only the most frequent emojis.
  const rare = listed.filter((x) => !all.some((y) => y.emoji === x.emoji));
  return [...all.filter((x) => x.count > 0), ...rare.map((x) => ({ ...x, count: 1 }))];
}

/** Shows the user's own change until the next counts have it. */
function moved(counts: CountsRow, from: string | undefined, to: ReactionRow): CountsRow {
  const all = counts.reaction_counts.map((x) => ({
    ...x,
    count: x.count + Number(x.emoji === to.emoji) - Number(x.emoji === from),
  }));
  return { ...counts, reaction_seq: to.seq, reaction_counts: all };
}

/**
 * The reactions and the polls of one chat. It takes rows of the history and of the feed in any
 * order. It keeps the rows of removed reactions, so that a late page cannot bring them back.
 */
export class Reactions {
  /** The feed is applied up to this number. */
  position = 0;
  /** The feed has more. */
  stale = false;
  readonly polls = new Polls();
  private readonly byMessage = new Map<number, Entry>();

  constructor(
    private readonly uid: () => string = () => '',
    private readonly chat: { readonly isOnlyWatched: boolean } = { isOnlyWatched: false },
  ) {}

  /** Returns false if the row is known already, is out of date, or will be in the next counts. */
  apply(row: ReactionRow): boolean {
    const { rows = new Map<string, ReactionRow>(), counts } =
      this.byMessage.get(row.message_seq) ?? {};
    const old = rows.get(row.uid);
    if (row.seq <= (old?.seq ?? 0) || (counts && row.uid !== this.uid())) return false;
    this.byMessage.set(row.message_seq, {
      rows: rows.set(row.uid, row),
      counts: counts && row.seq > counts.reaction_seq ? moved(counts, old?.emoji, row) : counts,
    });
    return true;
  }

  /** Replaces the rows of a message. Only counts that were read `forUser` have the own emoji. */
  count(counts: CountsRow, forUser: boolean): boolean {
    const { message_seq, reaction_seq: seq } = counts;
    const uid = this.uid();
    const old = this.byMessage.get(message_seq);
    if (seq < (old?.counts?.reaction_seq ?? 0)) return false;
    const emoji = counts.reaction_counts.find((x) => x.own)?.emoji ?? '';
    const own = forUser ? { message_seq, uid, emoji, seq } : old?.rows.get(uid);
    this.byMessage.set(message_seq, { rows: new Map(own && [[uid, own]]), counts });
    return true;
  }

  countsOf(messageSeq: number): CountsRow | undefined {
    return this.byMessage.get(messageSeq)?.counts;
  }

  /**
   * Takes a row of the history. Counts without a number are only those of a preview. A watcher does
   * not read the feed, so only such a row shows it the removals that it has missed.
   */
  read(row: MessageRow, looksLikePoll: boolean): void {
    const { message_seq, reaction_seq, reaction_counts, reaction_total = 0, poll } = row;
    if (row.is_deleted) return this.drop(message_seq);
    if (reaction_seq && reaction_counts)
      this.count({ message_seq, reaction_seq, reaction_counts, reaction_total }, true);
    else if (!reaction_counts && (this.countsOf(message_seq) || this.chat.isOnlyWatched))
      this.dropRows(message_seq);
    row.reactions?.forEach((x) => this.apply(x));
    if (poll) this.polls.take(poll);
    else if (looksLikePoll) this.polls.rows.set(message_seq, null);
  }

  /** Returns the same array until the reactions to this message change. */
  of(messageSeq: number): readonly Reaction[] {
    const entry = this.byMessage.get(messageSeq);
    return entry ? (entry.shown ??= shownOf(entry)) : noReactions;
  }

  rowsOf(messageSeq: number): ReactionRow[] {
    return [...(this.byMessage.get(messageSeq)?.rows.values() ?? [])];
  }

  /** Keeps the poll of the message, if it is one. */
  dropRows(messageSeq: number): void {
    this.byMessage.delete(messageSeq);
  }

  drop(messageSeq: number): void {
    this.byMessage.delete(messageSeq);
    this.polls.rows.delete(messageSeq);
  }

  /** Is true if the user has reacted or voted. The totals of an event do not say that. */
  hasOwn(messageSeq: number): boolean {
    const own = this.byMessage.get(messageSeq)?.rows.get(this.uid());
    return !!own?.emoji || !!this.polls.rows.get(messageSeq)?.own?.length;
  }

  /** Drops all that belongs to other messages. */
  retain(isKept: (messageSeq: number) => boolean): void {
    [...this.byMessage.keys(), ...this.polls.rows.keys()]
      .filter((x) => !isKept(x))
      .forEach((x) => this.drop(x));
  }

  dropThrough(messageSeq: number): void {
    this.retain((x) => x > messageSeq);
  }
}
