// Sends photos from Chromium, and looks at what reaches the bucket.
import assert from 'node:assert/strict';
import { it } from 'node:test';

import { becomes, chatNode, online as adapter, person, sign } from '../support/adapter.mjs';
import { Bucket } from '../support/bucket.mjs';
import { launchBrowser } from '../support/console.mjs';
import { online, script } from '../support/js_client.mjs';

/** Runs in the page. It sends a noisy photo that is stored on its side, with red at its top. */
async function sendPhoto({ url, token }) {
  const { jindou, OffscreenCanvas, createImageBitmap } = globalThis;
  const canvas = new OffscreenCanvas(1200, 800);
  const context = canvas.getContext('2d');
  const noise = context.createImageData(1200, 800);
  noise.data.forEach((_, i) => { noise.data[i] = i % 4 === 3 ? 255 : i * i % 101; });
  context.putImageData(noise, 0, 0);
  context.fillStyle = '#f00';
  context.fillRect(0, 0, 200, 800);
  const plain = await canvas.convertToBlob({ type: 'image/jpeg' });
  const exif = [0xff, 0xe1, 0, 42, ...new TextEncoder().encode('Exif\0\0MM\0*'), 0, 0, 0, 8, 0, 1,
    1, 0x12, 0, 3, 0, 0, 0, 1, 0, 6, 0, 0, 0, 0, 0, 0];
  const photo = new File([plain.slice(0, 2), new Uint8Array(exif), 'location', plain.slice(2)],
    'view.jpg', { type: 'image/jpeg' });
  const chat = jindou.connectChat(url, () => token);
  const { file } = await chat.sendFile(jindou.person('ben'), photo, { caption: 'the view' });
  const look = async (key) => {
    const link = await chat.link(jindou.person('ben'), key);
    const picture = await createImageBitmap(await (await fetch(link)).blob());
    context.drawImage(picture, 0, 0);
    const [red] = context.getImageData(picture.width - 9, 9, 1, 1).data;
    return [picture.width, picture.height, red > 200];
  };
  return { shown: [await look(file.key), await look(file.thumbnail)],
    bytes: [...new Uint8Array(await photo.slice(0, 2000).arrayBuffer())] };
}

it('a photo loses its location, and its thumbnail follows it', async (t) => {
  const [bucket, browser] = await Promise.all([Bucket.start(), launchBrowser()]);
  t.after(() => Promise.all([browser.close(), bucket.stop()]));
  const node = await chatNode(...bucket.options, '--client-api.origins=*');
  t.after(() => node.discard());
  const [ben, cem] = await Promise.all(['ben', 'cem'].map((x) => online(t, node.url, x)));
  const page = await browser.newPage();
  await page.goto(`${bucket.url}/page`); // Any page of another origin than the node
  await page.addScriptTag({ content: script });
  const tracked = [];
  page.on('request', (x) => x.url().endsWith('/file/upload') && tracked.push(x.postDataJSON().tracked));
  const { shown, bytes } = await page.evaluate(sendPhoto, { url: node.url, token: sign('ann') });
  assert.deepEqual(shown, [[800, 1200, true], [427, 640, true]]);
  assert.deepEqual(tracked, [1, 1]);
  await becomes(() => ben.heard.length, 1);
  const [message] = ben.heard;
  const { key, thumbnail, width, height, size } = message.file;
  const stored = (x) => bucket.objects.get(x).body;
  assert.deepEqual([message.text, width, height, size], ['the view', 800, 1200, stored(key).length]);
  assert.ok(stored(thumbnail).length < size / 2);
  assert.ok(![key, thumbnail].some((x) => stored(x).includes('location')));

  await t.test('a stranger gets it only after a forward', async () => {
    await assert.rejects(cem.link(person('ben'), thumbnail), { code: 'unknown_file' });
    await ben.forward(message, person('cem'));
    await becomes(() => cem.heard[0] && cem.previewUrl(cem.heard[0])?.includes(thumbnail), true);
  });

  await t.test('a recall removes it from the message', async () => {
    await cem.open(person('ben'));
    await ben.recall(ben.summary(person('cem')).last);
    await becomes(() => cem.previewUrl(cem.timeline(person('ben')).messages[0]), '');
  });

  await t.test('the picture replaces a thumbnail of another chat', async () => {
    const foreign = await cem.upload(person('dan'), new Blob(['GIF89a'], { type: 'image/gif' }));
    const other = { ...message, file: { ...message.file, thumbnail: foreign } };
    await becomes(() => ben.previewUrl(other)?.includes(key), true);
  });

  await t.test('the prefix of an erasure covers it', async () => {
    const { files_prefix: prefix } = (await node.post('/user/erase', { uid: 'ann' })).body;
    assert.ok([key, thumbnail].every((x) => x.startsWith(prefix)), prefix);
  });

  await t.test('only the adapter and `original` keep the metadata', async () => {
    const photo = new Blob([new Uint8Array(bytes)], { type: 'image/jpeg' });
    const keys = [await ben.upload(person('cem'), photo),
      await ben.upload(person('cem'), photo, { original: true }),
      await (await adapter(t, node.url, 'dan')).upload(person('cem'), photo)];
    assert.deepEqual(keys.map((x) => stored(x).includes('location')), [false, true, true]);
  });
});
