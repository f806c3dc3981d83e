import { checked, checkKeys, optionalCount, optionalFlag, optionalObject } from './arguments.js';
import {
  addressOf,
  type Channel,
  groupChannel,
  groupType,
  personType,
  systemUid,
  type Target,
  userChannel,
} from './channels.js';
import { isObject, type Json, objectIn, textInBase64 } from './encoding.js';
import { toBase64, toJson, utf8 } from './encoding.js';
import { JindouError } from './errors.js';
import { randomId } from './secrets.js';
import type { Call, Nodes } from './transport.js';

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
  /** The message as the node has sent it. */
  raw: Json;
}

export interface SendOptions {
  /** The same chat, sender, key and content give only one message. The default is random. */
  idempotencyKey?: string;
  /** With `false`, the message causes no push notification and no reminder. */
  redDot?: boolean;
  /** Leaves the sender's own unread messages unread. Use it for automatic replies. */
  keepUnread?: boolean;
}

export type Content = { text: string; payload?: Json } | { text?: undefined; payload: Json };

export type HistoryOptions = (
  { group: string; between?: undefined } | { group?: undefined; between: readonly [string, string] }
) & {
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
  is_deleted?: number;
}

const textType = 1;
const streamBit = 2;
const pageSize = 100;

/** The history shows a stream that was replaced with an empty text as that event. */
const emptySnapshot = '{"kind":"text","text":""}';

export function messageOf(row: MessageRow): Message {
  const payload = objectIn(textInBase64(row.payload));
  const streamed = textInBase64(row.stream_data);
  const content = typeof payload?.content === 'string' ? payload.content : '';
  return {
    id: row.message_idstr,
    seq: row.message_seq,
    group: row.channel_type === groupType ? row.channel_id : undefined,
    to: row.channel_type === personType ? row.channel_id : undefined,
    sender: row.from_uid || undefined,
    text: streamed === emptySnapshot ? '' : streamed || content,
    payload,
    time: new Date(row.timestamp * 1000),
    idempotencyKey: row.client_msg_no,
    streaming: (row.setting & streamBit) !== 0 && !row.end,
    raw: row,
  };
}

export function checkMessage(message: Message): void {
  if (!isObject(message) || typeof message.id !== 'string')
    throw new TypeError('message must be one of the history or of a webhook');
}

export const targetOf = ({ group, to, sender = systemUid }: Message) =>
  ({ group, to, sender }) as Target;

/** With a text, `payload` adds fields to it. */
export function payloadOf({ text, payload }: Content): Json {
  optionalObject('payload', payload);
  if (typeof text === 'string') return { type: textType, ...payload, content: text };
  if (text !== undefined || !payload) throw new TypeError('give a string as text, or a payload');
  return payload;
}

async function hasOnce(call: Call): Promise<boolean> {
  if (call.nodes.hasOnce) return true;
  const features = await call.read<Json>('/features', {}).catch((error: unknown): Json => {
    if (error instanceof JindouError && error.status === 404) return {};
    throw error;
  });
  return (call.nodes.hasOnce ||= features.once === 1);
}

export async function sendMessage(
  nodes: Nodes,
  options: Target & SendOptions,
  payload: Json,
  isStream = false,
) {
  const key = options.idempotencyKey;
  const keepUnread = optionalFlag('keepUnread', options.keepUnread ?? undefined);
  const number = key === undefined ? await randomId() : checked('idempotencyKey', key);
  const address = { ...addressOf(options), client_msg_no: number };
  const body = {
    ...address,
    payload: toBase64(utf8(toJson(payload))),
    header: { red_dot: optionalFlag('redDot', options.redDot) ?? 1 },
    is_stream: Number(isStream),
    keep_unread: keepUnread,
    once: 1,
  };
  const send = async (call: Call) => {
    const kind = (await hasOnce(call)) ? 'harmless' : 'single';
    if (kind === 'single' && (key !== undefined || keepUnread)) {
      const text = 'idempotencyKey and keepUnread need release 0.7.0 and `upgrade finalize`';
      throw new JindouError(text, 'final', 'needs_upgrade');
    }
    return call.request<{ data: MessageRow }>(kind, '/message/send', body);
  };
  const { data } = await nodes.run(send, isStream ? 'streams' : 'sends');
  return { id: data.message_idstr, address };
}

function readerOf({ group, between }: HistoryOptions) {
  if (group !== undefined && (between ?? undefined) === undefined)
    return { ...groupChannel(group), login_uid: systemUid };
  if (group !== undefined || !Array.isArray(between) || between.length !== 2)
    throw new TypeError('give either group, or two uids as between');
  return { ...userChannel(between[1]), login_uid: checked('uid', between[0]) };
}

export async function* history(nodes: Nodes, options: HistoryOptions): AsyncGenerator<Message> {
  checkKeys(options, ['group', 'between', 'after', 'before', 'newestFirst', 'limit']);
  // Tombstones are read too, so that each page says where the next one begins.
  const fixed = { ...readerOf(options), include_deleted: 1, peer_channel_id: 0 };
  const newestFirst = optionalFlag('newestFirst', options.newestFirst ?? undefined) === 1;
  let after = optionalCount('after', options.after ?? undefined) ?? 0;
  let before = optionalCount('before', options.before) ?? Infinity;
  let limit = optionalCount('limit', options.limit) ?? Infinity;
  const pageFrom = (start: number, size: number) =>
    nodes.read<{ messages: MessageRow[]; more: number }>('/channel/messagesync', {
      ...fixed,
      event_summary_mode: 'basic',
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
