// The measurements of scripts/bench/reconnect.sh.
import { setTimeout as sleep } from 'node:timers/promises';

import { Cluster } from '../../tests/e2e/support/cluster.mjs';
import { JsonClient } from '../../tests/e2e/support/json_client.mjs';
import { eventually, NodeProcess } from '../../tests/e2e/support/node_process.mjs';
import { processorNs } from '../../tests/e2e/support/thread_files.mjs';
import { forAll } from './for-all.mjs';

const setting = (name, usual) => Number(process.env[name] ?? usual);
const groupSize = setting('WATCHED', 20) + 1;
const userCount = Math.ceil(setting('USERS', 10_000) / groupSize) * groupSize;
const delayMs = 1_000 * setting('SECONDS_LONG', 10);
const patienceMs = 120_000;

const totals = { notices: 0, offline: 0, failedLogins: 0 };

/** Counts the notices instead of keeping them. */
class Watcher extends JsonClient {
  known = new Set();

  takeRecv({ payload }) {
    const { cmd, param } = JSON.parse(Buffer.from(payload, 'base64'));
    if (cmd !== 'onlineStatus')
      return;
    this.known.add(param.uid);
    ++totals.notices;
    totals.offline += param.all_offline;
  }
}

class User {
  constructor(number, node) {
    this.uid = `u${number}`;
    this.node = node;
    const first = number - number % groupSize;
    this.group = { channel_id: `g${first}`, channel_type: 2 };
    this.members = Array.from({ length: groupSize }, (_, i) => `u${first + i}`);
  }

  /** A login can fail while a Raft group elects its leader. */
  async logIn() {
    await eventually(() => {
      this.client?.close();
      this.client = new Watcher(`tcp://${this.node.tcp}`, this.uid, 'token');
      return this.client.connect().catch(async () => {
        ++totals.failedLogins;
        await sleep(200);
      });
    }, `the login of ${this.uid}`, patienceMs);
  }

  watch() {
    const channels = this.members.filter((uid) => uid !== this.uid)
      .map((uid) => ({ ...this.group, uid }));
    return this.client.send('____system', 1,
      { type: 99, cmd: 'watchPresence', param: { channels } }, { header: { noPersist: true } });
  }
}

async function untilInformed(users) {
  for (const x of users)
    await eventually(() => x.client.known.size === groupSize - 1, 'all states', patienceMs);
}

async function setUp(nodes) {
  const users = Array.from({ length: userCount }, (_, i) => new User(i, nodes[i % nodes.length]));
  await forAll(users.filter((_, i) => i % groupSize === 0),
    (x) => x.node.must('/channel', { ...x.group, subscribers: x.members }));
  await forAll(users, async ({ node, uid, group }) => {
    await node.must('/user/token', { uid, token: 'token', device_flag: 1 });
    await node.must('/message/send', { ...group, from_uid: uid, payload: btoa('{"type":1}') });
  });
  await forAll(users, (x) => x.logIn());
  await forAll(users, (x) => x.watch());
  await untilInformed(users);
  return users;
}

/** `users` have just lost their connections. `quietMs` is their offline delay. */
async function reconnect(name, users, nodes, quietMs) {
  Object.assign(totals, { notices: 0, offline: 0, failedLogins: 0 });
  const [began, timeBefore] = [performance.now(), processorNs(nodes) / 1e9];
  const seconds = () => (performance.now() - began) / 1_000;
  let [awayMax, late] = [0, 0];
  // A step that shares no factor with the count separates the members of a group.
  await Promise.all(users.map(async (x, i) => {
    await sleep(0.9 * delayMs * (i * 1_000_003 % users.length) / users.length);
    x.node = nodes[(nodes.indexOf(x.node) + 1 || i) % nodes.length];
    await x.logIn();
    awayMax = Math.max(awayMax, seconds());
    late += Number(1_000 * seconds() > quietMs);
    await x.watch();
  }));
  await untilInformed(users);
  const [informed, time] = [seconds(), processorNs(nodes) / 1e9 - timeBefore];
  await sleep(Math.max(0, 1.5 * quietMs - 1_000 * seconds()));
  console.log(`${name}: users=${users.length} nodes=${nodes.length}`
    + ` away_max_s=${awayMax.toFixed(1)} late_users=${late} informed_s=${informed.toFixed(1)}`
    + ` node_cpu_s=${time.toFixed(1)} failed_logins=${totals.failedLogins}`
    + ` notices=${totals.notices} offline_notices=${totals.offline}`);
  if (totals.offline > 0)
    process.exitCode = 1;
}

/** Shows that the watchers would have got an offline notice. */
async function leave(user) {
  totals.offline = 0;
  const began = performance.now();
  user.client.close();
  await eventually(() => totals.offline === groupSize - 1, 'the offline notices', patienceMs);
  console.log(`leave: offline_notices=${totals.offline}`
    + ` after_s=${((performance.now() - began) / 1_000).toFixed(1)}`);
}

const all = await (setting('NODES', 3) === 1 ? NodeProcess : Cluster).start(
  '--client-api.addr=127.0.0.1:0', '--storage.reserve-bytes=0',
  '--gateway.conn-idle-time=1h', `--client-api.offline-delay=${delayMs}ms`,
  `--client-api.node-loss-delay=${3 * delayMs}ms`);
let users = [];
try {
  const nodes = all.nodes ?? [all];
  users = await setUp(nodes);
  users.forEach((x) => x.client.close());
  await reconnect('reconnect', users, nodes, delayMs);
  if (nodes.length > 1) {
    await nodes[0].kill();
    await reconnect('node_loss', users.filter((x) => x.node === nodes[0]), nodes.slice(1),
      3 * delayMs);
  }
  await leave(users[0]);
} finally {
  users.forEach((x) => x.client?.close());
  await all.discard();
}
