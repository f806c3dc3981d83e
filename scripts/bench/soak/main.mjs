// The soak: ever-new users visit a node with small caches. scripts/bench/soak.sh describes the
// load and the rule.
import { setTimeout as sleep } from 'node:timers/promises';

import { clientApiOn } from '../../../tests/e2e/support/client_api.mjs';
import { secretFile } from '../../../tests/e2e/support/jwt.mjs';
import { NodeProcess } from '../../../tests/e2e/support/node_process.mjs';
import { PushProviders } from '../../../tests/e2e/support/push_providers.mjs';
import { bytesPerUserMax, growthPerUser } from './levelling.mjs';
import { usersPerVisit, visit } from './visit.mjs';

const runMs = 60_000 * Number(process.env.MINUTES ?? 30);
const visitGapMs = 1_000 * usersPerVisit / Number(process.env.RATE ?? 18);
const [sampleGapMs, samplesPerRow] = [10_000, 6];

/** A slow node gets fewer visits, so that waiting work does not count as growth. */
const visitsAtOnceMax = 64;
const failedShareMax = 0.05;

/** The memory limit shrinks the caches that have no option. */
const smallCaches = ['--node.memory-bytes-max=96M', '--storage.cache-kib=1024',
  '--cluster.groups=4', '--storage.dedupe-records=1024', '--inspection.trace-bytes-max=1M',
  '--inspection.user-history-bytes-max=512K', '--user.idle-time=10s', '--channel.idle-time=10s'];

const providers = await PushProviders.start();
Object.assign(providers.webpush, { deviceOf: () => undefined, requests: { push() {} } });
const { registration } = providers.device('webpush');
const { secret, option } = secretFile(providers.folder);
const node = new NodeProcess([clientApiOn, option, '--client-api.groups-on=true', '--moderation.on=true',
  '--log.level=warn', ...providers.options(['webpush'], { 'preview-on': true }), ...smallCaches,
  ...process.argv.slice(2)]);

const visits = { begun: 0, running: new Set(), done: 0, failed: 0, failures: new Map() };

function beginVisit() {
  const number = ++visits.begun;
  const one = visit(node, secret, number, { ...registration, token: `${registration.token}-${number}` })
    .then(() => ++visits.done, ({ message }) => {
      ++visits.failed;
      visits.failures.set(message, (visits.failures.get(message) ?? 0) + 1);
    }).finally(() => visits.running.delete(one));
  visits.running.add(one);
}

async function visitFrom(beginMs) {
  for (let ms = 0; ms < runMs && !node.exit; ms = performance.now() - beginMs) {
    while (visits.begun * visitGapMs <= ms && visits.running.size < visitsAtOnceMax)
      beginVisit();
    await sleep(visitGapMs);
  }
  await Promise.all(visits.running);
}

async function sample() {
  const page = await node.metrics();
  const sum = (name) => [...page.matchAll(new RegExp(`^${name}\\S* (\\S+)$`, 'gm'))]
    .reduce((all, x) => all + Number(x[1]), 0);
  const { user, system } = process.cpuUsage();
  return { users: visits.done * usersPerVisit, bytes: sum('jindou_memory_used_bytes'),
    actors: sum('jindou_actors'), pushes: sum('jindou_push_attempts_total'),
    rejections: sum('jindou_memory_rejections_total'), nodeSeconds: sum('process_cpu_seconds_total'),
    ownSeconds: (user + system) / 1e6, seconds: performance.now() / 1e3 };
}

const printRow = (...cells) => console.log(cells.map((x) => `${x}`.padStart(12)).join(''));

async function watchFrom(beginMs) {
  const samples = [];
  printRow('minutes', 'users', 'pushes', 'actors', 'memory, MB');
  for (let i = 1; i * sampleGapMs <= runMs && !node.exit; ++i) {
    await sleep(Math.max(0, beginMs + i * sampleGapMs - performance.now()));
    const x = await sample().catch(() => undefined); // A busy node may close the connection.
    if (x)
      samples.push(x);
    if (x && i % samplesPerRow === 0)
      printRow(((performance.now() - beginMs) / 60_000).toFixed(1), x.users, x.pushes, x.actors,
        (x.bytes / 1e6).toFixed(1));
  }
  return samples;
}

/** Prints the result, and returns true if the node has passed. */
function judge(samples) {
  const [first, last, growth] = [samples[0], samples.at(-1), growthPerUser(samples)];
  const cores = (x) => ((last[x] - first[x]) / (last.seconds - first.seconds)).toFixed(2);
  console.log(`cores in use: ${cores('nodeSeconds')} by the node, ${cores('ownSeconds')} by the load`);
  visits.failures.forEach((count, why) => console.log(`${count} visits failed with: ${why}`));
  return [
    [growth <= bytesPerUserMax, `memory levels off: in the second half, it grew by `
      + `${growth?.toFixed(0)} bytes for each new user, and ${bytesPerUserMax} are allowed`],
    [last.rejections === 0, 'the node has rejected nothing for lack of memory'],
    [2 * visits.done * visitGapMs >= runMs, 'the machine was fast enough for half of the visits'],
    [last.pushes > 0 && visits.failed <= failedShareMax * visits.begun,
      `there were pushes, and at most ${100 * failedShareMax} % of the visits failed`],
  ].map(([met, target]) => {
    console.log(`${met ? 'met' : 'MISSED'}: ${target}`);
    return met;
  }).every(Boolean);
}

try {
  await node.run();
  const beginMs = performance.now();
  const [samples] = await Promise.all([watchFrom(beginMs), visitFrom(beginMs)]);
  await node.stop();
  process.exitCode = judge(samples) ? 0 : 1;
} finally {
  providers.close();
  await node.discard();
}
