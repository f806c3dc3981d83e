// The off-site copy with outages, wrong settings, restarts, copies of the node and old histories.
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { cpSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { describe, test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';

import { BackupBucket, backupKey, safeOffsite } from '../support/backup_bucket.mjs';
import { keyId, secret } from '../support/bucket.mjs';
import { send, upload } from '../support/file_nodes.mjs';
import { eventually } from '../support/node_process.mjs';
import { alertsOf, clockOf, planNode, post, problem, restoredNode, runDuringOutage, startTeam, statusOf, textsOf } from '../support/offsite_nodes.mjs';
import { erased, verb } from '../support/verbs.mjs';

/** @param {import('node:test').TestContext} t */
async function safeNode(t, ...options) {
  const bucket = await BackupBucket.start(t);
  const node = await startTeam(planNode(t, [...bucket.options, ...options]));
  await post(node, 'first');
  await safeOffsite(node);
  return { bucket, node };
}

describe('the off-site copy', { concurrency: 4 }, () => {
  test('delays no message, erasure or stop in an outage, and catches up without a new base', async (t) => {
    const { bucket, node } = await safeNode(t, '--retention.interval=100ms', '--storage.cut-age=20ms');
    for (const [outage, cause] of [['full', /QuotaExceeded/], ['error', /503/], ['reset', /no response/]]) {
      bucket.outage = outage;
      await post(node, outage);
      await problem(node, cause);
    }
    assert.equal(node.output.match(/\[offsite-failed\]/g).length, 1);
    bucket.outage = 'hang';
    const asked = bucket.requests.length;
    await eventually(() => bucket.requests.length > asked, 'a request that hangs');
    await post(node, 'hang');
    await node.erase('ben');
    await erased(node);
    await node.stop();
    await node.run();
    await node.must('/channel/subscriber_add', { channel_id: 'team', channel_type: 2, subscribers: ['ben'] });
    bucket.outage = undefined;
    await safeOffsite(node);
    assert.equal(bucket.names(/-base-/).length, 1);
    const restored = await restoredNode(t, bucket.accessOptions, bucket.url);
    assert.deepEqual((await restored.history('ann', 'team', 2)).map((x) => atob(x.payload)),
      ['first', 'full', 'error', 'reset', 'hang']);
  });

  test('does not delay the log for a file or a base, and uploads the file after a restart', async (t) => {
    const bucket = await BackupBucket.start(t);
    const never = new Promise(() => {});
    bucket.before = (x) => (x.method === 'PUT' && /^files|-piece-/.test(x.key) ? never : undefined);
    const node = await startTeam(planNode(t, bucket.options));
    await eventually(() => bucket.names(/-log-/).length > 0 && bucket.requests.some((x) => /-piece-/.test(x.key)), 'the log');
    bucket.before = (x) => (x.method === 'PUT' && /^files/.test(x.key) ? never : undefined);
    await node.stop();
    await node.run();
    await safeOffsite(node);
    const film = randomBytes(17 << 20);
    const key = await upload(node, 'ann', film);
    const arrived = Date.now();
    await send(node, 'ann', key);
    await eventually(() => bucket.requests.some((x) => /^files/.test(x.key)), 'the upload of the file');
    const parts = bucket.names(/-log-/);
    await post(node, 'after the file');
    await eventually(() => bucket.names(/-log-/).some((x) => !parts.includes(x)), 'the next part of the log');
    assert.equal(await node.metric('jindou_offsite_files_waiting'), 1);
    assert.ok(Date.parse((await statusOf(node)).offsite_until) <= arrived);
    await node.kill();
    bucket.before = () => {};
    await node.run();
    await safeOffsite(node);
    assert.equal(bucket.names(/^files/).length, 2);
    const restored = await restoredNode(t, bucket.accessOptions, bucket.url);
    assert.ok(readFileSync(join(restored.dataFolder, 'files', key)).equals(film));
  });

  test('reports no safe time before it has the files of the first base', async (t) => {
    const bucket = await BackupBucket.start(t);
    const node = await startTeam(planNode(t, bucket.accessOptions));
    await send(node, 'ann', await upload(node, 'ann', randomBytes(1_000)));
    await node.stop();
    // The next start makes a backup with the file, and no log names that file.
    rmSync(node.backupDir, { recursive: true });
    mkdirSync(node.backupDir);
    let letFilesPass;
    const passed = new Promise((done) => { letFilesPass = done; });
    bucket.before = (x) => (x.method === 'PUT' && /^files/.test(x.key) ? passed : undefined);
    node.options.push(`--backup.url=${bucket.url}`);
    await node.run();
    await eventually(() => bucket.requests.some((x) => x.method === 'PUT' && /^files/.test(x.key)), 'the upload of the file');
    const { offsite, offsite_until } = await statusOf(node);
    assert.deepEqual([offsite, offsite_until ?? null], ['checking', null]);
    assert.doesNotMatch(node.output, /\[offsite-ready\]/);
    letFilesPass();
    await safeOffsite(node);
    await node.says(/\[offsite-ready\]/);
  });

  test('makes no request between its listings while the node is idle', async (t) => {
    const { bucket, node } = await safeNode(t, '--storage.cut-age=20ms', '--storage.fold-age=100ms');
    // The last digests follow the last message. After that, two intervals must pass in silence.
    await eventually(async () => {
      const before = bucket.requests.length;
      await sleep(22_000);
      return bucket.requests.length === before;
    }, 'silence', 300_000);
    const asked = bucket.requests.length;
    await safeOffsite(node);
    assert.equal(bucket.requests.length, asked);
  });

  test('is not changed by a rehearsal or by a copy of the data directory', async (t) => {
    const { bucket, node } = await safeNode(t);
    await send(node, 'ann', await upload(node, 'ann'));
    await safeOffsite(node);
    await node.stop();
    const before = new Map(bucket.objects);
    const asked = bucket.requests.length;
    const rehearsal = await restoredNode(t, bucket.options, bucket.url);
    const copy = planNode(t, bucket.options);
    cpSync(node.dataFolder, copy.dataFolder, { recursive: true });
    cpSync(node.backupDir, copy.backupDir, { recursive: true });
    await runDuringOutage(copy, bucket);
    for (const x of [rehearsal, copy]) {
      await post(x, 'a test');
      await safeOffsite(x);
    }
    await problem(copy, /deletes nothing/);
    assert.deepEqual(bucket.requests.slice(asked).filter((x) => before.has(x.key) && x.method !== 'GET'), []);
    await runDuringOutage(node, bucket);
    await post(node, 'real');
    await post(copy, 'another test');
    await Promise.all([safeOffsite(node), safeOffsite(copy)]);
    await node.stop();
    await node.run();
    await problem(node, /another node/);
    await eventually(async () => /JindouBackupConflict.*backup\.url.*another node/.test(await alertsOf(node)), 'the alert');
    assert.equal(await node.metric('jindou_backup_conflict'), 1);
    const guess = await verb(`--node.data-dir=${planNode(t, []).dataFolder}`, ...bucket.options, '--restore-from', bucket.url);
    assert.match(guess.err, /--history/);
  });

  test('raises alerts for a lag and for an old history, which one command removes', async (t) => {
    const { bucket, node } = await safeNode(t);
    const [name] = readdirSync(join(node.backupDir, 'log-node-1'));
    const remove = (...options) => verb(...bucket.options, ...options, '--remove-history', name);
    assert.match((await remove()).err, /may still be writing/);
    await node.stop();
    assert.match((await remove(`--backup.dir=${node.backupDir}`)).err, /current history/);
    const old = bucket.names();
    const next = planNode(t, []);
    const setClock = clockOf(t, next);
    setClock(17 * 86_400);
    await startTeam(next);
    await next.stop();
    next.options.push(...bucket.options);
    await next.run();
    await eventually(async () => new RegExp(`JindouOffsiteHistoryOld.*${name}`).test(await alertsOf(next)),
      'the alert', 180_000);
    assert.equal((await remove()).code, 0);
    assert.deepEqual(old.filter((x) => bucket.objects.has(x)), []);
    setClock(17 * 86_400 + 400);
    await eventually(async () => await next.metric('jindou_offsite_history_age_seconds') < 86_400, 'the new age');
    bucket.outage = 'error';
    await post(next, 'unsafe');
    await problem(next, /503/);
    setClock(17 * 86_400 + 1_400);
    await eventually(async () => /JindouOffsiteFailing.*503/.test(await alertsOf(next)), 'the alert', 180_000);
    await eventually(async () => /JindouOffsiteBehind.*503/.test(await alertsOf(next)), 'the alert');
  });

  test('names a wrong address, access key or key at the start', async (t) => {
    const { bucket, node } = await safeNode(t);
    const otherKey = `--backup.key-file=${backupKey(node.backupDir)}`;
    await node.stop();
    const asked = bucket.requests.length;
    for (const [option, cause] of [[otherKey, /made with another key/],
      ['--backup.secret-access-key=wrong', /SignatureDoesNotMatch.*backup\.secret-access-key/],
      [`--backup.url=${bucket.origin}/other`, /NoSuchBucket.*backup\.url/],
      [`--backup.url=${node.backupDir}/unmounted`, /cannot find the folder/]]) {
      node.options.push(option);
      await node.run();
      await node.says(new RegExp(`\\[offsite-failed\\].*${cause.source}`));
      await post(node, 'the chat goes on');
      await node.stop();
      node.options.pop();
      assert.match((await verb(...bucket.options, option, '--list-backups')).err, /another key|Signature|NoSuchBucket|unmounted/);
    }
    assert.deepEqual(bucket.requests.slice(asked).filter((x) => x.method !== 'LIST'), []);
    for (const [option, cause] of [['--backup.url=s3://backups', /backup\.url.*https:\/\/HOST\/BUCKET/],
      ['--backup.url=backups', /backup\.url.*absolute path/], ['--backup.key-file=', /--make-backup-key/],
      [`--backup.key-file=${node.dataFolder}/manager.token`, /backup\.key-file.*AGE-SECRET-KEY/],
      ['--backup.dir=', /backup\.url.*needs backup\.dir/], ['--backup.log-on=false', /backup\.url.*backup\.log-on/]]) {
      const got = await verb(`--node.data-dir=${node.dataFolder}`, ...node.options, option, '--check-config');
      assert.notEqual(got.code, 0, option);
      assert.match(got.err, cause);
    }
  });

  test("goes to a folder in a bucket whose name is in the host, with AWS's variables", async (t) => {
    const bucket = await BackupBucket.start(t);
    bucket.root = '/';
    const url = `${bucket.origin}/chat/backups/`;
    const node = planNode(t, [`--backup.url=${url}`, `--backup.key-file=${bucket.keyFile}`]);
    node.env = { AWS_ACCESS_KEY_ID: keyId, AWS_SECRET_ACCESS_KEY: `${secret}\r`, AWS_SESSION_TOKEN: 'a/b+c=' };
    await startTeam(node);
    await safeOffsite(node);
    await post(node, 'just before the stop');
    const key = await upload(node, 'ann', 'the last picture');
    await send(node, 'ann', key);
    const texts = await textsOf(node);
    await node.stop();
    assert.deepEqual(bucket.names(/^chat\/backups\/(history|files)\//), bucket.names());
    // On a starved machine, the stop does not wait for the last upload.
    if (node.output.includes('[offsite-stop-incomplete]')) {
      await node.run();
      await safeOffsite(node);
    }
    const restored = await restoredNode(t, bucket.accessOptions, url);
    assert.deepEqual(await textsOf(restored), texts);
    assert.equal(readFileSync(join(restored.dataFolder, 'files', key), 'utf8'), 'the last picture');
  });

  test('goes to a folder, and begins again if the local log is gone after an outage', async (t) => {
    const place = planNode(t, []).backupDir;
    const [folder, key] = [join(place, 'disk'), `--backup.key-file=${backupKey(place)}`];
    mkdirSync(folder);
    const node = await startTeam(planNode(t, [`--backup.url=${folder}`, key, '--backup.interval=2s', '--backup.keep=2']));
    await safeOffsite(node);
    assert.match(node.output, /backup\.url is on the disk of the store/);
    renameSync(folder, `${folder}.away`);
    const history = join(node.backupDir, 'log-node-1', readdirSync(join(node.backupDir, 'log-node-1'))[0]);
    const first = () => Math.min(...readdirSync(history).map((x) => parseInt(x, 10)).filter(Boolean));
    await post(node, 'in the outage');
    await problem(node, /cannot find the folder/);
    const last = Math.max(...readdirSync(history).map((x) => parseInt(x, 10)).filter(Boolean));
    await eventually(async () => await post(node, 'more') && await sleep(500, first() > last + 1), 'the pruning', 180_000);
    renameSync(`${folder}.away`, folder);
    await node.says(/\[offsite-restarted\]/);
    await safeOffsite(node);
    assert.deepEqual(await textsOf(await restoredNode(t, [key], folder)), await textsOf(node));
    // The folder is deleted before the node, which must not write into it then.
    await node.stop();
  });
});
