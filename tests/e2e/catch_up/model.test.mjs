// Makes random changes, also between the pages of a catch-up. A device that only
// follows its cursor must end with the same state as a new one.
// JINDOU_SEED repeats a run, and JINDOU_CATCH_UP_STEPS sets its length.
import assert from 'node:assert/strict';
import { rmSync } from 'node:fs';
import { test } from 'node:test';

import { Dice } from '../../cluster/rig.mjs';
import { Cluster } from '../support/cluster.mjs';
import { Device } from '../support/device.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';
import { chooseSeed } from '../support/seed.mjs';
import { run, toNode } from '../support/shell.mjs';

const seed = chooseSeed();
const steps = Number(process.env.JINDOU_CATCH_UP_STEPS ?? 60);
const options = ['--cluster.groups=4', '--storage.reserve-bytes=0'];
const users = ['ann', 'ben', 'cem'];
const plainGroups = ['g1', 'g2'].map((channel_id) => ({ channel_id, channel_type: 2 }));

class Chats {
  /** The messages so far: { named, number, id, version, open }. */
  sent = [];
  texts = 0;
  /** The groups from /channel/create. Only they have roles. */
  userGroups = [];

  constructor(nodes) {
    this.nodes = nodes;
    this.dice = new Dice(`${seed} on ${nodes.length}`);
    this.nodeDice = new Dice(`nodes ${seed}`);
    this.devices = users.map((uid) => this.device(uid));
  }

  device(uid) { return new Device(uid, (path, body) => this.must(path, body)); }

  post(path, body) { return this.nodeDice.pick(this.nodes).post(path, body); }

  must(path, body) { return this.nodeDice.pick(this.nodes).must(path, body); }

  /** For a change that the state may forbid, such as a role for a former member. */
  async mayFail(statuses, path, body) {
    const res = await this.post(path, body);
    assert.ok([200, ...statuses].includes(res.status), JSON.stringify(res));
  }

  user() { return this.dice.pick(users); }

  someUsers() { return this.dice.shuffle(users).slice(0, this.dice.pick([1, 2])); }

  group() { return this.dice.pick([...plainGroups, ...this.userGroups]); }

  /** Returns a chat as a random user names it. */
  chat() {
    const [uid, peer] = this.dice.shuffle(users);
    return { uid, login_uid: uid, from_uid: uid,
      ...this.dice.chance(0.3) ? { channel_id: peer, channel_type: 1 } : this.group() };
  }

  /** In a group, the back end acts for nobody, because the user may not be a member. */
  chatOfBackEnd() {
    const named = this.chat();
    return named.channel_type === 2 ? { ...named, login_uid: '____system', from_uid: undefined } : named;
  }

  payload() { return btoa(JSON.stringify({ type: 1, content: `text ${++this.texts}` })); }

  async send(open) {
    const named = this.chatOfBackEnd();
    const number = `n${this.sent.length}`;
    const { data } = await this.must('/message/send',
      { ...named, payload: this.payload(), client_msg_no: number, is_stream: open });
    this.sent.push({ named, number, id: data.message_idstr, version: 0, open });
  }

  /** The message may be gone, so the node may reject the change. */
  async toMessage(wanted, change) {
    const x = this.dice.pick(this.sent.filter(wanted).slice(-8));
    if (x)
      await change(x);
  }

  async step() {
    await this.dice.pick(changes)(this);
    if (this.dice.chance(0.5))
      await this.dice.pick(this.devices).page(this.dice.pick([1, 2, 100]));
  }

  async compare() {
    for (const x of this.devices) {
      // The first round may have begun before the last change.
      await x.round(2);
      await x.round(2);
      const fresh = this.device(x.uid);
      await fresh.round();
      assert.deepEqual(x.state(), fresh.state(), x.uid);
      const { conversations, removed } = await this.must('/conversation/sync',
        { uid: x.uid, cursor: x.cursor });
      assert.deepEqual([...conversations, ...removed], []);
    }
  }

  async work() {
    for (let n = 1; n <= steps; ++n) {
      await this.step();
      if (n % 10 === 0)
        await this.compare();
    }
  }
}

const members = (path, more) => (w) =>
  w.must(path, { ...w.group(), subscribers: w.someUsers(), ...more });
const denials = (path) => (w) => w.must(path, { ...w.group(), uids: [w.user()] });

const changes = [
  ...Array(5).fill((w) => w.send(0)),
  ...Array(2).fill((w) => w.send(1)),
  ...Array(3).fill(members('/channel/subscriber_add')),
  members('/channel/subscriber_add', { reset: 1 }),
  members('/channel/subscriber_remove'),
  (w) => w.dice.chance(0.3) && w.must('/channel/subscriber_remove_all', w.group()),
  denials('/channel/blacklist_add'),
  denials('/channel/blacklist_remove'),
  (w) => w.dice.chance(0.3) && w.must('/channel/purge', w.chatOfBackEnd()),
  (w) => w.must('/channel/profile', { ...w.group(), name: w.payload() }),
  (w) => w.must('/channel/profile', { channel_id: w.user(), channel_type: 1, name: w.payload() }),
  ...Array(2).fill((w) => w.mayFail([400, 404], '/channel/role',
    { ...w.dice.pick(w.userGroups), member_uid: w.user(), role: w.dice.pick([0, 1, 2]) })),
  ...Array(2).fill((w) => w.must('/conversation/settings', { ...w.chat(),
    ...w.dice.pick([{ mute: 1 }, { stick: 1 }, { draft: w.payload() },
      { mute: 0, stick: 0, draft: '' }]) })),
  (w) => w.must('/conversations/clearUnread', w.chat()),
  (w) => w.must('/conversations/setUnread', { ...w.chat(), unread: 1 }),
  (w) => w.must('/conversations/delete', w.chat()),
  ...Array(2).fill((w) => w.toMessage((x) => !x.open, (x) => w.post('/message/update',
    { ...x.named, message_id: x.id, expected_version: `${x.version++}`,
      expected_content_epoch: '0', request_id: `r${w.texts}`, payload: w.payload() }))),
  ...Array(2).fill((w) => w.toMessage(() => true,
    (x) => w.must('/message/delete', { ...x.named, message_ids: [x.id] }))),
  ...Array(2).fill((w) => w.toMessage((x) => x.open, (x) => w.post('/message/event',
    { ...x.named, client_msg_no: x.number, event_id: 'e', event_type: 'stream.close',
      payload: { snapshot: { kind: 'text', text: `answer ${x.number}` } } }))),
];

async function begin(t, nodes) {
  t.diagnostic(`seed ${seed}`);
  const w = new Chats(nodes);
  for (const x of plainGroups)
    await w.must('/channel', { ...x, subscribers: users });
  for (const login_uid of ['ann', 'cem'])
    w.userGroups.push(
      await w.must('/channel/create', { login_uid, request_id: 'r', subscribers: users }));
  await w.work();
  return w;
}

async function end(w) {
  await w.work();
  assert.deepEqual(w.devices.map((x) => x.resets), [1, 1, 1]);
  await w.post('/user/erase', { uid: 'cem' });
  await eventually(async () => (await w.must('/user/erase_status', { uid: 'cem' }))
    .state !== 'hiding', 'the erasure', 30_000);
  await w.compare();
}

test('a cursor follows one node through a crash', async (t) => {
  const node = await NodeProcess.startFor(t, ...options);
  const w = await begin(t, [node]);
  for (let n = 0; n < 10; ++n)
    await w.step();
  await node.kill();
  await node.run();
  await end(w);
});

test('a cursor follows three nodes, one of them rebuilt from snapshots', async (t) => {
  const cluster = await Cluster.start(...options);
  t.after(() => cluster.discard());
  const w = await begin(t, cluster.nodes);
  const lost = cluster.node(3);
  await lost.stop();
  rmSync(lost.dataFolder, { recursive: true });
  w.nodes = cluster.nodes.slice(0, 2);
  for (let n = 0; n < 10; ++n)
    await w.step();
  // A new replica gets a snapshot if the log has more than 1,024 entries.
  const messages = Array.from({ length: 1_030 }, (_, i) =>
    ({ message_seq: i + 1, message_idstr: `${i + 1}`, timestamp: 1, payload: 'e30=' }));
  await w.must('/import/messages', { channels: ['f1', 'f2', 'f3']
    .map((channel_id) => ({ channel_id, channel_type: 2, messages })) });
  // After a restart, the leaders no longer have those entries in memory.
  await Promise.all(w.nodes.map((x) => x.kill()));
  await Promise.all(w.nodes.map((x) => x.run()));
  await cluster.ready();
  await eventually(async () =>
    (await run([...toNode(w.nodes[0]), '-e', 'member replace 3'])).code === 0, 'member replace');
  await cluster.run();
  assert.match(lost.output, /snapshot-installed/);
  w.nodes = [lost];
  await w.compare();
  w.nodes = cluster.nodes;
  await end(w);
});
