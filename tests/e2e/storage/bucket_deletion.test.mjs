// Tests when a node deletes from a bucket if it has no option for that.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';

import { Bucket } from '../support/bucket.mjs';
import { send, startWith, team, upload } from '../support/file_nodes.mjs';
import { loadStore } from '../support/golden_stores.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';
import { ask } from '../support/shell.mjs';

async function plainBucket(t) {
  const bucket = await Bucket.start();
  t.after(() => bucket.stop());
  return [bucket, bucket.options.filter((x) => !x.startsWith('--files.delete-url'))];
}

test('an erasure hides the files at once, and deletes them after the backups', async (t) => {
  const [bucket, options] = await plainBucket(t);
  const node = await startWith(t, '--cluster.groups=2', ...options);
  assert.equal((await ask(node, 'files')).deletion, 'on');
  const key = await upload(node, 'ann');
  await send(node, 'ann', key);
  await node.erase('ann');
  assert.equal((await node.must('/file/link', { ...team, keys: [key] })).files[0]?.url, undefined);
  const { until, rows } = await ask(node, `file ${key}`);
  assert.equal(Date.parse(until) - Date.parse(rows[0].since), 16 * 86_400_000);
  assert.equal((await node.must('/user/erase_status', { uid: 'ann' })).files_pending, 1);
  assert.ok(bucket.objects.has(key));

  await node.stop();
  node.options.push('--files.delete-delay=1s');
  await node.run();
  await eventually(() => !bucket.objects.has(key), 'the deletion', 180_000);
});

test('a store of an earlier release begins paused, unless it has files.delete-url', async (t) => {
  const [bucket, options] = await plainBucket(t);
  const node = new NodeProcess();
  t.after(() => node.discard());
  loadStore(fileURLToPath(new URL('../../golden/data-v14/killed', import.meta.url)), node);
  const deletionWith = async (more) => {
    if (node.child)
      await node.stop();
    node.options = more;
    await node.run();
    return (await ask(node, 'files')).deletion;
  };
  assert.equal(await deletionWith(bucket.deletingOptions), 'on');
  assert.equal(await deletionWith(options), 'paused');
  await ask(node, 'files resume');
  assert.equal(await deletionWith(options), 'on');
});
