import { checked, checkKeys, optionalFlag } from './arguments.js';
import { addressOf, type Target, targetKeys } from './channels.js';
import type { Json } from './encoding.js';
import { type Feature, needFeature } from './features.js';
import type { Message, MessageRow } from './messages.js';
import { encodePayload, lineOf, textType } from './payloads.js';
import { chatOf, placeOf, readMessage } from './stored.js';
import type { Call, Nodes } from './transport.js';

export interface SendOptions {
  /** The same chat, sender, key and content give only one message. The default is random. */
  idempotencyKey?: string;
  /** With `false`, the message causes no push notification and no reminder. */
  redDot?: boolean;
  /** Leaves the sender's own unread messages unread. Use it for automatic replies. */
  keepUnread?: boolean;
  /** A message of the same chat, or its id. The new message quotes it, and joins its thread. */
  replyTo?: Message | string;
}

export interface LineOptions extends Pick<SendOptions, 'idempotencyKey'> {
  text: string;
  /** Lets the line count as an unread message. It never causes a push notification. */
  unread?: boolean;
}

export const sendKeys = [...targetKeys, 'idempotencyKey', 'redDot', 'keepUnread', 'replyTo'];

const quoteLengthMax = 200;

/** Returns the field `reply` in the form that the clients use. */
const quoteOf = ({ id, seq, sender = '', text }: Message): Json => ({
  message_id: id,
  message_seq: seq,
  from_uid: sender,
  from_name: '',
  payload: { type: textType, content: [...text].slice(0, quoteLengthMax).join('') },
});

/** Checks `replyTo`, and returns a function that gives its message. */
function parentOf({ replyTo, ...target }: Target & SendOptions) {
  if (replyTo === undefined) return undefined;
  const place = placeOf(replyTo, chatOf(target));
  return (call: Call) => (typeof replyTo === 'string' ? readMessage(call, place, true) : replyTo);
}

export async function sendMessage(
  nodes: Nodes,
  options: Target & SendOptions,
  payload: Json,
  feature: Feature | undefined,
  isStream = false,
) {
  const key = options.idempotencyKey;
  const keepUnread = optionalFlag('keepUnread', options.keepUnread ?? undefined);
  const number = key === undefined ? crypto.randomUUID() : checked('idempotencyKey', key);
  const address = { ...addressOf(options), client_msg_no: number };
  const parent = parentOf(options);
  const body = {
    ...address,
    payload: encodePayload(payload),
    header: { red_dot: optionalFlag('redDot', options.redDot) ?? 1 },
    is_stream: Number(isStream),
    keep_unread: keepUnread,
    once: 1,
  };
  const send = async (call: Call) => {
    if (feature) await needFeature(call, feature);
    if (parent) body.payload = encodePayload({ ...payload, reply: quoteOf(await parent(call)) });
    return call.request<{ data: MessageRow }>('harmless', '/message/send', body);
  };
  const { data } = await nodes.run(send, isStream ? 'streams' : 'sends');
  return { id: data.message_idstr, address };
}

export async function sendLine(nodes: Nodes, options: Target & LineOptions): Promise<string> {
  checkKeys(options, [...targetKeys, 'text', 'unread', 'idempotencyKey']);
  const isGroup = options.group !== undefined;
  if (isGroup && options.sender !== undefined)
    throw new TypeError('a line in a group has no sender');
  const redDot = optionalFlag('unread', options.unread ?? undefined) === 1;
  // The sender only names the chat, and has not read it.
  const all = { ...options, redDot, keepUnread: !isGroup };
  return (await sendMessage(nodes, all, lineOf(options.text), isGroup ? undefined : 'lines')).id;
}
