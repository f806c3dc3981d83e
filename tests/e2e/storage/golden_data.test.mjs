// Checks that data directories from released versions open without loss. They
// are from a stopped node, from a killed node and from the members of a cluster.
// Part of `make test`.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, describe, test } from 'node:test';
import { fileURLToPath } from 'node:url';

import { Client } from '../support/client5.mjs';
import { Cluster } from '../support/cluster.mjs';
import { answerTimeoutOff, eventIdsOn, readRepeatedAnswers, sendKnownEvent } from '../support/golden_answers.mjs';
import { readCommunity, withoutOpenCounts } from '../support/golden_community.mjs';
import { readDesk } from '../support/golden_desk.mjs';
import { holdOptions, readHolds } from '../support/golden_holds.mjs';
import { readInbox } from '../support/golden_inbox.mjs';
import { readLevel11, readUnsavedLevel11 } from '../support/golden_level_11.mjs';
import { readPublic } from '../support/golden_public.mjs';
import { readRecord } from '../support/golden_records.mjs';
import { readSocial } from '../support/golden_social.mjs';
import { formatOf, loadStore, writerOptionsOff } from '../support/golden_stores.mjs';
import { readAll } from '../support/golden_talk.mjs';
import { readTenant } from '../support/golden_tenants.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';
import { ask, run, toNode } from '../support/shell.mjs';

const [oldestServedFormat, newestFormat] = [16, 17];

function goldenOf(format) {
  const golden = fileURLToPath(new URL(`../../golden/data-v${format}`, import.meta.url));
  const recorded = JSON.parse(readFileSync(join(golden, 'read.json')));
  const options = [...recorded.holds ? holdOptions : [], ...format >= 16 ? writerOptionsOff : [],
    ...format >= 17 ? [answerTimeoutOff] : []];
  return { golden, options, ...recorded };
}

/** Checks the kinds of data that only the later formats have. */
async function assertLaterData(node, format, name) {
  const { social, moderated, holds, inbox, tenants, desks, records, communities, level11, unsavedLevel11 } = goldenOf(format);
  if (social)
    assert.deepEqual(await readSocial(node, 'olga'), social[name]);
  if (moderated)
    assert.deepEqual(await readPublic(node, 'pia'), moderated[name]);
  if (holds)
    assert.deepEqual(await readHolds(node, 'hugo'), holds[name]);
  if (inbox)
    assert.deepEqual(await readInbox(node, 'ida'), inbox[name]);
  for (const [tenant, expected] of Object.entries(tenants?.[name] ?? {}))
    assert.deepEqual(await readTenant(node, tenant), expected);
  for (const [tenant, expected] of Object.entries(desks?.[name] ?? {}))
    assert.deepEqual(await readDesk(node, tenant), expected);
  for (const [tenant, expected] of Object.entries(records?.[name] ?? {}))
    assert.deepEqual(await readRecord(node, tenant), expected);
  for (const [tenant, expected] of Object.entries(communities?.[name] ?? {}))
    assert.deepEqual(await readCommunity(node, tenant), withoutOpenCounts(expected, tenant));
  for (const [tenant, expected] of Object.entries(level11?.[name] ?? {}))
    assert.deepEqual(await readLevel11(node, tenant), expected);
  for (const [tenant, expected] of Object.entries(unsavedLevel11?.[name] ?? {}))
    assert.deepEqual(await readUnsavedLevel11(node, tenant), expected);
}

function describeSingleNode(format, name) {
  const { golden, read, options } = goldenOf(format);
  describe(`the data of a ${name} node of store format ${format}`, () => {
    let node;

    before(async () => {
      node = new NodeProcess(options);
      loadStore(join(golden, name), node);
      await node.run();
    });

    after(async () => node.discard());

    test('is read as it was', async () => {
      assert.deepEqual(await readAll(node), read[name]);
      await assertLaterData(node, format, name);
    });

    test('gets the newest format at the start', async () => {
      await eventually(() => formatOf(node) === newestFormat, 'the migration');
    });

    test('goes on where it ended', async () => {
      const cem = new Client('cem', 'cem-0');
      assert.equal((await cem.login(node.tcp)).reason, 1);
      const before = read[name];
      const last = before.messages['ann and cem'].length;
      assert.equal((await cem.send('good morning', 'ann')).seq, last + 1);
      cem.close();
      await node.stop();
      await node.run();
      const now = await readAll(node);
      assert.equal(now.messages['ann and cem'].length, last + 1);
      assert.deepEqual(now.messages.crew, before.messages.crew);
      assert.deepEqual(now.logins, before.logins);
    });
  });
}

for (const format of [3, 6, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17])
  for (const name of ['stopped', 'killed'])
    describeSingleNode(format, name);

test('an open answer of store format 17 ignores a repeated event, and times out', async (t) => {
  const { golden, options } = goldenOf(17);
  const node = new NodeProcess([...options, eventIdsOn]);
  t.after(() => node.discard());
  loadStore(join(golden, 'stopped'), node);
  await node.run();
  const answer = async () => (await readRepeatedAnswers(node, 'ivy')).at(-1);
  await sendKnownEvent(node, 'ivy');
  await node.stop();
  node.options = [...options, '--channel.stream-timeout=200ms', '--retention.interval=100ms'];
  await node.run();
  await eventually(async () => (await answer()).end.includes('timeout'), 'the timeout');
  assert.equal((await answer()).text, 'once');
});

/** Returns a cluster with the golden stores of `format`, which is not started. */
async function planCluster(t, format) {
  const { golden, options } = goldenOf(format);
  const cluster = await Cluster.plan(['--cluster.groups=2', ...options]);
  t.after(() => cluster.discard());
  for (const x of cluster.nodes)
    loadStore(join(golden, `member-${x.id}`), x);
  return cluster;
}

/** On a slow machine, the command ends before the work does, or a member responds too late. */
const finalize = (node, more = '') => eventually(() => ask(node, `upgrade finalize${more}`).then(() => true, (e) => {
  assert.match(e.message, /continues in the background|does not respond|majority/);
  return /continues in the background/.test(e.message);
}), 'upgrade finalize');

const formatReaches = (nodes, format) => eventually(() => nodes.every((x) => formatOf(x) === format), 'the migration');

for (const format of [6, 8, 9, 10, 11, 12, 13, 14, 15, 16])
  test(`a cluster of store format ${format} serves at level 10 until it is finalized`, async (t) => {
    const { read } = goldenOf(format);
    const cluster = await (await planCluster(t, format)).run();
    await formatReaches(cluster.nodes, oldestServedFormat);
    assert.deepEqual(await readAll(cluster.node(3)), read.cluster);
    assert.equal((await ask(cluster.node(1), 'upgrade status')).level, 10);
    await finalize(cluster.node(1));
    await formatReaches(cluster.nodes, newestFormat);
    assert.deepEqual(await readAll(cluster.node(2)), read.cluster);
    await assertLaterData(cluster.node(2), format, 'cluster');
  });

test('a cluster of store format 17 is read as it was', async (t) => {
  const cluster = await (await planCluster(t, 17)).run();
  assert.deepEqual(await readAll(cluster.node(3)), goldenOf(17).read.cluster);
  await assertLaterData(cluster.node(2), 17, 'cluster');
});

test('old members keep their format and serve nothing until the last one comes or is left out', async (t) => {
  const cluster = await planCluster(t, 14);
  const running = cluster.nodes.slice(0, 2);
  const [one] = running;
  await Promise.all(running.map((x) => x.run()));
  await eventually(async () => /Start all members with the new release/.test((await one.readiness()).text), 'the step');
  const stop = await run([...toNode(one), '--json', '-e', 'member can-stop 3']);
  assert.notEqual(stop.code, 0);
  assert.match(stop.out, /Start all members with the new release/);
  const [write, read] = await Promise.all([one.post('/user/token', { uid: 'new', token: 'secret' }),
    one.post('/channel/messagesync', { login_uid: 'ann', channel_id: 'crew', channel_type: 2 })]);
  assert.ok(write.status >= 400 && read.status >= 400, JSON.stringify([write, read]));
  assert.deepEqual(running.map(formatOf), [14, 14]);
  await finalize(one, ' --without 3');
  await cluster.ready();
  await formatReaches(running, newestFormat);
  assert.deepEqual(await readAll(one), goldenOf(14).read.cluster);
});

test('a member exits at a target level that it does not know', async (t) => {
  const cluster = await Cluster.plan(['--cluster.groups=2']);
  t.after(() => cluster.discard());
  const node = cluster.node(1);
  loadStore(join(goldenOf(8).golden, 'member-1'), node);
  execFileSync('sqlite3', [join(node.dataFolder, 'store.db'),
    "INSERT INTO control VALUES(1, 'target-level', x'63000000')"]);
  await assert.rejects(node.run(), /feature level 99 is in use.*Upgrade jindou on this node/);
  assert.deepEqual([node.exit.code, formatOf(node)], [1, 8]);
});
