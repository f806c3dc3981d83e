import { checkKeys, optionalCount, optionalFlag } from './arguments.js';
import { type Channel, type Chat, groupType, personType, readerOf } from './channels.js';
import { systemUid, type Target } from './channels.js';
import {
  fromBase64,
  isObject,
  type Json,
  objectIn,
  streamTextIn,
  textInBase64,
} from './encoding.js';
import { type PollRow, type PollTotals, totalsOf } from './polls.js';
import { type Step, stepsOf, type StreamRow } from './steps.js';
import type { Nodes } from './transport.js';

export interface Message {
  /** It needs 64 bits, so it is a string. */
  id: string;
  /** Each chat numbers its messages from 1. */
  seq: number;
  /** A message has either a group or a receiver. In other channel types, it has neither. */
  group?: string;
  to?: string;
  /** It is missing for the system. */
  sender?: string;
  /** The payload's `content`, or the text of a stream. It is empty if there is neither. */
  text: string;
  /** It is missing if the content is not a JSON object. A user can send any fields. */
  payload?: Json;
  time: Date;
  idempotencyKey: string;
  /** True for a streamed message that has not ended. */
  streaming: boolean;
  /** True for a streamed message that has ended with the status `cancelled`. */
  stopped: boolean;
  /** The steps of a streamed message, in the order of their start. A webhook has none. */
  steps: Step[];
  /** For a reply, the `seq` of the root of its thread. A webhook does not have it. */
  threadRoot?: number;
  /** For the root of a thread, the number of its replies. */
  replyCount: number;
  /** For a note, the id of the group that it is about. Do not pass it on to a customer. */
  notesOf?: string;
  /**
   * For a press, the verdict from that time: `first`, `late`, or why it was invalid. An edit can
   * have ended the press since, so call `choice` before you act.
   */
  pressVerdict?: string;
  /** The totals, if the message is a poll. A webhook does not have them. */
  poll?: PollTotals;
  /** The message as the node has sent it. */
  raw: Json;
}

export type HistoryOptions = Chat & {
  /** Only the messages whose `seq` is higher. */
  after?: number;
  /** Only the messages whose `seq` is lower. */
  before?: number;
  newestFirst?: boolean;
  /** The default is all messages. */
  limit?: number;
};

export interface MessageRow extends Channel, Json {
  message_idstr: string;
  message_seq: number;
  from_uid: string;
  client_msg_no: string;
  timestamp: number;
  payload?: string;
  setting: number;
  stream_data?: string;
  end?: number;
  event_meta?: { events?: StreamRow[] };
  thread_root_seq?: number;
  reply_count?: number;
  notes_of?: string;
  press_verdict?: string;
  poll?: PollRow;
  is_deleted?: number;
}

export const streamBit = 2;
export const pageSize = 100;

/** The history shows a stream that was replaced with an empty text as that event. */
const emptySnapshot = '{"kind":"text","text":""}';

export function messageOf(row: MessageRow): Message {
  const payload = objectIn(textInBase64(row.payload));
  const streamed = streamTextIn(fromBase64(row.stream_data));
  const content = typeof payload?.content === 'string' ? payload.content : '';
  const text = streamed === emptySnapshot ? '' : streamed || content;
  const streams = row.event_meta?.events ?? [];
  return {
    id: row.message_idstr,
    seq: row.message_seq,
    group: row.channel_type === groupType ? row.channel_id : undefined,
    to: row.channel_type === personType ? row.channel_id : undefined,
    sender: row.from_uid || undefined,
    text,
    payload,
    time: new Date(row.timestamp * 1000),
    idempotencyKey: row.client_msg_no,
    streaming: (row.setting & streamBit) !== 0 && !row.end,
    stopped: streams.find((x) => x.event_key === 'main')?.status === 'cancelled',
    steps: stepsOf(streams, text),
    threadRoot: row.thread_root_seq,
    replyCount: row.reply_count ?? 0,
    notesOf: row.notes_of,
    pressVerdict: row.press_verdict,
    ...(row.poll && { poll: totalsOf(row.poll) }),
    raw: row,
  };
}

export function checkMessage(message: Message): void {
  if (!isObject(message) || typeof message.id !== 'string')
    throw new TypeError('message must be one of the history or of a webhook');
}

export const targetOf = ({ group, to, sender = systemUid }: Message) =>
  ({ group, to, sender }) as Target;

export async function* history(nodes: Nodes, options: HistoryOptions): AsyncGenerator<Message> {
  checkKeys(options, ['group', 'between', 'after', 'before', 'newestFirst', 'limit']);
  // This call needs a reader also for a group.
  const reader = { login_uid: systemUid, ...readerOf(options) };
  // Tombstones are read too, so that each page says where the next one begins.
  const fixed = { ...reader, include_deleted: 1, include_event_meta: 1, peer_channel_id: 0 };
  const newestFirst = optionalFlag('newestFirst', options.newestFirst ?? undefined) === 1;
  let after = optionalCount('after', options.after ?? undefined) ?? 0;
  let before = optionalCount('before', options.before) ?? Infinity;
  let limit = optionalCount('limit', options.limit) ?? Infinity;
  const pageFrom = (start: number, size: number) =>
    nodes.read<{ messages: MessageRow[]; more: number }>('/channel/messagesync', {
      ...fixed,
      start_message_seq: start,
      pull_mode: Number(!newestFirst),
      limit: size,
    });
  // The node counts a page back from its start, even if that is beyond the newest message.
  if (newestFirst && before !== Infinity)
    before = Math.min(before, ((await pageFrom(0, 1)).messages[0]?.message_seq ?? 0) + 1);
  while (limit > 0 && after + 1 < before) {
    const newest = before === Infinity ? 0 : before - 1;
    const page = await pageFrom(newestFirst ? newest : after + 1, Math.min(limit, pageSize));
    for (const row of newestFirst ? page.messages.reverse() : page.messages) {
      if (row.message_seq <= after || row.message_seq >= before) return;
      if (newestFirst) before = row.message_seq;
      else after = row.message_seq;
      if (row.is_deleted) continue;
      limit -= 1;
      yield messageOf(row);
    }
    if (!page.more || page.messages.length === 0) return;
  }
}
