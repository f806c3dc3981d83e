// Recognises the pictures that move. A copy from a canvas has only their first frame.
import { numberAt, textAt } from './bytes.js';
import type { Source } from './video.js';

/** Only a few chunks of a PNG stand before its pixels. */
const chunksMax = 100;

const webpAnimationFlag = 2;

/** Returns true for an animated WebP or PNG. */
export async function isAnimated(file: Source): Promise<boolean> {
  const head = await file.read(0, 21);
  if (textAt(head, 8, 8) === 'WEBPVP8X') return !!((head[20] ?? 0) & webpAnimationFlag);
  if (textAt(head, 0) !== '\x89PNG') return false;
  for (let at = 8, count = 0; at < file.size && count < chunksMax; count += 1) {
    const header = await file.read(at, 8);
    const name = textAt(header, 4);
    if (name === 'acTL' || name === 'IDAT') return name === 'acTL';
    at += 12 + numberAt(header, 0, 4);
  }
  return false;
}
