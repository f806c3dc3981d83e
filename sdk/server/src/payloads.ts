// Builds the payloads of texts, cards, polls and status lines.
import { checked, checkedObject, checkKeys, optionalObject } from './arguments.js';
import { optionalText, optionalUids } from './arguments.js';
import { type Json, toBase64, toJson, utf8 } from './encoding.js';
import { checkedLabel, checkedPoll, type NewPoll } from './polls.js';

/** A press of a button with an `id` is a message. A button with a `url` only opens that link. */
export type Button =
  { id: string; label: string; url?: undefined } | { id?: undefined; label: string; url: string };

export interface ContentFields {
  text?: string;
  /** Your own JSON object. The other options are added to it. */
  payload?: Json;
  /** Up to 10 buttons make the message a card. A card with an empty list is closed. */
  buttons?: readonly Button[];
  /** Only a card has one. */
  title?: string;
  /** The users who may answer a card. All readers of the chat can see this list. */
  pressableBy?: Iterable<string>;
}

interface PollField {
  /** Makes the message a poll, whose question is `text`. It cannot be edited. */
  poll?: NewPoll;
}

export type Content = ContentFields &
  PollField &
  ({ text: string } | { text?: undefined; payload: Json });

export const contentKeys = ['text', 'payload', 'buttons', 'title', 'pressableBy'];

export const textType = 1;
const lineType = 1100;
const cardType = 1200;

const buttonsMax = 10;
const pressersMax = 1000;
export const buttonIdBytesMax = 64;

function checkedButton(value: unknown, index: number): Button {
  const name = `buttons[${index}]`;
  const fields = checkedObject(name, value);
  checkKeys(fields, ['id', 'label', 'url']);
  const label = checkedLabel(`the label of ${name}`, fields.label);
  if ((fields.id === undefined) === (fields.url === undefined))
    throw new TypeError(`${name} needs either an id or a url`);
  if (fields.id === undefined) {
    const url = checked(`the url of ${name}`, fields.url);
    if (/^(https?:\/\/|mailto:)\S+$/i.test(url)) return { label, url };
    throw new TypeError(
      `the url of ${name} must begin with https://, http:// or mailto:, and have no spaces`,
    );
  }
  const id = checked(`the id of ${name}`, fields.id);
  if (utf8(id).length > buttonIdBytesMax)
    throw new TypeError(`the id of ${name} has more than ${buttonIdBytesMax} bytes`);
  return { id, label };
}

/** Clients would leave an invalid button out, and show no error. */
function checkedButtons(values: unknown): Button[] {
  if (!Array.isArray(values)) throw new TypeError('buttons must be a list');
  if (values.length > buttonsMax) throw new TypeError(`a card has at most ${buttonsMax} buttons`);
  const buttons = Array.from(values, checkedButton);
  const ids = buttons.flatMap((x) => x.id ?? []);
  const repeated = ids.find((x, at) => ids.indexOf(x) < at);
  if (repeated) throw new TypeError(`two buttons have the id ${JSON.stringify(repeated)}`);
  return buttons;
}

/** Checks the options, and returns the fields that those other than `payload` set. */
export function fieldsOf({ text, payload, buttons, title, pressableBy }: ContentFields): Json {
  optionalObject('payload', payload);
  // The same users in another order must give the same content, which ends no press.
  const pressers = optionalUids('pressableBy', pressableBy)?.sort();
  if (pressers && pressers.length > pressersMax)
    throw new TypeError(`pressableBy has at most ${pressersMax} users`);
  return {
    ...(pressers && { pressable_by: pressers }),
    ...(optionalText('text', text) !== undefined && { content: text }),
    ...(optionalText('title', title) !== undefined && { title }),
    ...(buttons !== undefined && { type: cardType, buttons: checkedButtons(buttons) }),
  };
}

/** Adds the result of `fieldsOf` to a payload. */
export function withFields(payload: Json | undefined, fields: Json): Json {
  const all: Json = { ...('content' in fields && { type: textType }), ...payload, ...fields };
  if ('title' in fields && all.type !== cardType) throw new TypeError('a title needs buttons');
  if ('pressable_by' in fields && all.type !== cardType)
    throw new TypeError('only a card can name who may press it');
  if (!('buttons' in fields)) return all;
  const type = payload?.type ?? textType;
  if (type !== textType && type !== cardType)
    throw new TypeError('only a text or a card can have buttons');
  // Lists of chats, notifications and older clients show only the text.
  checked('the text of a card', all.content);
  return all;
}

export function payloadOf(content: Content): Json {
  const fields = fieldsOf(content);
  if (content.text === undefined && !content.payload)
    throw new TypeError('give a string as text, or a payload');
  if (content.poll !== undefined) {
    const all = withFields(content.payload, { ...fields, poll: checkedPoll(content.poll) });
    checked('the text of a poll', all.content);
    if (all.type === textType) return all;
    throw new TypeError('only a text can have a poll');
  }
  // A payload alone is not copied, because its class can have a method `toJSON`.
  if (content.payload && Object.keys(fields).length === 0) return content.payload;
  return withFields(content.payload, fields);
}

export const lineOf = (text: string): Json => ({
  type: lineType,
  action: 'status',
  content: checked('text', text),
});

/** Returns base64. */
export const encodePayload = (payload: Json): string => toBase64(utf8(toJson(payload)));
