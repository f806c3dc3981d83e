// Reads the replies to a message: its thread, and the presses of its buttons.
import { groupType } from './channels.js';
import { isObject, utf8 } from './encoding.js';
import { hasCode } from './errors.js';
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
  first: number;
  first_of_user: number;
  text_changed: number;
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
  return { choice: choice.replace(/\p{Cs}/gu, '\ufffd'), uid, cardId };
}

export async function choiceOf(nodes: Nodes, message: Message): Promise<Choice | undefined> {
  checkMessage(message);
  const press = pressIn(message);
  if (!press) return undefined;
  const { choice, uid, cardId } = press;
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
  const found = await nodes.read<ChoiceRow>('/message/choice', body).catch((error: unknown) => {
    // A user can name a chat that cannot exist. An error for that would block the webhook.
    if (!hasCode(error, 'invalid_request', 'channel_not_accessible')) throw error;
  });
  if (!found?.card) return undefined;
  return {
    card: messageOf(found.card),
    button: found.button,
    uid,
    first: !!found.first,
    firstOfUser: !!found.first_of_user,
    textChanged: !!found.text_changed,
  };
}

export async function* thread(
  nodes: Nodes,
  message: Message | string,
  chat: ChatOfId,
): AsyncGenerator<Message> {
  const place = placeOf(message, chat);
  const { seq } =
    typeof message === 'string' ? await nodes.run((x) => readMessage(x, place, true)) : message;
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
