// Tests that no picture is made with a canvas whose content the browser falsifies.
import assert from 'node:assert/strict';
import { it } from 'node:test';

import { cleaned } from '../build/sync/cleaning.js';
import { measured } from '../build/sync/pictures.js';

/** Installs a canvas. `change` gives each value that a page reads from it. */
function browserWith(t, change) {
  globalThis.OffscreenCanvas = class {
    canvas = this;
    data = new Uint8ClampedArray(4);
    getContext() { return this; }
    createImageData(width, height) { return { data: new Uint8ClampedArray(4 * width * height) }; }
    putImageData({ data }) { this.data = data; }
    drawImage({ data }) { this.data = data; }
    fillRect() {}
    getImageData() { return { data: this.data.map(change) }; }
    async convertToBlob({ type } = {}) { return new Blob([this.data.map(change)], { type }); }
  };
  globalThis.createImageBitmap = async (file) => ({ width: 900, height: 600, close() {},
    data: new Uint8ClampedArray(await file.slice(0, 1024).arrayBuffer()) });
  t.after(() => ['OffscreenCanvas', 'createImageBitmap'].forEach((x) => delete globalThis[x]));
}

const photo = new Blob([new Uint8Array(60_000)], { type: 'image/jpeg' });
const avif = new Blob(['\0\0\0\x1cftypavif'], { type: 'image/avif' });

for (const [name, change] of [['noise', (_, i) => i * 91 % 256], ['white', () => 255]]) {
  it(`makes no thumbnail and converts nothing if a canvas returns ${name}`, async (t) => {
    browserWith(t, change);
    assert.deepEqual(await measured(photo),
      { sides: { width: 900, height: 600 }, thumbnail: undefined });
    await assert.rejects(cleaned(avif), { code: 'unsupported_picture' });
  });
}

it('makes no still thumbnail of an animation, unless that is too large to load unasked', async (t) => {
  browserWith(t, (x) => x);
  const chunk = (name, size = 0) => [Buffer.from([0, size >> 16, size >> 8, size]), name, Buffer.alloc(size + 4)];
  const png = (...parts) => ['image/png', Buffer.from('\x89PNG\r\n\x1a\n', 'latin1'), ...parts.flat()];
  const webp = (flags) => ['image/webp', 'RIFF....WEBPVP8X....', Uint8Array.of(flags)];
  const hasThumbnail = async ([type, ...parts], size = 60_000) =>
    !!(await measured(new Blob([...parts, new Uint8Array(size)], { type }))).thumbnail;
  assert.deepEqual(await Promise.all([
    hasThumbnail(png(chunk('iCCP', 70_000), chunk('acTL'), chunk('IDAT'))), hasThumbnail(webp(0x12)),
    hasThumbnail(png(chunk('IDAT'), chunk('acTL'))), hasThumbnail(webp(0x10)), hasThumbnail(webp(2), 11 * 2 ** 20),
  ]), [false, false, true, true, true]);
});

it('uses a canvas whose changes nobody can see', async (t) => {
  browserWith(t, (x, i) => i % 50 ? x : x ^ 1);
  assert.ok((await measured(photo)).thumbnail);
  const { file, name } = await cleaned(avif, 'view.AVIF');
  assert.deepEqual([file.type, name], ['image/jpeg', 'view.jpg']);
});
