// Tests the tokens of single devices, the logout of a device or a session, and the webhook about sessions.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { fileURLToPath } from 'node:url';

import { BackEnd, nodeFor } from '../support/back_end.mjs';
import { Client } from '../support/client5.mjs';
import { ClientApi, clientApiOn } from '../support/client_api.mjs';
import { Cluster } from '../support/cluster.mjs';
import { loadStore, writerOptionsOff } from '../support/golden_stores.mjs';
import { nowInSeconds, secretFile, signJwt } from '../support/jwt.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';
import { settle } from '../support/settle.mjs';
import { ask } from '../support/shell.mjs';

const [success, authFail, banned] = [1, 2, 19];
const clients = [];
let node, closeBackEnd;

before(async () => {
  const back = await BackEnd.start({ after: (close) => { closeBackEnd = close; } });
  node = await NodeProcess.start('--cluster.groups=2', clientApiOn, '--auth.visitors-on=true',
    ...back.options, '--webhook.focus-events=msg.push');
});

after(async () => {
  clients.forEach((x) => x.close());
  await node?.discard();
  closeBackEnd?.();
});

const give = (uid, token, device_id, more = {}, at = node) =>
  at.must('/user/token', { uid, token, device_id, device_flag: 1, ...more });
const quit = (uid, more, at = node) => at.must('/user/device_quit', { uid, device_flag: 1, ...more });

async function logIn(uid, token, deviceId, at = node, deviceFlag = 1) {
  const client = new Client(uid, token, { deviceId, deviceFlag });
  clients.push(client);
  await client.login(at.tcp);
  return client;
}

const reasonOf = async (...login) => (await logIn(...login)).connack.reason;
const lastWords = (client) => eventually(() => client.disconnect, 'DISCONNECT');
const apiOf = (uid, token) =>
  new ClientApi(node, uid, { authorization: `Bearer ${token}`, 'x-uid': uid, 'x-device-flag': '1' });
const statusOf = async (uid, token) => (await apiOf(uid, token).call('/push/info', {})).status;

async function exported(uid, type) {
  const { body } = await node.post('/user/export', { uid });
  return String(body).trim().split('\n').map((x) => JSON.parse(x)).filter((x) => x.type === type);
}

test('a device with its own token can use no other one', async () => {
  await give('ann', 'shared');
  await give('ann', 'own-secret', 'a');
  assert.equal(await reasonOf('ann', 'own-secret', 'a'), success);
  assert.equal(await reasonOf('ann', 'shared', 'b'), success);
  for (const login of [['shared', 'a'], ['own-secret', 'b'], ['own-secret', ''], ['own-secret', 'a', node, 0]])
    assert.equal(await reasonOf('ann', ...login), authFail, `${login[0]} for ${login[1]}`);
  assert.equal(await statusOf('ann', 'own-secret'), 200);
  const [{ updated_at, ...row }] = await exported('ann', 'device_token');
  assert.ok(updated_at);
  assert.deepEqual(row, { type: 'device_token', uid: 'ann', device_flag: 1, device_id: 'a', device_level: 0 });
});

test('the logout of a device without its flag closes a browser too', async () => {
  await give('flagless', 'shared');
  const [lost, kept] = [await logIn('flagless', 'shared', 'lost'), await logIn('flagless', 'shared', 'kept')];
  await node.must('/user/device_quit', { uid: 'flagless', device_id: 'lost' });
  await lastWords(lost);
  assert.equal(await reasonOf('flagless', 'shared', 'lost'), authFail);
  assert.equal(kept.disconnect, undefined);
});

test('the logout of a device leaves the others, and their pushes', async () => {
  await give('ben', 'shared');
  for (const id of ['lost', 'kept']) {
    await give('ben', id, id);
    await apiOf('ben', id).ok('/push/register', { provider: 'webhook', token: id, fallback: id });
  }
  const register = (token, more) =>
    node.must('/push/register', { uid: 'ben', provider: 'webhook', token, fallback: token, device_flag: 1, ...more });
  await register('unnamed');
  await register('named', { device_id: 'third' });
  assert.equal((await apiOf('ben', 'lost').call('/push/register',
    { provider: 'webhook', token: 'x', device_id: 'kept' })).status, 400);
  const [lost, kept] = [await logIn('ben', 'lost', 'lost'), await logIn('ben', 'kept', 'kept')];
  await quit('ben', { device_id: 'lost', reason: 'jwt_revoked', reason_code: 131 });
  assert.deepEqual(await lastWords(lost), { reason: 131, text: 'jwt_revoked' });
  await settle(node);
  assert.ok(!kept.closed && !kept.disconnect);
  for (const token of ['lost', 'shared'])
    assert.equal(await reasonOf('ben', token, 'lost'), authFail);
  assert.deepEqual([await statusOf('ben', 'lost'), await statusOf('ben', 'kept')], [401, 200]);
  assert.deepEqual((await exported('ben', 'push_registration')).map((x) => x.fallback).sort(), ['kept', 'named']);
  assert.deepEqual((await exported('ben', 'push_device')).map((x) => x.device_id).sort(), ['kept', 'third']);
  assert.deepEqual((await ask(node, 'user ben tokens')).rows.map((x) => `${x.device_id} ${x.token}`), ['kept yes', 'lost revoked']);
  await give('ben', 'again', 'lost');
  assert.equal(await reasonOf('ben', 'again', 'lost'), success);
});

test('each other ending also ends the token of a device', async () => {
  const endings = [
    [(uid) => quit(uid), authFail],
    [(uid) => quit(uid, { device_flag: -1 }), authFail],
    [(uid) => node.erase(uid), authFail],
    [(uid) => node.must('/channel/flags', { channel_id: uid, channel_type: 1, ban: 1 }), banned],
  ];
  for (const [i, [end, reason]] of endings.entries()) {
    const uid = `ended${i}`;
    await give(uid, 'own', 'a');
    const client = await logIn(uid, 'own', 'a');
    await end(uid);
    await lastWords(client);
    assert.equal(await reasonOf(uid, 'own', 'a'), reason, uid);
    assert.notEqual(await statusOf(uid, 'own'), 200, uid);
  }
});

test('the token of a master device closes the other devices', async () => {
  await give('cem', 'a', 'a');
  await give('cem', 'b', 'b');
  const [a, b] = [await logIn('cem', 'a', 'a'), await logIn('cem', 'b', 'b')];
  await give('cem', 'renewed', 'b', { device_level: 1 });
  assert.equal((await lastWords(a)).reason, 12);
  await settle(node);
  assert.ok(!b.closed && !b.disconnect);
});

test('a visitor escapes neither a token nor a logout with another flag', async () => {
  const uid = 'v___vstr';
  await give(uid, 'own', 'a');
  assert.equal(await reasonOf(uid, '', 'b'), authFail);
  assert.equal(await reasonOf(uid, 'own', 'b'), authFail);
  const client = await logIn(uid, 'own', 'a', node, 9);
  assert.equal(client.connack.reason, success);
  await quit(uid, { device_id: 'a' });
  await lastWords(client);
  assert.equal(await reasonOf(uid, '', 'a', node, 9), authFail);
});

test('an invalid field logs nobody out', async () => {
  await give('dan', 't');
  for (const x of [{ device_id: ' ' }, { device_id: 'x'.repeat(129) }, { device_id: 'a\0' }, { session_id: 'x' },
    { session_id: -1 }, { reason: 'x'.repeat(513) }, { reason_code: 256 }])
    assert.equal((await node.post('/user/device_quit', { uid: 'dan', device_flag: 1, ...x })).status, 400);
  assert.equal((await node.post('/user/token', { uid: 'dan', token: 'u', device_flag: 1, device_id: ' ' })).status, 400);
  assert.equal(await reasonOf('dan', 't', 'a'), success);
});

test('a logged-out device cannot return with its JWT, and the others can with a new one', async (t) => {
  const { secret, option } = secretFile(node.dataFolder);
  const other = await nodeFor(t, [option]);
  const old = signJwt(secret, { sub: 'fay', iat: nowInSeconds() - 5 });
  const [lost, kept] = [await logIn('fay', old, 'lost', other), await logIn('fay', old, 'kept', other)];
  await quit('fay', { device_id: 'lost', device_flag: -1, reason: 'bye' }, other);
  assert.deepEqual(await lastWords(lost), { reason: 12, text: 'bye' });
  await eventually(() => kept.closed, 'the end of the other session');
  assert.equal(kept.disconnect, undefined);
  assert.equal(await reasonOf('fay', old, 'another', other), authFail);
  assert.equal(await reasonOf('fay', signJwt(secret, { sub: 'fay' }), 'kept', other), success);
});

test('before the upgrade, a device id changes nothing, and a logout with a reason works', async (t) => {
  const cluster = await Cluster.plan(['--cluster.groups=2', ...writerOptionsOff]);
  t.after(() => cluster.discard());
  for (const x of cluster.nodes)
    loadStore(fileURLToPath(new URL(`../../golden/data-v16/member-${x.id}`, import.meta.url)), x);
  await cluster.run();
  const at = cluster.node(1);
  await give('gus', 'shared', undefined, {}, at);
  const client = await logIn('gus', 'shared', 'a', at);
  for (const path of ['/user/token', '/user/device_quit'])
    assert.equal((await at.post(path, { uid: 'gus', token: 'own', device_flag: 1, device_id: 'a' })).body.code, 'needs_upgrade');
  assert.equal(await reasonOf('gus', 'shared', 'b', at), success);
  assert.equal(client.disconnect, undefined);
  await quit('gus', { reason: 'bye' }, at);
  await lastWords(client);
  assert.equal(await reasonOf('gus', 'shared', 'a', at), authFail);
});

test('only the rules of v3 have the calls for its cache', async (t) => {
  const v3 = await nodeFor(t, ['--node.v3-rules']);
  for (const path of ['/user/systemuids_add_to_cache', '/user/systemuids_remove_from_cache']) {
    assert.deepEqual(await v3.post(path, { uids: ['x'] }), { status: 200, body: { status: 200 } });
    assert.equal((await node.post(path, { uids: ['x'] })).status, 404);
  }
});

test('any node of a cluster lists and closes the sessions of the others', async (t) => {
  const back = await BackEnd.start(t);
  const cluster = await Cluster.start('--cluster.groups=2', ...back.options,
    '--webhook.focus-events=user.session.status,user.onlinestatus');
  t.after(() => cluster.discard());
  const [one, two, three] = cluster.nodes;
  for (const id of ['a', 'b'])
    await give('eve', id, id, {}, three);
  // Each is the first connection of its node.
  const [a, b] = [await logIn('eve', 'a', 'a', one), await logIn('eve', 'b', 'b', two)];
  const rows = await eventually(async () => {
    const all = await three.must('/user/onlinestatus', ['eve']);
    return all.length === 2 && Object.fromEntries(all.map((x) => [x.device_id, x.session_id]));
  }, 'both sessions');
  assert.notEqual(rows.a, rows.b);
  await quit('eve', { session_id: rows.a, device_flag: 0 }, three);
  await three.must('/user/device_quit', { uid: 'eve', session_id: String(rows.b), reason: 'session', reason_code: 130 });
  assert.deepEqual(await lastWords(b), { reason: 130, text: 'session' });
  assert.equal(await reasonOf('eve', 'b', 'b', two), success);
  await quit('eve', { device_id: 'a', reason: 'device' }, three);
  assert.deepEqual(await lastWords(a), { reason: 12, text: 'device' });
  assert.equal(await reasonOf('eve', 'a', 'a', two), authFail);
  await eventually(() => back.taken('user.session.status').length === 5, 'three logins and two ends');
  await two.kill();
  const ends = () => new Set(back.taken('user.session.status').filter((x) => !x.online)
    .map((x) => `${x.device_id} ${x.node_id} ${x.close_reason} ${x.reason_code} ${x.reason} ${x.session_id === rows[x.device_id]}`));
  await eventually(() => ends().has('b 2 server_stop undefined undefined false'), 'the session of the lost node');
  assert.ok(ends().has('a 1 kicked 12 device true') && ends().has('b 2 kicked 130 session true'), [...ends()].join());
  assert.ok(back.taken('user.onlinestatus').includes(`eve-1-1-${rows.a}-1-1`));
});
