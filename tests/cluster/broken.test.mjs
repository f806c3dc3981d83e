// Shows that each check can fail, by running it on nodes with a deliberate bug.
import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';

import { campaign } from './campaign.mjs';
import { order } from './operator.mjs';

const calm = () => sleep(1_500);

/** Makes the disks report a sync without doing it, then cuts the power. */
async function lyingDisks(rig) {
  rig.nodes.forEach((x) => x.machine.set({ syncLies: 1 }));
  await calm();
  await Promise.all(rig.nodes.map((x) => x.kill()));
  rig.nodes.forEach((x) => x.machine.losePower(0));
}

async function killOne(rig) {
  await calm();
  await rig.nodes[0].kill();
}

async function removeOne(rig) {
  const node = rig.nodes.pop();
  await order(rig.nodes[0], `member remove ${node.id}`);
  await node.ended;
}

/** Makes the disks so slow that proposals time out and commit later. */
async function hangingDisks(rig) {
  rig.nodes.forEach((x) => x.machine.set({ syncMs: 6_000 }));
  await calm();
}

async function slowNode(rig) {
  rig.nodes[2].machine.set({ syncMs: 150 });
  await sleep(4_000);
}

const cases = [
  [['V1', 'V5', 'V7'], undefined, lyingDisks],
  [['V3'], 'proposals-reversed', calm],
  [['V2', 'V4', 'V8'], 'duplicates-in-memory', killOne],
  [['V6'], 'expired-is-busy', hangingDisks],
  [['V9'], 'presence-dropped', calm],
  [['V10'], 'removed-still-votes', removeOne],
  [['V11'], 'in-force-when-committed', slowNode],
];

describe('broken nodes', { concurrency: 3 }, () => {
  for (const [labels, mutant, fault] of cases)
    it(`${labels.join(', ')} fail with ${mutant ?? fault.name}`, async () => {
      const found = new Map();
      const silent = () => labels.filter((x) => !found.has(x));
      // Try up to five seeds, because most of these bugs need a race.
      for (let i = 0; i < 5 && silent().length > 0; ++i) {
        const { violations } = await campaign({ mutant, patienceMs: 2_000,
          seed: `${labels[0]}-${i}`, rounds: [['fault', fault], ['calm', calm]] });
        violations.forEach((x) => found.set(x.split(' ')[0], x));
      }
      assert.deepEqual(silent(), [], [...found.values()].join('\n'));
      console.log(labels.map((x) => found.get(x)).join('\n'));
    });
});
