// The payloads of pictures and files. They have the types and fields that applications on
// WuKongIM use, with the key of the file in `url`.
import type { Attachment, Payload } from '../types.js';

const pictureType = 2;
const fileType = 8;

/** The WuKongIM SDKs also send type 4 (voice) and type 5 (video). */
const typesWithFile: readonly unknown[] = [pictureType, 4, 5, fileType];
const nameLengthMax = 200;

/** `/file/link` takes this many keys. */
const keysMax = 100;

/**
 * Nothing larger loads without a click. A photo of a phone has up to 10 MiB, and can come without
 * a thumbnail. A list has many profile pictures, and a thumbnail has about 50 kB.
 */
export const unaskedBytesMax = { picture: 10 * 2 ** 20, small: 5 * 2 ** 20 };

/** What an upload needs besides the bytes. It is stored, so later releases must read it. */
export interface FileDetails {
  name: string;
  type: string;
  size: number;
  width?: number;
  height?: number;
  original?: boolean;
  cover?: boolean;
  tracked: boolean;
}

const keyForm = /^[0-9a-f]{32}\/[0-9a-f]{32}\/[0-9a-f]{32}(\.[a-z0-9]{1,4})?$/;

export const isFileKey = (x: unknown): x is string => typeof x === 'string' && keyForm.test(x);

/** Only the key of a file that a browser may show has an extension. */
const isInline = (key: string) => key.includes('.');

/** The extensions are those of messages/chat/files/file_keys.cpp. */
function mediaOf(key: string): Attachment['media'] {
  if (/\.(mp3|m4a|aac|ogg|opus|weba|wav|flac|amr|3ga)$/.test(key)) return 'audio';
  return /\.(mp4|webm|mov|ogv|mpg|mkv|3gp)$/.test(key) ? 'video' : undefined;
}

export const isVideoKey = (key: string): boolean => mediaOf(key) === 'video';

const countOr0 = (x: unknown) => (Number.isSafeInteger(x) ? Math.max(0, x as number) : 0);

const secondsIn = (x: unknown) => (Number.isFinite(x) && Number(x) > 0 ? Number(x) : undefined);

/** The classes Cc, Cs and Bidi_Control. Older versions of Hermes do not know their names. */
const unwanted =
  /[^ -~\xa0-\u{10ffff}]|[\ud800-\udfff\u061c\u200e\u200f\u202a-\u202e\u2066-\u2069]/gu;

/**
 * Removes what the node rejects, and the characters that reverse text, with which `exe` can pose
 * as `pdf`. A long name keeps its end, which has the extension.
 */
export function cleanName(name: unknown): string {
  const text = typeof name === 'string' ? name : '';
  return [...text.replace(unwanted, '')].slice(-nameLengthMax).join('');
}

export function attachmentIn(payload: Payload): Attachment | undefined {
  const { type, url: key, name, size, width, height } = payload;
  if (!typesWithFile.includes(type) || !isFileKey(key)) return undefined;
  const media = mediaOf(key);
  const picture = type === pictureType && isInline(key) && !media;
  const thumbnail = picture ? payload.thumbnail : media === 'video' && payload.cover;
  const duration = media && secondsIn(payload.duration ?? payload.timeTrad ?? payload.second);
  return {
    key,
    name: cleanName(name),
    size: countOr0(size),
    width: countOr0(width),
    height: countOr0(height),
    picture,
    ...(isFileKey(thumbnail) && isInline(thumbnail) && { thumbnail }),
    ...(media && { media }),
    ...(duration && { duration }),
  };
}

/** Returns the values of a payload that are keys, at any depth. Its text is not such a value. */
export function keysIn(payload?: Payload): string[] {
  const words = JSON.stringify({ ...payload, content: undefined, reply: undefined }).split('"');
  return [...new Set(words.filter(isFileKey))].slice(0, keysMax);
}

/** The payload of a file that is not uploaded yet. It never goes to the node. */
export const payloadWithoutKey = (
  { name, type, size }: FileDetails,
  duration?: number,
): Payload => ({
  type: type.startsWith('image/') ? pictureType : fileType,
  name,
  size,
  duration: secondsIn(duration),
});

const isPicture = (key: string, file: { type: string }): boolean =>
  file.type.startsWith('image/') && isInline(key);

export function payloadOfFile(
  key: string,
  file: { type: string; size: number },
  { name, width = 0, height = 0, duration }: Partial<FileDetails> & { duration?: number },
): Payload {
  const common = { url: key, name: cleanName(name), size: file.size };
  if (isPicture(key, file)) return { type: pictureType, ...common, width, height };
  if (!isVideoKey(key)) return { type: fileType, ...common };
  // The WuKongIM SDKs read `second` as a whole number.
  const second = secondsIn(duration) && Math.max(1, Math.round(duration ?? 0));
  return { type: fileType, ...common, width, height, ...(second && { second }) };
}
