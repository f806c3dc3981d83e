// Removes the metadata of a picture, such as its location, without decoding it. Only the parts
// that are needed to show the picture stay. A damaged file causes no exception.
import { type Bytes, codesOf, numberAt, textAt } from './bytes.js';

type Part = Bytes | number[];

const bigEndian = (x: number) => [24, 16, 8, 0].map((shift) => (x >>> shift) & 255);

/** Returns an Exif block of 26 bytes that has only the orientation of the block `given`. */
function orientationOnly(given: Bytes): number[] {
  const exif = given.subarray(textAt(given, 0) === 'Exif' ? 6 : 0);
  const read = (at: number, size = 2) => numberAt(exif, at, size, textAt(exif, 0, 2) === 'II');
  const table = read(4, 4);
  let orientation = 1;
  for (let i = read(table); i-- > 0;) {
    if (read(table + 2 + i * 12) === 0x112) orientation = read(table + 10 + i * 12);
  }
  // The header, and a table with one entry: tag 0x112, one number of 16 bits.
  return [
    77,
    77,
    0,
    42,
    0,
    0,
    0,
    8,
    0,
    1,
    1,
    18,
    0,
    3,
    0,
    0,
    0,
    1,
    0,
    orientation,
    0,
    0,
    0,
    0,
    0,
    0,
  ];
}

/** Phones append further pictures or a video with their own metadata, so it stops at the end. */
function jpegParts(bytes: Bytes): Part[] {
  const parts: Part[] = [];
  let from = 0;
  for (let at = 0; (at = bytes.indexOf(0xff, at)) >= 0;) {
    const marker = bytes[at + 1] ?? 0;
    if (marker === 0xd9) return [...parts, bytes.subarray(from, at + 2)];
    const hasLength = marker >= 0xc0 && marker < 0xff && (marker < 0xd0 || marker > 0xd8);
    const end = hasLength ? at + 2 + numberAt(bytes, at + 2, 2) : at + 1;
    const name = hasLength && marker >= 0xe0 && textAt(bytes, at + 4);
    // The segments of applications and comments go, except those that describe the colours.
    if (name !== false && (marker === 0xfe || !/JFIF|ICC_|Adob/.test(name))) {
      parts.push(bytes.subarray(from, at));
      if (name === 'Exif') {
        parts.push(
          [0xff, 0xe1, 0, 34, ...codesOf('Exif\0\0')],
          orientationOnly(bytes.subarray(at + 4, end)),
        );
      }
      from = end;
    }
    at = end;
  }
  return [...parts, bytes.subarray(from)];
}

function crc32(bytes: number[]): number {
  let crc = ~0;
  for (const x of bytes) {
    crc ^= x;
    for (let bit = 0; bit < 8; bit += 1) crc = (crc >>> 1) ^ ((crc & 1) * 0xedb88320);
  }
  return ~crc;
}

function pngParts(bytes: Bytes): Part[] {
  const parts: Part[] = [bytes.subarray(0, 8)];
  for (let at = 8, name = ''; at < bytes.length && name !== 'IEND';) {
    const end = at + 12 + numberAt(bytes, at, 4);
    name = textAt(bytes, at + 4);
    if (name === 'eXIf') {
      const chunk = [...codesOf(name), ...orientationOnly(bytes.subarray(at + 8, end))];
      parts.push(bigEndian(26), chunk, bigEndian(crc32(chunk)));
    } else if (/^[A-Z]|tRNS|gAMA|cHRM|sRGB|iCCP|cICP|pHYs|[af]cTL|fdAT/.test(name)) {
      parts.push(bytes.subarray(at, end));
    }
    at = end;
  }
  return parts;
}

function webpParts(bytes: Bytes): Part[] {
  const parts: Part[] = [codesOf('WEBP')];
  for (let at = 12; at < Math.min(bytes.length, 8 + numberAt(bytes, 4, 4, true));) {
    const size = numberAt(bytes, at + 4, 4, true);
    const name = textAt(bytes, at);
    const chunk = bytes.slice(at, (at += 8 + size + (size % 2)));
    if (name === 'VP8X') chunk[8] = (chunk[8] ?? 0) & ~4; // The flag that announces XMP
    if (name === 'EXIF')
      parts.push(codesOf(name), [26, 0, 0, 0], orientationOnly(chunk.subarray(8)));
    else if (/VP8|ALPH|ANIM|ANMF|ICCP/.test(name)) parts.push(chunk);
  }
  const size = parts.reduce((sum, x) => sum + x.length, 0);
  return [codesOf('RIFF'), bigEndian(size).reverse(), ...parts];
}

/** XMP is an extension of an application, like the one that makes a picture loop. */
function gifParts(bytes: Bytes): Part[] {
  const paletteSize = (flags = 0) => (flags & 0x80 ? 6 << (flags & 7) : 0);
  let at = 13 + paletteSize(bytes[10]);
  const parts: Part[] = [bytes.subarray(0, at)];
  while (at < bytes.length && bytes[at] !== 0x3b) {
    const [from, isFrame] = [at, bytes[at] === 0x2c];
    if (!isFrame && bytes[at] !== 0x21) {
      at += 1; // Decoders skip such a byte too.
      continue;
    }
    at += isFrame ? 11 + paletteSize(bytes[at + 9]) : 2;
    while (bytes[at]) at += (bytes[at] ?? 0) + 1;
    at += 1;
    const isTiming = bytes[from + 1] === 0xf9;
    if (isFrame || isTiming || /NETSCAPE|ANIMEXTS|ICCRGBG1/.test(textAt(bytes, from + 3, 8)))
      parts.push(bytes.subarray(from, at));
  }
  return [...parts, bytes.subarray(at, at + 1)];
}

const cleaners: Record<string, typeof jpegParts | undefined> = {
  'image/jpeg': jpegParts,
  'image/png': pngParts,
  'image/webp': webpParts,
  'image/gif': gifParts,
};

/** Returns the parts of the cleaned file, or nothing for a format that must be converted. */
export async function withoutMetadata(
  type: string,
  read: () => Promise<Bytes>,
): Promise<Bytes[] | undefined> {
  return cleaners[type]?.(await read()).map((x) => (Array.isArray(x) ? Uint8Array.from(x) : x));
}
