import type { ConversationRow } from './chat_inputs.js';
import type { ChatState } from './chat_state.js';

/**
 * A new member or alerted observer can get the chat as unread, which moves the read position back.
 * In any other row, a lower position is only older than the reading on this device.
 */
export function takeAssignment({ observed, unread, marks }: ChatState, row: ConversationRow): void {
  const seq = row.readed_to_msg_seq;
  const mayHaveJoined = (row.observer ? row.alerted : observed) || row.changes?.includes('members');
  if (!mayHaveJoined || !row.unread || seq >= unread.readTo || marks.readIsDue) return;
  unread.readTo = seq;
  marks.rewind(seq);
}
