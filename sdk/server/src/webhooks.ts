import { optionalText } from './arguments.js';
import { groupType, personType } from './channels.js';
import { isObject, type Json, objectIn, parseJson, textIn, textInBase64 } from './encoding.js';
import { utf8 } from './encoding.js';
import { WebhookError } from './errors.js';
import { type Message, messageOf, type MessageRow } from './messages.js';
import { type PollResult, type PollRow, totalsOf } from './polls.js';
import { isSigned } from './secrets.js';

export interface WebhookEvent {
  /** Such as `msg.notify` or `msg.unread`. */
  name: string;
  /** The new messages of `msg.notify`. It is empty for other events. */
  messages: Message[];
  /** Only `msg.unread` has it. */
  reminder?: Reminder;
  /** Only `poll.closed` has them. */
  polls?: PollResult[];
  /** Only `msg.finished` has them. */
  finished?: FinishedStream[];
  /** The body as the node has sent it. */
  raw: unknown;
}

/** A streamed message has ended. */
export interface FinishedStream {
  /** It has the whole text, but no steps. */
  message: Message;
  status: 'closed' | 'error' | 'cancelled';
  cause: 'back_end' | 'stop' | 'timeout';
}

/** A user has messages that are still unread. */
export interface Reminder {
  /** A repeated request has the same id. */
  id: string;
  uid: string;
  name: string;
  chats: UnreadChat[];
}

export interface UnreadChat {
  /** A chat has either the id of a group, or the uid of the other user. */
  group?: string;
  person?: string;
  name: string;
  unread: number;
  mentioned: boolean;
  /** Those of a group. A large reminder can leave out an `extra` of more than 512 bytes. */
  labels: string[];
  extra: Json;
  /** If the chat has the notes of a group, the id of that group. */
  notesOf?: string;
  /** The newest few messages, oldest first. */
  messages: UnreadMessage[];
}

/** Its text is shortened, and a large payload is missing. */
export interface UnreadMessage extends Pick<
  Message,
  'id' | 'seq' | 'sender' | 'text' | 'payload' | 'time'
> {
  senderName: string;
  /** The text without the marks of Markdown. */
  plainText?: string;
}

export type WebhookHeaders = Headers | Record<string, string | string[] | undefined>;

/** A `Request`, or a request of Node.js, Express, Fastify or Koa whose body is not parsed. */
export interface WebhookRequest {
  url?: string;
  headers: WebhookHeaders;
}

type Body = string | Uint8Array | ArrayBuffer;

interface ChatRow {
  channel_id: string;
  channel_type: number;
  name: string;
  unread: number;
  mentioned: number;
  labels?: string[];
  extra?: Json;
  notes_of?: string;
  messages: (MessageRow & { from_name: string; text: string; plain_text?: string })[];
}

type FinishedRow = MessageRow & Omit<FinishedStream, 'message'> & { text: string };

const ageSecondsMax = 300;

/** The node sends at most a few MiB. */
const bodyBytesMax = 16 * 2 ** 20;

const chatOf = (x: ChatRow): UnreadChat => ({
  group: x.channel_type === groupType ? x.channel_id : undefined,
  person: x.channel_type === personType ? x.channel_id : undefined,
  name: x.name,
  unread: x.unread,
  mentioned: x.mentioned === 1,
  labels: x.labels ?? [],
  extra: x.extra ?? {},
  notesOf: x.notes_of,
  messages: x.messages.map((row) => ({
    id: row.message_idstr,
    seq: row.message_seq,
    sender: row.from_uid || undefined,
    senderName: row.from_name,
    text: row.text,
    plainText: row.plain_text,
    payload: objectIn(textInBase64(row.payload)),
    time: new Date(row.timestamp * 1000),
  })),
});

const resultOf = (x: MessageRow & PollRow): PollResult => ({
  id: x.message_idstr,
  group: x.channel_type === groupType ? x.channel_id : undefined,
  ...totalsOf(x),
});

const finishedOf = (x: FinishedRow): FinishedStream => ({
  message: { ...messageOf(x), text: x.text, streaming: false, stopped: x.status === 'cancelled' },
  status: x.status,
  cause: x.cause,
});

/** The signature does not cover the name, so the body must fit it. */
function eventOf(name: string, raw: unknown): WebhookEvent {
  const isNew = (x: unknown) => isObject(x) && 'header' in x && !('device_id' in x);
  if (name === 'msg.notify' && Array.isArray(raw) && raw.every(isNew))
    return { name, messages: (raw as MessageRow[]).map(messageOf), raw };
  if (name === 'msg.unread' && isObject(raw) && Array.isArray(raw.chats)) {
    const row = raw as Json & Omit<Reminder, 'chats'> & { chats: ChatRow[] };
    const reminder = { id: row.id, uid: row.uid, name: row.name, chats: row.chats.map(chatOf) };
    return { name, messages: [], reminder, raw };
  }
  const isResult = (x: unknown) => isObject(x) && 'voters' in x;
  if (name === 'poll.closed' && Array.isArray(raw) && raw.every(isResult))
    return { name, messages: [], polls: (raw as (MessageRow & PollRow)[]).map(resultOf), raw };
  const isFinished = (x: unknown) => isObject(x) && 'cause' in x && 'text' in x;
  if (name === 'msg.finished' && Array.isArray(raw) && raw.every(isFinished))
    return { name, messages: [], finished: (raw as FinishedRow[]).map(finishedOf), raw };
  if (['msg.notify', 'msg.unread', 'poll.closed', 'msg.finished'].includes(name))
    throw new WebhookError(`the body is not that of ${name}`);
  return { name, messages: [], raw };
}

function signatureIn(headers: WebhookHeaders) {
  const name = 'x-jindou-signature';
  const value =
    typeof headers.get === 'function'
      ? headers.get(name)
      : Object.entries(headers as Json).find(([x]) => x.toLowerCase() === name)?.[1];
  const [, time, mac] = /^t=(\d{1,12}),v1=([0-9a-f]{64})$/.exec(String(value)) ?? [];
  if (!time || !mac)
    throw new WebhookError(
      'the request has no signature. A node adds one with webhook.secret-file',
    );
  if (Math.abs(Date.now() / 1000 - Number(time)) > ageSecondsMax)
    throw new WebhookError('the time of the signature is wrong: check the clocks');
  return { time, mac };
}

/** `instanceof` fails for an object of another realm, as in the sandbox of a test runner. */
const isBody = (x: unknown): x is Body =>
  typeof x === 'string' ||
  ArrayBuffer.isView(x) ||
  Object.prototype.toString.call(x) === '[object ArrayBuffer]';

function sourceOf(request: Body | WebhookRequest): Iterable<Body> | AsyncIterable<Body> {
  if (isBody(request)) return [request];
  const { rawBody, body, req, raw, bodyUsed } = request as unknown as Json;
  const whole = [rawBody, body].find(isBody);
  if (whole !== undefined) return [whole];
  if (body === null && bodyUsed === false) return [];
  const stream = [body, request, req, raw].find((x) => isObject(x) && Symbol.asyncIterator in x);
  if (!isObject(stream) || bodyUsed || stream.readableEnded)
    throw new TypeError('the signature needs the raw body, so do not parse it first');
  return stream as unknown as AsyncIterable<Body>;
}

export class Webhooks {
  readonly #secrets: string[];

  constructor(secrets: string[]) {
    this.#secrets = secrets;
  }

  /** Checks the signature, and returns the event. It throws a `WebhookError` for a forgery. */
  parse(request: WebhookRequest): Promise<WebhookEvent>;
  /** `name` is the query parameter `event`. */
  parse(body: Body, headers: WebhookHeaders, name: string): Promise<WebhookEvent>;
  async parse(input: Body | WebhookRequest, headers?: WebhookHeaders, name?: string) {
    if (this.#secrets.length === 0) throw new TypeError('webhooks need the option webhookSecret');
    const { url = '', headers: found = headers } = isBody(input) ? {} : (input ?? {});
    if (!isObject(found))
      throw new TypeError('give a request, or its raw body, headers and event name');
    const { time, mac } = signatureIn(found);
    const event =
      optionalText('name', name ?? undefined) ??
      new URLSearchParams(url.split('?')[1]).get('event');
    if (!event) throw new WebhookError('the name of the event is missing');

    const parts: BlobPart[] = [];
    let size = 0;
    for await (const part of sourceOf(input)) {
      const bytes = typeof part === 'string' ? utf8(part) : part;
      if ((size += bytes.byteLength) > bodyBytesMax)
        throw new WebhookError('the body is too large');
      parts.push(bytes as BlobPart);
    }
    const signed = new Uint8Array(await new Blob([`${time}.`, ...parts]).arrayBuffer());
    const results = await Promise.all(this.#secrets.map((x) => isSigned(x, signed, mac)));
    if (!results.includes(true)) throw new WebhookError('the signature is wrong');
    return eventOf(event, parseJson(textIn(signed.subarray(time.length + 1))));
  }
}
