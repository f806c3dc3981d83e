import type { MessageRow } from './messages.js';

/** A lookup reads at most this many pages of the history. */
const pagesMax = 10;

/**
 * An empty history is that of a new chat, or of one that was deleted. For this long after the
 * attempt, the client takes it for a new chat. The duplicate window covers the other case.
 */
export const newChatMs = 600_000;

export interface Attempt {
  clientMsgNo: string;
  from: string;
  /** The chat had this message before the attempt. */
  after: number;
  ageMs: number;
}

/**
 * Looks for a message that may have been sent. `page` returns the messages up to a sequence
 * number, or the newest ones for 0. The message is `absent` only if every later number is there,
 * and none of them is a recalled message of the sender, which has lost its client message number.
 */
export async function lookUp(
  { clientMsgNo, from, after, ageMs }: Attempt,
  page: (start: number) => Promise<readonly MessageRow[]>,
): Promise<MessageRow | 'absent' | 'unknown'> {
  let next = 0;
  let certain = true;
  for (let pages = 0; pages < pagesMax; pages += 1) {
    const rows = await page(next);
    if (rows.length === 0) return !next && !after && ageMs < newChatMs ? 'absent' : 'unknown';
    for (const row of [...rows].reverse()) {
      const own = row.from_uid === from;
      if (own && row.client_msg_no === clientMsgNo) return row;
      const seq = row.message_seq;
      certain &&= (!next || seq === next) && !(own && row.is_deleted && seq > after);
      next = seq - 1;
      if (next <= after) return certain ? 'absent' : 'unknown';
    }
  }
  return 'unknown';
}
