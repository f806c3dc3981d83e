// Tests what `moderation.on` and a user's own setting keep from strangers, and who is free
// from the limits for users.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, describe, it } from 'node:test';

import { unusedBucket } from '../support/bucket.mjs';
import { ClientApi, clientApiOn } from '../support/client_api.mjs';
import { Cluster } from '../support/cluster.mjs';
import { exportedRecords } from '../support/export.mjs';
import { nowInSeconds, outcomeOf, secretFile, signJwt } from '../support/jwt.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';
import { peer } from '../support/pushes.mjs';

const text = '{"type":1,"content":"hi"}';
const range = (count) => [...Array(count).keys()];
const strict = [clientApiOn, '--cluster.groups=2', '--moderation.on',
  '--client-api.groups-on', ...unusedBucket];
const create = (by, request_id, ...subscribers) =>
  by.outcome('/channel/create', { request_id, subscribers });

describe('a cluster with moderation.on', () => {
  let cluster, manager;
  const as = (uid, n = 0) => new ClientApi(cluster.nodes[n % 3], uid);
  const write = async (from, to) =>
    assert.equal((await (await manager.login(from)).send(text, to, 1)).reason, 1);

  const exported = async (uid) =>
    (await exportedRecords(manager, uid)).filter((x) => x.type.startsWith('invitation'));

  before(async () => {
    cluster = await Cluster.start(...strict, '--client-api.calls-per-second=0');
    [manager] = cluster.nodes;
    await manager.addUsers('mal', 'ann', 'ben', 'cem', 'dan', 'eve', 'fay');
  });
  after(() => cluster.discard());

  it('lets a stranger add a user to 10 groups a day, on all nodes together', async () => {
    await write('mal', 'ann'); // His own message does not make him a contact.
    const spare = await as('mal').ok('/channel/create', { request_id: 'spare', subscribers: [] });
    const add = (...subscribers) => as('mal').outcome('/channel/subscriber_add', { ...spare, subscribers });
    for (const n of range(10)) {
      const body = { request_id: `r${n}`, subscribers: ['ann'] };
      const group = await as('mal', n).ok('/channel/create', body);
      await as('mal', n + 1).ok('/channel/create', body);
      await as('mal', n + 2).ok('/channel/subscriber_add', { ...group, subscribers: ['ann'] });
      await as('mal', n).ok('/channel/delete', group);
    }
    assert.deepEqual([await create(as('mal', 1), 'more', 'ann'), await add('ben', 'ann')],
      Array(2).fill('409 limit_reached'));
    assert.equal(await cluster.nodes[1].metric('jindou_invitations_rejected_total'), 1);
    assert.deepEqual([await add('ben'), await create(as('ben'), 'r', 'ann')], ['200', '200']);
    await write('ann', 'mal');
    assert.equal(await add('ann'), '200');

    assert.equal((await exported('mal')).length, 11);
    await manager.erase('ann');
    assert.deepEqual((await exported('mal')).map((x) => x.peer), ['ben']);
  });

  it('lets a user be added only by those to whom she has written', async () => {
    const old = await as('dan').ok('/channel/create', { request_id: 'old', subscribers: ['cem'] });
    await as('cem').ok('/user/privacy', { hide_read_marks: 1 });
    assert.deepEqual(await as('cem', 1).ok('/user/privacy', { only_contacts_add: 1 }),
      { hide_read_marks: 1, only_contacts_add: 1 });
    await write('dan', 'cem');
    const add = () => as('dan', 2).outcome('/channel/subscriber_add', { ...old, subscribers: ['cem'] });
    assert.equal(await add(), '200', 'a retry for a member');
    await as('cem').ok('/channel/subscriber_remove', { ...old, subscribers: ['cem'] });
    assert.deepEqual([await add(), await create(as('dan', 2), 'new', 'ben', 'cem')],
      Array(2).fill('403 not_allowed'));
    await manager.must('/channel/create', { login_uid: 'dan', request_id: 'm', subscribers: ['cem'] });
    await write('cem', 'dan');
    assert.deepEqual([await add(), await create(as('ben'), 'new', 'cem')], ['200', '403 not_allowed']);

    assert.deepEqual(await exported('cem'), [{ type: 'invitation_rule', uid: 'cem', only_contacts_add: 1 }]);
    await manager.erase('cem');
    assert.deepEqual(await exported('cem'), []);
  });

  it('takes only uploaded pictures from users', async () => {
    const [eve, address] = [as('eve'), 'https://pictures.example/a.png'];
    assert.equal((await eve.ok('/features')).uploaded_logos_only, 1);
    assert.equal(await eve.outcome('/channel/create', { request_id: 'r', logo: address }), '403 not_allowed');
    const group = await eve.ok('/channel/create', { request_id: 'r', logo: '' });
    for (const channel of [peer('eve'), group]) {
      const set = (logo) => eve.outcome('/channel/profile', { ...channel, logo });
      assert.equal(await set(address), '403 not_allowed');
      const ofChat = await eve.ok('/file/upload', { ...peer('fay'), size: 9, content_type: 'image/png' });
      assert.equal(await set(ofChat.key), '404 file_not_found');
      const { key } = await eve.ok('/file/upload', { ...channel, size: 9, content_type: 'image/png' });
      assert.equal(await set(key), '200');
      await manager.must('/channel/profile', { ...channel, logo: address });
      assert.deepEqual([await set(address), await set(`${address}?2`), await set('')],
        ['200', '403 not_allowed', '200']);
    }
  });

  it('keeps the name and the picture of a muted user', async () => {
    const fay = as('fay', 1);
    const change = (channel, fields) => fay.outcome('/channel/profile', { ...channel, ...fields });
    const group = await fay.ok('/channel/create', { request_id: 'r' });
    const { key } = await fay.ok('/file/upload', { ...peer('fay'), size: 9, content_type: 'image/png' });
    await change(peer('fay'), { name: 'Fay' });
    await manager.must('/channel/info', { ...peer('fay'), send_ban: 1 });
    assert.deepEqual([await change(peer('fay'), { name: 'Insult' }), await change(peer('fay'), { logo: key }),
      await change(group, { name: 'Insult' }),
      await fay.outcome('/channel/create', { request_id: 's', name: 'Insult' })], Array(4).fill('403 not_allowed'));
    assert.equal(await change(peer('fay'), { name: 'Fay', hide_presence: 1 }), '200');
    await manager.must('/channel/info', { ...peer('fay'), send_ban: 0 });
    assert.equal(await change(peer('fay'), { name: 'Faye', logo: key }), '200');
  });
});

it('has none of these rules without moderation.on', async (t) => {
  const node = await NodeProcess.startFor(t, clientApiOn, '--client-api.groups-on');
  await node.addUsers('mal');
  const mal = new ClientApi(node, 'mal');
  for (const n of range(11))
    assert.equal(await create(mal, `r${n}`, 'ann'), '200');
  await node.must('/channel/info', { ...peer('mal'), send_ban: 1 });
  await mal.ok('/channel/profile', { ...peer('mal'), name: 'New', logo: 'https://pictures.example/a.png' });
});

it('frees the users of rates.exempt-uids from limits, and from no other rule', async (t) => {
  const node = new NodeProcess([...strict, '--rates.user-per-second=1', '--rates.user-burst=2',
    '--rates.new-contacts-per-day=1', '--moderation.user-connections-max=1', '--files.daily-uploads-max=1',
    '--client-api.calls-per-second=1', '--client-api.call-burst=5', '--client-api.groups-per-user-max=1']);
  t.after(() => node.discard());
  const file = join(node.dataFolder, 'node.conf');
  writeFileSync(file, '[rates]\nexempt-uids = "other, bot"\n');
  node.options.push(`--config-file=${file}`);
  await node.run();
  await node.addUsers('bot', 'ann');
  const bot = new ClientApi(node, 'bot');
  const devices = [];
  for (const n of range(70))
    devices.push(await node.login('bot', { deviceId: `d${n}` }));
  const send = async (to) => (await devices[0].send(text, to, 1)).reason;
  for (const n of range(12)) {
    assert.equal(await send(`new${n}`), 1);
    assert.equal(await create(bot, `r${n}`, 'ann'), '200');
    await bot.ok('/file/upload', { ...peer('ann'), size: 9, content_type: 'image/png' });
  }

  await node.must('/user/block', { uid: 'ann', target_uid: 'bot', blocked: 1 });
  await node.must('/user/privacy', { uid: 'ben', only_contacts_add: 1 });
  await node.must('/channel', { channel_id: 'staff', channel_type: 2, subscribers: ['ann'] });
  assert.deepEqual([await send('ann'), await create(bot, 's', 'ben'),
    await bot.outcome('/channel/messagesync', { channel_id: 'staff', channel_type: 2 })],
  [4, '403 not_allowed', '403 channel_not_accessible']);
  await node.must('/channel/info', { ...peer('bot'), send_ban: 1 });
  assert.equal(await send('new0'), 25);

  writeFileSync(file, '[rates]\nexempt-uids = "other"\n');
  node.child.kill('SIGHUP');
  await eventually(async () => await bot.outcome('/features') === '429 resource_exhausted', 'the limit of calls');
});

it('locks out an address for forged tokens, and not for expired ones', async (t) => {
  const node = new NodeProcess([clientApiOn, '--jwt.failures-per-minute=3']);
  t.after(() => node.discard());
  const { secret, option } = secretFile(node.dataFolder);
  node.options.push(option);
  await node.run();
  const call = (token) => new ClientApi(node, '', { authorization: `Bearer ${token}` }).outcome('/features');
  const lastNight = { iat: nowInSeconds() - 9_000, exp: nowInSeconds() - 8_000 };
  for (const n of range(10)) {
    assert.equal(await call(signJwt(secret, { sub: `a${n}`, ...lastNight })), '401 unauthorized');
    assert.equal(await outcomeOf(node, `b${n}`, signJwt(secret, { sub: `b${n}`, ...lastNight })), 2);
  }
  assert.equal(await call(signJwt(secret, { sub: 'ann' })), '200');
  await eventually(async () => await call(signJwt('guess', { sub: 'ann', ...lastNight }))
    === '429 resource_exhausted', 'the lockout');
});
