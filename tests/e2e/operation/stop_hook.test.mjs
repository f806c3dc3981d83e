// Runs the stop hook of the Helm chart with the real shell, without Kubernetes.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { test } from 'node:test';

import { binFolder, NodeProcess } from '../support/node_process.mjs';
import { shellAddress } from '../support/shell.mjs';

const script = new URL('../../../configs/helm/jindou/files/pre-stop.sh', import.meta.url).pathname;

/** Returns the exit code of the hook. It asks once, and all names resolve. */
const hook = (node) => new Promise((done) => {
  execFile('sh', ['-c', 'sleep() { :; }; getent() { :; }; . "$0"', script], { env: {
    ...process.env, PATH: `${binFolder}:${process.env.PATH}`,
    JINDOU_INSPECTION_ADDR: shellAddress(node), JINDOU_NODE_DATA_DIR: node.dataFolder,
    STOP_WAIT_SECONDS: '0', REPLICA_COUNT: '3', POD_NAME: 'chat-0',
    READY_PODS_NAME: 'pods', KUBERNETES_NAME: 'kubernetes',
  } }, (error) => done(error?.code ?? 0));
});

test('the stop hook waits for a silent node, but not for one that has ended', async (t) => {
  const node = await NodeProcess.startFor(t);
  assert.equal(await hook(node), 0, 'a single node');
  await node.freeze();
  const silent = await hook(node);
  await node.kill();
  assert.equal(silent, 1);
  assert.equal(await hook(node), 0);
});
