// Makes the sentences of the system account, such as "Ann added Dan".
import type { Chat, ChatId, ChatMessage, Payload } from '@jindou/client';

import type { Label, Translate } from './language';
import { isUid } from './mentions';
import { folded, shownName, type Naming } from './names';
import { oneLine } from './plain';

/** A name is drawn apart from the words, so that it cannot pose as a part of the sentence. */
export type Piece = string | { name: string };

type Role = 'subject' | 'object' | 'among';

const groupChangeType = 1100;
const namesMax = 10;
const nameLengthMax = 40;
const lineLengthMax = 500;

/** Only the node can send with an empty sender. In a one-to-one chat, a line has a sender. */
export function isSystemLine(chat: Chat, x: ChatMessage): boolean {
  const type = x.payload?.type;
  const isOfSystem = x.from === '' && typeof type === 'number' && type >= 1000 && type <= 2000;
  return isOfSystem ? !chat.isCard(x) : chat.isLine(x);
}

export const isStatusLine = (chat: Chat, x: ChatMessage): boolean =>
  chat.isLine(x) && x.payload?.action === 'status';

/** Is true for a status line of the back end, if the host page has turned these off. */
export const isHiddenLine = ({ chat, has }: Naming, x: ChatMessage): boolean =>
  !has('lines') && isStatusLine(chat, x);

/** Puts `values` in place of `{0}`, `{1}` and so on. */
const filled = (template: string, values: Piece[][]): Piece[] =>
  template.split(/\{(\d)\}/).flatMap((x, i) => (i % 2 ? (values[Number(x)] ?? `{${x}}`) : x));

function labelOf(action: unknown, operator: string, uids: string[]): Label | undefined {
  const isOwn = uids.length === 1 && uids[0] === operator;
  if (action === 'created') return operator ? 'lineCreatedBy' : 'lineCreated';
  if (action === 'profile_changed') return operator ? 'lineRenamedBy' : 'lineRenamed';
  if (uids.length === 0) return undefined;
  if (action === 'members_added')
    return isOwn ? 'lineJoined' : operator ? 'lineAddedBy' : 'lineAdded';
  if (action === 'members_removed')
    return isOwn ? 'lineLeft' : operator ? 'lineRemovedBy' : 'lineRemoved';
  return undefined;
}

/** The sentences in which the reader has made the change, is its only object, or is one of them. */
const aboutReader: Partial<Record<Label, Partial<Record<Role, Label>>>> = {
  lineCreatedBy: { subject: 'lineYouCreated' },
  lineRenamedBy: { subject: 'lineYouRenamed' },
  lineJoined: { subject: 'lineYouJoined' },
  lineLeft: { subject: 'lineYouLeft' },
  lineAddedBy: { subject: 'lineYouAdded', object: 'lineAddedYouBy', among: 'lineAddedYouTooBy' },
  lineRemovedBy: {
    subject: 'lineYouRemoved',
    object: 'lineRemovedYouBy',
    among: 'lineRemovedYouTooBy',
  },
  lineAdded: { object: 'lineAddedYou' },
  lineRemoved: { object: 'lineRemovedYou' },
};

/** A host page that has replaced only the general sentence, or its word for "you", gets these. */
function labelFor(t: Translate, general: Label, role?: Role): Label {
  const exact = role && aboutReader[general]?.[role];
  const word = role === 'subject' ? 'youAsSubject' : 'youAsObject';
  return exact && (t.isReplaced(exact) || !(t.isReplaced(general) || t.isReplaced(word)))
    ? exact
    : general;
}

function roleOf(reader: string, operator: string, uids: string[], total: number): Role | undefined {
  if (operator && operator === reader) return 'subject';
  return uids.includes(reader) ? (total === 1 ? 'object' : 'among') : undefined;
}

const isUidText = (x: unknown): x is string => typeof x === 'string' && x !== '' && isUid(x);

const listIn = (x: unknown): unknown[] => (Array.isArray(x) ? x.slice(0, namesMax) : []);

/** Returns the users whom a line can name. */
export const uidsInLine = ({ payload }: ChatMessage): string[] =>
  [payload?.operator_uid, ...listIn(payload?.uids)].filter(isUidText);

/** Up to three words without punctuation. A Chinese character or two syllables are like a word. */
const isPlainName = (name: string) =>
  /^[\p{L}\p{M}\p{N}-]+( [\p{L}\p{M}\p{N}-]+){0,2}$/u.test(
    name.replace(/(\p{L})['’](?=\p{L})/u, '$1'),
  ) &&
  name.replace(/\p{sc=Han}/gu, '....').replace(/[\p{sc=Hira}\p{sc=Hang}]/gu, '..').length <= 24;

/** A screen reader gets no bold type. So a name that could be a sentence gets quotation marks. */
function quoted(name: string): string {
  const line = oneLine(name, nameLengthMax).trim();
  if (line === '' || isPlainName(line)) return line;
  return `“${line.replace(/\p{Quotation_Mark}/gu, "'")}${name.length > nameLengthMax ? '…' : ''}”`;
}

/** Returns nothing for a user without a name. Any member can add a uid that is a sentence. */
function pieceOf(naming: Naming, uid: string, via: ChatId, self: Label): Piece | undefined {
  const { t, chat, foundNames } = naming;
  if (uid === chat.uid) return t(self);
  if (chat.isBlocked(uid)) return { name: t('blockedUser') };
  const name = foundNames.of({ uid, name: chat.profile(uid, via).name });
  if (name === uid || !folded(name)) return undefined;
  // A name such as "System" gets a remark.
  const shown = shownName(naming, { uid, name });
  return { name: shown === oneLine(name) ? quoted(name) : oneLine(shown, nameLengthMax) };
}

/** Lists the names, and counts the other users. */
function listed({ t }: Naming, names: Piece[], others: number): Piece[] {
  if (names.length === 0) return [t('somePeople', others)];
  const list = names.flatMap((x, i) => [i ? t('comma') : '', x]);
  return others > 0 ? filled(t('andMore', '{0}', others), [list]) : list;
}

function groupChange(naming: Naming, message: ChatMessage, payload: Payload): Piece[] | undefined {
  const { t, chat } = naming;
  const { action, operator_uid: by, count } = payload;
  const operator = isUidText(by) ? by : '';
  const uids = listIn(payload.uids).filter(isUidText);
  const label = labelOf(action, operator, uids);
  if (!label) return undefined;
  const isObject = operator || (t.isReplaced('youAsObject') && !t.isReplaced('youInList'));
  const self = isObject ? 'youAsObject' : 'youInList';
  const names = uids.flatMap((x) => pieceOf(naming, x, message.chat, self) ?? []);
  const total = Math.max(uids.length, Number.isSafeInteger(count) ? (count as number) : 0);
  const role = roleOf(chat.uid, operator, uids, total);
  return filled(t(labelFor(t, label, role), '{0}', '{1}'), [
    [(operator && pieceOf(naming, operator, message.chat, 'youAsSubject')) || t('somebody')],
    listed(naming, names, total - names.length),
  ]);
}

/** Applications on WuKongIM name the values of `content` in `extra`. */
function written({ t }: Naming, { text, payload }: ChatMessage): Piece[] {
  const names = listIn(payload?.extra).map((x) => {
    const name = (x as Payload | null)?.name;
    return [{ name: typeof name === 'string' ? quoted(name) : '' }];
  });
  return filled(oneLine(text, lineLengthMax) || t('unsupported'), names);
}

/** Returns the sentence of a system line, in the reader's language and with current names. */
export function piecesOfLine(naming: Naming, message: ChatMessage): Piece[] {
  const { payload } = message;
  const change = payload?.type === groupChangeType && groupChange(naming, message, payload);
  return change || written(naming, message);
}

/** The same as one text, for a screen reader. */
export const lineText = (naming: Naming, message: ChatMessage): string =>
  oneLine(
    piecesOfLine(naming, message)
      .map((x) => (typeof x === 'string' ? x : x.name))
      .join(''),
  );
