// An action succeeds only if the node has done it, and a second try does it only once.
import assert from 'node:assert/strict';
import { test } from 'node:test';

import { row } from './chats.mjs';
import { FakeNode, person } from './fake_node.mjs';

test('a second try of createGroup names the same group, until one has succeeded', async (t) => {
  const node = new FakeNode(t);
  const chat = await node.start();
  const ids = [];
  async function create(name, status) {
    node.routes['/channel/create'] = (x) => (ids.push(x.request_id),
      Response.json({ channel_id: x.request_id, channel_type: 2 }, { status }));
    await Promise.all([chat.createGroup(name, ['ann']).catch(() => undefined), node.pass(30_000)]);
    return ids.at(-1);
  }
  const [failed, again, next, lost, other] = [await create('A', 503), await create('A', 200), await create('A', 200),
    await create('B', 503), await create('C', 200)];
  assert.deepEqual([failed === again, new Set([again, next, lost, other]).size], [true, 4]);
});

test('a recall that the node has skipped fails, also for a message that is not loaded', async (t) => {
  const node = new FakeNode(t);
  node.rows.set('ann', [row(1), row(2)]);
  node.routes['/message/delete'] = () => ({ data: { deleted: [] } });
  const chat = await node.start();
  await assert.rejects(chat.recall({ chat: person('ann'), id: '701', seq: 1 }), { code: 'not_allowed' });
});
