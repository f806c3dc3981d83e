import type { ChatState } from './chat_state.js';
import type { PollRow } from './polls.js';
import type { CountsRow, ReactionRow } from './reactions.js';

interface Totals {
  readonly counts?: readonly CountsRow[];
  readonly polls?: readonly PollRow[];
}

/** The changes above `after_seq` up to `seq`. */
interface Carried extends Totals {
  after_seq: number;
  seq: number;
  reactions: ReactionRow[];
}

/** Totals can arrive after the recall of their message. */
export function applyTotals(state: ChatState, { counts, polls }: Totals, forUser = false): void {
  const { reactions } = state;
  const isShown = ({ message_seq: seq }: CountsRow | PollRow) =>
    seq > state.hiddenTo && !state.find(seq)?.recalled;
  [
    ...(counts ?? []).filter((x) => isShown(x) && reactions.count(x, forUser)),
    ...(polls ?? []).filter((x) => isShown(x) && reactions.polls.take(x)),
  ].forEach((x) => state.announceReactions(x.message_seq));
}

/** Takes the `totals` of the event `group_state`. The client must call only after a gap. */
export function takeTotals(state: ChatState, totals: unknown): void {
  if (!totals) return;
  const { reactions } = state;
  const { after_seq: after, seq, counts, polls } = totals as Omit<Carried, 'reactions'>;
  // If the notices have brought all rows, a message keeps its users.
  const isListed = (x: CountsRow) =>
    seq <= reactions.position && !reactions.countsOf(x.message_seq);
  applyTotals(state, { counts: counts?.filter((x) => !isListed(x)), polls });
  if (after <= reactions.position) reactions.position = Math.max(reactions.position, seq);
  else reactions.stale ||= state.listed;
}

/**
 * Takes the `feed` of the notice `syncMessageReaction`. The client must call if the notice has
 * none, after a gap, and if the node is behind this client, as after a restore.
 */
export function takeReactions(state: ChatState, feed: unknown): void {
  const { reactions } = state;
  const carried = feed as Carried | undefined;
  if (carried && carried.after_seq <= reactions.position && reactions.position <= carried.seq) {
    carried.reactions.forEach((x) => state.react(x));
    applyTotals(state, carried);
    reactions.position = carried.seq;
  } else {
    reactions.stale = true;
  }
}
