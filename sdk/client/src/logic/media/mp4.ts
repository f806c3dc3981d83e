// Removes the location from MP4, QuickTime and 3GP. Each box that a player does not need becomes
// a `free` box of zeros. It also reads the shape and the length of a video.
import { type Bytes, codesOf, numberAt, textAt } from './bytes.js';
import { type Cleaning, type Edit, namesPlace, partBytesMax, type Source, zeros } from './video.js';

interface Box {
  name: string;
  at: number;
  /** Where the content begins. */
  body: number;
  end: number;
}

const neededInFile = /ftyp|moov|mdat|moof|mfra|sidx|ssix|styp/;
const neededInMovie = /mvhd|mvex|iods|pssh|trak|tkhd|edts|tapt|tref|trgr|mdia|mdhd|hdlr|elng|minf/;

/** A fragmented file has two boxes a second or fewer, and a track has about as many chunks. */
const countMax = 200_000;

/** Some programs append a few bytes that are no box. More could be a part of the video. */
const trailerBytesMax = 256;

/** `header` has the bytes at `at`. A size of 0 means that the box reaches `limit`. */
function boxOf(header: Bytes, at: number, limit: number): Box | undefined {
  const short = numberAt(header, 0, 4);
  const body = at + (short === 1 ? 16 : 8);
  const end = short === 0 ? limit : at + (short === 1 ? numberAt(header, 8, 8) : short);
  return end >= body && body <= limit ? { name: textAt(header, 4), at, body, end } : undefined;
}

/** Throws if a box does not fit into its parent. */
function childrenOf(movie: Bytes, parent?: Box): Box[] {
  const all: Box[] = [];
  for (let at = parent?.body ?? 0; parent && at + 8 <= parent.end;) {
    const box = boxOf(movie.subarray(at), at, parent.end);
    if (!box || box.end > parent.end) throw new RangeError('a box is damaged');
    all.push(box);
    at = box.end;
  }
  return all;
}

const find = (movie: Bytes, from: Box | undefined, path: string) =>
  path.split('/').reduce((box, x) => childrenOf(movie, box).find((y) => y.name === x), from);

function textIn(movie: Bytes, track: Box, path: string, at: number): string {
  const box = find(movie, track, path);
  return box ? textAt(movie, box.body + at) : '';
}

function free(movie: Bytes, { at, body, end }: Box): void {
  movie.fill(0, body, end).set(codesOf('free'), at + 4);
}

function freeMetadata(movie: Bytes, parent: Box, hasVideo: boolean): void {
  for (const box of childrenOf(movie, parent)) {
    if (/trak|mdia/.test(box.name)) freeMetadata(movie, box, hasVideo);
    else if (neededInMovie.test(box.name)) continue;
    else if (hasVideo || namesPlace(movie.subarray(box.at, box.end))) free(movie, box);
  }
}

/** Returns the ranges of the file that hold the samples of a track. Throws if that is unclear. */
function samplesOf(movie: Bytes, track: Box): [at: number, end: number][] {
  const [wide, narrow, runs, sizes] = ['co64', 'stco', 'stsc', 'stsz'].map((x) =>
    find(movie, track, `mdia/minf/stbl/${x}`),
  );
  const offsets = wide ?? narrow;
  const field = (box: Box | undefined, at: number, size = 4) => {
    if (!box || box.body + at + size > box.end) throw new RangeError('a table is damaged');
    return numberAt(movie, box.body + at, size);
  };
  const [width, commonSize] = [wide ? 8 : 4, field(sizes, 4)];
  const all: [number, number][] = [];
  for (let chunk = 0, run = 0, sample = 0; chunk < field(offsets, 4); chunk += 1) {
    // A run names its first chunk, from 1, and the number of samples in each of its chunks.
    if (run + 1 < field(runs, 4) && field(runs, 20 + run * 12) <= chunk + 1) run += 1;
    const count = field(runs, 12 + run * 12);
    let size = count * commonSize;
    for (let i = 0; commonSize === 0 && i < count; i += 1) size += field(sizes, 12 + 4 * sample++);
    const at = field(offsets, 8 + chunk * width, width);
    all.push([at, at + size]);
  }
  return all;
}

/** Cleans the box `moov` in place, and returns the ranges of the file that must become zeros. */
function cleanMovie(movie: Bytes, root: Box) {
  const tracks = childrenOf(movie, root)
    .filter((x) => x.name === 'trak')
    .map((box) => ({
      box,
      kind: textIn(movie, box, 'mdia/hdlr', 8),
      codec: textIn(movie, box, 'mdia/minf/stbl/stsd', 12),
    }));
  const hasVideo = tracks.some((x) => x.kind === 'vide');
  // Phones and action cameras record their sensors in tracks of their own.
  const sensors = tracks.filter((x) => !/vide|soun|auxv|tmcd|text|sbtl|subt|clcp/.test(x.kind));
  const isUnclear =
    tracks.length === sensors.length ||
    // Drones write their position into subtitles, and each frame of Motion JPEG can have Exif.
    (hasVideo && tracks.some((x) => /text|sbtl|subt/.test(x.kind) || /jpeg|mjpa/.test(x.codec))) ||
    // With `mvex`, the samples are in fragments. Dash cameras list their own blocks in `gps `.
    (sensors.length > 0 && find(movie, root, 'mvex')) ||
    find(movie, root, 'gps ');
  if (isUnclear) return undefined;
  const ranges = sensors.flatMap((x) => samplesOf(movie, x.box));
  sensors.forEach((x) => free(movie, x.box));
  freeMetadata(movie, root, hasVideo);
  return { hasVideo, ranges };
}

async function boxesOf(file: Source): Promise<Box[]> {
  const all: Box[] = [];
  for (let at = 0; at < file.size && all.length < countMax;) {
    const box = boxOf(await file.read(at, 16), at, file.size);
    // A recording that was interrupted ends inside its samples.
    if (!box || !/^[ -~\xa9]{4}$/.test(box.name) || (box.end > file.size && box.name !== 'mdat'))
      break;
    all.push(box);
    at = box.end;
  }
  return all;
}

/** Returns the bytes of the box `moov`, and its place in them. */
async function movieIn(file: Source, moov: Box) {
  const movie = await file.read(moov.at, moov.end - moov.at);
  return { movie, root: { ...moov, at: 0, body: moov.body - moov.at, end: movie.length } };
}

/** Returns nothing, or throws, if a location could remain. */
export async function cleanMp4(file: Source): Promise<Cleaning | undefined> {
  const boxes = await boxesOf(file);
  const [moov, second] = boxes.filter((x) => x.name === 'moov');
  const others = boxes.filter((x) => !neededInFile.test(x.name));
  const end = boxes[boxes.length - 1]?.end ?? 0;
  if (!moov || second || file.size - end > trailerBytesMax) return undefined;
  if ([moov, ...others].some((x) => x.end - x.at > partBytesMax)) return undefined;
  // The items of HEIF, such as its Exif block, lie among the samples.
  for (const x of others.filter(({ name }) => name === 'meta'))
    if (textAt(await file.read(x.body, x.end - x.body), 0, x.end).includes('iloc'))
      return undefined;

  const { movie, root } = await movieIn(file, moov);
  const found = cleanMovie(movie, root);
  const samples = boxes.filter((x) => x.name === 'mdat');
  const isSample = ([at, to]: [number, number]) =>
    at === to || samples.some((x) => at >= x.body && to <= Math.min(x.end, file.size));
  if (!found || found.ranges.length > countMax || !found.ranges.every(isSample)) return undefined;
  const edits: Edit[] = [
    { at: moov.at, end: moov.end, bytes: movie },
    ...found.ranges.map((x) => zeros(...x)),
    ...others.flatMap((x) => [
      { at: x.at + 4, end: x.at + 8, bytes: Uint8Array.from(codesOf('free')) },
      zeros(x.body, x.end),
    ]),
  ];
  if (end < file.size) edits.push({ at: end, end: file.size, bytes: new Uint8Array() });
  return { edits, hasVideo: found.hasVideo };
}

/** Returns the size of a track as it is shown. A phone stores a video on its side. */
function sidesOf(movie: Bytes, header: Box) {
  // The box ends with a matrix of 36 bytes, the width and the height, in 16.16 fixed point.
  const [width, height] = [8, 4].map((x) => numberAt(movie, header.end - x, 2));
  const isTurned = numberAt(movie, header.end - 44, 4) === 0;
  if (header.end - header.body < 84 || !width || !height) return undefined;
  return isTurned ? { width: height, height: width } : { width, height };
}

function secondsOf(movie: Bytes, header: Box): number | undefined {
  const [at, size] = movie[header.body] === 1 ? [20, 8] : [12, 4];
  const [perSecond, count] = [
    numberAt(movie, header.body + at, 4),
    numberAt(movie, header.body + at + 4, size),
  ];
  // A fragmented file states 0 or sets all bits.
  const isKnown = header.body + at + 4 + size <= header.end && count < 2 ** (8 * size) - 1;
  return isKnown && perSecond > 0 && count > 0 ? count / perSecond : undefined;
}

/** Returns what the header says of a video. Throws if it is damaged. */
export async function measureMp4(file: Source) {
  const moov = (await boxesOf(file)).find((x) => x.name === 'moov');
  if (!moov || moov.end - moov.at > partBytesMax) return undefined;
  const { movie, root } = await movieIn(file, moov);
  const track = childrenOf(movie, root).find(
    (x) => x.name === 'trak' && textIn(movie, x, 'mdia/hdlr', 8) === 'vide',
  );
  const [sides, length] = [find(movie, track, 'tkhd'), find(movie, root, 'mvhd')];
  return { ...(sides && sidesOf(movie, sides)), duration: length && secondsOf(movie, length) };
}
