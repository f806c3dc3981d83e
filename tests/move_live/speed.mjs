// Measures the first copy and the final pass of a move from a real WuKongIM v2
// with many users and little that is new. README.md describes the options.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { join } from 'node:path';
import { parseArgs } from 'node:util';

import { inParallel, range } from './http.mjs';
import { Rig, say } from './rig.mjs';
import { group, person, World } from './world.mjs';

const { values: options, positionals: moveOptions } = parseArgs({
  allowPositionals: true,
  options: {
    v2: { type: 'string' },
    users: { type: 'string', default: '100000' },
    folder: { type: 'string' },
  },
});
const users = Number(options.users);
assert.ok(options.v2 && users >= 1_000 && users % 100 === 0,
  'usage: speed.mjs --v2 PROGRAM [--users 100000] [--folder DIRECTORY]');

const rig = new Rig(options.v2, { WK_CONVERSATION_SYNCINTERVAL: '1s',
  WK_CONVERSATION_SYNCONCE: 1_000_000 }, options.folder);
const { v2 } = rig;
const world = new World(v2);
const groupSize = 50;
const groups = users / groupSize;
const user = (i) => `user-${i}`;
const each = (count, work) => inParallel(range(count), work, 64);

/** Each user has a token and a group. Every fifth has a one-to-one chat. */
async function seed() {
  await each(users, (i) => world.token(user(i)));
  say(`${users} users have tokens`);
  await each(groups, (i) => world.create(group(`group-${i}`),
    range(groupSize).map((k) => user(i * groupSize + k))));
  await each(groups * 10, (i) => world.send(user(i % groups * groupSize),
    group(`group-${i % groups}`)));
  await each(users / 10, async (i) => {
    await world.send(user(i * 10), person(user(i * 10 + 1)));
    await world.send(user(i * 10 + 1), person(user(i * 10)));
  });
  await world.stored();
}

async function prepareV2() {
  const marker = join(v2.folder, 'seeded-users');
  await v2.start(1);
  if (!existsSync(marker)) {
    assert.equal(await v2.messageCount(), 0, 'the folder is partly seeded');
    await seed();
    writeFileSync(marker, `${users}`);
    // A new folder and a reused one start the measurement with empty caches.
    await v2.restart();
  }
  assert.equal(readFileSync(marker, 'utf8'), `${users}`,
    'the folder has another number of users');
  world.sent = await v2.messageCount();
  say(`v2 has ${users} users and ${world.sent} messages`);
}

/** Changes the token, a chat and a read position of 100 users. */
async function changeLittle() {
  await each(100, async (i) => {
    const n = i * (users / 100);
    const channel = group(`group-${Math.floor(n / groupSize)}`);
    await world.token(user(n), 1);
    await world.send(user(n), channel);
    await world.conversation('clearUnread', user(n + 1), channel);
  });
  await world.stored();
}

/** Forwards TCP to `node`, and counts the requests by route in `counts`. */
async function countingProxy(node, counts) {
  const [host, port] = node.http.split(':');
  const server = createServer({ noDelay: true }, (client) => {
    const upstream = connect({ host, port, noDelay: true });
    client.on('data', (bytes) => {
      const route = /^(?:GET|POST) ([^? ]+)/
        .exec(bytes.toString('latin1', 0, 200))?.[1]
        .replace(/^(\/cluster\/channels)\/[^/]+\/\d+/, '$1/ID/TYPE');
      if (route)
        counts.set(route, (counts.get(route) ?? 0) + 1);
    });
    client.on('error', () => upstream.destroy()).pipe(upstream);
    upstream.on('error', () => client.destroy()).pipe(client);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return { ...node, http: `127.0.0.1:${server.address().port}` };
}

/** Returns the processor seconds of a process, or of its ended children. */
function processorTime(pid, ofChildren = false) {
  const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ')[1]
    .split(' ').slice(ofChildren ? 13 : 11);
  return (Number(fields[0]) + Number(fields[1])) / 100;
}

async function measure(title, jindou, more) {
  const clocks = () => ({
    elapsed: performance.now() / 1000,
    'processor, v2': processorTime(v2.nodes[0].child.pid),
    'processor, jindou-move': processorTime('self', true),
    'processor, jindou': processorTime(jindou.child.pid),
    'processor, request counter': processorTime('self'),
  });
  const requests = { v2: new Map(), jindou: new Map() };
  const from = await countingProxy(v2.nodes[0], requests.v2);
  const to = await countingProxy(jindou, requests.jindou);
  const before = clocks();
  const { code, report } = await rig.move(from, to,
    ['--from-node', '1', from.http, ...moveOptions, ...more]);
  const after = clocks();
  const lines = report.split('\n').filter((x) => !/^note: |\d%/.test(x));
  say(`${title}: exit code ${code}\n${lines.join('\n')}`);
  const row = (value, name) => console.log(`${value}`.padStart(12), name);
  for (const name of Object.keys(after))
    row(`${(after[name] - before[name]).toFixed(1)} s`, name);
  for (const [server, counts] of Object.entries(requests))
    for (const [route, count] of [...counts].sort((a, b) => b[1] - a[1]))
      row(count, `requests, ${server} ${route}`);
  assert.equal(code, 0);
  // Only this mode has more channels than fit on one page of v2's list.
  assert.equal(Number(/^messages +\d+ +(\d+)/m.exec(report)[1]),
    await v2.messageCount(), 'jindou does not have all messages of v2');
  return after.elapsed - before.elapsed;
}

await prepareV2();
const [jindou] = await rig.startJindou(1);
const first = await measure('first copy', jindou, []);
await changeLittle();
const last = await measure('final pass', jindou, ['--final']);
say(`the first copy took ${(first / last).toFixed(1)} times as long as the `
  + 'final pass');
await v2.stop();
process.exit(0);
