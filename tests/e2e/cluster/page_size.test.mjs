// Checks which page size the store of a new cluster member gets.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';

import { Cluster, Member } from '../support/cluster.mjs';
import { loadStore } from '../support/golden_stores.mjs';
import { readAll } from '../support/golden_talk.mjs';
import { eventually } from '../support/node_process.mjs';
import { ask } from '../support/shell.mjs';

const options = ['--cluster.groups=2'];

const pageBytesOf = (node) => readFileSync(join(node.dataFolder, 'store.db')).readUInt16BE(16);

/** Replaces node 3 with an empty one, and returns that one after its start. */
async function replaceThird(cluster) {
  await cluster.node(3).discard();
  const fresh = new Member(3, cluster.addresses, options);
  cluster.nodes[2] = fresh;
  await eventually(() => ask(cluster.node(1), 'member replace 3').catch(() => false), 'the command');
  await fresh.run();
  return fresh;
}

test('a new cluster and a member that joins it get small pages', async (t) => {
  const cluster = await Cluster.start(...options);
  t.after(() => cluster.discard());
  assert.deepEqual(cluster.nodes.map(pageBytesOf), [2048, 2048, 2048]);
  await replaceThird(cluster);
  await cluster.ready();
  assert.deepEqual(cluster.nodes.map(pageBytesOf), [2048, 2048, 2048]);
});

test('a member that joins an upgraded cluster with large pages gets small pages and all data', async (t) => {
  const golden = fileURLToPath(new URL('../../golden/data-v9', import.meta.url));
  const cluster = await Cluster.plan(options);
  t.after(() => cluster.discard());
  for (const x of cluster.nodes)
    loadStore(join(golden, `member-${x.id}`), x);
  await cluster.run();
  const fresh = await replaceThird(cluster);
  await cluster.ready();
  assert.deepEqual(cluster.nodes.map(pageBytesOf), [8192, 8192, 2048]);
  assert.deepEqual(await readAll(fresh), JSON.parse(readFileSync(join(golden, 'read.json'))).read.cluster);
});
