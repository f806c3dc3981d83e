// Checks that `top -H` and debuggers can tell what each thread of a node does.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';

import { startWith, upload } from '../support/file_nodes.mjs';
import { eventually } from '../support/node_process.mjs';
import { threadFiles } from '../support/thread_files.mjs';
import { startWholeProduct } from '../support/whole_product.mjs';

const namesIn = (node) => threadFiles([node], 'comm').map((x) => x.trim()).sort();

/** A detached actor that gives its thread no name looks like a second printer. */
function hasOnlyNamedThreads(names) {
  const count = (name) => names.filter((x) => x === name).length;
  return count('jindou-node') === 1
    && names.every((x) => !x.startsWith('caf.') && (!x.endsWith('-printer') || count(x) === 1));
}

/** A new thread has the name of its creator for a moment. */
async function checkThreads(node, ...expected) {
  assert.equal(readFileSync(`/proc/${node.child.pid}/comm`, 'utf8'), 'jindou-node\n');
  await eventually(() => {
    const names = namesIn(node);
    return hasOnlyNamedThreads(names) && expected.every((x) => names.includes(x));
  }, 'a name for each thread').catch((cause) => {
    throw new Error(`threads: ${namesIn(node)}`, { cause });
  });
}

const ofEveryNode = ['history-reader', 'actor-sweeper', 'jindou-worker', 'shell-network', 'shell-worker'];

test('each thread of a single node with all features has a name', async (t) => {
  const { nodes: [node] } = await startWholeProduct(t, 1);
  await node.addUsers('ann');
  await node.must('/channel', { channel_id: 'team', channel_type: 2, subscribers: ['ann'] });
  await upload(node, 'ann');
  await node.must('/user/export', { uid: 'ann' });
  await checkThreads(node, ...ofEveryNode);
});

test('each thread of a cluster member with all features has a name', async (t) => {
  const { nodes } = await startWholeProduct(t, 3);
  for (const node of nodes)
    await checkThreads(node, ...ofEveryNode, 'link-network', 'link-worker', 'snapshot-reader');
});

test('a node without an inspection port has no threads for it', async (t) => {
  const node = await startWith(t, '--inspection.addr=');
  assert.deepEqual(namesIn(node).filter((x) => /^shell-(?!commands)/.test(x)), []);
});
