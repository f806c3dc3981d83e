// Tests uploaded profile pictures, and bans that outlast an erasure. The tests share one node.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, test } from 'node:test';

import { Bucket } from '../support/bucket.mjs';
import { ClientApi, clientApiOn } from '../support/client_api.mjs';
import { nowInSeconds, outcomeOf, secretFile, signJwt, tryLogin } from '../support/jwt.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';
import { settle } from '../support/settle.mjs';
import { ask } from '../support/shell.mjs';

const folder = mkdtempSync(join(tmpdir(), 'jindou-account-'));
const { secret, option } = secretFile(folder);
const user = (uid) => ({ channel_id: uid, channel_type: 1 });
const picture = { size: 4, content_type: 'image/png' };
let bucket;
let node;
let team;

/** The token is newer than any erasure so far. */
const tokenOf = (uid) => signJwt(secret, { sub: uid, iat: nowInSeconds() + 2 });
const as = (uid) => new ClientApi(node, uid, { authorization: `Bearer ${tokenOf(uid)}` });
const profile = async (uid, channel) =>
  (await as(uid).ok('/channel/get', { channels: [channel] })).channels[0];
const download = async (url) => (await fetch(url)).text();

async function upload(uid, channel, body) {
  const { key, url, method, headers } = await as(uid).ok('/file/upload', { ...channel, ...picture });
  assert.ok((await fetch(url, { method, headers, body })).ok);
  return key;
}

before(async () => {
  bucket = await Bucket.start();
  node = await NodeProcess.start(option, clientApiOn, ...bucket.options,
    '--auth.whitelist-off-of-person=false', '--client-api.groups-on=true', '--cluster.groups=4');
  for (const [uid, peer] of [['ann', 'ben'], ['ben', 'ann']])
    await node.must('/channel/whitelist_add', { ...user(uid), uids: [peer] });
  const { channel_id } = await as('ann').ok('/channel/create',
    { request_id: 'r', subscribers: ['ben'] });
  team = { channel_id, channel_type: 2 };
});

after(async () => {
  await node?.discard();
  await bucket?.stop();
  rmSync(folder, { recursive: true });
});

test('a user uploads the own picture, although the allow list lacks the user', async () => {
  const logo = await upload('ann', user('ann'), 'face');
  await as('ann').ok('/channel/profile', { ...user('ann'), logo });
  const seen = await profile('ben', user('ann'));
  assert.deepEqual([seen.logo, await download(seen.logo_url)], [logo, 'face']);
  assert.equal(new URL(seen.logo_url).searchParams.get('X-Amz-Expires'), '7200');
  const { members } = await as('ben').ok('/channel/members', team);
  assert.deepEqual(members.map((x) => 'logo_url' in x), [true, false]);
  assert.equal(await download(members[0].logo_url), 'face');
});

test('only the members of a group get its picture', async () => {
  await as('ann').ok('/channel/profile', { ...team, logo: await upload('ann', team, 'flag') });
  assert.equal(await download((await profile('ben', team)).logo_url), 'flag');
  assert.equal(await profile('cem', team), undefined);
});

test('a key of another channel gets no address', async () => {
  const ofAnn = await upload('ann', user('ann'), 'note');
  const own = await upload('ben', user('ben'), 'mine');
  for (const logo of [ofAnn, await upload('ben', user('ann'), 'chat'),
    await upload('ben', team, 'team'), `${own}/../${ofAnn}`, 'https://example.com/a.png']) {
    await as('ben').ok('/channel/profile', { ...user('ben'), logo });
    assert.equal((await profile('ben', user('ben'))).logo_url, undefined, logo);
    assert.equal((await as('ben').ok('/channel/members', team)).members[1].logo_url, undefined);
  }
  await as('ann').ok('/channel/profile', { ...team, logo: ofAnn });
  assert.equal((await profile('ben', team)).logo_url, undefined);
});

test('a user with a send ban uploads no picture', async () => {
  await node.must('/channel/info', { ...user('dan'), send_ban: 1 });
  assert.equal(await as('dan').outcome('/file/upload', { ...user('dan'), ...picture }),
    '403 not_allowed');
});

test('an erasure keeps only a ban, and only until unban', async () => {
  const erasures = { kept: undefined, pardoned: 1, cleared: 0, innocent: undefined };
  for (const uid of ['kept', 'pardoned', 'cleared'])
    await node.must('/channel/info', { ...user(uid), ban: 1 });
  await Promise.all(Object.entries(erasures).map(async ([uid, keep_ban]) => {
    assert.ok((await node.post('/user/erase', { uid, keep_ban })).status < 300);
    await eventually(async () =>
      (await node.must('/user/erase_status', { uid })).state !== 'hiding', 'the erasure');
  }));
  const access = async (uid) => [await outcomeOf(node, uid, tokenOf(uid)),
    await as(uid).outcome('/features'),
    (await node.must('/user/token', { uid, token: 't', device_flag: 0 })).status];
  assert.deepEqual(await access('cleared'), [1, '200', 200]);
  assert.deepEqual(await access('innocent'), [1, '200', 200]);
  assert.equal(await node.metric('jindou_bans_kept_total'), 2);
  const ban = async (change) => (await node.must('/channel/flags', { ...user('pardoned'), ...change })).data.ban;
  assert.deepEqual([await ban({ send_ban: 0 }), await access('pardoned')], [1, [19, '403 user_banned', 19]]);
  assert.deepEqual([await ban({ ban: 0 }), await access('pardoned')], [0, [1, '200', 200]]);

  // A back end that creates the user again does not lift it, and neither does a restart.
  await node.must('/channel/info', { ...user('kept'), ban: 0 });
  await node.stop();
  await node.run();
  assert.deepEqual(await access('kept'), [19, '403 user_banned', 19]);
  assert.equal((await ask(node, 'user kept')).ban, 'yes');

  assert.equal((await ask(node, 'unban kept')).changed, 'yes');
  assert.deepEqual(await access('kept'), [1, '200', 200]);
  assert.equal((await ask(node, 'unban kept')).changed, 'no');
});

test('an erasure without keep_ban also ends what an earlier erasure has kept', async () => {
  await node.must('/channel/flags', { ...user('twice'), ban: 1, send_ban: 1 });
  for (const [keep_ban, shown] of [[1, 'yes'], [0, 'no']]) {
    await node.erase('twice', { keep_ban });
    await node.addUsers('twice');
    const { ban, send_ban } = await ask(node, 'user twice');
    assert.deepEqual([ban, send_ban], [shown, shown]);
  }
});

test('an erasure keeps a mute like a ban', async () => {
  const erasures = { muted: {}, forgiven: {}, both: { ban: 1 }, unmuted: { keep_ban: 0 } };
  await Promise.all(Object.entries(erasures).map(async ([uid, { ban, keep_ban }]) => {
    await node.must('/channel/flags', { ...user(uid), send_ban: 1, ban });
    assert.ok((await node.post('/user/erase', { uid, keep_ban })).status < 300);
    await eventually(async () =>
      (await node.must('/user/erase_status', { uid })).state !== 'hiding', 'the erasure');
  }));
  const uploads = () => Promise.all(Object.keys(erasures)
    .map((uid) => as(uid).outcome('/file/upload', { ...user(uid), ...picture })));
  const flags = (await node.must('/channel/flags', { ...user('both'), ban: 0 })).data;
  assert.deepEqual([flags.ban, flags.send_ban, (await ask(node, 'user muted')).send_ban], [0, 1, 'yes']);
  assert.deepEqual(await uploads(), ['403 not_allowed', '403 not_allowed', '403 not_allowed', '200']);
  await node.addUsers('muted');
  const client = await node.login('muted');
  await node.must('/channel/whitelist_add', { ...user('ann'), uids: ['muted'] });
  const send = async () => (await client.send('{"type":1,"content":"hi"}', 'ann')).reason;
  assert.equal(await send(), 25);
  assert.equal((await ask(node, 'unmute muted')).changed, 'yes');
  assert.equal(await send(), 1);
  await node.must('/channel/flags', { ...user('forgiven'), send_ban: 0 });
  assert.deepEqual(await uploads(), ['200', '200', '403 not_allowed', '200']);
});

test('a user revokes the JWT of the call and older ones with their connections, and nothing else', async () => {
  const aged = (sub, age) => signJwt(secret, { sub, iat: nowInSeconds() - age });
  const tokens = [['una', aged('una', 30)], ['una', aged('una', 20)], ['una', aged('una', 10)], ['vic', aged('vic', 30)]];
  const logins = () => Promise.all(tokens.map(([uid, token]) =>
    new ClientApi(node, uid, { authorization: `Bearer ${token}` }).call('/features').then((x) => x.status)));
  const una = new ClientApi(node, 'una', { authorization: `Bearer ${tokens[1][1]}` });
  assert.equal((await una.call('/user/revoke_jwts', { uid: 'vic' })).status, 400);
  await node.addUsers('una');
  const devices = [await tryLogin(node, ...tokens[0]), await node.login('una'), await tryLogin(node, ...tokens[3])];
  await una.ok('/user/revoke_jwts');
  await eventually(() => devices[0].closed, 'the end of the connection');
  assert.equal(devices[0].disconnect, undefined);
  await settle(node);
  assert.deepEqual(devices.map((x) => x.closed), [true, false, false]);
  assert.deepEqual(await logins(), [401, 401, 200, 200]);
  assert.equal(await outcomeOf(node, ...tokens[1]), 2);
  await node.must('/user/revoke_jwts', { uid: 'vic' });
  assert.deepEqual(await logins(), [401, 401, 200, 401]);
  await node.addUsers('wes');
  assert.equal((await new ClientApi(node, 'wes').call('/user/revoke_jwts')).status, 400);
});
