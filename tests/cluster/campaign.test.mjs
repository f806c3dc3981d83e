// Runs the failures of faults.mjs against three real nodes.
// JINDOU_CLUSTER_ROUNDS sets the number of failures (default: each kind once).
// JINDOU_CLUSTER_SEED repeats the failures of an earlier run. The timing inside
// the nodes will still differ.
import assert from 'node:assert/strict';
import { test } from 'node:test';

import { chooseSeed } from '../e2e/support/seed.mjs';
import { campaign } from './campaign.mjs';
import { faults } from './faults.mjs';
import { Dice } from './rig.mjs';

const kinds = Object.entries(faults);
const count = Number(process.env.JINDOU_CLUSTER_ROUNDS ?? kinds.length);
const seed = chooseSeed(undefined, 'JINDOU_CLUSTER_SEED');

test(`three nodes keep their guarantees in ${count} failures`, async () => {
  const dice = new Dice(`order ${seed}`);
  const rounds = [];
  while (rounds.length < count)
    rounds.push(...dice.shuffle(kinds).slice(0, count - rounds.length));
  const { violations, totals } = await campaign({ rounds, seed, say: console.log });
  console.log(JSON.stringify(totals));
  assert.deepEqual(violations.slice(0, 20), []);
  for (const x of ['acknowledged', 'pushes', 'changes', 'reads'])
    assert.ok(totals[x] >= count, `too few ${x} to prove anything`);
});
