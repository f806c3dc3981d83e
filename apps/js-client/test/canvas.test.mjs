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

it('uses a canvas whose changes nobody can see', async (t) => {
  browserWith(t, (x, i) => i % 50 ? x : x ^ 1);
  assert.ok((await measured(photo)).thumbnail);
  const { file, name } = await cleaned(avif, 'view.AVIF');
  assert.deepEqual([file.type, name], ['image/jpeg', 'view.jpg']);
});
