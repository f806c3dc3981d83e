// Tests that no picture and no video is uploaded with its location.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { gzipSync } from 'node:zlib';

import { cleanFile, measureVideo } from '../build/index.js';
import { cleaned, examined } from '../build/sync/cleaning.js';
import { measured } from '../build/sync/pictures.js';

const bytes = (...parts) =>
  Buffer.concat(parts.map((x) => typeof x === 'string' ? Buffer.from(x, 'latin1') : Buffer.from(x)));

/** Returns the bytes that would be uploaded, or nothing. */
async function clean(x, type = '') {
  const { result } = await examined(new Blob([x], { type }));
  return result && Buffer.from(await result.arrayBuffer());
}

const number = (x) => [x >>> 24, x >> 16 & 255, x >> 8 & 255, x & 255];

/** Little-endian, with the orientation 6 and a pointer to the location. */
const exif = bytes('II*\0', [8, 0, 0, 0, 2, 0], [0x12, 1, 3, 0, 1, 0, 0, 0, 6, 0, 0, 0],
  [0x25, 0x88, 4, 0, 1, 0, 0, 0, 38, 0, 0, 0], [0, 0, 0, 0], 'location');
const turned = bytes('MM\0*', [0, 0, 0, 8, 0, 1], [1, 0x12, 0, 3, 0, 0, 0, 1, 0, 6, 0, 0], number(0));

const segment = (marker, body) => bytes([0xff, marker], number(body.length + 2).slice(2), body);
const jpeg = (early, late = '') => bytes('\xff\xd8', segment(0xe0, 'JFIF\0'), early,
  segment(0xe2, 'ICC_PROFILE\0\xff\xd9'), segment(0xda, 'scan'), 'a\xff\0b\xff\xd0c', late,
  segment(0xda, 'scan'), 'd\xff\xff\xd9');

/** A gzip file ends with the CRC-32 of its content, and its size. */
const pngChunk = (name, body) => bytes(number(body.length), name, body,
  gzipSync(bytes(name, body)).subarray(-8, -4).reverse());
const png = (...more) => bytes('\x89PNG\r\n\x1a\n', pngChunk('IHDR', 'head'), pngChunk('tRNS', 'a'),
  ...more, pngChunk('IDAT', 'pixels'), pngChunk('IEND', ''));

const riff = (name, body) =>
  bytes(name, number(body.length).reverse(), body, body.length % 2 ? [0] : []);
const webp = (flags, ...more) =>
  riff('RIFF', bytes('WEBP', riff('VP8X', [flags, 0]), riff('VP8 ', 'odd'), ...more));

const gif = (...more) => bytes('GIF89a', [1, 0, 1, 0, 0x80, 0, 0], 'blkwht', '!\xff\x0bNETSCAPE2.0\x03abc\0',
  ...more, '!\xf9\x04time\0', ',', [0, 0, 0, 0, 1, 0, 1, 0, 0x80], ';;;;;;', '\x02\x02!;\0', ';');

const frames = [pngChunk('acTL', 'count'), pngChunk('fcTL', 'time'), pngChunk('fdAT', 'frame')];
const moves = [riff('ANIM', 'loop'), riff('ANMF', 'frame')];

const samples = {
  'moving PNG': [png(...frames, pngChunk('tEXt', 'location')), png(...frames)],
  'moving WebP': [webp(6, ...moves, riff('XMP ', 'location')), webp(2, ...moves)],
  GIF: [bytes(gif('!\xff\x0bXMP DataXMP\x08location\0', '!\xfe\x08location\0'), 'rest'), gif()],
  JPEG: [bytes(jpeg(bytes(segment(0xe1, bytes('Exif\0\0', exif)), segment(0xe1, 'http://ns.adobe'),
    segment(0xed, 'Photoshop')), segment(0xfe, 'JFIF comment')), 'a video'),
  jpeg(segment(0xe1, bytes('Exif\0\0', turned)))],
  PNG: [bytes(png(pngChunk('iTXt', 'location'), pngChunk('eXIf', exif)), 'rest'),
    png(pngChunk('eXIf', turned))],
  WebP: [bytes(webp(12, riff('EXIF', exif), riff('XMP ', 'place')), 'rest'),
    webp(8, riff('EXIF', turned))],
};

for (const [name, [given, expected]] of Object.entries(samples)) {
  test(`a ${name} file keeps only its pixels, colours and orientation`, async () => {
    assert.deepEqual(await clean(given), expected);
    assert.deepEqual(await clean(expected), expected);
  });

  test(`a ${name} file that is cut off has no location either`, async () => {
    for (let size = 0; size < given.length; size += 1)
      assert.ok(!(await clean(given.subarray(0, size))).includes('location'), `${size}`);
  });
}

test('the bytes decide what a file is, and not its name or its type', async () => {
  const [given, expected] = samples.JPEG;
  for (const type of ['', 'application/octet-stream', 'IMAGE/JPEG', 'image/heic', 'video/mp4', 'text/plain']) {
    const { file, clean } = await cleanFile(new File([given], 'A.HEIC', { type }));
    assert.deepEqual([clean, file.type, Buffer.from(await file.arrayBuffer())], [true, 'image/jpeg', expected]);
    const plain = await cleaned({ bytes: new Uint8Array(given).buffer, type, size: given.length });
    assert.deepEqual(Buffer.from(plain.file.bytes), expected);
  }
  for (const text of ['', 'Get free GPSLatitude', 'The skip list', 'G'.repeat(999), 'OggS\0vorbis', 'ID3'])
    assert.equal(`${await clean(text)}`, text);
});

test('without a canvas, a format that cannot be cleaned is rejected, and there is no thumbnail', async () => {
  for (const x of [...['heic', 'mif1', 'avif', 'crx '].map((y) => box('ftyp', y)), exif, 'MM\0+', 'IIRO\x08\0',
    'IIU\0', 'FUJIFILMCCD-RAW', '8BPS\0', box('JXL ', 'abcd')]) {
    await assert.rejects(cleaned(new Blob([bytes(x)])), { code: 'unsupported_picture' }, `${x}`);
    assert.equal((await cleanFile(new File([bytes(x)], 'a'))).clean, false);
  }
  assert.equal(await clean('new format Exif\0\0', 'image/x-new'), undefined);
  assert.deepEqual(await measured(new Blob([Buffer.alloc(60_000)], { type: 'image/png' })),
    { sides: {}, thumbnail: undefined });
});

test('a video that cannot be cleaned is reported by cleanFile, and an upload leaves it as it is', async () => {
  const packets = (lead) => `${lead}G${'\0'.repeat(187)}`.repeat(4);
  for (const x of [box('ftyp', 'isom'), 'RIFF....AVI ', packets(''), packets('time')]) {
    const file = new File([bytes(x)], 'a');
    assert.equal((await cleanFile(file)).clean, false);
    assert.equal((await cleaned(file)).file, file);
  }
});

function box(name, ...parts) {
  return bytes(number(bytes(...parts).length + 8), name, ...parts);
}

const table = (name, ...fields) => box(name, ...[0, ...fields].map(number));
const track = (kind, tables = '', ...more) => box('trak', box('tkhd', 'turned'),
  box('mdia', box('hdlr', number(0), number(0), kind), box('minf', box('stbl', tables))), ...more);
const place = box('udta', box('\xa9xyz', 'location'));

/** The samples begin at 20. */
const movie = (...parts) =>
  bytes(box('ftyp', 'mp42'), box('mdat', 'frame1locationframe2location'), box('moov', box('mvhd'), ...parts));
const plainMovie = (...parts) => bytes(box('ftyp', 'mp42'), box('mdat', 'frames'), box('moov', ...parts));

test('an MP4 file loses its tags and its sensors, and nothing moves', async () => {
  const sensors = track('meta', bytes(table('stco', 2, 26, 40), table('stsc', 2, 1, 2, 1, 2, 1, 1),
    table('stsz', 0, 3, 3, 5, 8)));
  const given = bytes(movie(track('vide', '', place), track('soun'), sensors, place, box('meta', 'location')),
    box('uuid', 'location'), number(1), 'sefd', number(0), number(24), 'location');
  const freed = (x) => box('free', Buffer.alloc(x.length - 8));
  const expected = bytes(box('ftyp', 'mp42'), box('mdat', 'frame1', Buffer.alloc(8), 'frame2', Buffer.alloc(8)),
    box('moov', box('mvhd'), track('vide', '', freed(place)), track('soun'), freed(sensors), freed(place),
      box('free', Buffer.alloc(8))),
    box('free', Buffer.alloc(8)), number(1), 'free', number(0), number(24), Buffer.alloc(8));
  assert.deepEqual(await clean(given), expected);
  assert.deepEqual(await clean(expected), expected);
  assert.equal((await examined(new Blob([given]))).result.type, 'video/mp4');
  for (let size = 0; size < given.length; size += 1)
    assert.ok(!(await clean(given.subarray(0, size)))?.includes('location'), `${size}`);
  const old = await clean(plainMovie(track('vide'), place).subarray(12));
  assert.deepEqual([old.includes('frames'), old.includes('location')], [true, false]);
});

test('an MP4 file is rejected if a location could remain', async () => {
  const video = track('vide');
  assert.ok(await clean(plainMovie(video)));
  for (const x of [plainMovie(video, track('sbtl')), plainMovie(video, box('gps ')),
    plainMovie(video, track('meta'), box('mvex')), plainMovie(video, track('meta')), plainMovie(box('cmov')),
    plainMovie(track('vide', table('stsd', 1, 8, 0x6a706567))),
    bytes(plainMovie(video), box('meta', box('iloc'))), bytes(plainMovie(video), '\xff'.repeat(999))])
    assert.equal(await clean(x), undefined);
});

test('without a decoder, the header of an MP4 file gives the shape and the length', async () => {
  const one = 0x10000;
  const sides = (a, b) => table('tkhd', ...Array(9).fill(0), a, b, 0, -b, a, 0, 0, 0, 2 ** 30, 1920 * one, 1080 * one);
  const video = (header) => box('trak', header, box('mdia', box('hdlr', number(0), number(0), 'vide')));
  const long = box('mvhd', ...[2 ** 24, 0, 0, 0, 0, 600, 0, 1500].map(number));
  const factsOf = async (...parts) => {
    const { width, height, duration, playable } = await measureVideo(new Blob([plainMovie(...parts)]));
    assert.equal(playable, undefined);
    return [width, height, duration];
  };
  assert.deepEqual(await factsOf(table('mvhd', 0, 0, 600, 1500), track('soun'), video(sides(one, 0))), [1920, 1080, 2.5]);
  assert.deepEqual(await factsOf(long, video(sides(0, -one))), [1080, 1920, 2.5]);
  for (const header of [table('mvhd', 0, 0, 0, 9), table('mvhd', 0, 0, 600, -1), box('mvhd'), number(99)])
    assert.deepEqual(await factsOf(header, track('vide')), [undefined, undefined, undefined]);
});

test('a sound keeps its type and its title, but no place', async () => {
  const { result } = await examined(
    new Blob([plainMovie(track('soun'), box('udta', 'title'), place)], { type: 'audio/mp4' }));
  const text = await result.text();
  assert.deepEqual([result.type, /title/.test(text), /location/.test(text)], ['audio/mp4', true, false]);
});

test('a WebM file loses its tags, also after a cluster without a size', async () => {
  const element = (id, ...parts) => bytes(id, [0x80 + bytes(...parts).length], ...parts);
  const webm = (kinds, tags) => bytes(element('\x1aE\xdf\xa3', 'webm'), '\x18S\x80g\xff',
    element('\x16T\xaek', ...kinds.map((x) => element('\xae', element('\x83', [x])))),
    '\x1fC\xb6u\x01', Buffer.alloc(7, 255), element('\xa3', 'frame'), element('\x12T\xc3g', tags));
  assert.deepEqual(await clean(webm([1, 2], 'location')), webm([1, 2], '\xec\x10\0\0\x03\0\0\0'));
  assert.deepEqual(await clean(webm([2], 'title')), webm([2], 'title'));
  assert.equal(await clean(webm([1, 17], '')), undefined);
});
