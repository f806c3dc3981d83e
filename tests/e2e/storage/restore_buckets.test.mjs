// Restores that involve a bucket: an off-site copy with two histories, a killed download, and users' files.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, existsSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';

import { BackupBucket, safeOffsite } from '../support/backup_bucket.mjs';
import { basesIn, historyOf } from '../support/backup_log.mjs';
import { clientApiOn } from '../support/client_api.mjs';
import { send, stores, upload } from '../support/file_nodes.mjs';
import { momentNow } from '../support/modelled_chats.mjs';
import { binFolder, eventually } from '../support/node_process.mjs';
import { planNode, post, restoredNode, runDuringOutage, startTeam, textsOf } from '../support/offsite_nodes.mjs';
import { verb } from '../support/verbs.mjs';

/** @param {import('node:test').TestContext} t */
function folderFor(t) {
  const res = mkdtempSync(join(tmpdir(), 'jindou-restore-'));
  t.after(() => rmSync(res, { recursive: true }));
  return res;
}

test('a restore does not take the history of a copy for that of a service that goes on', async (t) => {
  const bucket = await BackupBucket.start(t);
  const node = await startTeam(planNode(t, bucket.options));
  await post(node, 'of the service');
  await safeOffsite(node);
  await node.stop();
  const copy = planNode(t, bucket.options);
  cpSync(node.dataFolder, copy.dataFolder, { recursive: true });
  await copy.run();
  await post(copy, 'of the copy');
  await safeOffsite(copy);
  await copy.stop();
  await runDuringOutage(node, bucket);
  await node.addUsers('cat');
  await safeOffsite(node);
  await node.stop();

  const unsure = await verb(`--node.data-dir=${folderFor(t)}`, ...bucket.accessOptions, '--restore-from', bucket.url);
  assert.equal(unsure.code, 1, unsure.out);
  assert.match(unsure.err, /more than one history can be meant/);
  const history = historyOf(basesIn(node.backupDir)[0]);
  assert.deepEqual(await textsOf(await restoredNode(t, bucket.accessOptions, bucket.url, '--history', history)),
    ['of the service']);
  const checked = await verb(...bucket.options, '--check-backup');
  assert.equal(checked.out.match(/^reached /gm).length, 2);
  assert.equal(checked.code, 0, checked.out + checked.err);

  bucket.objects.get(bucket.names(/-piece-/)[0])[300] ^= 1;
  assert.equal((await verb(...bucket.options, '--check-backup')).code, 65);
});

test('a killed check or restore leaves no download behind', async (t) => {
  const bucket = await BackupBucket.start(t);
  const node = await startTeam(planNode(t, bucket.options));
  await safeOffsite(node);
  await node.stop();
  /** Kills the program when it has the base, and asks for the secrets. */
  async function killed(folder, ...flags) {
    const child = spawn(join(binFolder, 'jindou-node'), [...bucket.accessOptions, ...flags],
      { env: { ...process.env, TMPDIR: folder }, stdio: 'ignore' });
    let seen = [];
    bucket.before = ({ key }) => {
      if (!/-settings/.test(key))
        return;
      seen = readdirSync(folder, { recursive: true });
      child.kill('SIGKILL');
    };
    await once(child, 'exit');
    bucket.before = () => {};
    assert.ok(seen.some((x) => x.endsWith('/store.db')));
  }
  const temporary = folderFor(t);
  await killed(temporary, '--check-backup', bucket.url);
  await eventually(() => readdirSync(temporary).length === 0, 'the removal of the temporary folder');

  const data = folderFor(t);
  await killed(data, `--node.data-dir=${data}`, '--restore-from', bucket.url);
  const again = await verb(`--node.data-dir=${data}`, '--node.public-url=https://chat.example.com',
    ...bucket.accessOptions, '--restore-from', bucket.url);
  assert.equal(again.code, 0, again.err);
  assert.ok(!existsSync(join(data, 'restore.work')));
});

test('a restore counts the files that a later erasure has deleted from the bucket', async (t) => {
  const dir = folderFor(t);
  const { node, bucket, has } = await stores.bucket(t, `--backup.dir=${dir}`, '--backup.free-bytes-min=0', '--cluster.groups=2',
    '--files.delete-delay=1s');
  await eventually(() => basesIn(dir).length > 0, 'the first base', 120_000);
  const keys = {};
  for (const uid of ['ann', 'ben'])
    await send(node, uid, keys[uid] = await upload(node, uid));
  const moment = new Date(await momentNow()).toISOString();
  await node.erase('ben');
  await eventually(async () => !has(keys.ben)
    && (await node.must('/user/erase_status', { uid: 'ben' })).files_pending === 0, 'the deletion', 180_000);
  await node.stop();
  const done = await verb(`--node.data-dir=${folderFor(t)}`, clientApiOn,
    ...bucket.deletingOptions, '--restore-from', dir, '--restore-until', moment);
  assert.equal(done.code, 65, done.out + done.err);
  assert.match(done.err, /cannot bring back 1 files, because the node has deleted them from the bucket/);
});
