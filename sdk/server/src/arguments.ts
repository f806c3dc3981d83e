// Checks the arguments of callers, which often come from a form or a database without types.
import { type Json, utf8 } from './encoding.js';

/** Lets an argument be `undefined`, which means that the caller has omitted it. */
const optional =
  <T>(check: (name: string, value: unknown) => T) =>
  (name: string, value: unknown): T | undefined =>
    value === undefined ? undefined : check(name, value);

export function checkedText(name: string, value: unknown): string {
  if (typeof value !== 'string') throw new TypeError(`${name} must be a string`);
  return value;
}

export const optionalText = optional(checkedText);

/** The node takes a missing name for its default, such as the system, so none may be missing. */
export function checked(name: string, value: unknown): string {
  if (typeof value !== 'string' || !value.trim())
    throw new TypeError(`${name} must be a string that is not empty`);
  // UTF-8 would give different ids the same bytes.
  if (/\p{Cs}/u.test(value)) throw new TypeError(`${name} must be valid Unicode`);
  return value;
}

/** A `Map`, a `Date` or a promise would become `{}` or a string in JSON. */
export function checkedObject(name: string, value: unknown): Json {
  if (Object.prototype.toString.call(value) !== '[object Object]')
    throw new TypeError(`${name} must be an object`);
  return value as Json;
}

export const optionalObject = optional(checkedObject);

/** Returns 0 or 1, which is how the node shows a flag. */
export const optionalFlag = optional((name, value) => {
  if (typeof value !== 'boolean' && value !== 0 && value !== 1)
    throw new TypeError(`${name} must be true or false`);
  return Number(value);
});

export const optionalNumber = optional((name, value) => {
  if (typeof value !== 'number' || !Number.isFinite(value))
    throw new TypeError(`${name} must be a number`);
  return value;
});

/** `Infinity` passes, because it is the usual way to say "no limit". */
export const optionalCount = optional((name, value) => {
  if (typeof value !== 'number' || value < 0 || Math.floor(value) !== value)
    throw new TypeError(`${name} must be a whole number that is not negative`);
  return value;
});

/** If a misspelled option were ignored, a group could stay writable, or a send be stored twice. */
export function checkKeys(options: object, known: readonly string[]): void {
  const unknown = Object.keys(checkedObject('options', options)).find((x) => !known.includes(x));
  if (unknown !== undefined)
    throw new TypeError(`unknown option ${unknown}. It can be: ${known.join(', ')}`);
}

const usedIterators = new WeakSet<object>();

/** Returns nothing if `values` is not a list. */
function itemsOf(name: string, values: unknown): unknown[] | undefined {
  const isList = typeof values === 'object' && values !== null && Symbol.iterator in values;
  if (!isList || values instanceof String) return undefined;
  const items = [...(values as Iterable<unknown>)];
  // It would count as an empty list, so a retry or the next call of a loop would remove all users.
  if (items.length === 0 && usedIterators.has(values))
    throw new TypeError(`${name} is an iterator that was already used. Give a list`);
  if ('next' in values) usedIterators.add(values);
  return items;
}

/** Returns the lists of one call. An iterator that is given for several of them fills each. */
export function readOnce<Name extends string>(
  options: Partial<Record<Name, unknown>>,
  names: Name[],
): Record<Name, unknown> {
  const items = new Map<unknown, unknown>();
  const lists = names.map((name) => {
    const values = options[name];
    if (!items.has(values)) items.set(values, itemsOf(name, values) ?? values);
    return [name, items.get(values)];
  });
  return Object.fromEntries(lists) as Record<Name, unknown>;
}

const namesIn =
  (kind: string) =>
  (name: string, values: unknown): string[] => {
    const items = itemsOf(name, values);
    if (!items) throw new TypeError(`${name} must be a list of ${kind}s`);
    return [...new Set(items)].map((x) => checked(`each ${kind} in ${name}`, x));
  };

export const uidsIn = namesIn('uid');

export const optionalUids = optional(uidsIn);

const guestGroupsMax = 20;

export function guestGroupsIn(values: unknown): string[] {
  const ids = namesIn('id')('groups', values);
  if (!ids.length || ids.length > guestGroupsMax)
    throw new TypeError(`groups must have 1 to ${guestGroupsMax} ids`);
  return ids;
}

const [labelsMax, labelBytesMax] = [10, 64];

export const optionalLabels = optional((name, values) => {
  const labels = namesIn('label')(name, values);
  const wrong = labels.find((x) => /[\s\p{Cc}]/u.test(x) || utf8(x).length > labelBytesMax);
  if (wrong !== undefined)
    throw new TypeError(
      `${JSON.stringify(wrong.slice(0, 100))} is no label: a label has at most ${labelBytesMax} ` +
        'bytes, without white space and control characters',
    );
  if (labels.length > labelsMax) throw new TypeError(`a group has at most ${labelsMax} labels`);
  return labels;
});

const uidBytesMax = 1024;

export const isNeverStored = (uid: string) => uid.includes('\0') || utf8(uid).length > uidBytesMax;

/** The node would store such a member, who could then never log in. */
export function checkCanLogIn(uid: string): void {
  const reject = (rule: string) => {
    throw new TypeError(`${JSON.stringify(uid.slice(0, 100))} cannot log in: a uid ${rule}`);
  };
  if (/[@#&]/.test(uid)) reject('cannot contain @, # or &');
  if (/\p{Cc}/u.test(uid)) reject('cannot contain control characters');
  if (uid.endsWith('____cmd')) reject('cannot end in ____cmd');
  if (utf8(uid).length > uidBytesMax) reject(`has at most ${uidBytesMax} bytes`);
}

/** JSON has no `Infinity`, so the node would take it as a missing field. */
export function optionalSeconds(name: string, value: unknown): number | undefined {
  const res = optionalCount(name, value);
  if (res === Infinity) throw new TypeError(`${name} must be a number of seconds`);
  return res;
}
