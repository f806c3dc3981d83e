import assert from 'node:assert/strict';
import { test } from 'node:test';

import { FakeNode, person } from './fake_node.mjs';

const group = (id) => ({ id, type: 2 });
const row = { message_idstr: '1', message_seq: 1, from_uid: 'me', timestamp: 1, payload: btoa('{}') };

/** `groups` has the further fields of each group that the user may read. */
function nodeWith(t, groups) {
  const node = new FakeNode(t);
  node.routes['/channel/get'] = ({ channels }) => ({ channels: channels.filter((x) => groups[x.channel_id])
    .map((x) => ({ ...x, name: '', logo: '', extra: {}, ...groups[x.channel_id] })) });
  node.asked = () => node.calls.splice(0).filter(([path]) => path === '/channel/get')
    .map(([, x]) => x.channels.map((y) => y.channel_id).join());
  return node;
}

test('the rights and roles of many chats come with one call, and without the members', async (t) => {
  const node = nodeWith(t, { b: { rights: { send: 'allowed', recall_any: 'allowed' }, role: 2, owner_uid: 'ann', admin_uids: ['me'] },
    a: { rights: { send: 'read_only' }, owner_uid: '', admin_uids: ['tea'] } });
  const chat = await node.start();
  const sending = () => ['a', 'b', 'left'].map((x) => chat.rights(group(x)).send);
  assert.deepEqual([sending(), chat.rights(group('b')).recallAny], [Array(3).fill('allowed'), 'unknown']);
  node.calls.length = 0;
  await node.pass(200);
  assert.deepEqual([sending(), chat.rights(group('b')).recallAny],
    [['read_only', 'allowed', 'not_member'], 'allowed']);
  assert.deepEqual([...['tea', 'ann', ''].map((x) => chat.roleOf(group('a'), x)), chat.roleOf(group('b'), 'me')],
    ['admin', 'member', 'member', 'admin']);
  assert.deepEqual(['a', 'b', 'left'].map((x) => chat.ownerOf(group(x))), ['', 'ann', '']);
  await node.pass(200);
  assert.deepEqual(node.calls.map(([path]) => path), ['/channel/get']);
});

test('a ban of the user and a new login renew only the rights that are wanted', async (t) => {
  const rows = { ann: { rights: { send: 'allowed' } }, ben: {} };
  const node = nodeWith(t, rows);
  node.rows.set('ann', [row]).set('ben', [row]);
  const chat = await node.start();
  chat.chats();
  await node.pass(200);
  const notice = () => node.push(0, { header: { noPersist: true }, fromUid: '', channelId: '____system',
    payload: btoa('{"type":99,"cmd":"channelUpdate","param":{"channel_id":"me","channel_type":1}}') });
  for (const [send, cause] of [['user_banned', notice], ['allowed', () => [chat.cut(), chat.restore()]]]) {
    node.asked();
    rows.ann.rights = { send };
    cause();
    await node.pass(500);
    chat.rights(person('ann'));
    await node.pass(200);
    assert.deepEqual([chat.rights(person('ann')).send, node.asked()], [send, ['ann']]);
  }
});

test('the time limit of edits does not depend on the clock of the device', async (t) => {
  const node = new FakeNode(t);
  const aheadMs = 7_200_000;
  const answer = node.answer.bind(node);
  node.answer = (method, params) => ({ ...answer(method, params), timeDiff: Date.now() + aheadMs });
  node.routes['/features'] = () => ({ edit_age_seconds: 60 });
  node.rows.set('ann', [row]);
  const chat = await node.start();
  assert.equal(chat.changeableUntil({ time: Date.now() + aheadMs }), Date.now() + 60_000);
  chat.send(person('ann'), 'Hi');
  await node.pass(100);
  const left = chat.changeableUntil(chat.summary(person('ann')).last) - Date.now();
  assert.ok(left > 59_000 && left <= 60_000, `${left} ms`);
});

test('a waiting message is dated by the clock of the node, and is not too old for that', async (t) => {
  const node = new FakeNode(t);
  const behindMs = 3 * 86_400_000;
  const answer = node.answer.bind(node);
  node.answer = (method, params) => method === 'send' ? undefined : { ...answer(method, params), timeDiff: Date.now() - behindMs };
  const chat = await node.start({ offline: true, confirmAfterMs: 86_400_000 });
  const { time } = chat.send(person('ann'), 'Before the login');
  chat.restore();
  await node.pass();
  chat.send(person('ann'), 'After it');
  assert.equal(chat.nodeTime(), Date.now() - behindMs);
  assert.deepEqual(chat.timeline(person('ann')).messages.map((x) => [x.state, x.time]),
    [['sending', time - behindMs], ['sending', chat.nodeTime()]]);
});
