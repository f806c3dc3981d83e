// A node copies its data to a bucket, and an empty machine restores it from there.
// Part of `make test`.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';

import { BackupBucket, safeOffsite } from '../support/backup_bucket.mjs';
import { secret } from '../support/bucket.mjs';
import { send, upload } from '../support/file_nodes.mjs';
import { planNode, post, restoredNode, startTeam, statusOf, textsOf } from '../support/offsite_nodes.mjs';
import { verb } from '../support/verbs.mjs';

test('a restore needs only the address, the access key and the key file', async (t) => {
  const bucket = await BackupBucket.start(t);
  bucket.keysPerPage = 3;
  const node = planNode(t, [...bucket.options, '--log.level=debug']);
  const config = join(node.backupDir, 'node.conf');
  writeFileSync(config, '# a line of the operator\n');
  node.options.push(`--config-file=${config}`);
  await startTeam(node);
  await node.addUsers('a-secret-uid');
  const picture = randomBytes(100_000);
  const key = await upload(node, 'ann', picture);
  await send(node, 'ann', key);
  await post(node, 'private words');
  await safeOffsite(node);
  const texts = await textsOf(node);
  assert.equal((await statusOf(node)).state, 'ok');
  assert.ok(await node.metric('jindou_offsite_lag_seconds') >= 0);
  assert.ok(await node.metric('jindou_backup_log_lag_seconds') >= 0);
  await node.kill();

  const restored = await restoredNode(t, bucket.accessOptions, bucket.url);
  assert.deepEqual(await textsOf(restored), texts);
  assert.deepEqual(readFileSync(join(restored.dataFolder, 'files', key)), picture);
  assert.equal(restored.token, node.token);
  const saved = readdirSync(restored.dataFolder, { recursive: true }).find((x) => x.endsWith('node.conf'));
  assert.equal(readFileSync(join(restored.dataFolder, saved), 'utf8'), '# a line of the operator\n');

  for (const [name, body] of bucket.objects)
    for (const text of ['private words', 'a-secret-uid', 'SQLite', 'operator', node.token, ...key.split('/')])
      assert.ok(!name.includes(text) && !body.includes(text), `${name} has ${text}`);
  const keyLine = readFileSync(bucket.keyFile, 'utf8').match(/AGE-.*/)[0];
  for (const text of [secret, keyLine, 'X-Amz-'])
    assert.ok(!(node.output + restored.report).includes(text), text);
  const written = bucket.requests.filter((x) => x.method === 'PUT').map((x) => x.key);
  assert.equal(new Set(written).size, written.length, 'no object is written twice');
  assert.deepEqual(execFileSync('sh', ['-c', `age -d -i ${bucket.keyFile} | zstd -d`],
    { input: bucket.objects.get(bucket.names(/^files/)[0]) }), picture);
});

test('--make-backup-key writes a private file, and never overwrites one', async (t) => {
  const path = join(planNode(t, []).backupDir, 'backup.key');
  assert.match((await verb('--make-backup-key', path)).out, /copy on another machine/);
  assert.equal(statSync(path).mode & 0o777, 0o600);
  const first = readFileSync(path);
  const again = await verb('--make-backup-key', path);
  assert.deepEqual([again.code, readFileSync(path)], [1, first]);
  assert.match(again.err, /never overwrites/);
});
