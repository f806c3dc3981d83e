// Tests the identity of results, the chats of later pages, and the removal of metadata.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { gzipSync } from 'node:zlib';

import { attachmentIn } from '../build/logic/attachments.js';
import { withoutMetadata } from '../build/logic/metadata.js';
import { reuse } from '../build/logic/reuse.js';
import { UnloadedChats } from '../build/logic/unloaded_chats.js';
import { cleaned, measured } from '../build/sync/pictures.js';

test('equal parts keep their identity, also after they have moved', () => {
  const rows = (...all) => ({ rows: all.map(([key, text]) => ({ key, text, flags: [1] })) });
  const old = rows(['a', 1], ['b', 2]);
  assert.equal(reuse(old, rows(['a', 1], ['b', 2])), old);
  const next = reuse(old, rows(['c', 0], ['b', 3], ['a', 1]));
  assert.deepEqual(next, rows(['c', 0], ['b', 3], ['a', 1]));
  assert.equal(next.rows[2], old.rows[0]);
  assert.equal(next.rows[1].flags, old.rows[1].flags);
});

test('no change is lost', () => {
  const deep = (x) => JSON.parse(`${'['.repeat(50_000)}${x}${']'.repeat(50_000)}`);
  const values = [{}, [], [1], [1, 2], [null], { 0: 1 }, { a: 1 }, { a: null }, { a: {} }, null, 0,
    JSON.parse('{"__proto__":{}}'), JSON.parse('{"__proto__":{"a":1}}'), { constructor: {} },
    [{ key: 1 }, { key: 1, a: 2 }]];
  for (const old of values) {
    for (const next of values)
      assert.deepEqual(reuse(old, structuredClone(next)), next);
  }
  const old = deep(1);
  assert.ok(reuse(old, deep(2)) !== old);
});

test('an unloaded chat counts until its row arrives', () => {
  const pages = new UnloadedChats();
  const chat = (id) => ({ id, type: 1 });
  assert.equal(pages.take(chat('ann'), 4), undefined);
  pages.begin('next', [['ann', 0], ['ben', 1], ['cem', 0]].map(([id, mute]) =>
    ({ channel_id: id, channel_type: 1, unread: 2, last_msg_seq: 7, mute })));
  assert.equal(pages.unread, 4);
  assert.deepEqual([pages.take(chat('ann'), 4), pages.take(chat('dan'), 4), pages.unread], [7, 4, 2]);
  pages.end();
  assert.deepEqual([pages.saved.next, pages.unread], [undefined, 0]);
});

const bytes = (...parts) =>
  Buffer.concat(parts.map((x) => typeof x === 'string' ? Buffer.from(x, 'latin1') : Buffer.from(x)));
const clean = (x) => Buffer.concat(withoutMetadata(new Uint8Array(x)));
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

const samples = {
  JPEG: [bytes(jpeg(bytes(segment(0xe1, bytes('Exif\0\0', exif)), segment(0xe1, 'http://ns.adobe'),
    segment(0xed, 'Photoshop')), segment(0xfe, 'JFIF comment')), 'a video'),
  jpeg(segment(0xe1, bytes('Exif\0\0', turned)))],
  PNG: [bytes(png(pngChunk('iTXt', 'location'), pngChunk('eXIf', exif)), 'rest'),
    png(pngChunk('eXIf', turned))],
  WebP: [bytes(webp(12, riff('EXIF', exif), riff('XMP ', 'place')), 'rest'),
    webp(8, riff('EXIF', turned))],
};

for (const [name, [given, expected]] of Object.entries(samples)) {
  test(`a ${name} file keeps only its pixels, colours and orientation`, () => {
    assert.deepEqual(clean(given), expected);
    assert.deepEqual(clean(expected), expected);
  });

  test(`a ${name} file that is cut off has no location either`, () => {
    for (let size = 0; size < given.length; size += 1)
      assert.ok(!clean(given.subarray(0, size)).includes('location'), `${size}`);
  });
}

test('without a canvas, HEIC is rejected, and there is no thumbnail', async () => {
  const blob = (x, type) => new Blob([x], { type });
  for (const x of [bytes(number(24), 'ftypheic'), exif]) {
    await assert.rejects(cleaned(blob(x, 'image/jpeg')), { code: 'unsupported_picture' });
    assert.equal((await cleaned(blob(x, 'video/mp4'))).size, x.length);
  }
  assert.equal(await (await cleaned(blob('GIF89a', 'image/gif'))).text(), 'GIF89a');
  assert.deepEqual(await measured(blob(Buffer.alloc(60_000), 'image/png')),
    { sides: {}, thumbnail: undefined });
});

test('only the key of a picture is a thumbnail', () => {
  const key = ['a', 'b', 'c'].map((x) => x.repeat(32)).join('/');
  const of = (thumbnail, type = 2) => attachmentIn({ type, url: `${key}.png`, thumbnail }).thumbnail;
  assert.deepEqual([of(`${key}.jpg`), of(key), of('https://example.com/a.jpg'), of(`${key}.jpg`, 8)],
    [`${key}.jpg`, undefined, undefined, undefined]);
});

test('the key decides what is a sound or a video, also for the types of WuKongIM', () => {
  const key = ['a', 'b', 'c'].map((x) => x.repeat(32)).join('/');
  const of = (type, end, more) => {
    const { media, duration, thumbnail, picture } = attachmentIn({ type, url: key + end, ...more });
    return [media, duration, thumbnail, picture];
  };
  const none = undefined;
  assert.deepEqual(of(4, '.amr', { timeTrad: 3 }), ['audio', 3, none, false]);
  assert.deepEqual(of(5, '.mp4', { second: 9, cover: `${key}.jpg` }), ['video', 9, `${key}.jpg`, false]);
  assert.deepEqual(of(5, '.mov', { cover: 'https://example.com/a.jpg' }), ['video', none, none, false]);
  assert.deepEqual(of(2, '.webm'), ['video', none, none, false]);
  assert.deepEqual(of(4, '', { name: 'a.mp3', duration: 3 }), [none, none, none, false]);
  for (const duration of [0, -1, Infinity, NaN, '3', [3]])
    assert.deepEqual(of(8, '.weba', { duration }), ['audio', none, none, false]);
  assert.equal(attachmentIn({ type: 4, url: 'https://example.com/a.mp3' }), undefined);
});
