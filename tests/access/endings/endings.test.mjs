// Crosses the readers of a group with each kind of message, each sanction and each ending, with outages and restarts.
// After each step, every open page must show what the model allows and what a fresh load shows.
// JINDOU_SEED is the first seed, and JINDOU_ENDINGS_SEEDS their number. The timing is not repeated.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';

import { description } from '../../../scripts/docs/api-reference.mjs';
import { chatNode, repository } from '../../e2e/support/adapter.mjs';
import { chooseSeed } from '../../e2e/support/seed.mjs';
import { settle } from '../../e2e/support/settle.mjs';
import { contents } from './contents.mjs';
import { commands, kinds } from './known.mjs';
import { checkReaders, checkStrangers } from './readers.mjs';
import { endings, eraseGroup, sanctions } from './steps.mjs';
import { World } from './world.mjs';

const firstSeed = chooseSeed(1);
const seedCount = Number(process.env.JINDOU_ENDINGS_SEEDS ?? 2);

/** They take their steps together, so they share the waits and the restarts. */
const worldsPerNode = 10;

const options = ['--cluster.groups=2', '--moderation.on=true', '--files.dir=files', '--retention.interval=200ms',
  '--client-api.calls-per-second=0', '--jwt.failures-per-minute=0', '--gateway.connect-timeout=1min'];

const steps = { ...sanctions, ...endings };
const rounds = Object.keys(steps).length;

/** The node ends in these rounds, right after the step. */
const restarts = { 9: 'kill', 18: 'stop' };

test('the model knows each log command and each kind of message', () => {
  const namesIn = (file, pattern) => readFileSync(join(repository, 'messages', file), 'utf8').match(pattern);
  const payloads = description.components.schemas.StandardPayload.oneOf.map((x) => x.$ref.split('/').at(-1));
  for (const [known, all] of [[commands, namesIn('catalog/command.hpp', /(?<=std::variant<[^>]*)\w+(?=[^<]*> \{)/g)],
    [kinds, [...payloads, ...namesIn('log/commands/command_parts.hpp', /(?<=constexpr std::uint16_t )\w+(?= = \d)/g)]]]) {
    assert.deepEqual(Object.values({ ...known.steps, ...known.others }).flat().sort(), all.sort());
    assert.deepEqual(Object.keys(known.steps).filter((x) => !(x in { ...contents, ...steps, eraseGroup, setUp: true })), []);
  }
});

/** Each seed takes every step once, after a random kind of content. @param {World} w */
function planOf(w) {
  const fillings = [1, 2].flatMap(() => w.dice.shuffle(Object.keys(contents)));
  return w.dice.shuffle(Object.keys(steps)).map((step, i) => ({ step, content: fillings[i], isOffline: w.dice.chance(0.15) }));
}

/** @param {World} w */
async function takeRound(w, { content, step, isOffline }) {
  w.done.push(`-- ${content}`);
  await contents[content](w);
  w.done.push(`-- ${step}${isOffline ? ', while the pages are offline' : ''}`);
  if (isOffline)
    w.line.cut();
  await steps[step](w);
  w.line.restore();
}

/** Returns the failures. A world that has failed takes no further step. @param {number[]} seeds */
async function runWorlds(t, seeds) {
  const node = await chatNode(...options);
  t.after(() => node.discard());
  const worlds = new Set(seeds.map((x) => new World(t, node, x)));
  const plans = new Map([...worlds].map((w) => [w, planOf(w)]));
  const failures = [];
  const inEach = (work) => Promise.all([...worlds].map((w) => work(w).catch((e) => {
    worlds.delete(w);
    failures.push(`JINDOU_SEED=${w.seed} JINDOU_ENDINGS_SEEDS=1\n${w.done.join('\n')}\n${e.stack}`);
  })));
  const check = async () => {
    await settle(node);
    await inEach(checkReaders);
  };
  await inEach((w) => w.setUp());
  await check();
  for (let round = 0; round < rounds; round += 1) {
    await inEach((w) => takeRound(w, plans.get(w)[round]));
    if (restarts[round]) {
      await node[restarts[round]]();
      await node.run();
      await inEach((w) => w.done.push(`-- ${restarts[round]}`) && w.eavesdrop());
    }
    await check();
  }
  await inEach(checkStrangers);
  await inEach((w) => w.done.push('-- eraseGroup') && eraseGroup(w));
  await check();
  return failures;
}

for (let first = firstSeed; first < firstSeed + seedCount; first += worldsPerNode) {
  const seeds = Array.from({ length: Math.min(worldsPerNode, firstSeed + seedCount - first) }, (_, i) => first + i);
  test(`what has ended stays ended for every reader, with the seeds ${first} to ${seeds.at(-1)}`, async (t) => {
    const failures = await runWorlds(t, seeds);
    assert.ok(failures.length === 0, failures.join('\n\n'));
  });
}
