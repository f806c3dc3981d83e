// Applies the changes that the node announces for stored messages: edits, and each kind of end.
import type { Payload } from '../types.js';
import type { ChatState } from './chat_state.js';
import { recalled } from './messages.js';
import { contentOf, fromBase64 } from './payloads.js';

export const changeEvents = [
  'message_updated',
  'message_deleted',
  'message_expired',
  'messages_hidden',
];

/** Removes all copies of a message that has expired. Only a recall leaves a tombstone. */
export function dropExpired(state: ChatState, seq: number): void {
  if (state.find(seq)?.recalled) return;
  const { sequencer, window, preview, singles, pins, mentions, reactions } = state;
  for (const part of [sequencer, window, preview, singles, pins, mentions, reactions])
    part.drop(seq);
  state.unread.recall(seq);
  state.replies.recall(seq);
}

/** Takes one of `changeEvents`. Returns false if the message must be read. */
export function takeChange(state: ChatState, type: string, event: Payload): boolean {
  const seq = Number(event.message_seq);
  const known = state.find(seq) ?? state.pins.find(seq) ?? state.sequencer.find(seq);
  const version = Number(event.version);
  if (type === 'messages_hidden') {
    state.hide(seq);
    state.release();
  } else if (type === 'message_expired') {
    dropExpired(state, seq);
  } else if (!known || known.recalled) {
    return true;
  } else if (type === 'message_deleted') {
    state.revise(recalled(known));
    // A reply keeps its version when it loses its quote.
  } else if (
    version > known.version ||
    (version === known.version && known.reply?.recalled === false)
  ) {
    if (typeof event.payload !== 'string') return false;
    const { mentionsMe, expiresAt } = known;
    const isEdit = version > known.version;
    const bare = isEdit
      ? { ...recalled(known), recalled: false, edited: true, mentionsMe, expiresAt }
      : known;
    state.revise({ ...bare, ...contentOf(fromBase64(event.payload)), version });
  }
  return true;
}
