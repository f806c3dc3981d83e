// Chooses how many appliers the nodes of a test have. tests/README.md describes APPLIERS.
import { createHash } from 'node:crypto';
import { basename } from 'node:path';
import { fileURLToPath } from 'node:url';

const testsFolder = fileURLToPath(new URL('../..', import.meta.url));
const [, script = ''] = process.argv;

/** Benchmarks and the generators of documents start their nodes with the same classes. */
export const isTest = script.startsWith(testsFolder) && !script.endsWith('/move_live/speed.mjs');

/**
 * Returns 1 or 4. Unless `given` names the number, it follows from `key`, on every machine.
 * @type {(key?: string, given?: string) => number}
 */
export function appliersFor(key = basename(script), given = process.env.APPLIERS) {
  if (given === '1' || given === '4')
    return Number(given);
  if (given && given !== 'other')
    throw new Error('APPLIERS must be 1, 4 or other');
  return createHash('sha256').update(key).digest()[0] % 2 === (given ? 1 : 0) ? 4 : 1;
}

/** @type {(appliers: number) => number} */
export const workersFor = (appliers) => 2 * appliers;

/** @type {(appliers: number) => string} */
export const appliersOption = (appliers) => `--scheduler.max-threads=${workersFor(appliers)}`;

/**
 * Makes each start of each of the members choose its own number, by `seed`.
 * @type {(members: { id: number, nextAppliers?: () => number }[], seed: number | string) => void}
 */
export function mixAppliers(members, seed) {
  for (const node of members) {
    let starts = 0;
    node.nextAppliers = () => appliersFor(`${seed} ${node.id} ${++starts}`);
  }
}
