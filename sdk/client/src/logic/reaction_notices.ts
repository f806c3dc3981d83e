import type { ChatState } from './chat_state.js';
import type { ReactionRow } from './reactions.js';

/** The changes above `after_seq` up to `seq`. */
interface Carried {
  after_seq: number;
  seq: number;
  reactions: ReactionRow[];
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
    reactions.position = carried.seq;
  } else {
    reactions.stale = true;
  }
}
