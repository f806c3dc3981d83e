// The shipped proxies compress the JSON of the client API.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { gunzipSync } from 'node:zlib';

import { sendText } from '../../e2e/support/chat_page.mjs';
import { proxies, responseAt, startSite } from './site.mjs';

for (const name of Object.keys(proxies)) {
  test(`${name} compresses JSON for a client that accepts it`, async (t) => {
    const { node, port } = await startSite(t, name, false);
    await node.must('/user/token', { uid: 'ann', token: 'hers', device_flag: 1 });
    await sendText(node, 'ben', 'ann', 'hello '.repeat(2000));
    async function read(more) {
      const response = await responseAt(port, '/conversation/sync', { body: { msg_count: 1 },
        headers: { 'authorization': 'Bearer hers', 'x-uid': 'ann', 'x-device-flag': '1', ...more } });
      assert.equal(response.statusCode, 200);
      return [response.headers['content-encoding'], Buffer.concat(await response.toArray())];
    }
    // A CDN adds the header `Via`.
    const [[none, plain], [encoding, packed]] = [await read(), await read({ 'accept-encoding': 'gzip', 'via': '1.1 cdn' })];
    assert.deepEqual([none, encoding, gunzipSync(packed)], [undefined, 'gzip', plain]);
    assert.ok(packed.length < plain.length / 10);
  });
}
