// A node that runs from a wukongim.toml: its reload, its commands, its cluster, and the data of a real v3.
import assert from 'node:assert/strict';
import { mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';

import { freeAddresses } from '../support/cluster.mjs';
import { httpCall } from '../support/http_call.mjs';
import { eventually } from '../support/node_process.mjs';
import { V3Node } from '../support/v3_node.mjs';
import { verb } from '../support/verbs.mjs';

const team = { channel_id: 'team', channel_type: 2 };

async function writeToTeam(node) {
  await node.must('/channel', { ...team, subscribers: ['ann'] });
  assert.equal((await node.must('/message/send', { ...team, from_uid: 'ann', payload: btoa('hello') })).reason, 1);
}

const textsOfTeam = async (node) => (await node.must('/channel/messagesync', { ...team, login_uid: 'ann', limit: 10 }))
  .messages.map((x) => atob(x.payload));

test('reads the file again at a reload, and keeps its options if the file is wrong', async (t) => {
  const node = V3Node.madeFor(t);
  await node.run();
  node.writeFile('[log]\nlevel = "debug"\n[plugin]\ntimeout = "1s"');
  node.child.kill('SIGHUP');
  await node.says(/log\.level.*debug/);
  await node.says(/\[config-warning\] plugin\.timeout has no effect/);
  node.writeFile('[mqtt]\nenable = true');
  node.child.kill('SIGHUP');
  await node.says(/\[node-reload-failed\].*wukongim\.toml:\d+: mqtt\.enable/);
  await writeToTeam(node);
});

test('makes and restores a backup with the same file', async (t) => {
  const [node, restored] = [V3Node.madeFor(t), V3Node.madeFor(t)];
  await node.run();
  await writeToTeam(node);
  const backup = join(node.v3Folder, 'backup');
  const made = await verb(...node.placeOptions(), `--http.addr=${node.http}`, `--monitor.addr=${node.monitor}`, '--backup-to', backup);
  assert.equal(made.code, 0, made.err);
  const done = await verb(...restored.placeOptions(), '--restore-from', backup);
  assert.equal(done.code, 0, done.err);
  await restored.run();
  assert.deepEqual(await textsOfTeam(restored), ['hello']);
});

test('forms a cluster from cluster.nodes', async (t) => {
  const addresses = await freeAddresses(3);
  const list = addresses.map((addr, i) => `{ id = ${i + 1}, addr = "${addr}" }`).reverse().join(', ');
  const nodes = addresses.map((x, i) => V3Node.madeFor(t, `[cluster]\nlisten_addr = "${x}"\nnodes = [${list}]`, i + 1));
  for (const x of nodes)
    x.readyStatus = undefined;
  await Promise.all(nodes.map((x) => x.run()));
  for (const x of nodes)
    await eventually(async () => (await httpCall(x.monitor, '/readyz').catch(() => ({}))).status === 200, `node ${x.id}`);
  await writeToTeam(nodes[0]);
  assert.deepEqual(await textsOfTeam(nodes[2]), ['hello']);
});

test('writes nothing to the data folder of a real v3', async (t) => {
  const node = V3Node.madeFor(t);
  node.writeFile(`[log]\ndir = "${node.v3Folder}/logs"`);
  writeFileSync(join(node.v3Folder, 'DATA-FORMAT.json'), '{"format":"wukongim-v3"}');
  mkdirSync(join(node.v3Folder, 'messages'));
  const before = readdirSync(node.v3Folder, { recursive: true });
  for (const args of [node.placeOptions(), [...node.placeOptions(), '--check-config'],
    [...node.placeOptions(), '--restore-from', 'backup'], [`--node.data-dir=${node.v3Folder}/messages`]]) {
    const { code, err } = await verb(...args);
    assert.equal(code, 78, err);
    assert.match(err, /holds the data of WuKongIM v3\. jindou can neither read nor move/);
  }
  node.env = { JINDOU_NODE_DATA_DIR: V3Node.madeFor(t).dataFolder };
  await node.run();
  await node.says(/\[v3-data-nearby\] .* has none of its users or messages/);
  assert.deepEqual(readdirSync(node.v3Folder, { recursive: true }), before);
});
