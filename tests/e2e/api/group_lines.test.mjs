// Tests the lines that the system account writes into user groups.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { after, before, it } from 'node:test';

import { ClientApi, clientApiOn } from '../support/client_api.mjs';
import { NodeProcess } from '../support/node_process.mjs';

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
  const { messages } = await at.must('/channel/messagesync', { ...g, login_uid: 'ann', limit: 100 });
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
  const chats = await ben.ok('/conversation/sync', { msg_count: 1 });
  assert.equal(chats.find((x) => x.channel_id === g.channel_id).unread, 6);
  assert.equal(await cem.outcome('/channel/messagesync', g), '403 channel_not_accessible');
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

it('charges lines to a user who keeps joining and leaving', async (t) => {
  const slow = await NodeProcess.startFor(t, ...options, linesOn,
    '--client-api.calls-per-second=1', '--client-api.call-burst=20');
  const [owner, rude] = await usersOf(slow);
  const g = await create(owner);
  await owner.ok('/channel/settings', { ...g, open: 1 });
  const start = Date.now();
  while (await rude.outcome('/channel/join', g) === '200'
    && await rude.outcome('/channel/subscriber_remove', { ...g, subscribers: ['ben'] }) === '200');
  const calls = 20 + (Date.now() - start) / 1000;
  const written = (await linesIn(g, slow)).length - 1;
  assert.ok(written >= 4 && written <= calls / 5 + 1, `${written} lines`);
});

it('writes none by default', async (t) => {
  const quiet = await NodeProcess.startFor(t, ...options);
  const [owner] = await usersOf(quiet);
  const g = await create(owner, 'ben');
  await owner.ok('/channel/profile', { ...g, name: 'Rome' });
  assert.deepEqual(await linesIn(g, quiet), []);
});
