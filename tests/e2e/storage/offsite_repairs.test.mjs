// The off-site copy repairs itself, shows its failures, and works with the habits of real providers.
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { chownSync, existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, test } from 'node:test';

import { BackupBucket, backupKey, safeOffsite } from '../support/backup_bucket.mjs';
import { send, shell, upload } from '../support/file_nodes.mjs';
import { eventually } from '../support/node_process.mjs';
import { alertsOf, clockOf, planNode, post, problem, restoredNode, startTeam, statusOf, textsOf } from '../support/offsite_nodes.mjs';
import { verb } from '../support/verbs.mjs';

const picture = randomBytes(1_000);

/** Starts a node whose copy has a message and a picture. `prepare` can change the bucket first. */
async function filledCopy(t, prepare = {}, ...options) {
  const bucket = Object.assign(await BackupBucket.start(t), prepare);
  const node = planNode(t, [...bucket.options, ...options]);
  const setClock = clockOf(t, node);
  await startTeam(node);
  const key = await upload(node, 'ann', picture);
  await send(node, 'ann', key);
  await post(node, 'first');
  await safeOffsite(node);
  const assertRestores = async () => {
    const restored = await restoredNode(t, bucket.accessOptions, bucket.url);
    assert.deepEqual(await textsOf(restored), await textsOf(node));
    assert.deepEqual(readFileSync(join(restored.dataFolder, 'files', key)), picture);
    assert.equal(restored.token, node.token);
  };
  return { bucket, node, setClock, assertRestores };
}

const note = (node, pattern) => eventually(async () => pattern.test((await statusOf(node)).offsite_note ?? ''), pattern);

describe('the off-site copy', { concurrency: 3 }, () => {
  test('fills an emptied bucket again, and is a failure until then', async (t) => {
    const { bucket, node, setClock, assertRestores } = await filledCopy(t);
    let release;
    const held = new Promise((done) => { release = done; });
    bucket.before = (x) => (/-piece-/.test(x.key) ? held : undefined);
    bucket.objects.clear();
    setClock(300);
    await problem(node, /disappeared/);
    const { state, offsite, offsite_until } = await statusOf(node);
    assert.deepEqual([state, offsite, offsite_until ?? null], ['problem', 'failed', null]);
    assert.equal(await node.metric('jindou_offsite_failing'), 1);
    release();
    await safeOffsite(node);
    await note(node, /has repaired/);
    await eventually(async () => /JindouOffsiteDamaged/.test(await alertsOf(node)), 'the alert');
    await assertRestores();
  });

  test('replaces damaged objects, and obeys only an operator', async (t) => {
    const { bucket, node, assertRestores } = await filledCopy(t);
    for (const line of ['backups verify', 'backups new-base'])
      assert.notEqual((await shell(node, line, 'look')).code, 0);
    const [piece] = bucket.names(/-piece-/);
    for (const name of [piece, ...bucket.names(/^files/)])
      bucket.objects.get(name)[200] ^= 1;
    assert.equal((await shell(node, 'backups verify', 'operate')).code, 0);
    await node.says(/\[offsite-verified\]/);
    await safeOffsite(node);
    assert.ok(!bucket.objects.has(piece));
    await assertRestores();
    const checked = bucket.names(/-checked-/).length;
    await shell(node, 'backups new-base', 'operate');
    await eventually(() => bucket.names(/-checked-/).length > checked, 'a new base');
    await assertRestores();
  });

  test('is never restored with exit code 0 if an object cannot be read', async (t) => {
    const { bucket, node } = await filledCopy(t);
    await node.kill();
    for (const [kind, isRestored] of [[/-settings/, true], [/^files/, true], [/-piece-/, false], [/-log-/, false]]) {
      const bytes = bucket.objects.get(bucket.names(kind).at(-1));
      bytes[200] ^= 1;
      const empty = planNode(t, bucket.accessOptions);
      const got = await verb(`--node.data-dir=${empty.dataFolder}`, ...empty.options, '--restore-from', bucket.url);
      assert.deepEqual([got.code, existsSync(join(empty.dataFolder, 'store.db'))], [isRestored ? 65 : 74, isRestored], got.err);
      bytes[200] ^= 1;
    }
  });

  test('works with a provider that fails one request in ten, and has a region of its own', async (t) => {
    const { bucket, node, assertRestores } = await filledCopy(t, { failsOneIn: 10, region: 'garage', deniesMissing: true });
    await assertRestores();
    assert.ok(bucket.failures > 0);
    assert.doesNotMatch(node.output, /\[offsite-failed\]/);
    await node.kill();
    bucket.objects.delete(bucket.names(/^files/)[0]);
    const empty = planNode(t, bucket.accessOptions);
    const got = await verb(`--node.data-dir=${empty.dataFolder}`, ...empty.options, '--restore-from', bucket.url);
    assert.equal(got.code, 65, got.err);
  });

  test('deletes the versions of its objects, or says that it may not', async (t) => {
    const { bucket, node, setClock } = await filledCopy(t, { versioning: 'locked' });
    const replaceTheBase = async () => {
      const [piece] = bucket.names(/-piece-/).slice(-1);
      bucket.objects.get(piece)[200] ^= 1;
      await shell(node, 'backups verify', 'operate');
      await eventually(() => !bucket.objects.has(piece), 'the deletion');
      return piece;
    };
    const first = await replaceTheBase();
    await note(node, /erased text stays/);
    assert.deepEqual([...bucket.hidden.keys()], [first]);
    bucket.versioning = 'on';
    const second = await replaceTheBase();
    await eventually(() => !bucket.hidden.has(second), 'the deletion of the versions');
    await note(node, /^(?!.*erased text)/);
    assert.ok(bucket.hidden.has(first));
    setClock(8 * 86_400);
    await eventually(() => !bucket.hidden.has(first), 'the daily search for versions');
  });

  test('gets no uploads into the folder that a missing mount leaves', async (t) => {
    const place = planNode(t, []).backupDir;
    const folder = join(place, 'disk');
    mkdirSync(folder);
    const node = await startTeam(planNode(t, [`--backup.url=${folder}`, `--backup.key-file=${backupKey(place)}`]));
    await safeOffsite(node);
    await note(node, /not off-site/);
    await node.stop();
    renameSync(folder, `${folder}.away`);
    mkdirSync(folder);
    await node.run();
    await problem(node, /is not mounted/);
    assert.equal((await statusOf(node)).offsite, 'failed');
    assert.deepEqual(readdirSync(folder), []);
    rmSync(join(node.dataFolder, 'offsite-folder'));
    await safeOffsite(node);
    // The folder is deleted before the node, which must not write into it then.
    await node.stop();
  });

  test('is a failure while its folder hangs', async (t) => {
    const place = planNode(t, []).backupDir;
    const [folder, trigger] = [join(place, 'disk'), join(place, 'trigger')];
    mkdirSync(folder);
    const node = planNode(t, [`--backup.url=${folder}`, `--backup.key-file=${backupKey(place)}`]);
    node.obey(trigger, folder);
    await safeOffsite(await startTeam(node));
    writeFileSync(trigger, 'hang');
    await post(node, 'waits');
    await eventually(async () => (await statusOf(node)).offsite === 'failed', 'the failure', 180_000);
    await problem(node, /does not respond/);
    rmSync(trigger);
    await safeOffsite(node);
    await node.stop();
  });

  test('is restored by root only into a directory of root', async (t) => {
    const { bucket } = await filledCopy(t);
    const empty = planNode(t, bucket.accessOptions);
    const isRoot = process.getuid() === 0;
    mkdirSync(empty.dataFolder, { recursive: true });
    chownSync(empty.dataFolder, isRoot ? 65_534 : process.getuid(), -1);
    const got = await verb(`--node.data-dir=${empty.dataFolder}`, ...empty.options, '--restore-from', bucket.url);
    assert.deepEqual([got.code, /sudo -E -u/.test(got.err), existsSync(join(empty.dataFolder, 'store.db'))],
      [isRoot ? 78 : 0, isRoot, !isRoot]);
  });
});
