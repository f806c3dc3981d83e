// Reads and changes one stored message.
import { checkKeys, optionalFlag } from './arguments.js';
import { type Chat, chatKeys, type Reader, readerOf, systemUid } from './channels.js';
import { isObject } from './encoding.js';
import { hasCode, JindouError } from './errors.js';
import { needFeature } from './features.js';
import { type Message, messageOf, type MessageRow, streamBit } from './messages.js';
import {
  type ContentFields,
  contentKeys,
  encodePayload,
  fieldsOf,
  withFields,
} from './payloads.js';
import type { Call, Nodes } from './transport.js';

/** The id of a message needs its chat. A `Message` names the chat itself. */
export type ChatOfId = Partial<Chat>;

interface PressOptions {
  /**
   * By default, a new text, title, payload or link ends all presses of a card, and a new label
   * ends those of its button. `true` keeps those of the buttons that stay, and `false` ends all.
   */
  keepPresses?: boolean;
}

export type EditOptions = ChatOfId & ContentFields & PressOptions;

/** Where a message is stored. */
export interface Place {
  chat: Reader;
  id: string;
}

export const isMessageId = (x: unknown): x is string =>
  typeof x === 'string' && /^[1-9]\d{0,18}$/.test(x) && BigInt(x) < 2n ** 63n;

export const chatOf = ({
  group,
  to,
  sender = systemUid,
}: Pick<Message, 'group' | 'to' | 'sender'>) =>
  to === undefined ? { group } : { between: [sender, to] as const };

const nameOf = ({ group, between }: ChatOfId) => JSON.stringify(group ?? between?.slice().sort());

export function placeOf(
  message: Message | string,
  given: ChatOfId,
  moreKeys: string[] = [],
): Place {
  checkKeys(given, [...chatKeys, ...moreKeys]);
  const id = isObject(message) ? message.id : message;
  if (!isMessageId(id))
    throw new TypeError('give a message of the history or of a webhook, or its id as a string');
  if (typeof message === 'string') return { chat: readerOf(given), id };
  const own = chatOf(message);
  if (given.group === undefined && given.between === undefined) return { chat: readerOf(own), id };
  const chat = readerOf(given);
  // The quote in a reply would show the message to the members of the other chat.
  if (nameOf(given) !== nameOf(own)) throw new TypeError('the message belongs to another chat');
  return { chat, id };
}

export async function readMessage(
  call: Call,
  { chat, id }: Place,
  mayBeRecalled = false,
): Promise<Message> {
  const { messages } = await call.read<{ messages: MessageRow[] }>('/messages', {
    ...chat,
    message_ids: [id],
    include_deleted: Number(mayBeRecalled),
    peer_channel_id: 0,
    reactions_max: 0,
  });
  if (messages[0]) return messageOf(messages[0]);
  throw new JindouError('the chat has no such message', 'final', 'message_not_found', 404);
}

export async function edit(
  nodes: Nodes,
  message: Message | string,
  options: EditOptions,
): Promise<void> {
  const place = placeOf(message, options, [...contentKeys, 'keepPresses']);
  const fields = fieldsOf(options);
  const keepPresses = optionalFlag('keepPresses', options.keepPresses);
  const hasContent = !!options.payload || Object.keys(fields).length > 0;
  if (!hasContent && keepPresses !== 0) throw new TypeError('give text, payload, buttons or title');
  const attempt = async (call: Call) => {
    if (options.buttons?.length) await needFeature(call, 'cards');
    const old = await readMessage(call, place);
    if (Number(old.raw.setting) & streamBit)
      throw new JindouError('a stream cannot be edited', 'final', 'message_not_updatable', 422);
    const kept = options.payload?.type === undefined ? old.payload : {};
    const whole = hasContent && withFields({ ...kept, ...options.payload }, fields);
    const payload = whole ? encodePayload(whole) : old.raw.payload;
    if (payload === old.raw.payload && keepPresses !== 0) return;
    // A late copy of this request is a known repetition, or has an outdated version.
    await call.request('harmless', '/message/update', {
      ...place.chat,
      message_id: place.id,
      payload,
      keep_presses: keepPresses,
      request_id: crypto.randomUUID(),
      expected_version: old.raw.version ?? '0',
      expected_content_epoch: call.contentEpoch,
    });
  };
  await nodes.run(async (call) => {
    for (let round = 0; ; round += 1) {
      try {
        return await attempt(call);
      } catch (error) {
        if (!hasCode(error, 'version_conflict', 'content_epoch_conflict')) throw error;
        if (!(await call.pause(round)))
          throw new JindouError(error.message, 'not_done', error.code, error.status);
      }
    }
  });
}

export async function recall(nodes: Nodes, { chat, id }: Place): Promise<void> {
  const body = { ...chat, message_ids: [id] };
  await nodes.run((call) => call.request('harmless', '/message/delete', body));
}

export async function pin(nodes: Nodes, { chat, id }: Place, isPinned: boolean): Promise<void> {
  try {
    await nodes.write('/message/pin', { ...chat, message_id: id, pinned: Number(isPinned) });
  } catch (error) {
    // A pin is removed with its message.
    if (isPinned || !hasCode(error, 'message_not_found')) throw error;
  }
}
