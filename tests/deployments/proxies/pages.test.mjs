// The shipped proxies publish the pages, the element and its parts, and nothing beside them.
import assert from 'node:assert/strict';
import { test } from 'node:test';

import { proxies, startSite, statusAt } from './site.mjs';

const published = ['/jindou-chat.js', '/jindou-chat/markdown.js', '/jindou-chat/emojis.js?1',
  '/client/jindou-chat/recorder.js', '/client/embed', '/client/embed.js', '/client/embed.css',
  '/demo/markdown.js', '/demo/jindou-push.js'];
const closed = ['/jindou-chat/', '/jindou-chat/none.js', '/jindou-chat/../connz', '/demo/client/embed.js'];

for (const name of Object.keys(proxies)) {
  test(`${name} publishes the scripts and the page for WebViews`, async (t) => {
    const { port } = await startSite(t, name, false);
    for (const path of [...published, ...closed])
      assert.equal(await statusAt(port, path), published.includes(path) ? 200 : 404, path);
  });
}
