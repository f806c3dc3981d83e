// Tests the lines that the system account writes into user groups.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { after, before, it } from 'node:test';

import { ClientApi, clientApiOn } from '../support/client_api.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';
import { PushProviders } from '../support/push_providers.mjs';
import { peer, say } from '../support/pushes.mjs';
import { ask } from '../support/shell.mjs';

const options = [clientApiOn, '--client-api.groups-on=true', '--moderation.on=true'];
const linesOn = '--client-api.group-lines-on=true';
let node, ann, ben, cem;

async function usersOf(x) {
  await x.addUsers('ann', 'ben', 'cem');
  return ['ann', 'ben', 'cem'].map((uid) => new ClientApi(x, uid));
}

before(async () => {
  node = await NodeProcess.start(...options, linesOn, '--client-api.calls-per-second=0');
  [ann, ben, cem] = await usersOf(node);
});
after(() => node?.discard());

const create = (owner, ...subscribers) =>
  owner.ok('/channel/create', { request_id: randomUUID(), name: 'Trip', subscribers });

/** Returns the lines as the manager sees them, each as "operator action uids". */
async function linesIn(g, at = node) {
  const { messages } = await at.must('/channel/messagesync', { ...g, login_uid: '____system', limit: 100 });
  return messages.map(({ from_uid, payload }) => {
    const x = JSON.parse(atob(payload));
    assert.deepEqual([from_uid, x.type], ['', 1100]);
    return [x.operator_uid || '-', x.action, ...x.uids].join(' ');
  });
}

it('writes a line for each change by a user, and none for a call that changes nothing', async () => {
  const g = await create(ann, 'ben');
  await ann.ok('/channel/settings', { ...g, open: 1, read_only: 1 });
  for (const [user, path, more] of [
    [ann, 'subscriber_add', { subscribers: ['ben', 'dan'] }],
    [cem, 'join', {}],
    [ann, 'profile', { name: 'Rome' }],
    [ann, 'profile', { name: 'Rome', extra: { seats: 4 } }],
    [ann, 'subscriber_remove', { subscribers: ['dan', 'zed'] }],
  ]) await Promise.all([1, 2, 3].map(() => user.ok(`/channel/${path}`, { ...g, ...more })));
  await cem.ok('/channel/subscriber_remove', { ...g, subscribers: ['cem'] });
  assert.equal(await ben.outcome('/channel/profile', { ...g, name: 'Mine' }), '403 not_allowed');
  assert.deepEqual(await linesIn(g), ['ann created ann ben', 'ann members_added dan',
    'cem members_added cem', 'ann profile_changed', 'ann members_removed dan',
    'cem members_removed cem']);
  assert.equal(await cem.outcome('/channel/messagesync', g), '403 channel_not_accessible');
});

it('counts no line as unread', async () => {
  await node.addUsers('fay');
  const fay = new ClientApi(node, 'fay');
  const g = await create(ann, 'fay');
  const add = (uid) => ann.ok('/channel/subscriber_add', { ...g, subscribers: [uid] });
  const write = () => node.must('/message/send', { ...g, from_uid: 'ann', payload: 'e30=' });
  const counts = async () => [(await fay.ok('/conversation/sync', { msg_count: 1 }))[0].unread,
    (await fay.ok('/conversation/unread')).unread,
    (await ask(node, 'user fay conversations')).rows[0].unread,
    (await fay.ok('/conversation/sync', { msg_count: 1, only_unread: 1 })).length];
  await add('ben');
  assert.deepEqual(await counts(), [0, 0, 0, 0]);
  assert.deepEqual((await node.history('fay', g.channel_id, 2)).map((x) => x.header.red_dot), [0, 0]);
  await write();
  await add('cem');
  await write();
  await add('dan');
  assert.deepEqual(await counts(), [2, 2, 2, 1]);
  await fay.ok('/conversations/setUnread', { ...g, unread: 1 });
  assert.deepEqual(await counts(), [1, 1, 1, 1]);
  await node.must('/message/delete', { ...g, message_seqs: [5] });
  assert.deepEqual(await counts(), [0, 0, 0, 0]);
});

it('leaves a chat with only new lines out of the badge of a push', async (t) => {
  const providers = await PushProviders.start();
  t.after(() => providers.close());
  const own = await NodeProcess.startFor(t, ...options, linesOn, ...providers.options(['apns'], { delay: '10ms' }));
  const [owner] = await usersOf(own);
  const phone = providers.device('apns');
  await own.must('/push/register', { uid: 'ben', ...phone.registration });
  await create(owner, 'ben');
  await say(own, 'cem', peer('ben'), 'Hello');
  assert.equal((await eventually(() => phone.pushes[0], 'the push')).json.aps.badge, 1);
});

it('writes no line for repeats of a user, but for those of the back end', async () => {
  const g = await create(ann, 'cem');
  await ann.ok('/channel/settings', { ...g, open: 1, read_only: 1 });
  for (let i = 0; i < 5; ++i) {
    await cem.ok('/channel/subscriber_remove', { ...g, subscribers: ['cem'] });
    await cem.ok('/channel/join', g);
    await ann.ok('/channel/profile', { ...g, name: `Trip ${i}` });
  }
  for (const name of ['Rome', 'Paris'])
    await node.must('/channel/profile', { ...g, name });
  assert.deepEqual(await linesIn(g), ['ann created ann cem', 'cem members_removed cem',
    'cem members_added cem', 'ann profile_changed', '- profile_changed', '- profile_changed']);
});

it('writes lines for the back end, but only in user groups of at most 200 members', async () => {
  const [g, plain] = [await create(ann, 'ben'), { channel_id: 'plain', channel_type: 2 }];
  await node.must('/channel', { ...plain, subscribers: ['ann', 'ben'] });
  for (const x of [g, plain]) {
    await node.must('/channel/subscriber_add', { ...x, reset: 1, subscribers: ['ann', 'cem'] });
    await node.must('/channel/subscriber_remove', { ...x, subscribers: ['cem'] });
    await node.must('/channel/profile', { ...x, name: 'Rome' });
    const subscribers = Array.from({ length: 200 }, (_, i) => `u${i}`);
    await node.must('/channel/subscriber_add', { ...x, subscribers });
    await node.must('/channel/profile', { ...x, name: 'Paris' });
  }
  assert.deepEqual(await linesIn(g), ['ann created ann ben', '- members_removed ben',
    '- members_added cem', '- members_removed cem', '- profile_changed']);
  assert.deepEqual(await linesIn(plain), []);
});

it('rejects a line that a user forges', async () => {
  const g = await create(ann, 'ben');
  const client = await node.login('ben');
  const forged = JSON.stringify({ type: 1100, action: 'members_removed', uids: ['ann'] });
  assert.equal((await client.send(forged, g.channel_id, 2)).reason, 11);
  client.close();
  assert.deepEqual(await linesIn(g), ['ann created ann ben']);
});

it('charges lines to a user who keeps adding members', async (t) => {
  const slow = await NodeProcess.startFor(t, ...options, linesOn,
    '--client-api.calls-per-second=1', '--client-api.call-burst=20');
  const [rude] = await usersOf(slow);
  const start = Date.now();
  const g = await create(rude);
  while (await rude.outcome('/channel/subscriber_add', { ...g, subscribers: [randomUUID()] }) === '200');
  const calls = 20 + (Date.now() - start) / 1000;
  const written = (await linesIn(g, slow)).length;
  assert.ok(written >= 3 && written <= calls / 5 + 1, `${written} lines`);
});

it('writes none by default', async (t) => {
  const quiet = await NodeProcess.startFor(t, ...options);
  const [owner] = await usersOf(quiet);
  const g = await create(owner, 'ben');
  await owner.ok('/channel/profile', { ...g, name: 'Rome' });
  assert.deepEqual(await linesIn(g, quiet), []);
});
