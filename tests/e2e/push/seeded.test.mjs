// Mixes messages, streams, marks, recalls, throttling and orderly restarts, and checks what the
// phones show. `JINDOU_SEED` repeats the steps. With `JINDOU_PUSH_PATIENT=1`, it also waits out the
// minute for which a phone is throttled.
import assert from 'node:assert/strict';
import { it } from 'node:test';

import { HostilePayloads } from '../support/hostile_payloads.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';
import { PushProviders } from '../support/push_providers.mjs';
import { peer, say } from '../support/pushes.mjs';
import { settle } from '../support/settle.mjs';

const isPatient = Boolean(process.env.JINDOU_PUSH_PATIENT);
const random = new HostilePayloads(0);
const oneOf = (all) => all[random.below(all.length)];

/** The users with their phones and chats, and all that was sent. */
class World {
  /** The number of restarts so far. */
  run = 0;
  users = [];
  /** By id: { text, chat, event, recalledIn }. */
  messages = new Map();
  openStreams = [];

  constructor(node) {
    this.node = node;
  }

  async addUser(uid, phone) {
    await this.node.must('/push/register', { uid, ...phone.registration });
    const own = { channel_id: `of-${uid}`, channel_type: 2 };
    const shared = { channel_id: 'shared', channel_type: 2 };
    for (const group of [own, shared])
      await this.node.must('/channel/subscriber_add', { ...group, subscribers: [uid, 'ann'] });
    const chats = [{ to: peer(uid), seenAs: peer('ann') }, ...[own, shared].map((x) => ({ to: x, seenAs: x }))];
    this.users.push({ uid, phone, chats, runOf: new Map(), throttledIn: -1 });
  }

  async send(chat, isStream = false) {
    const text = `text ${this.messages.size}`;
    const { message_id } = await say(this.node, 'ann', chat, isStream ? '' : text,
      { client_msg_no: text, is_stream: Number(isStream) });
    const event = (event_type, payload) => this.node.must('/message/event',
      { ...chat, from_uid: 'ann', client_msg_no: text, event_id: event_type, event_type, payload });
    this.messages.set(message_id, { text, chat, event });
    if (isStream)
      this.openStreams.push(message_id);
    return message_id;
  }

  async endStream() {
    const message = this.messages.get(this.openStreams.shift());
    await message?.event('stream.delta', { kind: 'text', delta: message.text });
    await message?.event('stream.close');
  }

  async recall() {
    const id = oneOf([...this.messages.keys()].slice(-12));
    const message = this.messages.get(id);
    if (message.recalledIn !== undefined || this.openStreams.includes(id))
      return;
    await this.node.must('/message/delete', { ...message.chat, login_uid: 'ann', message_ids: [id] });
    message.recalledIn = this.run;
  }

  /** Answers the next push with status 429, unless the node restarts before. */
  throttle(user) {
    user.phone.answers = [(request) => {
      Object.assign(request, { isRejected: true });
      user.throttledIn = this.run;
      return { status: 429 };
    }];
  }

  async step() {
    const user = oneOf(this.users);
    const { to, seenAs } = oneOf(user.chats);
    const read = () => this.node.must('/conversations/clearUnread', { uid: user.uid, ...seenAs });
    // It has no redDot, so in the shared group it would raise the count of others without a push.
    const answer = () => seenAs.channel_id === 'shared' || say(this.node, user.uid, seenAs, 'ok', { header: {} });
    await oneOf([() => this.send(to), () => this.send(to), () => this.send(to, true), () => this.endStream(),
      read, read, () => this.recall(), () => this.recall(), answer])();
    await new Promise((done) => { setTimeout(done, random.below(40)); });
  }

  /** No ring follows these marks, so only updates can lower the badges. */
  async readSomeChats() {
    for (const { uid, chats } of this.users)
      for (const { seenAs } of chats.filter(() => random.below(3) > 0))
        await this.node.must('/conversations/clearUnread', { uid, ...seenAs });
  }

  async restart() {
    await this.node.stop();
    for (const { phone, runOf } of this.users) {
      phone.answers = [];
      phone.requests.filter((x) => !runOf.has(x)).forEach((x) => runOf.set(x, this.run));
    }
    this.run += 1;
    await this.node.run();
  }

  /** Returns the pushes that a phone has got, each with the run of the node that sent it. */
  pushesOf({ phone, runOf }) {
    return phone.pushes.filter((x) => !x.request.isRejected)
      .map((x) => ({ ...x, run: runOf.get(x.request) ?? this.run }));
  }

  /** Returns the recalled texts on a screen. A node knows only the pushes since its start. */
  recalledTextsOf(user) {
    const screen = new Map(this.pushesOf(user).filter((x) => x.data.update !== 'badge').map((x) => [x.tag, x]));
    return [...screen.values()].filter((x) => {
      const { text, recalledIn } = this.messages.get(x.data.message_id);
      return x.body === text && recalledIn <= x.run;
    }).map((x) => x.body);
  }

  /** Rings each chat, because a node corrects the badge only for chats that it has pushed. */
  async ringAllChats() {
    const ids = new Map();
    for (const { to } of this.users.flatMap((x) => x.chats))
      ids.set(to.channel_id, ids.get(to.channel_id) ?? await this.send(to));
    await eventually(() => this.users.every((user) => user.chats.every(({ to }) =>
      this.pushesOf(user).some((x) => x.data.message_id === ids.get(to.channel_id)))), 'a ring of each chat');
  }

  async faultsOf(user) {
    const { body } = await this.node.post('/conversation/unread', { uid: user.uid });
    const { badge } = this.pushesOf(user).at(-1);
    return [...this.recalledTextsOf(user), ...(badge === body.chats ? [] : [`badge ${badge}, not ${body.chats}`])]
      .map((x) => `${user.uid}: ${x}`);
  }

  async checkPhones() {
    while (this.openStreams.length > 0)
      await this.endStream();
    let faults;
    await eventually(async () => {
      const users = this.users.filter((x) => isPatient || x.throttledIn !== this.run);
      faults = (await Promise.all(users.map((x) => this.faultsOf(x)))).flat();
      return faults.length === 0;
    }, 'the phones', 150_000).catch(() => assert.deepEqual(faults, []));
  }
}

it(`leaves the right badge, no recalled text and no repeated ring (seed ${random.seed})`, async (t) => {
  const providers = await PushProviders.start();
  t.after(() => providers.close());
  const world = new World(await NodeProcess.startFor(t, '--cluster.groups=2',
    ...providers.options(['apns', 'fcm'], { interval: '200ms', 'preview-on': true })));
  const kinds = [['apns'], ['apns'], ['fcm'], ['fcm', { data_only: 1, updates: 1 }]];
  for (const [i, kind] of kinds.entries())
    await world.addUser(`user${i}`, providers.device(...kind));
  const steps = async (count) => {
    for (let i = 0; i < count; ++i)
      await world.step();
  };
  for (let round = 0; round < 2; ++round) {
    await world.ringAllChats();
    world.throttle(oneOf(world.users));
    await steps(40);
    await world.checkPhones();
    await world.readSomeChats();
    await world.checkPhones();
    // The node stops while pushes, streams and updates wait.
    await steps(25);
    await world.restart();
    for (const user of world.users.filter((x) => x.throttledIn !== round))
      assert.deepEqual(world.recalledTextsOf(user), []);
  }
  await world.ringAllChats();
  await world.checkPhones();
  await settle(world.node, { timersOf: ['push'] });
  await world.readSomeChats();
  await world.checkPhones();
  await settle(world.node);
  for (const user of world.users) {
    const rings = world.pushesOf(user).filter((x) => !x.data.update);
    assert.equal(new Set(rings.map((x) => x.data.message_id)).size, rings.length, `a ring of ${user.uid} came twice`);
    assert.deepEqual(rings.map((x) => x.body), rings.map((x) => world.messages.get(x.data.message_id).text));
  }
  const all = world.users.flatMap((x) => x.phone.pushes);
  t.diagnostic(JSON.stringify(Object.fromEntries([undefined, 'badge', 'replace']
    .map((kind) => [kind ?? 'ring', all.filter((x) => x.data.update === kind).length]))));
});
