// Recognises the pictures and videos that can have a location. Names and stated types are often
// wrong or missing: Chromium has no type for `.HEIC`.
import { type Bytes, numberAt, textAt } from './bytes.js';

/** `formatOf` needs this much of the start of a file. */
export const headBytes = 65_536;

/** The first match counts. Most raw formats of cameras are TIFF. */
const signatures = Object.entries({
  'image/jpeg': ['\xff\xd8'],
  'image/png': ['\x89PNG'],
  'image/gif': ['GIF87a', 'GIF89a'],
  'image/webp': ['RIFF????WEBP'],
  'image/avif': ['????ftypavi'],
  'image/heic': ['????ftyphei', '????ftyphev'],
  'image/heif': ['????ftypmif', '????ftypmsf'],
  'image/tiff': ['II*\0', 'MM\0*', 'II+\0', 'MM\0+'],
  'image/jxl': ['\0\0\0\x0cJXL '],
  'image/jp2': ['\0\0\0\x0cjP  '],
  'image/jxr': ['II\xbc'],
  'image/x-exr': ['v/1\x01'],
  'image/x-xcf': ['gimp xcf '],
  'image/vnd.adobe.photoshop': ['8BPS\0'],
  'image/x-raw': [
    '????ftypcrx ',
    'II????HEAPCCDR',
    'IIR?\x08\0',
    'MMOR\0',
    'IIU\0',
    'FUJIFILMCCD-RAW',
    '\0MRM',
    'FOVb?\0',
  ],
  'video/quicktime': ['????ftypqt'],
  'video/3gpp': ['????ftyp3g'],
  'video/mp4': ['????ftyp'],
  'video/webm': ['\x1aE\xdf\xa3'],
  'video/x-msvideo': ['RIFF????AVI '],
  'video/x-flv': ['FLV\x01'],
  'video/mpeg': ['\0\0\x01\xba'],
  'video/mxf': ['\x06\x0e+4\x02\x05'],
});

const startsAs = (text: string, signature: string) =>
  [...signature].every((x, i) => x === '?' || x === text[i]);

/** The packets have 188 bytes, and camcorders put 4 bytes before each. */
const isTransportStream = (text: string) =>
  text.includes('\0') &&
  [0, 4].some((lead) => [0, 1, 2, 3].every((i) => text[lead + i * (188 + lead)] === 'G'));

/** Returns the media type of a file that can have a location, or nothing for any other file. */
export function formatOf(head: Bytes, file: { size: number; type: string }): string | undefined {
  const text = textAt(head, 0, headBytes);
  const [known] = signatures.find(([, all]) => all.some((x) => startsAs(text, x))) ?? [];
  if (known === 'video/webm' && text.slice(0, 64).includes('matroska')) return 'video/x-matroska';
  if (known) return known;
  // Old QuickTime files have no `ftyp`. The size of the first box tells them from a text.
  if (/^[^]{4}(moov|mdat|wide|free|skip|pnot)/.test(text) && numberAt(head, 0, 4) <= file.size)
    return 'video/quicktime';
  if (isTransportStream(text)) return 'video/mp2t';
  // These two containers also hold plain sound. The bytes in ASF begin the id of a video stream.
  if (text.startsWith('OggS') && text.includes('\x80theora')) return 'video/ogg';
  if (text.startsWith('0&\xb2u') && text.includes('\xc0\xef\x19\xbc')) return 'video/x-ms-wmv';
  const [kind] = /^(image|video)\//.exec(file.type.toLowerCase()) ?? [];
  return kind && /Exif\0\0|GPS(Latitude|Coordinates)/.test(text) ? `${kind}x-unknown` : undefined;
}
