// Searches the files of running nodes for purged, edited and deleted payloads.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, test } from 'node:test';

import { Cluster } from '../support/cluster.mjs';
import { failingWebhook } from '../support/failing_webhook.mjs';
import { NodeProcess, eventually } from '../support/node_process.mjs';
import { damage, erased, exported, verb } from '../support/verbs.mjs';

const quick = ['--cluster.groups=2', '--retention.interval=100ms',
  '--retention.rate=100000', '--storage.cut-age=20ms',
  '--storage.fold-age=100ms', '--auth.token-auth-on=false'];
const group = (id) => ({ channel_id: id, channel_type: 2 });
const sizes = [1, 4, 16, 30, 4, 100, 16, 1_000];

const range = (first, end) =>
  Array.from({ length: end - first }, (_, i) => first + i);
const until = (probe, what) => eventually(probe, what, 60_000);

/** Creates the channels, and returns a client that is a member of them. */
async function login(node) {
  for (const id of ['secret', 'kept', 'busy'])
    await node.must('/channel', { ...group(id), subscribers: ['ann'] });
  return node.login('ann');
}

/**
 * Sends pairs of a channel and a message number, and returns their sequence
 * numbers. A payload repeats its mark, so that a search finds fragments too.
 */
async function send(client, ...all) {
  client.acks = [];
  for (const [id, n] of all)
    client.socket.write(client.sendFrame(
      `<${id} ${n}>`.repeat(sizes[n % sizes.length]), id, 2,
      { clientMsgNo: `no-${n}` }));
  await until(() => client.acks.length === all.length, 'the SENDACKs');
  assert.ok(client.acks.every((x) => x.reason === 1));
  return client.acks.map((x) => x.seq);
}

/** Counts the messages of a channel that occur in the node's files. */
function found(node, id) {
  const bytes = ['store.db-wal', 'store.db']
    .map((x) => readFileSync(join(node.dataFolder, x), 'latin1')).join();
  return new Set(bytes.match(new RegExp(`<${id} \\d+>`, 'g'))).size;
}

/** Sends messages to "secret", mixed with a fifth as many to "kept". */
async function fill(client, first, end) {
  for (let from = first; from < end; from += 20)
    await send(client, ...range(from, from + 20).flatMap((n) =>
      n % 5 === 0 ? [['secret', n], ['kept', n]] : [['secret', n]]));
}

/** Runs `action` while another channel is written and read. */
async function withTraffic(node, client, action) {
  let running = true;
  const traffic = (async () => {
    for (let n = 0; running; n += sizes.length) {
      await send(client, ['busy', n]);
      await node.history('ann', 'busy', 2, 5);
    }
  })();
  await Promise.all([traffic, action().finally(() => { running = false; })]);
}

/** Follows the documented steps of a purge, and then retries a message. */
async function purge(t, nodes, count) {
  const [first] = nodes;
  const expectNone = () => Promise.all(nodes.map(async (node) => {
    await until(async () => (await node.must('/retention/get',
      group('secret'))).removed_to_seq === count, 'the removal');
    await erased(node);
    assert.equal(found(node, 'secret'), 0);
  }));
  const client = await login(first);
  await fill(client, 0, count);
  assert.deepEqual(await send(client, ['secret', 3]), [4]);
  assert.ok(found(first, 'secret') > count / 2);
  await withTraffic(first, client, async () => {
    await first.must('/channel/purge', group('secret'));
    await expectNone();
  });
  assert.deepEqual(await send(client, ['secret', 7]), [8]);
  await expectNone();
  for (const node of nodes)
    assert.equal((await node.history('ann', 'kept', 2)).length, count / 5);
}

/** Edits the first 10 messages of "secret" twice, and deletes the next 10. */
async function revise(node) {
  const all = await node.history('ann', 'secret', 2);
  for (const x of all.slice(0, 10))
    for (const [version, text] of ['<secret 0>'.repeat(999), 'new'].entries())
      await node.must('/message/update', { ...group('secret'),
        message_id: x.message_idstr, expected_version: String(version),
        expected_content_epoch: '0', request_id: `r${version}`,
        payload: btoa(text) });
  await node.must('/message/delete',
    { ...group('secret'), message_seqs: range(11, 21) });
}

async function expectRevised(node) {
  await erased(node);
  assert.equal(found(node, 'secret'), 0);
  assert.deepEqual(
    (await node.history('ann', 'secret', 2)).map((x) => atob(x.payload)),
    Array(10).fill('new'));
}

describe('erasure', { concurrency: true }, () => {
  test('no purged payload is in the files when the metric says so', async (t) => {
    const node = await NodeProcess.startFor(t, ...quick);
    await purge(t, [node], 1_500);
  });

  test('three nodes erase purged payloads and their retries', async (t) => {
    const cluster = await Cluster.start(...quick);
    t.after(() => cluster.discard());
    await purge(t, cluster.nodes, 100);
  });

  test('an idle node erases edited and deleted payloads', async (t) => {
    const node = await NodeProcess.startFor(t, ...quick, await failingWebhook(t));
    const client = await login(node);
    await fill(client, 0, 20);
    assert.equal(found(node, 'secret'), 20);
    await revise(node);
    await expectRevised(node);
    assert.deepEqual(await send(client, ['secret', 3], ['secret', 15]), [4, 16]);
    await expectRevised(node);
    await node.stop();
    assert.equal((await verb('--check-store', node.dataFolder)).code, 0);
    const { all } = await exported(node.dataFolder, '--channel', '2/secret');
    assert.deepEqual(all.map((x) => `${x.version} ${atob(x.payload)}`),
      Array(10).fill('2 new'));
  });

  test('a member erases on its return what was edited meanwhile', async (t) => {
    const cluster = await Cluster.start(...quick, '--retention.member-wait=1s');
    t.after(() => cluster.discard());
    const [one, two, away] = cluster.nodes;
    await fill(await login(one), 0, 20);
    await away.history('ann', 'secret', 2);
    await away.stop();
    await revise(one);
    await Promise.all([one, two].map(expectRevised));
    assert.equal(found(away, 'secret'), 20);
    await away.run();
    await erased(away);
    assert.equal(found(away, 'secret'), 0);
    await away.ready();
    await expectRevised(away);
  });

  test('a member survives the retry of a message in a corrupt page', async (t) => {
    const cluster = await Cluster.start(...quick);
    t.after(() => cluster.discard());
    const [one, two] = cluster.nodes;
    const client = await login(one);
    await fill(client, 0, 20);
    await send(client, ['busy', 2]);
    await fill(client, 20, 60);
    for (const node of cluster.nodes)
      for (const id of ['secret', 'kept', 'busy'])
        await node.history('ann', id, 2, 1);
    await two.stop();
    damage(two.dataFolder, '<busy 2>', true);
    await cluster.restart(2);
    assert.deepEqual(await send(await login(two), ['busy', 2]), [1]);
    await until(() => /\[message-not-repaired\].*page/.test(two.output),
      'the attempt to repair the message');
    await two.kill();
    await cluster.restart(2);
    assert.deepEqual(
      await send(await login(two), ['busy', 2], ['busy', 3]), [1, 2]);
  });
});
