// Writes and reads the frames of the node's JSON-RPC protocol.
import { type Envelope, type Judged, senderOf } from '../logic/messages.js';
import { fromBase64, objectIn, toBase64 } from '../logic/payloads.js';
import type { ChatId, Payload } from '../types.js';
import type { Ack, Outgoing } from './outgoing.js';
import { failure, payloadDecodeError } from './sender.js';

const settingBits = { receipt: 0x80, signal: 0x20, topic: 0x08, stream: 0x02 };

export type Frame =
  | { kind: 'connack' | 'disconnect'; reason: number; time?: number }
  | { kind: 'sendack'; clientSeq: number; ack: Ack }
  | { kind: 'recv'; envelope: Envelope; bytes: Uint8Array }
  | { kind: 'event'; type: string; data: Payload };

/** The fields of all frames. The node leaves out those that are false or empty. */
interface Fields {
  header?: Partial<Record<'noPersist' | 'redDot' | 'syncOnce' | 'keepUnread' | 'quiet', boolean>>;
  setting?: Record<string, boolean>;
  reasonCode: number;
  timeDiff?: number;
  messageId: string;
  messageSeq: number;
  clientMsgNo?: string;
  timestamp: number;
  expiresAtMs?: number;
  channelId: string;
  channelType: number;
  fromUid: string;
  fromName?: string;
  fromRole?: number;
  retryAfterMs?: number;
  pressVerdict?: string;
  pressOtherText?: boolean;
  payload: string;
  type: string;
  data: string;
}

interface Text {
  id?: string;
  method?: string;
  params?: Fields;
  result?: Fields;
  error?: { message: string };
}

const textOf = (method: string, params?: object, id?: string) =>
  JSON.stringify({ id, method, params });

export const pingText = textOf('ping', undefined, 'ping');

export const connectText = (
  login: Record<'uid' | 'token' | 'deviceId', string> & { deviceFlag: number },
): string => textOf('connect', login, 'connect');

export const sendText = ({
  chat,
  clientMsgNo,
  clientSeq,
  bytes,
  stored,
  keepUnread,
}: Outgoing): string =>
  textOf(
    'send',
    {
      header: { noPersist: !stored, redDot: stored, keepUnread },
      channelId: chat.id,
      channelType: chat.type,
      clientMsgNo,
      payload: toBase64(bytes),
    },
    String(clientSeq),
  );

export const enableEventsText = textOf('event', {
  type: 'message_updates.enable',
  data: '{"enabled":true}',
});

/** `frameOf` takes the response for a SENDACK, which also has an id and a reason code. */
export const subscriptionText = (method: string, chat: ChatId, id: number): string =>
  textOf(method, { subNo: String(id), channelId: chat.id, channelType: chat.type }, String(id));

export const recvackText = ({ id, seq, noPersist, redDot, syncOnce }: Envelope): string =>
  textOf('recvack', { header: { noPersist, redDot, syncOnce }, messageId: id, messageSeq: seq });

const judgedOf = ({ pressVerdict: x, pressOtherText = false }: Fields): Judged | undefined =>
  x
    ? {
        pressState: x === 'first' || x === 'late' ? 'accepted' : 'rejected',
        pressLate: x === 'late',
        pressOtherText,
      }
    : undefined;

const envelopeOf = (x: Fields): Envelope => ({
  chat: { id: x.channelId, type: x.channelType },
  id: x.messageId,
  seq: x.messageSeq,
  clientMsgNo: x.clientMsgNo ?? '',
  from: x.fromUid,
  ...senderOf(x.fromName, x.fromRole),
  time: x.timestamp * 1000,
  ...(x.expiresAtMs && { expiresAt: x.expiresAtMs }),
  setting: Object.entries(settingBits).reduce(
    (bits, [name, bit]) => (x.setting?.[name] ? bits | bit : bits),
    0,
  ),
  redDot: !!x.header?.redDot,
  syncOnce: !!x.header?.syncOnce,
  noPersist: !!x.header?.noPersist,
  ...(x.header?.keepUnread && { keepsUnread: true }),
  ...(x.header?.quiet && { quiet: true }),
  ...judgedOf(x),
});

/** Returns nothing for a PONG, and for a frame that this version does not know. */
export function frameOf(text: string): Frame | undefined {
  const { id, method, params, result, error }: Text = objectIn(text) ?? {};
  if (id === 'connect') {
    // A rejected login has its reason code only at the end of the error's text.
    const code = /reasonCode (\d+)$/.exec(error?.message ?? '')?.[1];
    // The login has no `clientTimestamp`, so the difference to it is the node's time.
    const time = result?.timeDiff;
    return { kind: 'connack', reason: result?.reasonCode ?? Number(code), ...(!!time && { time }) };
  }
  if (Number(id) > 0) {
    return {
      kind: 'sendack',
      clientSeq: Number(id),
      ack: result
        ? {
            reason: result.reasonCode,
            id: result.messageId,
            seq: result.messageSeq,
            ...judgedOf(result),
            ...(!!result.retryAfterMs && { cause: 'slow_mode', retryAfterMs: result.retryAfterMs }),
          }
        : failure(payloadDecodeError),
    };
  }
  if (params && method === 'recv')
    return { kind: 'recv', envelope: envelopeOf(params), bytes: fromBase64(params.payload) };
  if (params && method === 'event')
    return { kind: 'event', type: params.type, data: objectIn(params.data) ?? {} };
  if (params && method === 'disconnect') return { kind: 'disconnect', reason: params.reasonCode };
  return undefined;
}
