// The benchmark `everyday` of figures.sh: what one message costs the server in
// processor time, context switches and system calls. Each load gets new nodes.
// usage: node scripts/bench/everyday.mjs [--json]
//        OLD=folder   also measures the jindou-node there, in turn
//        LOADS=a,b    selects from `loads` below
//        RUNS=5, DURATION=5s, and TMPDIR for the stores
//
// A server that is mostly idle gets one message at a time, so it gains nothing from batches. The
// loads have 100 one-to-one pairs:
// - paced: an open loop of 1,000 messages/s, one in each millisecond. window1, window16: closed
//   loops.
// - three: like paced, with the senders on node 1 and the receivers on node 3.
// - idle, member: a node or a cluster of three without clients, for two seconds. The figure is per
//   node.
// - fanout: the fan-out benchmark at window 16, per RECV.
// - flood: like paced, beside 100 other pairs at window 16.
// - memory: the idle user benchmark over TCP.
//
// By default, the last three run only with `OLD`. The two builds alternate, and the table shows the
// median and the range of their ratios. A figure is "no worse than the spread" if the medians
// differ by no more than the wider of the two ranges, or if the new build is better.
//
// Processor time and context switches are those of all nodes, without the logins and the warm-up.
// System calls are counted in a separate run, with `perf` or else with `strace`. With `strace` or
// on a busy machine, the node forms batches, which lowers the counts.
import { execFile, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';

import { Cluster } from '../../tests/e2e/support/cluster.mjs';
import { binFolder, NodeProcess } from '../../tests/e2e/support/node_process.mjs';
import { processorNs, threadFiles } from '../../tests/e2e/support/thread_files.mjs';

const { OLD, LOADS, RUNS = 5, DURATION = '5s' } = process.env;
const warmupMs = 500;
const countSeconds = 1;
const run = promisify(execFile);
const sum = (all) => all.reduce((a, b) => a + b, 0);

// -- the kernel's counters ----------------------------------------------------

const usage = (nodes) => ({
  seconds: performance.now() / 1e3,
  us: processorNs(nodes) / 1e3,
  switches: sum(threadFiles(nodes, 'status').flatMap((x) =>
    [...x.matchAll(/ctxt_switches:\s*(\d+)/g)].map((y) => Number(y[1])))),
});

/** Returns a function that gives the usage per second since this call. */
function meter(nodes) {
  const before = usage(nodes);
  return () => {
    const now = usage(nodes);
    const rate = (x) => (now[x] - before[x]) / (now.seconds - before.seconds);
    return { us: rate('us'), switches: rate('switches') };
  };
}

// Each tracepoint takes a while to remove, so perf counts only these by name.
const namedCalls = ['futex', 'epoll_wait', 'epoll_pwait', 'epoll_ctl', 'fcntl',
  'read', 'write', 'recvfrom', 'sendto', 'recvmsg', 'sendmsg', 'pread64',
  'pwrite64', 'fdatasync', 'newfstatat', 'statx',
  'timerfd_settime', 'sched_yield'];

/** Returns [name, calls per second] of the processes. `all` is the total. */
async function perfCalls(pids) {
  const events = namedCalls.map((x) => `sys_enter_${x}`)
    .filter((x) => existsSync(`/sys/kernel/tracing/events/syscalls/${x}`))
    .map((x) => `syscalls:${x}`);
  const { stderr } = await run('perf', ['stat', '--no-big-num', '-p', pids,
    '-e', ['raw_syscalls:sys_enter', ...events].join(),
    '--', 'sleep', `${countSeconds}`],
  { env: { ...process.env, LC_ALL: 'C' } });
  const seconds = Number(/(\S+) seconds time elapsed/.exec(stderr)[1]);
  return [...stderr.matchAll(/^ *(\d+) +\w+:sys_enter_?(\w*)/gm)]
    .map(([, n, name]) => [name || 'all', n / seconds]);
}

/** The same without root. Tracing slows the node, so that it batches more. */
async function straceCalls(pids) {
  const { stderr } = await run('timeout', ['-sINT', `${countSeconds}`, 'strace',
    '-qcf', '-Ucalls,name', '-p', pids]).catch((ended) => ended);
  const calls = [...stderr.matchAll(/^ *(\d+) (\w+)$/gm)].map(([, n, name]) =>
    [name === 'total' ? 'all' : name, n / countSeconds]);
  if (calls.length === 0)
    console.error(`NOT MEASURED: system calls: ${stderr}`);
  return calls;
}

const hasPerf = spawnSync('perf',
  ['stat', '-e', 'raw_syscalls:sys_enter', 'true']).status === 0;

// -- the load generator -------------------------------------------------------

/** Starts jindou-bench. `says` waits for a line of its progress. */
function generator(nodes, words) {
  const child = spawn(join(binFolder, 'jindou-bench'),
    [...words, '--json', `--addr=${nodes[0].tcp}`]);
  const lines = createInterface(child.stderr)[Symbol.asyncIterator]();
  const closed = once(child, 'close');
  let text = '';
  child.stdout.on('data', (bytes) => { text += bytes; });
  return {
    async says(start) {
      for (let last = ''; !last.startsWith(start);) {
        const line = await lines.next();
        if (line.done)
          throw new Error(`jindou-bench ${words.join(' ')}: ${last}`);
        last = line.value;
      }
    },
    /** Returns a function that finds a figure by the end of its name. */
    async figures() {
      if ((await closed)[0] !== 0)
        throw new Error(`FAULT: jindou-bench ${words.join(' ')}: ${text}`);
      return (end) =>
        JSON.parse(text).figures.find((x) => end.test(x.name)).median;
    },
    stop: () => child.kill() && closed,
  };
}

const pairs = (nodes, ...words) =>
  ['pairs', `--receivers-addr=${nodes.at(-1).tcp}`, ...words];

/** Runs `action` beside a load that has no end. */
async function beside(nodes, words, action) {
  const load = generator(nodes, [...words, '--prefix=more', '--warmup=600s']);
  try {
    await load.says('warm-up');
    await sleep(warmupMs);
    return await action();
  } finally {
    await load.stop();
  }
}

/** Measures one run, without its logins and its warm-up. */
async function timed(nodes, words) {
  const load = generator(nodes, [...words, '--runs=1',
    `--warmup=${warmupMs}ms`, `--duration=${DURATION}`]);
  await load.says('warm-up');
  await sleep(warmupMs);
  const read = meter(nodes);
  await load.says('run 1');
  const used = read();
  const figure = await load.figures();
  const rate = figure(/\.deliver(ed|ies)$/);
  return { 'messages/s': rate, 'processor, us': used.us / rate,
    'context switches': used.switches / rate,
    'ack P50, ms': figure(/ack.p50$/), 'ack P99, ms': figure(/ack.p99$/) };
}

async function stored(node) {
  const page = await node.metrics();
  return [Number(/^jindou_messages_stored_total (\S+)/m.exec(page)[1]),
    performance.now() / 1e3];
}

/** Counts in a run of its own, because counting takes processor time. */
const counted = (nodes, words) => beside(nodes, words, async () => {
  const [before, began] = await stored(nodes[0]);
  const calls = await (hasPerf ? perfCalls : straceCalls)(
    nodes.map((x) => x.child.pid).join());
  const [after, ended] = await stored(nodes[0]);
  const rate = (after - before) / (ended - began);
  return Object.fromEntries(calls.map(([name, n]) =>
    [name === 'all' ? 'system calls' : `calls of ${name}`, n / rate]));
});

// -- the loads ----------------------------------------------------------------

const talk = (word) => async (nodes, first) => ({
  ...await timed(nodes, pairs(nodes, word)),
  ...first && await counted(nodes, pairs(nodes, word)),
});

async function idle(nodes) {
  await sleep(1_500); // wait for the state checkpoints after a start
  const read = meter(nodes);
  await sleep(2_000);
  return { '% of a core': read().us / 1e4 / nodes.length };
}

const loads = {
  paced: talk('--rate=1000'),
  window1: talk('--window=1'),
  window16: talk('--window=16'),
  three: talk('--rate=1000'),
  idle,
  member: idle,
  fanout: (nodes) => timed(nodes, ['fanout', '--window=16',
    `--http=${nodes[0].http}`,
    `--manager-token-file=${join(nodes[0].dataFolder, 'manager.token')}`]),
  flood: (nodes) => beside(nodes, pairs(nodes, '--window=16'), async () => {
    const all = await timed(nodes, pairs(nodes, '--rate=1000'));
    return { 'ack P99 of others, ms': all['ack P99, ms'] };
  }),
  async memory(nodes) {
    const figure = await generator(nodes,
      ['idle', '--users=8000', `--pid=${nodes[0].child.pid}`]).figures();
    return { 'bytes per idle user': figure(/bytes_per_user$/) };
  },
};

/** Runs a load on new nodes of the build in `folder`. */
async function measure(name, folder, first) {
  // Setting tokens would leave freed memory that hides the cost of a user.
  const options = ['--gateway.connections-per-ip-max=100000',
    '--auth.token-auth-on=false'];
  const server = ['three', 'member'].includes(name)
    ? await Cluster.plan(options) : new NodeProcess(options);
  const nodes = server.nodes ?? [server];
  for (const x of nodes)
    x.program = join(folder, 'jindou-node');
  try {
    await server.run();
    if (nodes.length > 1)
      await sleep(2_000); // wait until leadership is balanced
    return await loads[name](nodes, first);
  } finally {
    await server.discard();
  }
}

// -- the results --------------------------------------------------------------

const median = (all) => {
  const sorted = [...all].sort((a, b) => a - b);
  return (sorted[all.length >> 1] + sorted[(all.length - 1) >> 1]) / 2;
};
const spread = (all) => Math.max(...all) - Math.min(...all);
const ratios = (x) => x.now.map((value, i) => value / x.old[i]);

// A target gives its text, and whether it is met. Some need the old build.
const atMost = (limit) => (x) => [`at most ${limit}`, median(x.now) <= limit];
const share = (limit) => (x) =>
  OLD && [`ratio at most ${limit}`, median(ratios(x)) <= limit];
const noWorse = (sign) => (x) => OLD && ['no worse than the spread',
  sign * (median(x.now) - median(x.old))
    <= Math.max(spread(x.now), spread(x.old))];

const targets = {
  'paced: system calls': atMost(20),
  'paced: context switches': atMost(6),
  'paced: processor, us': share(0.6),
  'paced: ack P50, ms': noWorse(1),
  'three: processor, us': share(0.6),
  'three: ack P50, ms': noWorse(1),
  'window1: processor, us': share(0.7),
  'window16: processor, us': noWorse(1),
  'window16: messages/s': noWorse(-1),
  'idle: % of a core': atMost(0.5),
  'member: % of a core': noWorse(1),
  'fanout: processor, us': noWorse(1),
  'fanout: messages/s': noWorse(-1),
  'flood: ack P99 of others, ms': noWorse(1),
  'memory: bytes per idle user': noWorse(1),
};

function shown(all) {
  const short = (x) => Number(x.toPrecision(3));
  if (all.length < 2)
    return all.map(short).join();
  return `${short(median(all))} (${short(Math.min(...all))} to `
    + `${short(Math.max(...all))})`;
}

function printTable(figures) {
  const rows = [['per message', 'this build', ...OLD ? ['old', 'ratio'] : []]];
  for (const [name, x] of figures) {
    if (name.includes('calls of') && Math.max(...x.now, ...x.old) < 0.05)
      continue;
    const [target, met] = targets[name]?.(x) || [];
    rows.push([name, shown(x.now),
      ...OLD ? [shown(x.old), shown(ratios(x).filter(Number.isFinite))] : [],
      target ? `${met ? 'met' : 'MISSED'}: ${target}` : '']);
  }
  const width = (i) => Math.max(...rows.map((x) => x[i]?.length ?? 0));
  for (const row of rows)
    console.log(row.map((x, i) => x.padEnd(width(i))).join('  ').trimEnd());
  console.log(hasPerf ? 'perf counted the system calls.'
    : 'strace counted the system calls. It makes the node batch more.');
}

function printReport(figures) {
  const all = [...figures].flatMap(([name, x]) => [[name, x.now],
    [`${name} (old)`, x.old]]).filter(([, runs]) => runs.length > 0);
  console.log(JSON.stringify({
    benchmark: 'everyday', options: { counter: hasPerf ? 'perf' : 'strace' },
    figures: all.map(([name, runs]) => ({ name, unit: '', runs })), faults: {},
  }));
}

const names = LOADS?.split(',') ?? Object.keys(loads)
  .filter((x) => OLD || !['fanout', 'flood', 'memory'].includes(x));
if (names.some((x) => !loads[x])) {
  console.error(`LOADS must be some of ${Object.keys(loads).join()}`);
  process.exit(2);
}
const builds = [['now', binFolder], ...OLD ? [['old', OLD]] : []];
const figures = new Map();
for (const name of names)
  for (let round = 0; round < RUNS; ++round, builds.reverse())
    for (const [build, folder] of builds) {
      console.error(`${name}, run ${round + 1} of ${RUNS}, ${folder}`);
      const found = await measure(name, folder, round === 0);
      for (const [what, value] of Object.entries(found)) {
        const key = `${name}: ${what}`;
        if (!figures.has(key))
          figures.set(key, { now: [], old: [] });
        figures.get(key)[build].push(value);
      }
    }
(process.argv[2] === '--json' ? printReport : printTable)(figures);
