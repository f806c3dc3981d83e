// A node moves its files from its disk to a bucket, and then grows to three nodes. The steps are
// those of docs/operate/moving-files.md. `make production-test` runs them with rclone.
import assert from 'node:assert/strict';
import { readFileSync, readdirSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';

import { Bucket } from '../support/bucket.mjs';
import { ClientApi, clientApiOn } from '../support/client_api.mjs';
import { Cluster, membersAt } from '../support/cluster.mjs';
import { ask } from '../support/shell.mjs';
import { say, verb } from '../support/verbs.mjs';

const chatWith = (uid) => ({ channel_id: uid, channel_type: 1 });

/** Sends a picture from ann to ben. Its bytes are the text `content`. */
async function sendPicture(node, content) {
  const { key, url, headers } = await new ClientApi(node, 'ann').ok('/file/upload',
    { ...chatWith('ben'), size: content.length, content_type: 'image/png', tracked: 1 });
  assert.equal((await fetch(url, { method: 'PUT', headers, body: content })).status, 200);
  await say(node, JSON.stringify({ type: 2, url: key, name: content }));
}

/** Returns the bytes of all pictures in ben's history, as text. */
async function picturesAt(node) {
  const keys = (await node.history('ben', 'ann', 1)).map((x) => JSON.parse(atob(x.payload)).url);
  const { files } = await new ClientApi(node, 'ben').ok('/file/link', { ...chatWith('ann'), keys });
  return Promise.all(files.map(async (x) => (await fetch(x.url)).text()));
}

function copyFiles(folder, bucket) {
  for (const key of readdirSync(folder, { recursive: true })) {
    if (!key.startsWith('.incoming') && statSync(join(folder, key)).isFile())
      bucket.objects.set(key, { type: 'image/png', body: readFileSync(join(folder, key)) });
  }
}

test('every picture shows after a move from the disk to a bucket, and on three nodes', async (t) => {
  const bucket = await Bucket.start();
  t.after(() => bucket.stop());
  const common = [clientApiOn, '--cluster.groups=2'];
  const withBucket = [...common, ...bucket.options, `--files.delete-url=${bucket.url}`];
  const cluster = await Cluster.plan(withBucket);
  t.after(() => cluster.discard());
  const [first] = cluster.nodes;
  const folder = join(first.dataFolder, 'files');
  first.members = membersAt(cluster.addresses.slice(0, 1));
  first.more = [...common, '--files.dir=files'];
  await first.run();
  await first.ready();
  await first.addUsers('ann', 'ben');
  await sendPicture(first, 'before the move');

  await ask(first, 'files pause');
  copyFiles(folder, bucket);
  await sendPicture(first, 'during the copy');
  await first.stop();
  first.more = withBucket;
  const check = () => verb('--check-files', `--node.data-dir=${first.dataFolder}`,
    ...first.clusterOptions(), ...withBucket);
  const incomplete = await check();
  copyFiles(folder, bucket);
  assert.equal(incomplete.code, 65, incomplete.out + incomplete.err);
  assert.deepEqual([...bucket.objects.keys()].map((x) => incomplete.out.includes(x)), [false, true]);
  const complete = await check();
  assert.equal(complete.code, 0, complete.out + complete.err);
  await first.run();
  await first.ready();
  rmSync(folder, { recursive: true });
  await ask(first, 'files resume');
  await sendPicture(first, 'after the move');

  for (const { id, peerAddress } of cluster.nodes.slice(1))
    await ask(first, `member add ${id} ${peerAddress}`);
  await cluster.run();
  await sendPicture(cluster.node(3), 'on three nodes');
  for (const node of cluster.nodes) {
    assert.deepEqual(await picturesAt(node),
      ['before the move', 'during the copy', 'after the move', 'on three nodes']);
  }
});
