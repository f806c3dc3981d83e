// Reads the replies to a message: its thread, and the presses of its buttons.
import { groupType } from './channels.js';
import { isObject, utf8 } from './encoding.js';
import { hasCode } from './errors.js';
import { hasFeature, needFeature } from './features.js';
import { checkMessage, type Message, messageOf, type MessageRow, pageSize } from './messages.js';
import { buttonIdBytesMax } from './payloads.js';
import { type ChatOfId, isMessageId, placeOf, readMessage } from './stored.js';
import type { Nodes } from './transport.js';

/** A user has pressed a button, and no edit of the card has ended that press. */
export interface Choice {
  /** The card as it is stored, so you can trust its payload. */
  card: Message;
  button: { id: string; label: string };
  uid: string;
  /** True if this is the first answer of anybody to the card. */
  first: boolean;
  /** True if this is the first answer of this user to the card. */
  firstOfUser: boolean;
  /** True if the user may have seen another text than the card has now. */
  textChanged: boolean;
}

interface ChoiceRow {
  card?: MessageRow;
  button: Choice['button'];
  first_seq: number;
  user_first_seq: number;
  /** Release 0.8.0 lacks these three. */
  first?: number;
  first_of_user?: number;
  text_changed?: number;
}

interface ThreadPage {
  root_seq: number;
  root?: MessageRow;
  messages: MessageRow[];
  more: number;
  next_after_seq: number;
}

/** Reads an id as the node does, so that no press is the first there and invalid here. */
const digitsOf = (x: unknown) =>
  typeof x === 'number' || typeof x === 'string' ? String(x).replace(/^0+/, '') : '';

/** Returns what a message claims, unless the node cannot have stored it as a press. */
function pressIn({ payload, sender: uid, raw }: Message) {
  const { choice, reply } = payload ?? {};
  if (typeof choice !== 'string' || !isObject(reply) || !uid) return;
  // Commands have their own sequence numbers, so one could have that of a press.
  if (isObject(raw.header) && raw.header.sync_once) return;
  const cardId = digitsOf(reply.message_id);
  if (!choice || utf8(choice).length > buttonIdBytesMax || !isMessageId(cardId)) return;
  return { choice: choice.replace(/\p{Cs}/gu, '\ufffd'), uid, cardId, reply };
}

export async function choiceOf(nodes: Nodes, message: Message): Promise<Choice | undefined> {
  checkMessage(message);
  const press = pressIn(message);
  if (!press) return undefined;
  const { choice, uid, cardId, reply } = press;
  const { seq, raw } = message;
  const body = {
    login_uid: raw.channel_type === groupType ? undefined : uid,
    channel_id: raw.channel_id,
    channel_type: raw.channel_type,
    message_id: cardId,
    choice,
    uid,
    press_seq: seq,
    peer_channel_id: 0,
  };
  const found = await nodes
    .run(async (call) =>
      // A node without threads records no press.
      (await hasFeature(call, 'threads'))
        ? call.read<ChoiceRow>('/message/choice', body)
        : undefined,
    )
    .catch((error: unknown) => {
      // A user can name a chat that cannot exist. An error for that would block the webhook.
      if (!hasCode(error, 'invalid_request', 'channel_not_accessible')) throw error;
    });
  if (!found?.card) return undefined;
  // Release 0.8.0 ignores `press_seq`, so its result can be about another message of the user.
  if (found.first === undefined && found.card.message_seq !== reply.message_seq) return undefined;
  const card = messageOf(found.card);
  const quote = isObject(reply.payload) ? reply.payload.content : undefined;
  return {
    card,
    button: found.button,
    uid,
    first: !!(found.first ?? found.first_seq === seq),
    firstOfUser: !!(found.first_of_user ?? found.user_first_seq === seq),
    textChanged: !!(found.text_changed ?? (Number(card.raw.version) > 0 && quote !== card.text)),
  };
}

export async function* thread(
  nodes: Nodes,
  message: Message | string,
  chat: ChatOfId,
): AsyncGenerator<Message> {
  const place = placeOf(message, chat);
  const { seq } = await nodes.run(async (call) => {
    await needFeature(call, 'threads');
    return typeof message === 'string' ? readMessage(call, place, true) : message;
  });
  const fixed = { ...place.chat, limit: pageSize, peer_channel_id: 0 };
  const pageOf = (member: number, after: number) =>
    nodes.read<ThreadPage>('/message/thread', { ...fixed, message_seq: member, after_seq: after });
  let page = await pageOf(seq, 0);
  if (page.root && !page.root.is_deleted) yield messageOf(page.root);
  for (;;) {
    yield* page.messages.map(messageOf);
    if (!page.more) return;
    page = await pageOf(page.root_seq, page.next_after_seq);
  }
}
