// Reads and writes payloads. Another user can send any bytes, so nothing here throws on input.
import type { ChatMessage, Mention, Payload, Quote, SendOptions } from '../types.js';
import { attachmentIn } from './attachments.js';
import { textIn, utf8 } from './encoding.js';

export { fromBase64, textIn, toBase64, utf8 } from './encoding.js';

export const textType = 1;
export const commandType = 99;

/** A reply carries this many characters of the message that it answers. */
const quoteLengthMax = 200;

/** The node notes this many uids of a message. */
const mentionedMax = 50;

export const isObject = (x: unknown): x is Payload =>
  typeof x === 'object' && x !== null && !Array.isArray(x);

export const textOr = (x: unknown, other = ''): string => (typeof x === 'string' ? x : other);

export const bytesOf = (payload: Payload): Uint8Array => utf8(JSON.stringify(payload));

export function objectIn(text: string): Payload | undefined {
  try {
    const value: unknown = JSON.parse(text);
    return isObject(value) ? value : undefined;
  } catch {
    return undefined;
  }
}

function quoteIn(reply: unknown): Quote | undefined {
  if (!isObject(reply) || typeof reply.message_seq !== 'number') return undefined;
  const text = isObject(reply.payload) ? textOr(reply.payload.content) : '';
  return {
    seq: reply.message_seq,
    from: textOr(reply.from_uid),
    text,
    recalled: !!reply.is_deleted,
  };
}

function mentionIn(mention: unknown): Mention | undefined {
  if (!isObject(mention)) return undefined;
  const listed: unknown[] = Array.isArray(mention.uids) ? mention.uids : [];
  const uids = [...new Set(listed.map((x) => textOr(x)).filter((x) => x))].slice(0, mentionedMax);
  const all = mention.all === 1 || mention.all === true;
  return all || uids.length > 0 ? { uids, all } : undefined;
}

/** Returns the field `mention` in the form that the WuKongIM SDKs use. */
export const mentionField = ({ uids = [], all }: Partial<Mention>): Payload | undefined =>
  all || uids.length > 0 ? { uids, all: Number(!!all) } : undefined;

/** Returns the fields that say how to read a text. In an edit, `undefined` removes a field. */
export const textFields = ({ mention, format }: SendOptions): Payload => ({
  ...(mention && { mention: mentionField(mention) }),
  ...(format && {
    format: format === 'plain' ? undefined : 'markdown',
    typed: format === 'typed' || undefined,
  }),
});

function isJson(text: string, isStart?: boolean): boolean {
  if (!/^\s*[[{]/.test(text)) return false;
  try {
    JSON.parse(text);
    return true;
  } catch {
    return !!isStart && /^\s*(\{\s*"|\[\s*([[{"]|[\d.-]+\s*,))/.test(text);
  }
}

/**
 * Returns the text of a message for a list or a quote. It is empty if the `content` of a custom
 * type is itself a JSON object or array, which is meant for a program.
 */
export function previewText(x: ChatMessage): string {
  const isCustom = (x.payload?.type ?? textType) !== textType && !x.stream && !x.file && !x.upload;
  return isCustom && isJson(x.text, x.shortened) ? '' : x.text;
}

/** The text by which a reply shows a message. */
export const quoteTextOf = (x: ChatMessage): string => previewText(x) || (x.file?.name ?? '');

export type Content = Pick<
  ChatMessage,
  'text' | 'payload' | 'reply' | 'mention' | 'file' | 'choice'
>;

export function contentOf(bytes: Uint8Array): Content {
  const text = textIn(bytes);
  const payload = objectIn(text);
  return payload
    ? {
        text: textOr(payload.content),
        payload,
        reply: quoteIn(payload.reply),
        mention: mentionIn(payload.mention),
        file: attachmentIn(payload),
        ...(isObject(payload.reply) &&
          typeof payload.choice === 'string' && { choice: payload.choice }),
      }
    : { text, payload: undefined, reply: undefined };
}

/** Returns the field `reply` in the form that the WuKongIM SDKs use. */
export const replyTo = (
  message: ChatMessage,
  senderName: string,
  keepUnread?: boolean,
): Payload => ({
  message_id: message.id,
  message_seq: message.seq,
  from_uid: message.from,
  from_name: senderName,
  ...(keepUnread && { keep_unread: true }),
  payload: { type: textType, content: [...quoteTextOf(message)].slice(0, quoteLengthMax).join('') },
});
