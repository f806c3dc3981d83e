// The node takes a message for an answer: its sender has read all messages before it.
import type { Outgoing } from '../link/outgoing.js';
import type { ChatState } from '../logic/chat_state.js';
import type { Session } from '../session.js';

/** Returns the last message that the user can have seen. */
export const seenIn = ({ hasNewer, window, sequencer }: ChatState): number =>
  hasNewer ? window.end : (sequencer.released ?? 0);

/** Until the catch-up has ended, and without the row of the chat, anything can be unread. */
function mayHaveUnseen({ status, list }: Session, state: ChatState, seenTo: number): boolean {
  const { listed, sequencer, unread } = state;
  if (status !== 'online' || (!listed && list.hasMore)) return true;
  return seenTo < sequencer.newest && (unread.value > 0 || sequencer.hasGap);
}

/**
 * Call this just before a message goes out. If the node would take unseen messages for read, the
 * message gets `keepUnread`, and a mark reports the seen ones.
 */
export function spareUnseen(session: Session, message: Outgoing): void {
  const { chat, clientMsgNo, seenTo = 0 } = message;
  const { state } = session.list.of(chat);
  const pending = state.pending.get(clientMsgNo);
  if (!pending || pending.keepsUnread || state.isOnlyWatched) return;
  if (!mayHaveUnseen(session, state, seenTo)) return;
  message.keepUnread = true;
  state.pending.set(clientMsgNo, { ...pending, keepsUnread: true });
  if (seenTo > state.unread.readTo) session.markRead(chat, seenTo);
}
