// Makes the sentences of the system account, such as "Ann added Dan".
import type { ChatMessage, Payload } from '@jindou/client';

import type { Label } from './language';
import { isUid } from './mentions';
import { nameOf, type Naming } from './names';
import { oneLine } from './plain';

/** A name is drawn apart from the words, so that it cannot pose as a part of the sentence. */
export type Piece = string | { name: string };

const groupChangeType = 1100;
const namesMax = 10;
const nameLengthMax = 64;
const lineLengthMax = 500;

/** Only the node can send with an empty sender. */
export function isSystemLine({ from, payload }: Pick<ChatMessage, 'from' | 'payload'>): boolean {
  const type = payload?.type;
  return from === '' && typeof type === 'number' && type >= 1000 && type <= 2000;
}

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

const isUidText = (x: unknown): x is string => typeof x === 'string' && x !== '' && isUid(x);

const listIn = (x: unknown): unknown[] => (Array.isArray(x) ? x.slice(0, namesMax) : []);

function groupChange(naming: Naming, message: ChatMessage, payload: Payload): Piece[] | undefined {
  const { t, chat } = naming;
  const { action, operator_uid: by, count } = payload;
  const operator = isUidText(by) ? by : '';
  const uids = listIn(payload.uids).filter(isUidText);
  const label = labelOf(action, operator, uids);
  if (!label) return undefined;

  function named(uid: string, self: Label): Piece {
    if (uid === chat.uid) return t(self);
    if (chat.isBlocked(uid)) return { name: t('blockedUser') };
    return { name: oneLine(nameOf(naming, uid, message.chat), nameLengthMax) };
  }
  const names = uids.flatMap((x, i) => [i ? t('comma') : '', named(x, 'youAsObject')]);
  const more = Number.isSafeInteger(count) ? (count as number) - uids.length : 0;
  return filled(t(label, '{0}', '{1}'), [
    [named(operator, 'youAsSubject')],
    more > 0 ? filled(t('andMore', '{0}', more), [names]) : names,
  ]);
}

/** Applications on WuKongIM name the values of `content` in `extra`. */
function written({ t }: Naming, { text, payload }: ChatMessage): Piece[] {
  const names = listIn(payload?.extra).map((x) => {
    const name = (x as Payload | null)?.name;
    return [{ name: typeof name === 'string' ? oneLine(name, nameLengthMax) : '' }];
  });
  return filled(oneLine(text, lineLengthMax) || t('unsupported'), names);
}

/** Returns the sentence of a system line, in the reader's language and with current names. */
export function piecesOfLine(naming: Naming, message: ChatMessage): Piece[] {
  const { payload } = message;
  const change = payload?.type === groupChangeType && groupChange(naming, message, payload);
  return change || written(naming, message);
}

/** The same as one text, for a preview. */
export const lineText = (naming: Naming, message: ChatMessage): string =>
  oneLine(
    piecesOfLine(naming, message)
      .map((x) => (typeof x === 'string' ? x : x.name))
      .join(''),
  );
