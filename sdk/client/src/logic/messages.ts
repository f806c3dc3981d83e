// Makes a `ChatMessage` from a push, from a row of the client API, or from a SEND.
import type { CallResponse } from '../calls.js';
import type { Features } from '../moderation_types.js';
import type { ChatId, ChatMessage, Payload, PressState, StreamState } from '../types.js';
import { roles } from './access.js';
import { commandType, contentOf, fromBase64, textIn } from './payloads.js';
import { storedSteps } from './steps.js';

const streamBit = 0x02;
const lineType = 1100;
const cardType = 1200;

type FullRow = CallResponse<'/messages'>['messages'][number];

/** A message as the client API returns it. A result of a search has only some of the fields. */
export type MessageRow = Partial<FullRow> &
  Pick<FullRow, 'message_idstr' | 'message_seq' | 'from_uid' | 'timestamp'>;

export type Judged = Pick<ChatMessage, 'pressState' | 'pressLate' | 'pressOtherText'>;

type Sender = Pick<ChatMessage, 'senderName' | 'senderRole' | 'senderHidden'>;

/** In a crowd, the name and the role travel with the message. */
export const senderOf = (name?: string, role?: number): Sender => ({
  ...(name && { senderName: name }),
  ...(!!role && { senderRole: roles[role] }),
});

export interface Envelope extends Judged, Sender {
  chat: ChatId;
  id: string;
  seq: number;
  clientMsgNo: string;
  from: string;
  time: number;
  setting: number;
  redDot: boolean;
  syncOnce: boolean;
  noPersist?: boolean;
  keepsUnread?: boolean;
  quiet?: boolean;
  expiresAt?: number;
}

export function messageOf(envelope: Envelope, bytes: Uint8Array, uid: string): ChatMessage {
  const { setting, redDot, syncOnce, noPersist = false, ...identity } = envelope;
  const content = contentOf(bytes);
  const command = syncOnce || content.payload?.type === commandType;
  const { all = false, uids = [] } = content.mention ?? {};
  return {
    ...identity,
    ...content,
    // Neither a SENDACK nor a binary RECV has the flag that the node sets for this field.
    ...(content.reply &&
      (content.payload?.reply as Payload).keep_unread === true && { keepsUnread: true }),
    key: `#${envelope.seq}`,
    mine: envelope.from === uid,
    mentionsMe: envelope.from !== uid && !command && (all || uids.includes(uid)),
    blocked: false,
    state: 'sent',
    edited: false,
    recalled: false,
    version: 0,
    stream: setting & streamBit ? 'open' : undefined,
    flags: { setting, redDot, syncOnce, noPersist, command },
  };
}

/** Returns the text of the stream `main`, which is empty before its first delta. */
export const streamTextOf = (row: MessageRow): string => textIn(fromBase64(row.stream_data));

function streamStateOf({ event_meta: meta }: MessageRow): StreamState {
  const main = meta?.events?.find((x) => x.event_key === 'main');
  const state = (main?.status || 'open') as StreamState;
  return state === 'open' && meta?.completed ? 'closed' : state;
}

export function messageOfRow(chat: ChatId, row: MessageRow, uid: string): ChatMessage {
  const message = messageOf(
    {
      chat,
      id: row.message_idstr,
      seq: row.message_seq,
      clientMsgNo: row.client_msg_no ?? '',
      from: row.from_uid,
      ...senderOf(row.from_name, row.from_role),
      ...(row.from_hidden === 1 && { senderHidden: true }),
      time: row.timestamp * 1000,
      setting: row.setting ?? 0,
      redDot: row.header?.red_dot === 1,
      syncOnce: row.header?.sync_once === 1,
      ...(row.header?.keep_unread === 1 && { keepsUnread: true }),
      ...(row.quiet === 1 && { quiet: true }),
      ...(row.expires_at_ms && { expiresAt: row.expires_at_ms }),
      ...(row.press_state && {
        pressState: row.press_state as PressState,
        pressLate: row.press_verdict === 'late',
        pressOtherText: !!row.press_other_text,
      }),
    },
    fromBase64(row.payload),
    uid,
  );
  const version = Number(row.version ?? 0);
  if (row.is_deleted) return recalled({ ...message, version });
  if (message.stream) {
    const text = streamTextOf(row) || message.text;
    const stream = streamStateOf(row);
    const steps = storedSteps(row.event_meta?.events ?? [], text, stream);
    return { ...message, version, text, stream, ...(steps[0] && { steps }) };
  }
  return {
    ...message,
    version,
    edited: version > 0,
    ...(version > 0 && { editedAt: row.updated_at_ms }),
  };
}

export const recalled = (message: ChatMessage): ChatMessage => ({
  ...message,
  recalled: true,
  edited: false,
  text: '',
  payload: undefined,
  reply: undefined,
  stream: undefined,
  mention: undefined,
  mentionsMe: false,
  file: undefined,
  choice: undefined,
  pressState: undefined,
  ...(message.steps && { steps: undefined }),
  ...(message.expiresAt && { expiresAt: undefined }),
});

/**
 * Returns the later one of two copies of a message, with the key of `known`. Responses and
 * pushes overtake each other, so the copy that arrives last can be the older one.
 */
export function later(known: ChatMessage | undefined, other: ChatMessage): ChatMessage {
  if (!known) return other;
  const reopens = other.stream === 'open' && known.stream !== undefined && known.stream !== 'open';
  // A reply keeps its version when it loses its quote.
  const requotes =
    other.version === known.version && known.reply?.recalled && !other.reply?.recalled;
  const isOlder = other.version < known.version || requotes;
  if (known.recalled || reopens || (isOlder && !other.recalled)) return known;
  return { ...other, key: known.key };
}

/** Any user can send such a payload, unless the node reserves its type. */
export const hasButtons = (x?: ChatMessage): boolean =>
  x?.payload?.type === cardType && Array.isArray(x.payload.buttons);

export const hasStatus = ({ payload }: Pick<ChatMessage, 'payload'>): boolean =>
  payload?.type === lineType && payload.action === 'status';

export const namesForStop = ({ stream, payload }: ChatMessage, uid: string): boolean =>
  stream === 'open' && Array.isArray(payload?.stoppable_by) && payload.stoppable_by.includes(uid);

export const isCard = (x: ChatMessage, { cards }: Features): boolean =>
  cards && x.seq > 0 && hasButtons(x);

export const isLine = (x: ChatMessage, { lines }: Features): boolean =>
  x.seq > 0 && (x.from === '' ? x.payload?.type === lineType : lines && hasStatus(x));

/** Returns true if a user would see a difference between two copies of a message. */
export const differs = (a: ChatMessage, b: ChatMessage): boolean =>
  a.version !== b.version ||
  a.recalled !== b.recalled ||
  a.stream !== b.stream ||
  a.text !== b.text ||
  JSON.stringify(a.steps) !== JSON.stringify(b.steps) ||
  JSON.stringify(a.payload?.reply) !== JSON.stringify(b.payload?.reply);
