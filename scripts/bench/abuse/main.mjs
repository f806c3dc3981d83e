// The measurements of scripts/bench/abuse.sh.
import assert from 'node:assert/strict';
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';

import { BackEnd } from '../../../tests/e2e/support/back_end.mjs';
import { unusedBucket } from '../../../tests/e2e/support/bucket.mjs';
import { clientApiOn, clientDescription } from '../../../tests/e2e/support/client_api.mjs';
import { NodeProcess } from '../../../tests/e2e/support/node_process.mjs';
import { processorNs } from '../../../tests/e2e/support/thread_files.mjs';
import { callsOf, heavyUid, members, storeHistory } from './calls.mjs';
import { actions, logInTeams } from './normal_users.mjs';

const rounds = Number(process.env.ROUNDS ?? 3);
// The limits let the heavy user make each call about once in this time.
const runMs = 1_000 * Number(process.env.SECONDS_LONG ?? 40);
const rate = Number(process.env.RATE ?? 100);
const ratioMax = 2;

const quantile = (all, q) => [...all].sort((a, b) => a - b)[Math.floor(q * (all.length - 1))];

/**
 * Starts each action `rate` times per second, also while earlier ones wait. Returns their P99 in
 * milliseconds, and the processor time of the node in percent of one core.
 */
async function measure(node, users, ms) {
  const kinds = Object.keys(actions);
  const times = Object.fromEntries(kinds.map((x) => [x, []]));
  const [began, usedNs, running] = [performance.now(), processorNs([node]), []];
  const timed = async (kind, user) => {
    const start = performance.now();
    await actions[kind](user);
    times[kind].push(performance.now() - start);
  };
  for (let i = 0; i < kinds.length * rate * ms / 1_000; ++i) {
    await sleep(Math.max(0, began + 1_000 * i / (kinds.length * rate) - performance.now()));
    running.push(timed(kinds[i % kinds.length], users[Math.floor(i / kinds.length) % users.length]));
    running.at(-1).catch(() => {}); // It is thrown below.
  }
  await Promise.all(running);
  return { ...Object.fromEntries(kinds.map((x) => [x, quantile(times[x], 0.99)])),
    processor: (processorNs([node]) - usedNs) / (performance.now() - began) / 1e4 };
}

function report(quiet, loaded, outcomes) {
  const median = (runs, name) => quantile(runs.map((x) => x[name]), 0.5);
  const figure = (runs, name) => `${median(runs, name).toFixed(2)} (${[0, 1]
    .map((q) => quantile(runs.map((x) => x[name]), q).toFixed(2)).join(' to ')})`;
  const both = (name) => `without ${figure(quiet, name)}, with ${figure(loaded, name)}`;
  console.log(`responses to the heavy user: ${
    Object.entries(outcomes).map((x) => x.join(': ')).sort().join(', ')}`);
  console.log(`processor time of the node in %: ${both('processor')}`);
  for (const kind of Object.keys(actions)) {
    const ratio = median(loaded, kind) / median(quiet, kind);
    console.log(`${kind} P99 in ms: ${both(kind)}, ratio ${ratio.toFixed(2)}`
      + ` (target at most ${ratioMax})${ratio <= ratioMax ? '' : ' MISSED'}`);
    if (!(ratio <= ratioMax))
      process.exitCode = 1;
  }
}

async function run(node, ask) {
  assert.deepEqual(Object.keys(callsOf({})).sort(),
    Object.keys((await clientDescription(node)).paths).sort(),
    'calls.mjs must have every call of the client API');
  await node.addUsers(heavyUid, ...process.env.GROUP_ONLINE ? members : []);
  const ids = await storeHistory(node);
  const users = await logInTeams(node, Math.ceil(rate / 10));
  await ask('prepare', { clientApi: node.clientApi, tcp: node.tcp, ids });
  await measure(node, users, 2_500); // The first message of a chat takes longer.
  const [quiet, loaded] = [[], []];
  let outcomes;
  for (let round = 0; round < rounds; ++round) {
    quiet.push(await measure(node, users, runMs));
    await ask('start');
    loaded.push(await measure(node, users, runMs));
    outcomes = await ask('stop');
    await sleep(2_000); // The node finishes its work for the heavy user.
  }
  report(quiet, loaded, outcomes);
}

// The heavy user can register a device only if a push provider is on.
const back = await BackEnd.start({ after() {} });
const node = await NodeProcess.start(clientApiOn, '--moderation.on=true', '--search.on=true',
  '--client-api.groups-on=true', '--gateway.conn-idle-time=1h', '--storage.reserve-bytes=0',
  '--gateway.first-frame-time=30s', '--gateway.connect-timeout=60s',
  ...back.options, '--webhook.focus-events=msg.push', ...unusedBucket, ...process.argv.slice(2));
// A real client has its own machine, so this one gets only the time that is left. With a nice
// value alone, Linux would let it finish its time slice while the node waits.
const heavy = fork(new URL('heavy_user.mjs', import.meta.url),
  { execPath: 'chrt', execArgv: ['--idle', '0', process.execPath] });
const ended = once(heavy, 'exit');
try {
  await run(node, async (name, argument) => {
    heavy.send([name, argument]);
    const [outcomes] = await Promise.race([once(heavy, 'message'), ended.then(() => [])]);
    assert.ok(outcomes, 'the process of the heavy user has ended');
    return outcomes;
  });
} finally {
  heavy.kill();
  await node.discard();
  back.down();
}
