// Removes the location from WebM and Matroska, by emptying the tags and the attachments.
import { numberAt } from './bytes.js';
import { type Cleaning, type Edit, namesPlace, partBytesMax, type Source, zeros } from './video.js';

const ids = {
  segment: 0x18538067,
  tracks: 0x1654ae6b,
  track: 0xae,
  trackType: 0x83,
  tags: 0x1254c367,
  attachments: 0x1941a469,
  padding: 0xec,
};

const [videoTrack, soundTrack] = [1, 2];

/** Without the sizes of its clusters, a recording has about 100 elements a second. */
const elementsMax = 2_000_000;

/** The leading zeros of a number say how many further bytes it has. */
const widthOf = (first = 0) => Math.clz32(first) - 23;

/** A recorder does not know the size of an element yet, and sets all its bits. */
async function elementAt(file: Source, at: number) {
  const header = await file.read(at, 12);
  const idWidth = widthOf(header[0]);
  const width = widthOf(header[idWidth]);
  if (idWidth > 4 || width > 8) return undefined;
  const digits = header.slice(idWidth, idWidth + width);
  const mask = 0xff >> width;
  digits[0] = (digits[0] ?? 0) & mask;
  const isOpen = digits.every((x, i) => x === (i ? 0xff : mask));
  const body = at + idWidth + width;
  return {
    id: numberAt(header, 0, idWidth),
    body,
    end: isOpen ? body : body + numberAt(digits, 0, 8),
  };
}

/** Fills a range with one element that players skip. */
function padding(at: number, end: number): Edit {
  const edit = zeros(at, end);
  const width = Math.min(4, end - at - 1);
  const field = 2 ** (7 * width) + end - at - 1 - width;
  edit.bytes[0] = ids.padding;
  for (let i = 1; i <= width; i += 1) edit.bytes[i] = field >>> (8 * (width - i));
  return edit;
}

/** Returns nothing if a location could remain. */
export async function cleanMatroska(file: Source): Promise<Cleaning | undefined> {
  const kinds: number[] = [];
  const metadata: [at: number, end: number][] = [];
  for (let at = 0, count = 0; at + 2 <= file.size; count += 1) {
    const element = await elementAt(file, at);
    if (!element || count > elementsMax) return undefined;
    const { id, body, end } = element;
    if (id === ids.trackType) kinds.push(numberAt(await file.read(end - 1, 1), 0, 1));
    if ((id === ids.tags || id === ids.attachments) && end > body + 1) {
      if (end > file.size || end - body > partBytesMax) return undefined;
      metadata.push([body, end]);
    }
    at = [ids.segment, ids.tracks, ids.track].includes(id) ? body : end;
  }
  const hasVideo = kinds.includes(videoTrack);
  // Drones write their position into subtitles.
  if (hasVideo && kinds.some((x) => x !== videoTrack && x !== soundTrack)) return undefined;
  const edits: Edit[] = [];
  for (const [at, end] of metadata)
    if (hasVideo || namesPlace(await file.read(at, end - at))) edits.push(padding(at, end));
  return { edits, hasVideo };
}
