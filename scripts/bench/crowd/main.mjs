// The crowd benchmark: all users of a cluster log in paced, then all at once, and then those of
// a lost node. scripts/bench/figures.sh lists the variables.
//
// After a warm-up, all users log in paced, 200 at a time per node. They leave, and return 3 s later
// all at once. Then one node is killed, and its users log in at the others. A client waits 5 s for
// its CONNACK, and tries again 3 s after a failure, for at most `PATIENCE` seconds.
//
// 100 other users stay connected and send `RATE` messages per second. The benchmark fails if an
// established connection is closed, or if a message is rejected or lost. The nodes get one half of
// the processors and the clients the other, so that a busy node does not slow its clients down.
//
// By default, clients use TCP and stored tokens. `WITH` adds TLS 1.3 with RSA 2048 and X25519,
// JWTs, or a sync of an empty conversation list after each login.
import { execFileSync, fork } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

import { Cluster, freeAddresses } from '../../../tests/e2e/support/cluster.mjs';
import { secretFile } from '../../../tests/e2e/support/jwt.mjs';
import { processorNs } from '../../../tests/e2e/support/thread_files.mjs';
import { startChat } from './chatters.mjs';

const setting = (name, usual) => Number(process.env[name] ?? usual);
const nodeCount = setting('NODES', 5);
const usersPerNode = Math.ceil(setting('USERS', 70_000) / nodeCount);
const extras = (process.env.WITH ?? '').split(',');
const [tls, jwt, sync] = [extras.includes('tls'), extras.includes('jwt') || extras.includes('sync'),
  extras.includes('sync')];
const patienceMs = 1_000 * setting('PATIENCE', 180);
const pacedAtOnce = 200;
const ratioMax = 1.5;

const names = (prefix, count) => Array.from({ length: count }, (_, i) => `${prefix}${i}`);
const chatters = names('chatter', 100);
const sumOf = (all, field) => all.reduce((sum, x) => sum + x[field], 0);

const peakMegabytes = ({ child }) =>
  Math.round(/VmHWM:\s*(\d+)/.exec(readFileSync(`/proc/${child.pid}/status`, 'utf8'))[1] * 1_024 / 1e6);

/** Sends a command to a generator, and returns its result. */
async function ask(generator, name, argument) {
  generator.send([name, argument]);
  return (await once(generator, 'message'))[0];
}

function certificateOptions(folder) {
  const [cert, key] = [join(folder, 'cert.pem'), join(folder, 'key.pem')];
  execFileSync('openssl', ['req', '-x509', '-newkey', 'rsa:2048', '-nodes', '-subj', '/CN=crowd',
    '-keyout', key, '-out', cert], { stdio: 'ignore' });
  return [`--gateway.tls-cert-file=${cert}`, `--gateway.tls-key-file=${key}`];
}

/**
 * Gives the nodes one half of the processors, and the clients the other. If they shared them, a
 * busy node would slow its clients down, and there would be no storm.
 */
function divideProcessors(nodes) {
  const allowed = /Cpus_allowed_list:\s*(.*)/.exec(readFileSync('/proc/self/status', 'utf8'))[1]
    .split(',').map((x) => x.split('-').map(Number))
    .flatMap(([first, last = first]) => Array.from({ length: last - first + 1 }, (_, i) => first + i));
  const pin = (to) => ({ pid }) => execFileSync('taskset', ['-acp', to.join(), String(pid)]);
  nodes.map((x) => x.child).forEach(pin(allowed.slice(0, Math.ceil(allowed.length / 2))));
  [process, ...nodes.map((x) => x.generator)].forEach(pin(allowed.slice(allowed.length >> 1)));
}

async function setUp(nodes, secret) {
  await nodes[0].addUsers(...chatters);
  await Promise.all(nodes.map(async (node) => {
    const uids = names(`user${node.id}-`, usersPerNode);
    node.generator = fork(new URL('generator.mjs', import.meta.url));
    node.generator.on('exit', () => node.generator.killed
      || node.generator.emit('error', new Error('a generator has ended')));
    await ask(node.generator, 'prepare', { id: node.id, uids, tls, sync, secret: jwt && secret });
    const rest = uids.values();
    await Promise.all(Array.from({ length: jwt ? 0 : 100 }, async () => {
      for (const uid of rest)
        await node.addUsers(uid);
    }));
  }));
}

const logIn = (generator, nodes, atOnce) => ask(generator, 'logIn', { atOnce, patienceMs,
  nodes: nodes.map((x) => ({ address: x.tlsAddress ?? x.tcp, clientApi: x.clientApi })) });

/** Runs `logins` while users chat on `nodes`. Prints the figures, and returns the seconds. */
async function measure(name, nodes, generators, logins) {
  const stopChat = await startChat(nodes, chatters, setting('RATE', 100));
  const times = () => [performance.now() / 1_000, processorNs(nodes) / 1e9,
    processorNs(generators.map((child) => ({ child }))) / 1e9];
  const before = times();
  const results = await logins();
  const [seconds, nodeTime, clientTime] = times().map((x, i) => x - before[i]);
  const chat = await stopChat();
  const crowd = await Promise.all(nodes.map((x) => ask(x.generator, 'takeClosed')));
  const faults = { not_logged_in: sumOf(results, 'missing'),
    connections_closed: chat.closed + sumOf(crowd, 'closed'),
    sends_rejected: chat.rejected, not_received: chat.lost };
  console.log(`crowd.${name}: seconds=${seconds.toFixed(1)} node_cpu_s=${nodeTime.toFixed(1)}`
    + ` client_cpu_s=${clientTime.toFixed(1)} failed_attempts=${sumOf(results, 'failed')}`
    + ` sends=${chat.sent} ack_p99_ms=${chat.p99.toFixed(0)}`
    + ` peak_mb_per_node=${Math.max(...nodes.map(peakMegabytes))}`);
  for (const [fault, count] of Object.entries(faults).filter(([, n]) => n > 0)) {
    console.log(`FAULT: crowd.${name}: ${fault}=${count}`);
    process.exitCode = 1;
  }
  return seconds;
}

async function run(nodes) {
  const generators = nodes.map((x) => x.generator);
  const all = (atOnce) => () => Promise.all(nodes.map((x) => logIn(x.generator, [x], atOnce)));
  console.log(`crowd: ${nodeCount} nodes with ${usersPerNode} users each ${extras.join(' ')}`);
  const leave = () => Promise.all(generators.map((x) => ask(x, 'leave'))).then(() => sleep(3_000));
  await all(pacedAtOnce)(); // The first logins are slower, because the processes still grow.
  await leave();
  divideProcessors(nodes);
  const paced = await measure('paced', nodes, generators, all(pacedAtOnce));
  await leave();
  const ratio = await measure('at_once', nodes, generators, all(usersPerNode)) / paced;
  console.log(`crowd.ratio: ${ratio.toFixed(2)}, target at most ${ratioMax}:`
    + ` ${ratio <= ratioMax ? 'reached' : 'MISSED'}`);
  const hasFault = process.exitCode;
  if (ratio > ratioMax)
    process.exitCode = 1;
  if (hasFault || !setting('NODE_LOSS', 1))
    return;
  const [lost, ...others] = nodes;
  await measure('node_loss', others, generators, async () => {
    await lost.kill();
    await ask(lost.generator, 'leave');
    return [await logIn(lost.generator, others, usersPerNode)];
  });
}

const folder = mkdtempSync(join(tmpdir(), 'jindou-crowd-'));
const { secret, option: secretOption } = secretFile(folder);
const cluster = await Cluster.plan(['--storage.reserve-bytes=0', '--gateway.conn-idle-time=1h',
  ...jwt ? [secretOption] : [],
  ...sync ? ['--client-api.addr=127.0.0.1:0', '--client-api.connections-max=200'] : [],
  ...tls ? certificateOptions(folder) : [], ...process.argv.slice(2)], nodeCount);
try {
  for (const x of tls ? cluster.nodes : []) {
    [x.tlsAddress] = await freeAddresses(1);
    x.more.push(`--gateway.tls-addr=${x.tlsAddress}`);
  }
  await cluster.run();
  await setUp(cluster.nodes, secret);
  await run(cluster.nodes);
} finally {
  cluster.nodes.forEach((x) => x.generator?.kill());
  await cluster.discard();
  rmSync(folder, { recursive: true });
}
