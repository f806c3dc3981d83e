// A real Firefox sends a picture, with and without fingerprint protection. scripts/checks/push-test.sh
// runs this in a network namespace.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { it } from 'node:test';

import { chatNode, repository, sign } from '../support/adapter.mjs';
import { Bucket } from '../support/bucket.mjs';
import { script } from '../support/js_client.mjs';
import { Firefox } from './browser.mjs';

/** Zeros after the last chunk make the file large enough for a thumbnail. */
const picture = Buffer.concat(
  [readFileSync(join(repository, 'docs/images/marketplace.png')), Buffer.alloc(200_000)]);

/** Runs in the page. Returns which pictures the client has made with a canvas. */
async function send(url, token) {
  const { jindou } = globalThis;
  const chat = jindou.connectChat(url, () => token);
  const file = await (await fetch('/picture.png')).blob();
  const sent = await chat.sendFile(jindou.person('ben'), file, { original: true });
  await chat.close();
  return { measured: sent.file.width > 0, thumbnail: !!sent.file.thumbnail,
    readable: await jindou.canReadCanvas() };
}

for (const resists of [false, true]) {
  it(`sends ${resists ? 'no thumbnail with' : 'a thumbnail without'} the protection`, async (t) => {
    const site = createServer(({ url }, response) => url === '/picture.png'
      ? response.setHeader('Content-Type', 'image/png').end(picture)
      : response.setHeader('Content-Type', 'text/html; charset=utf-8').end(`<script>${script}</script>`));
    await once(site.listen(0, '127.0.0.1'), 'listening');
    const bucket = await Bucket.start();
    const node = await chatNode(...bucket.options, '--client-api.origins=*');
    const firefox = await Firefox.start({ 'privacy.resistFingerprinting': resists });
    t.after(() => firefox.close().then(() => Promise.all([node.discard(), bucket.stop(), site.close()])));
    const tab = await firefox.open(`http://127.0.0.1:${site.address().port}/`);
    assert.deepEqual(await tab.run(send, node.url, sign('ann')),
      { measured: true, thumbnail: !resists, readable: !resists });
  });
}
