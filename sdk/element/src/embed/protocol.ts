// The messages between the page /embed and the app that shows it. docs/clients/phones.md has them.
import type { CallRequest, ChatId } from '@jindou/client';

import { labelMistake } from '../frame/settings';
import type { Texts } from '../text/language';

/** It grows only if an app that knows the earlier version would break. */
export const version = 1;

/** A `start` that replaces all texts has about a tenth of this. */
const lengthMax = 256 * 1024;

/** Each is the end of the name of a CSS variable of the element. */
export const colourNames = [
  'accent',
  'on-accent',
  'link',
  'background',
  'bubble',
  'surface',
  'text',
  'muted',
  'border',
];

export type PushBody = CallRequest<'/push/register'>;

export interface Start {
  uid: string;
  deviceFlag: number;
  /** The WebView keeps the data of only this user. */
  exclusive: boolean;
  person: string;
  group: string;
  live: string;
  labels: string;
  /** An array, or its JSON. The element checks it. */
  tabs?: unknown;
  lang: string;
  theme: string;
  without: string;
  formatting: boolean;
  colours: Record<string, string>;
  texts: Texts;
}

export type FromApp =
  | ({ type: 'start' } & Start)
  | { type: 'token'; id: number; token: string }
  | { type: 'open'; uid: string; chat?: ChatId }
  | { type: 'active'; active: boolean }
  | { type: 'push'; body: PushBody }
  | { type: 'back' | 'logout' }
  | { type: 'invalid'; why: string };

type Fields = Record<string, unknown>;

const isObject = (x: unknown): x is Fields => typeof x === 'object' && !!x && !Array.isArray(x);

const textOf = (x: unknown) => (typeof x === 'string' ? x : '');

const isByte = (x: unknown): x is number =>
  Number.isInteger(x) && Number(x) >= 0 && Number(x) < 256;

const textsIn = (x: unknown) =>
  Object.fromEntries(
    Object.entries(isObject(x) ? x : {}).filter(([, value]) => typeof value === 'string'),
  ) as Record<string, string>;

/** A text can also be an object with its plural forms. */
const templatesIn = (x: unknown): Texts =>
  Object.fromEntries(
    Object.entries(isObject(x) ? x : {})
      .map(([key, value]) => [key, isObject(value) ? textsIn(value) : value] as const)
      .filter(([, value]) => typeof (isObject(value) ? value.other : value) === 'string'),
  );

const invalid = (why: string): FromApp => ({ type: 'invalid', why });

function startIn(x: Fields): FromApp {
  const deviceFlag = x.deviceFlag ?? 0;
  if (!textOf(x.uid)) return invalid('"start" needs "uid" as a string');
  if (!isByte(deviceFlag)) return invalid('"deviceFlag" must be a number from 0 to 255');
  // Otherwise the user would get the whole inbox in place of one chat.
  if ([x.person, x.group, x.live].some((id) => typeof (id ?? '') !== 'string'))
    return invalid('"person", "group" and "live" must be strings');
  const given = x.labels ?? [];
  const labels = (typeof given === 'string' ? (given.match(/\S+/g) ?? []) : given) as string[];
  const mistake = labelMistake(labels);
  if (mistake) return invalid(mistake);
  return {
    type: 'start',
    uid: textOf(x.uid),
    deviceFlag,
    exclusive: x.exclusive === true,
    person: textOf(x.person),
    group: textOf(x.group),
    live: textOf(x.live),
    labels: labels.join(' '),
    ...(x.tabs !== undefined && { tabs: x.tabs }),
    lang: textOf(x.lang),
    theme: textOf(x.theme),
    without: textOf(x.without),
    formatting: x.formatting === true,
    colours: textsIn(x.colours),
    texts: templatesIn(x.texts),
  };
}

/** It takes the data of a push, whose values can all be strings. */
function openIn({ uid, channel_id: id, channel_type: given }: Fields): FromApp {
  if ((id ?? '') === '') return { type: 'open', uid: textOf(uid) };
  const type = typeof given === 'string' ? Number(given) : given;
  return typeof id === 'string' && isByte(type) && type > 0
    ? { type: 'open', uid: textOf(uid), chat: { id, type } }
    : invalid('"open" needs "channel_id" as a string, and "channel_type" from 1 to 255');
}

function fieldsIn(text: unknown): Fields | undefined {
  try {
    const value: unknown = typeof text === 'string' && text.length <= lengthMax && JSON.parse(text);
    return isObject(value) ? value : undefined;
  } catch {
    return undefined;
  }
}

/** Returns nothing for a type that this version does not know. */
export function messageIn(text: unknown): FromApp | undefined {
  const x = fieldsIn(text);
  if (!x) return invalid(`a message must be a JSON object, in up to ${lengthMax} characters`);
  switch (x.type) {
    case 'start':
      return startIn(x);
    case 'open':
      return openIn(x);
    case 'token':
      return typeof x.id === 'number'
        ? { type: 'token', id: x.id, token: textOf(x.token) }
        : invalid('"token" needs the "id" of the request');
    case 'active':
      return typeof x.active === 'boolean'
        ? { type: 'active', active: x.active }
        : invalid('"active" must be true or false');
    case 'push':
      return isObject(x.body) && textOf(x.body.provider) && textOf(x.body.token)
        ? { type: 'push', body: x.body as PushBody }
        : invalid('"push" needs a "body" with "provider" and "token"');
    case 'back':
    case 'logout':
      return { type: x.type };
    default:
      return undefined;
  }
}
