// A restore brings back the history of the real service: after an empty start, a wrong clock, a second loss, and
// the absence of a cluster member.
import assert from 'node:assert/strict';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, test } from 'node:test';

import { Machine } from '../../cluster/machine.mjs';
import { BackupBucket, safeOffsite } from '../support/backup_bucket.mjs';
import { basesIn } from '../support/backup_log.mjs';
import { Cluster } from '../support/cluster.mjs';
import { send, upload } from '../support/file_nodes.mjs';
import { momentNow } from '../support/modelled_chats.mjs';
import { eventually } from '../support/node_process.mjs';
import { clockOf, planNode, post, restoredNode, runDuringOutage, startTeam, textsOf } from '../support/offsite_nodes.mjs';
import { ask } from '../support/shell.mjs';
import { exported, say, verb } from '../support/verbs.mjs';

function folderFor(t) {
  const res = mkdtempSync(join(tmpdir(), 'jindou-histories-'));
  t.after(() => rmSync(res, { recursive: true, force: true }));
  return res;
}

/** Returns a node whose off-site copy has one message. */
async function safeNode(t, bucket) {
  const node = await startTeam(planNode(t, bucket.options));
  await post(node, 'real');
  await safeOffsite(node);
  return node;
}

/** Returns three members, of which those in `uploaders` have `backup.url`. */
async function planCluster(t, bucket, uploaders) {
  const cluster = await Cluster.plan(['--cluster.groups=1', '--backup.free-bytes-min=0', '--storage.reserve-bytes=0']);
  t.after(() => cluster.discard());
  for (const id of uploaders)
    cluster.node(id).more.push(`--backup.dir=${folderFor(t)}`, ...bucket.options);
  return cluster;
}

const rowOf = async (node) => (await ask(node, 'backups', 'look')).rows.find((x) => x.node === node.id);

describe('histories', { concurrency: 2 }, () => {
  test('an empty node does not serve while its backups have data, or cannot be listed', async (t) => {
    const bucket = await BackupBucket.start(t);
    const node = await safeNode(t, bucket);
    await node.kill();
    const before = bucket.names();
    const empty = planNode(t, bucket.options);
    await assert.rejects(empty.run());
    assert.equal(empty.exit.code, 78);
    assert.ok(empty.output.includes(`--restore-from ${bucket.url}. To begin without that data, set backup.url`), empty.output);
    assert.ok(!existsSync(join(empty.dataFolder, 'store.db')));
    const local = planNode(t, []);
    local.options = local.options.map((x) => x.replace(local.backupDir, node.backupDir));
    await assert.rejects(local.run());
    assert.ok(local.output.includes(`--restore-from ${node.backupDir}.`), local.output);

    // A package starts the node once before the operator has put its configuration back.
    const installed = planNode(t, []);
    await installed.run();
    await installed.stop();
    installed.options.push(...bucket.options);
    await assert.rejects(installed.run());
    assert.match(installed.output, /store\.db\* away, and run/);
    assert.deepEqual(bucket.names(), before);

    const other = await BackupBucket.start(t);
    other.outage = 'error';
    const waiting = planNode(t, other.options);
    const started = waiting.run();
    await eventually(() => /\[backups-not-listed\].*backup\.url.*503/.test(waiting.output), 'the reason', 120_000);
    assert.ok(!existsSync(join(waiting.dataFolder, 'store.db')));
    other.outage = undefined;
    await started;
  });

  test('a restore takes the history after a wrong clock', async (t) => {
    const bucket = await BackupBucket.start(t);
    const node = planNode(t, bucket.options);
    const machine = new Machine(node);
    t.after(() => rmSync(machine.folder, { recursive: true }));
    await startTeam(node);
    await safeOffsite(node);
    machine.set({ clockSeconds: 8 * 3_600 });
    await post(node, 'during');
    await safeOffsite(node, Date.now() + 8 * 3_600_000);
    machine.set({ clockSeconds: 0 });
    await post(node, 'after');
    await eventually(() => node.output.split('[offsite-ready]').length > 2, 'the second history', 180_000);
    await safeOffsite(node);
    await node.kill();
    for (const source of [bucket.url, node.backupDir])
      assert.deepEqual(await textsOf(await restoredNode(t, bucket.accessOptions, source)), ['during', 'after']);
  });

  test('a second loss finds the files of the first history, and a rehearsal competes with a live node', async (t) => {
    const bucket = await BackupBucket.start(t);
    const node = await safeNode(t, bucket);
    const key = await upload(node, 'ann', 'an old picture');
    await send(node, 'ann', key);
    await safeOffsite(node);
    await node.kill();
    bucket.before = (x) => (x.method === 'PUT' && /^files/.test(x.key) ? new Promise(() => {}) : undefined);
    const second = await restoredNode(t, bucket.options, bucket.url);
    await eventually(() => bucket.names(/-base-/).length === 2 && new Set(bucket.names(/-log-/).map((x) => x.split('/')[1])).size === 2,
      'the second history', 180_000);
    await second.kill();
    const third = await restoredNode(t, bucket.accessOptions, bucket.url);
    assert.ok(third.report.includes(`in history ${readFileSync(join(second.dataFolder, 'backup-history'), 'utf8').slice(0, 16)}`));
    assert.equal(readFileSync(join(third.dataFolder, 'files', key), 'utf8'), 'an old picture');

    await assert.rejects(node.run());
    assert.match(node.output, /older than its backups, because backup\.url .* gone on after a restore/);
    await runDuringOutage(node, bucket);
    await post(node, 'the first node goes on');
    await safeOffsite(node);
    const unsure = await verb(`--node.data-dir=${folderFor(t)}`, ...bucket.accessOptions, '--restore-from', bucket.url);
    assert.equal(unsure.code, 1);
    assert.match(unsure.err, /more than one history can be meant/);
    assert.doesNotMatch(unsure.err, /--history [0-9a-f]{16}/);
  });

  test('a restore rejects the absence of a member, and empty members begin no second cluster', async (t) => {
    const bucket = await BackupBucket.start(t);
    const cluster = await (await planCluster(t, bucket, [1, 3])).run();
    const [one, , three] = cluster.nodes;
    await Promise.all([safeOffsite(one), safeOffsite(three)]);
    await three.stop();
    await eventually(() => say(one, 'meanwhile').catch(() => false), 'a leader');
    await safeOffsite(one);
    const moment = ['--restore-until', new Date(await momentNow()).toISOString()];
    await cluster.run();
    await say(one, 'later');
    await Promise.all([safeOffsite(one), safeOffsite(three)]);
    const [first, third] = [one, three].map((x) => readFileSync(join(x.dataFolder, 'backup-history'), 'utf8').slice(0, 16));
    await cluster.discard();
    const restore = async (...flags) => {
      const dir = folderFor(t);
      const got = await verb(`--node.data-dir=${dir}`, ...bucket.accessOptions, '--alone', '--restore-from', bucket.url, ...flags);
      return got.code === 0 ? (await exported(dir)).texts.map((x) => x.split(' ')[1]).at(-1) : got.err;
    };
    assert.equal(await restore(), 'later');
    const rejected = await restore(...moment, '--history', third);
    assert.match(rejected, /node 3 was absent or behind/);
    // On a starved machine, the first member can have been behind too.
    if (rejected.includes(`Node 1 has that moment: --history ${first}`))
      assert.equal(await restore(...moment), 'meanwhile');
    else
      assert.match(await restore(...moment, '--history', first), /node 1 was absent or behind/);

    const empty = await planCluster(t, bucket, [1, 3]);
    await Promise.all(empty.nodes.map((x) => x.run()));
    await empty.node(1).says(/\[bootstrap-withheld\].*--restore-from/);
    await assert.rejects(empty.node(1).ready(false, 3_000));
  });

  test('an empty first member runs while it cannot list its backups, but begins no cluster until then', async (t) => {
    const bucket = await BackupBucket.start(t);
    bucket.outage = 'error';
    const cluster = await planCluster(t, bucket, [1]);
    const [one] = cluster.nodes;
    await Promise.all(cluster.nodes.map((x) => x.run()));
    await one.says(/\[backups-not-listed\]/);
    assert.notEqual((await one.readiness()).status, 200);
    await one.stop();
    await one.run();
    bucket.outage = undefined;
    await cluster.ready();
  });

  test('a clock that jumps ahead deletes no local backup', async (t) => {
    const node = planNode(t, ['--backup.keep=1', '--backup.command=echo >>../runs']);
    const setClock = clockOf(t, node);
    // The command runs after the node has deleted the old backups.
    const runs = join(node.backupDir, 'runs');
    const backups = (count) => eventually(() => existsSync(runs) && readFileSync(runs).length >= count, `backup ${count}`);
    await startTeam(node);
    await backups(1);
    const [first] = basesIn(node.backupDir);
    setClock(365 * 86_400);
    await backups(2);
    assert.deepEqual([basesIn(node.backupDir).length, existsSync(first)], [2, true]);
  });

  test('the others know the safe time of the only uploading member, and that it is gone', async (t) => {
    const bucket = await BackupBucket.start(t);
    const cluster = await (await planCluster(t, bucket, [3])).run();
    const [one, two, three] = cluster.nodes;
    const sent = Date.now();
    await eventually(async () => Date.parse((await rowOf(one)).cluster_until) >= sent, 'the safe time', 180_000);
    assert.equal(await one.metric('jindou_offsite_member_gone'), 0);

    await Promise.all([one.freeze(), two.freeze()]);
    await eventually(async () => await three.metric('jindou_offsite_lag_seconds') >= 5
      && await three.metric('jindou_backup_log_lag_seconds') >= 5, 'the lag of a member that is cut off');
    await Promise.all(cluster.nodes.slice(0, 2).map((x) => x.child.kill('SIGCONT')));
    await cluster.ready();
    await safeOffsite(three);

    await three.kill();
    await two.stop();
    await two.run();
    for (const x of [one, two])
      await eventually(async () => await x.metric('jindou_offsite_member_gone') === 1, 'the loss');
    assert.ok(Date.parse((await rowOf(two)).cluster_until) >= sent);
  });
});
