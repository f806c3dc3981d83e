// Makes random changes on three nodes, and asks `why` for every message and user. The tests share
// the nodes and run in order. JINDOU_SEED selects other choices.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, test } from 'node:test';

import { Dice } from '../../cluster/rig.mjs';
import { Client, type } from '../support/client5.mjs';
import { Cluster } from '../support/cluster.mjs';
import { judge } from '../support/delivery_record.mjs';
import { httpCall } from '../support/http_call.mjs';
import { eventually } from '../support/node_process.mjs';
import { chooseSeed } from '../support/seed.mjs';

const seed = chooseSeed(50);
const dice = new Dice(seed);
/** Ann stays in every channel and is never banned. Dan never acknowledges. */
const others = ['bob', 'cat', 'dan', 'eve'];
const users = ['ann', ...others];
const groups = ['red', 'blue'].map((id) => ({ id, type: 2, members: new Set(users.slice(0, 4)) }));
const chat = { id: 'ann@bob', type: 1, members: new Set(['ann', 'bob']) };
const banned = new Set();
const messages = [];
const clients = [];
let cluster;
let frozen;

const anyNode = () => dice.pick(cluster.nodes.filter((x) => x.id !== frozen));
const open = (uid) => clients.filter((x) => !x.closed && (!uid || x.uid === uid));
const stored = () => messages.filter((m) => m.seq && !m.deleted);
const patiently = (probe, what) => eventually(probe, `${what} (seed ${seed})`, 30_000);

/** Names a channel as the user `uid` does. */
const named = (channel, uid) => ({ channel_type: channel.type,
  channel_id: channel.id.split('@').find((x) => x !== uid) });

function call(path, body) {
  const node = anyNode();
  return patiently(async () => (await node.post(path, body)).status === 200, path);
}

async function shell(node, line) {
  const secret = readFileSync(join(node.dataFolder, 'look.secret'), 'utf8').trim();
  const { text } = await httpCall(node.monitor, '/console/api/shell', {
    headers: { 'content-type': 'application/json', authorization: `Bearer ${secret}` },
    body: JSON.stringify({ line }) });
  return Object.fromEntries(JSON.parse(text).facts ?? []);
}

// -- changes --------------------------------------------------------------------

const connect = (uid, node = anyNode()) => patiently(async () => {
  const x = new Client(uid, '', { node: node.id, acknowledges: uid !== 'dan' });
  await x.open(node.tcp);
  x.socket.on('close', () => Object.assign(x, { closedAt: Date.now(), dropped: !x.ended }));
  x.socket.write(x.connectFrame());
  await patiently(() => x.connack || x.closed, 'the CONNACK');
  clients.push(x);
  return x.connack?.reason === 1 ? x : x.close();
}, `the login of ${uid}`);

/** Waits until the node has closed its side too. */
async function disconnect(all) {
  all.forEach((x) => Object.assign(x, { ended: true }).socket.end());
  await patiently(() => all.every((x) => x.closed), 'the logout');
}

/** Waits for the RECV. The PONG then shows that the node has read the RECVACK. */
async function confirm(m, x) {
  await patiently(() => x.closed || x.recvs.some((r) => r.id === m.id), 'the RECV');
  const { pongs } = x;
  x.socket.write(Buffer.from([type.ping << 4]));
  await patiently(() => x.closed || x.pongs > pongs, 'the PONG');
  if (x.pongs > pongs)
    m.confirmed.add(x);
}

let sends = 0;

async function send(channel, from = 'ann', unstored = false) {
  const sender = open(from).find((x) => x.node !== frozen) ?? await connect(from);
  const m = { channel, from, unstored, frozen, origin: sender.node, number: `n-${++sends}`,
    members: new Set(channel.members), rejected: !channel.members.has(from), clients: open(),
    justClosed: clients.filter((x) => x.closedAt > Date.now() - 1_000),
    removed: new Set(), read: new Set(), restarted: new Set(), confirmed: new Set() };
  const count = sender.acks.length;
  sender.socket.write(sender.sendFrame('text', named(channel, from).channel_id, channel.type,
    { clientMsgNo: m.number, flags: unstored ? 1 : 0 }));
  await patiently(() => sender.closed || sender.acks[count], 'the SENDACK');
  // After reason 15 (SystemError), the test itself does not know the truth.
  const { reason = 15, id, seq } = sender.acks[count] ?? {};
  if (reason === 15)
    return send(channel, from, unstored);
  assert.equal(reason !== 1, m.rejected);
  messages.push(Object.assign(m, { id, seq }));
  await Promise.all(m.clients.filter((x) => !m.rejected && m.members.has(x.uid)
    && x !== sender && x.node !== frozen).map((x) => confirm(m, x)));
}

async function changeMembers(group, path, uids, more = {}) {
  await call(`/channel/subscriber_${path}`, { ...named(group), subscribers: uids, ...more });
  if (more.reset)
    group.members.clear();
  uids.forEach((x) => group.members[path === 'add' ? 'add' : 'delete'](x));
  for (const m of messages.filter((x) => x.channel === group))
    users.filter((x) => !group.members.has(x)).forEach((x) => m.removed.add(x));
}

const allowed = () => dice.pick(users.filter((x) => !banned.has(x)));

const changes = {
  send: () => send(dice.pick(groups), allowed()),
  sendAsMember: () => send(dice.pick(groups)),
  sendInChat: () => send(chat),
  sendUnstored: () => send(dice.pick([...groups, chat]), 'ann', true),
  connect: () => connect(allowed()),
  disconnect: () => disconnect(open(dice.pick(others))),
  join: () => changeMembers(dice.pick(groups), 'add', [dice.pick(others)]),
  remove: () => changeMembers(dice.pick(groups), 'remove', [dice.pick(others)]),
  reset: () => changeMembers(dice.pick(groups), 'add',
    ['ann', ...dice.shuffle([...others]).slice(1)], { reset: 1 }),
  async ban() {
    const uid = dice.pick([...others, ...banned]);
    if (!banned.delete(uid))
      banned.add(uid);
    await call('/channel/info', { channel_id: uid, channel_type: 1, ban: Number(banned.has(uid)) });
    await disconnect(open(uid));
  },
  async delete() {
    const m = dice.pick(stored());
    await call('/message/delete',
      { ...named(m.channel, 'ann'), login_uid: 'ann', message_seqs: [m.seq] });
    m.deleted = true;
  },
  async read() {
    const { channel } = dice.pick(stored());
    const uid = dice.pick([...channel.members]);
    await call('/conversations/clearUnread', { ...named(channel, uid), uid });
    stored().filter((m) => m.channel === channel && m.members.has(uid))
      .forEach((m) => m.read.add(uid));
  },
};

async function play() {
  for (const name of dice.shuffle(Object.keys(changes)))
    await changes[name]();
}

// -- questions ------------------------------------------------------------------

/** A false answer fails at once. A slow node can only delay the right one. */
async function ask({ m, uid, name, node }) {
  const line = `why ${m.channel.id}/${m.channel.type} ${name} ${uid}`;
  let said;
  await patiently(async () => {
    said = await shell(node, line);
    const result = said.answer
      && judge(said, m, uid, { banned, frozen, byNumber: name === m.number });
    assert.notEqual(result, 'false', 'the answer is false');
    return result === 'right';
  }, 'an answer').catch((e) =>
    assert.fail(`seed ${seed}, ${line}: ${e.message}: ${JSON.stringify(said)}`));
  return said.answer;
}

async function askAll(t) {
  const left = messages.flatMap((m) => users.map((uid) =>
    ({ m, uid, name: dice.pick([m.seq || m.id, m.id, m.number]), node: anyNode() })));
  const counts = {};
  await Promise.all(Array.from({ length: frozen ? 16 : 4 }, async () => {
    while (left.length > 0) {
      const answer = await ask(left.pop());
      counts[answer] = (counts[answer] ?? 0) + 1;
    }
  }));
  t.diagnostic(`seed ${seed}: ${JSON.stringify(counts)}`);
}

async function restart(...ids) {
  await disconnect(open().filter((x) => ids.includes(x.node)));
  await Promise.all(ids.map((id) => cluster.kill(id)));
  messages.forEach((m) => ids.forEach((id) => m.restarted.add(id)));
  await cluster.run();
}

before(async () => {
  cluster = await Cluster.start('--cluster.groups=3', '--auth.token-auth-on=false');
  for (const x of groups)
    await call('/channel', { ...named(x), subscribers: [...x.members] });
  for (const uid of ['ann', 'bob', 'dan'])
    await connect(uid);
});

after(() => {
  clients.forEach((x) => x.close());
  return cluster.discard();
});

test('why knows every answer while all nodes run', async (t) => {
  await send(groups[0], 'eve');
  for (const x of groups)
    await send(x);
  for (let round = 0; round < 2; ++round) {
    await play();
    await askAll(t);
  }
});

test('why says nothing false during and after the freeze of a node', async (t) => {
  const node = cluster.node(dice.pick(messages.flatMap((m) => [...m.confirmed])).node);
  frozen = node.id;
  await node.freeze();
  try {
    await send(dice.pick(groups));
    await askAll(t);
  } finally {
    node.child.kill('SIGCONT');
    frozen = undefined;
  }
  await cluster.ready();
  await disconnect(open().filter((x) => x.node === node.id));
  await askAll(t);
});

test('why says nothing false after the restart of one node', async (t) => {
  await restart(anyNode().id);
  await play();
  await askAll(t);
});

test('why says nothing false after the restart of all nodes', async (t) => {
  await restart(1, 2, 3);
  await play();
  await askAll(t);
});
