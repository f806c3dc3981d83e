// A large response for a client on a slow line. The node ends it only if the client stops reading.
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { request } from 'node:http';
import { test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';

import { NodeProcess } from '../support/node_process.mjs';

const chat = { channel_id: 'ben', channel_type: 1 };
const silenceLimitMs = 30_000;

/** Returns the body. For longer than the node's limit, it pauses for `pauseMs` after each part. */
async function readSlowly(node, pauseMs) {
  const call = request(`http://${node.http}/channel/messagesync`, { method: 'POST', agent: false,
    headers: { token: node.token } });
  call.end(JSON.stringify({ ...chat, login_uid: 'ann', limit: 1_000 }));
  const [response] = await once(call, 'response');
  const slowUntil = Date.now() + silenceLimitMs + 5_000;
  const parts = [];
  for await (const part of response) {
    parts.push(part);
    if (Date.now() < slowUntil)
      await sleep(pauseMs);
  }
  return Buffer.concat(parts);
}

test('a response continues while its client reads, and ends if the client stops', async (t) => {
  const node = await NodeProcess.startFor(t, '--cluster.groups=1');
  // More than the buffers of both sockets can hold.
  for (let i = 0; i < 16; ++i)
    await Promise.all(Array.from({ length: 20 }, () => node.must('/message/send',
      { ...chat, from_uid: 'ann', payload: randomBytes(30_000).toString('base64') })));
  const [whole] = await Promise.all([readSlowly(node, 700),
    assert.rejects(readSlowly(node, silenceLimitMs + 15_000), { code: 'ECONNRESET' })]);
  assert.ok(whole.length > 8 << 20, `${whole.length} bytes`);
  assert.ok(JSON.parse(whole).messages.length > 0);
});
