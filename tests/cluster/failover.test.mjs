// Measures the time from the kill of a node until all channels accept SENDs
// again. JINDOU_CLUSTER_KILLS sets the number of kills (default: 3). Only
// a run with that variable, such as the long campaign, asserts the times.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';

import { Cluster } from '../e2e/support/cluster.mjs';
import { eventually } from '../e2e/support/node_process.mjs';
import { ask } from '../e2e/support/shell.mjs';
import { History } from './history.mjs';
import { Session } from './session.mjs';

const kills = Number(process.env.JINDOU_CLUSTER_KILLS ?? 3);

/**
 * Waits until the node leads a third of the 33 Raft groups. Killing it then is
 * the worst case.
 */
const leadsItsShare = (node) => eventually(async () => {
  await sleep(200);
  const { rows } = await ask(node, 'raft');
  return rows.filter((x) => x.leader === node.id).length >= 11;
}, `node ${node.id} to lead`, 60_000);

test(`all channels accept SENDs again after each of ${kills} kills`, async (t) => {
  const cluster = await Cluster.start();
  t.after(() => cluster.discard());
  await cluster.node(1).addUsers('ann');
  const history = new History();
  const chats = Array.from({ length: 256 }, // enough to use every Raft group
    (_, i) => history.newChannel(['ann', `user${i}`]));
  const times = [];
  for (let i = 0; i < kills; ++i) {
    const [victim, survivor] = [i, i + 1 + i % 2].map((x) => cluster.nodes[x % 3]);
    await leadsItsShare(victim);
    const ann = await Session.open(history, 'ann', survivor);
    const begin = performance.now();
    await victim.kill();
    await Promise.all(chats.map(async (x) => {
      const message = x.newMessage('ann');
      let reason = await ann.attempt(message);
      while (reason === 15 && performance.now() - begin < 60_000)
        reason = await sleep(100).then(() => ann.attempt(message));
      assert.equal(reason, 1);
    }));
    times.push(Math.round(performance.now() - begin));
    ann.close();
    await cluster.restart(victim.id);
  }
  times.sort((a, b) => a - b);
  console.log(`ms: median ${times[kills >> 1]}, longest ${times.slice(-3)}`);
  if (process.env.JINDOU_CLUSTER_KILLS) {
    assert.ok(times.filter((x) => x > 3_000).length <= Math.ceil(kills / 100));
    assert.ok(times.at(-1) <= 10_000);
  }
});
