// Reads a copied payload as the chat client does. A user can send any bytes, so nothing throws.
import type { Row } from '../../api/table';

/** The name of a field, with dots between its levels, and its value. */
export type Field = [name: string, value: string];

export interface Content {
  text: string;
  /** The name of a picture or a file. It is undefined for other messages. */
  fileName?: string;
  /** The sequence number of the message that this one answers. */
  replyTo?: number;
  isMarkdown?: boolean;
  /** What the chat client does not show, but an application can. */
  others: Field[];
}

type Payload = Record<string, unknown>;

const fileTypes: unknown[] = [2, 8];
const usualFields = ['type', 'content', 'format', 'typed'];
const fileFields = ['url', 'name', 'size', 'width', 'height', 'thumbnail', 'cover', 'second'];

/** A deeper value is left out, so that nesting cannot exhaust the stack. */
const depthMax = 32;

const isObject = (x: unknown): x is Payload => typeof x === 'object' && x !== null;

const textOr = (x: unknown) => (typeof x === 'string' ? x : '');

function objectIn(text: string): Payload | undefined {
  try {
    const value: unknown = JSON.parse(text);
    return isObject(value) && !Array.isArray(value) ? value : undefined;
  } catch {
    return undefined;
  }
}

function fieldsOf(x: unknown, path: string[] = []): Field[] {
  if (!isObject(x)) return [[path.join('.'), String(x)]];
  if (path.length >= depthMax) return [[path.join('.'), '…']];
  return Object.entries(x).flatMap(([name, value]) => fieldsOf(value, [...path, name]));
}

/** Returns the fields of a JSON object, such as the `extra` of a profile. */
export const fieldsIn = (text = ''): Field[] => (text ? fieldsOf(objectIn(text) ?? text) : []);

const decoded = ({ encoding, content = '' }: Row) =>
  encoding === 'base64'
    ? new TextDecoder().decode(Uint8Array.from(atob(content), (x) => x.charCodeAt(0)))
    : content;

/** `row` is a copied message in the response to `report`. */
export function contentOf(row: Row): Content {
  // A truncated payload is no JSON any more, so the node has kept its text too.
  if (row.text) return { text: row.text, others: [] };
  const text = decoded(row);
  const payload = objectIn(text);
  if (!payload) return { text, others: [] };
  const isFile = fileTypes.includes(payload.type);
  const isUsual = ([name, value]: [string, unknown]) =>
    !isObject(value) && (usualFields.includes(name) || (isFile && fileFields.includes(name)));
  const seq = isObject(payload.reply) ? payload.reply.message_seq : undefined;
  return {
    text: textOr(payload.content),
    fileName: isFile ? textOr(payload.name) : undefined,
    replyTo: typeof seq === 'number' ? seq : undefined,
    isMarkdown: payload.format === 'markdown',
    others: fieldsOf(Object.fromEntries(Object.entries(payload).filter((x) => !isUsual(x)))),
  };
}
