// Checks that each use of time follows its source in docs/operate/troubleshooting.md.
import assert from 'node:assert/strict';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';

import { BackEnd } from '../e2e/support/back_end.mjs';
import { unusedBucket } from '../e2e/support/bucket.mjs';
import { ClientApi, clientApiOn } from '../e2e/support/client_api.mjs';
import { Cluster } from '../e2e/support/cluster.mjs';
import { nowInSeconds, outcomeOf, secretFile, signJwt } from '../e2e/support/jwt.mjs';
import { eventually, NodeProcess } from '../e2e/support/node_process.mjs';
import { registrationsOf } from '../e2e/support/push_registrations.mjs';
import { ask } from '../e2e/support/shell.mjs';
import { Machine } from './machine.mjs';

const folder = mkdtempSync(join(tmpdir(), 'jindou-clocks-'));
after(() => rmSync(folder, { recursive: true }));

const day = 86_400;
const { secret, option } = secretFile(folder);
const options = [option, '--cluster.groups=2', '--jwt.failures-per-minute=100000'];
const until = (probe) => eventually(probe, String(probe), 60_000);

/** Returns a token that was issued `seconds` from now. */
const tokenAt = (sub, seconds) =>
  signJwt(secret, { sub, iat: nowInSeconds() + seconds, exp: nowInSeconds() + seconds + 3_600 });

/** A download is signed for the last full hour. */
function assertRecent(seconds, what) {
  assert.ok(Math.abs(seconds - nowInSeconds()) < 7_200, `${what} has the time ${seconds}`);
}

/** Starts members whose clocks are off by these numbers of seconds. */
async function clusterWith(t, offsets, ...more) {
  const cluster = await Cluster.plan([...options, ...more], offsets.length);
  cluster.machines = cluster.nodes.map((x) => new Machine(x));
  t.after(async () => {
    await cluster.discard();
    cluster.machines.forEach((x) => x.discard());
  });
  offsets.forEach((clockSeconds, i) => cluster.machines[i].set({ clockSeconds }));
  return cluster.run();
}

const offsetOf = (node, id) => node.metric(`jindou_clock_offset_seconds{member="${id}"}`);

test('a sole member checks JWTs by its wall clock after a long stop', async (t) => {
  const cluster = await clusterWith(t, [-10 * day]);
  const [node, old] = [cluster.node(1), tokenAt('ann', -10 * day)];
  assert.equal(await outcomeOf(node, 'ann', old), 1);
  await until(() => existsSync(join(node.dataFolder, 'trusted-time')));
  await node.stop();
  cluster.machines[0].set({});
  await cluster.run();
  assert.equal(await outcomeOf(node, 'ann', tokenAt('ann', 0)), 1);
  assert.equal(await outcomeOf(node, 'ann', old), 2);
});

test('the leader deletes a push registration after 270 days', async (t) => {
  const cluster = await clusterWith(t, [-271 * day], ...(await BackEnd.start(t)).options,
    '--webhook.focus-events=msg.push', '--retention.interval=1s');
  const node = cluster.node(1);
  const register = (token) =>
    node.must('/push/register', { uid: 'ann', provider: 'webhook', token, fallback: token });
  await register('old');
  cluster.machines[0].set({ clockSeconds: -269 * day });
  await node.stop();
  await cluster.run();
  await register('newer');
  await node.stop();
  cluster.machines[0].set({});
  rmSync(join(node.dataFolder, 'trusted-time'), { force: true });
  await cluster.run();
  await eventually(() => node.metric('jindou_push_registrations_expired_total'), 'the deletion', 120_000);
  assert.deepEqual((await registrationsOf(node, 'ann')).map((x) => x.fallback), ['newer']);
});

test('a member that is two days ahead uses the time of the others', async (t) => {
  const cluster = await clusterWith(t, [0, 0, 2 * day], clientApiOn, ...unusedBucket,
    '--search.on=true', '--retention.expire-on=true', '--client-api.offline-delay=0s');
  const node = cluster.node(3);
  await until(async () => await offsetOf(node, 3) > day);
  const ann = new ClientApi(node, 'ann', { authorization: `Bearer ${tokenAt('ann', 0)}` });
  const chat = { channel_id: 'ben', channel_type: 1 };
  const payload = btoa(JSON.stringify({ type: 1, content: 'lunch' }));
  await node.must('/message/send', { ...chat, from_uid: 'ann', payload, expire: day });

  await t.test('for edit age', async () => {
    const [{ message_idstr }] = await node.history('ann', 'ben', 1);
    await ann.ok('/message/update', { ...chat, message_id: message_idstr, payload,
      expected_version: '0', expected_content_epoch: '0', request_id: 'r1' });
  });
  await t.test('for signed addresses', async () => {
    const { url, key } = await ann.ok('/file/upload', { ...chat, size: 1, content_type: '' });
    const { files } = await ann.ok('/file/link', { ...chat, keys: [key] });
    for (const x of [url, files[0].url])
      assertRecent(Date.parse(new URL(x).searchParams.get('X-Amz-Date')
        .replace(/^(....)(..)(..T..)(..)/, '$1-$2-$3:$4:')) / 1_000, x);
  });
  await t.test('for search', () => until(async () => (await node.must(
    '/plugins/wk.plugin.search/usersearch', { uid: 'ann', payload: { content: 'lunch' } }))
    .total === 1));
  await t.test('for last seen and messages that are not stored', async () => {
    const client = await node.login('cem', { token: tokenAt('cem', 0) });
    await node.must('/message/send', { header: { no_persist: 1 }, from_uid: 'ann',
      channel_id: 'cem', channel_type: 1, payload });
    assertRecent((await until(() => client.recvs[0])).timestamp, 'the message');
    client.close();
    for (const x of cluster.nodes)
      assertRecent(await until(async () =>
        (await x.must('/user/presence', { uids: ['cem'] })).users[0].last_offline), 'last seen');
  });
  await t.test('for a logout', async () => {
    const old = tokenAt('dan', -5);
    await node.must('/user/device_quit', { uid: 'dan', device_flag: -1 });
    assert.equal(await outcomeOf(node, 'dan', old), 2);
    assert.equal(await outcomeOf(node, 'dan', tokenAt('dan', 1)), 1);
  });
});

test('two members that disagree use their own clocks for JWTs, and name both', async (t) => {
  const offsets = [0, 2 * day];
  const cluster = await clusterWith(t, offsets);
  for (const [i, node] of cluster.nodes.entries()) {
    await until(async () => await offsetOf(node, 1) < -day && await offsetOf(node, 2) > day);
    assert.equal(await outcomeOf(node, 'ann', tokenAt('ann', offsets[i])), 1);
    assert.equal(await outcomeOf(node, 'ann', tokenAt('ann', offsets[1 - i])), 2);
    await until(() => [1, 2].every((id) =>
      new RegExp(`JindouClockOffset.*node ${id}.*that of node ${3 - id}`).test(node.output)));
  }
});

test('`revocations lift` ends the effect of a logout during a clock jump', async (t) => {
  const node = new NodeProcess(options);
  const machine = new Machine(node);
  t.after(() => node.discard().finally(() => machine.discard()));
  await node.run();
  const [old, fresh] = [tokenAt('ann', -5), () => outcomeOf(node, 'ann', tokenAt('ann', 0))];
  machine.set({ clockSeconds: 400 * day });
  await node.must('/user/device_quit', { uid: 'ann', device_flag: -1 });
  machine.set({});
  await node.must('/user/device_quit', { uid: 'ben', device_flag: -1 });
  assert.equal(await fresh(), 2);
  await until(() => node.output.includes('[jwt-revoked-ahead]'));
  assert.equal((await ask(node, 'revocations status', 'look')).in_future, 1);
  await assert.rejects(ask(node, 'revocations lift', 'look'));
  assert.equal((await ask(node, 'revocations lift')).lifted, 1);
  assert.equal(await fresh(), 1);
  assert.equal(await outcomeOf(node, 'ann', old), 2);
  assert.equal((await ask(node, 'revocations lift')).lifted, 0);
});
