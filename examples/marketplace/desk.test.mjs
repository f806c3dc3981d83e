// Tests the help desk against a real node. `npm test` runs this file.
import assert from 'node:assert/strict';
import { it } from 'node:test';
import { startNode } from '@jindou/server/testing';

import { Desk, listings } from './desk.mjs';

const [bike, , camera] = listings;

async function setUp(t) {
  const { chat, stop } = await startNode(
    { flags: ['--client-api.closed-on=true', '--client-api.tenant-separator=:'] });
  t.after(stop);
  /** Returns `allowed`, or the reason why the user cannot send to a group (2) or a user (1). */
  const rightOf = async (uid, id, type = 2) => (await chat.call('/channel/get',
    { login_uid: uid, channels: [{ channel_id: id, channel_type: type }] })).channels[0].rights.send;
  return { chat, desk: new Desk(chat), rightOf };
}

it('lets the agent answer, and nobody write in a closed ticket', async (t) => {
  const { desk, rightOf } = await setUp(t);
  const group = await desk.open(bike, 'alice');
  const rights = () => Promise.all(['alice', 'wheels:sam', 'wheels:kim'].map((x) => rightOf(x, group)));
  assert.deepEqual(await rights(), ['allowed', 'allowed', 'observer']);

  assert.equal(await desk.change('lens', group, { agent: 'lens:joe' }), false);
  await desk.change('wheels', group, { agent: 'wheels:kim', closed: true });
  await desk.open(bike, 'alice');
  assert.deepEqual(await rights(), ['frozen', 'observer', 'frozen']);
});

it('keeps the shops apart, and erases only the one that leaves', async (t) => {
  const { chat, desk, rightOf } = await setUp(t);
  assert.deepEqual(await Promise.all(['wheels:kim', 'lens:joe', 'alice'].map((x) => rightOf(x, 'wheels:sam', 1))),
    ['allowed', 'not_on_allow_list', 'not_on_allow_list']);

  const [gone, kept] = [await desk.order(bike, 'alice'), await desk.order(camera, 'alice')];
  await desk.eraseShop('wheels');
  assert.deepEqual([await chat.groups.get(gone), await rightOf('alice', kept)], [undefined, 'allowed']);
  assert.notEqual(await chat.users.erasureState('wheels:kim'), 'none');
});
