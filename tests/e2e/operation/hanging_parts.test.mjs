// A node notices a part that makes no progress for 30 seconds. The restart after five minutes is
// tested in hang_detector_test.cpp.
import assert from 'node:assert/strict';
import { rmSync, writeFileSync } from 'node:fs';
import { describe, it } from 'node:test';

import { appliersOption } from '../support/appliers.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';
import { run, toNode } from '../support/shell.mjs';

async function probe(node, path) {
  const res = await fetch(`http://${node.monitor}/${path}`);
  return { ...await res.json(), status: res.status };
}

/** Returns the names of the parts whose gauge is not 0. */
const hangingParts = async (node) =>
  (await node.metrics()).match(/(?<=^jindou_part_hanging_seconds\{part=")[^"]+(?="\} [1-9])/gm) ?? [];

/**
 * Starts a node, and lets a call hang that `failing_disk.cpp` knows as `fault`. Returns the part
 * that the alert names, and the reason of /readyz. The node must recover afterwards.
 */
async function hang(t, fault) {
  const node = new NodeProcess(['--auth.token-auth-on=false', appliersOption(4)]);
  const trigger = `${node.dataFolder}.fault`;
  t.after(() => { rmSync(trigger, { force: true }); return node.discard(); });
  node.obey(trigger);
  await node.run();
  const client = await node.login('ann');
  writeFileSync(trigger, fault);
  for (const to of ['ben', 'cem', 'dan'])
    client.socket.write(client.sendFrame('waits', to));
  const [, part] = await eventually(
    () => /alert-begins\] JindouPartHanging ([\w-]+):/.exec(node.output), 'the alert', 150_000);

  assert.deepEqual(await hangingParts(node), [part]);
  const overview = await run([...toNode(node, 'look'), '--json', '-e', 'overview']);
  const problem = JSON.parse(overview.out).rows.find((x) => x.alert === 'JindouPartHanging');
  assert.deepEqual([problem.subject, problem.target], ['part', part]);
  assert.equal((await probe(node, 'healthz')).status, 200);
  const { status, reason } = await probe(node, 'readyz');
  assert.equal(status, 503);

  rmSync(trigger);
  await eventually(async () => (await probe(node, 'readyz')).status === 200, 'the recovery');
  await eventually(async () => (await hangingParts(node)).length === 0, 'the end of the hang');
  return { part, reason };
}

describe('a part that hangs', { concurrency: true }, () => {
  it('is named if it is one of four appliers', async (t) => {
    const { part, reason } = await hang(t, 'query');
    assert.match(part, /^applier/);
    assert.equal(reason, `hanging ${part}`);
  });

  it('is named if it is the log writer', async (t) => {
    assert.deepEqual(await hang(t, 'hang'), { part: 'log-writer', reason: 'disk-hanging' });
  });
});
