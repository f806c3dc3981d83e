// The entry `@jindou/client/cards`. It keeps no state, so a page can load it late.
import { buttonsIn, type CardButton } from './cards/buttons.js';
import { pressOf } from './cards/presses.js';
import type { Client } from './client.js';
import { chatKey } from './logic/ids.js';
import type { Chat, ChatMessage } from './types.js';

export type { CardButton };

/** What a card has besides the `text` of its message. */
export interface Card {
  /** Is empty if the card has none. */
  readonly title: string;
  /** A closed card has none. */
  readonly buttons: readonly CardButton[];
  /** The user's first press on any device. A rejection or a change of the card removes it. */
  readonly chosen?: { readonly id: string; readonly state: 'sending' | 'sent' };
  /** Is true if a change of the card has ended the user's press. Ask the user to choose again. */
  readonly changed: boolean;
  /** The users who may answer. It is undefined if everybody may. */
  readonly pressableBy?: readonly string[];
  /** Is false after a choice, and if the user may not answer, or may not write in the chat. */
  readonly canPress: boolean;
}

function stateOf(chat: Chat, card: ChatMessage) {
  const session = (chat as Client)['session'];
  const { state } = session.list.of(card.chat);
  const unsent = [...state.pending.values()].filter((x) => x.choice && x.reply?.seq === card.seq);
  return { session, state, unsent };
}

/** As for the node, a value that is no list names nobody. */
function pressersIn(value: unknown): string[] | undefined {
  if (value === undefined || value === null) return undefined;
  return Array.isArray(value) ? value.filter((x) => typeof x === 'string') : [];
}

/** Returns undefined if the message is no card. It works like the getters of `Chat`. */
export function cardOf(chat: Chat, message: ChatMessage): Card | undefined {
  if (!chat.isCard(message)) return undefined;
  const { session, state, unsent } = stateOf(chat, message);
  const { seq, version, payload = {} } = message;
  return session.cache.of(`card ${seq} ${version} ${chatKey(message.chat)}`, () => {
    const buttons = buttonsIn(payload.buttons as unknown[]);
    const { choices: stored = [], changed = false } = state.replies.notes.get(seq) ?? {};
    const chosen = [
      ...stored.map(({ id }) => ({ id, state: 'sent' as const })),
      ...unsent.flatMap((x) =>
        x.state === 'failed' || x.pressState === 'rejected'
          ? []
          : { id: x.choice ?? '', state: x.state },
      ),
    ].find(({ id }) => buttons.some((x) => x.id === id));
    const pressableBy = pressersIn(payload.pressable_by);
    const isNamed = pressableBy?.includes(chat.uid) ?? true;
    return {
      ...(pressableBy && { pressableBy }),
      title: typeof payload.title === 'string' ? payload.title : '',
      buttons,
      chosen,
      changed: changed && isNamed && !chosen && buttons.some((x) => x.id),
      canPress: isNamed && !chosen && chat.rights(message.chat).send === 'allowed',
    };
  });
}

/**
 * Sends the label of a button as a reply to its card, and returns that message. It sends nothing
 * unless the card has this `id` and `canPress`. An earlier press that has failed is discarded.
 *
 * `message` must be the copy that the user has seen, because the press accepts only that version.
 */
export function press(chat: Chat, message: ChatMessage, id: string): ChatMessage | undefined {
  const { session, state, unsent } = stateOf(chat, message);
  const button = cardOf(chat, message)?.buttons.find((x) => x.id === id);
  const current = cardOf(chat, state.loaded(message.seq) ?? message);
  if (!button?.id || !current?.canPress || !current.buttons.some((x) => x.id === id))
    return undefined;
  const { payload, clientMsgNo } = pressOf(message, button, chat.uid);
  for (const x of unsent) if (x.state === 'failed' && x.key !== clientMsgNo) void chat.discard(x);
  session.persistence.waiting.results.delete(clientMsgNo);
  const isNew = !state.pending.has(clientMsgNo);
  return (chat as Client)['sendPayload'](message.chat, payload, clientMsgNo, isNew);
}
