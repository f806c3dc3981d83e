// Connects the model with real nodes. Each call goes to a random node.
import assert from 'node:assert/strict';

import { Dice } from '../cluster/rig.mjs';
import { clientCall } from '../e2e/support/client_api.mjs';
import { httpCall } from '../e2e/support/http_call.mjs';
import { eventually } from '../e2e/support/node_process.mjs';
import { blockedReadProbes, clientBlockProbes, managerBlockProbes } from './blocks.mjs';
import { changes } from './changes.mjs';
import { clientChanges, clientChannelProbes, clientFieldProbes, clientListProbes } from './client_probes.mjs';
import { Model, senders, users } from './model.mjs';
import { channelProbes, listProbes, readRuleProbes } from './probes.mjs';
import { clientReportProbes, managerReportProbes } from './reports.mjs';
import { card } from './threads.mjs';

export class World {
  model = new Model();
  texts = 0;
  /** By uid: a cursor of /conversation/sync, and the chats that it has brought. */
  devices = {};
  /** By uid: the number of filed reports. */
  reports = {};
  /** The changes so far, for the message of a failure. */
  history = [];
  /** Returns the headers with which a user calls the client API. */
  headersOf;

  constructor(nodes, seed, { sinceJoin, v2Rules }) {
    this.sinceJoin = sinceJoin;
    this.v2Rules = v2Rules;
    this.nodes = nodes;
    this.seed = seed;
    this.dice = new Dice(seed);
    this.nodeDice = new Dice(`nodes ${seed}`);
  }

  /** Returns dice that do not depend on the order in which probes run. */
  diceFor(name) { return new Dice(`${this.seed} ${this.history.length} ${name}`); }

  user() { return this.dice.pick(users); }

  someUsers() { return this.dice.shuffle(users).slice(0, this.dice.pick([1, 2, 3])); }

  flag() { return this.dice.pick([0, 1]); }

  channel(wanted = () => true) { return this.dice.pick(this.model.channels.filter(wanted)); }

  newText() { return `text ${++this.texts}`; }

  payload(content, more) { return { payload: btoa(JSON.stringify({ type: 1, content, mention: { all: 1 }, ...more })) }; }

  async call(target, body, token) {
    const node = this.nodeDice.pick(this.nodes);
    const { status, text } = await httpCall(node.http, target,
      { headers: { token: token ?? node.token }, body: JSON.stringify(body) });
    this.lastCall = `${target} ${JSON.stringify(body)}`;
    return { status, body: JSON.parse(text) };
  }

  post(target, body) { return this.call(target, body); }

  async must(target, body) {
    const res = await this.call(target, body);
    assert.equal(res.status, 200, `${this.lastCall}: ${res.body.msg}`);
    return res.body;
  }

  demo(path, uid, body) { return this.call(`${path}?uid=${uid}`, body, `${uid}-token`); }

  client(uid, path, body) {
    return clientCall(this.nodeDice.pick(this.nodes), this.headersOf(uid), path, body);
  }

  /** The first end sends in a chat. Elsewhere the sender is none of `users`. */
  address(channel) {
    const [from_uid, peer] = channel.ends ?? ['host'];
    return { ...channel.key, from_uid, ...channel.type === 1 && { channel_id: peer } };
  }

  /** A disbanded channel rejects a send. With the rules of v2, it drops the message instead. */
  async #post(channel, body) {
    const res = await this.post('/message/send', body);
    const isRejected = channel.disbanded && !this.v2Rules && !body.header?.sync_once;
    assert.equal(res.status, isRejected ? 403 : 200, res.body.msg);
    return res.body;
  }

  /** `more` has further fields of the call, and `fields` those of the payload. `parent` is a sequence number. */
  async send(channel, more, { parent, ...fields }) {
    const text = this.newText();
    const answer = parent && { choice: 'yes', reply: { message_seq: parent, message_id: channel.ids[parent - 1] } };
    const body = { ...this.address(channel), ...this.payload(text, { ...fields, ...answer }), ...more };
    const { data } = await this.#post(channel, body);
    if (channel.disbanded)
      return;
    channel.messages.push(text);
    channel.senders.push(body.from_uid);
    channel.ids.push(data.message_idstr);
    if (parent)
      channel.roots.set(channel.ids.length, channel.roots.get(parent) ?? parent);
  }

  async sendCommand(channel) {
    const text = this.newText();
    await this.#post(channel, { ...this.address(channel), ...this.payload(text),
      header: { sync_once: 1 },
      ...channel.type === 8 && { channel_id: `${channel.id}____cmd` } });
    channel.addCommand(text);
  }

  /** Gives each channel a streamed message, a card, a press and a command. */
  async setUp() {
    await this.nodes[0].addUsers(...users);
    for (const x of this.model.channels) {
      if (x.type === 1)
        x.id = x.key.channel_id = await this.storedIdOf(x);
      if (!x.ends)
        await this.must('/channel', { ...x.key, subscribers: ['host'] });
      await this.send(x, { is_stream: 1, client_msg_no: x.id }, { stoppable_by: users });
      await this.must('/message/event', { ...this.address(x), client_msg_no: x.id, event_id: 'e',
        event_type: 'stream.snapshot', payload: { kind: 'text', text: 'streamed' } });
      await this.send(x, {}, card);
      await this.send(x, {}, { parent: 2 });
      x.fileKey = (await this.must('/file/upload',
        { ...x.key, login_uid: x.ends?.[0] ?? '____system', size: 1 })).key;
      await this.sendCommand(x);
      if (x.type === 1 || x.type === 3)
        (x.ends ?? [x.visitor]).forEach((uid) => x.openChat(uid));
    }
  }

  /** An allow list creates the conversation, whose row has the stored id. */
  async storedIdOf({ ends: [uid, peer] }) {
    await this.must('/channel/whitelist_add', { channel_id: peer, channel_type: 1, uids: [uid] });
    return (await this.must('/conversation/channels', { uid }))
      .find((x) => x.channel_type === 1).channel_id;
  }

  /** Makes one change, and then adds something that a former member must miss. */
  async change(path) {
    await changes[path](this, path);
    this.history.push(this.lastCall);
    const channel = this.channel();
    await this.send(channel, !channel.ends && { from_uid: this.dice.pick(senders) },
      { parent: this.dice.pick([undefined, 2, channel.messages.length]) });
    await this.sendCommand(this.channel());
  }

  /** True if the read rule keeps a manager call for `uid` from the channel. Each call checks type 1 itself. */
  isStranger(x, uid) { return (this.v2Rules ? x.type === 2 : x.type !== 1) && !x.mayRead(uid); }

  /** Runs one probe as every user. */
  askUsers([path, probe], ...channel) {
    return Promise.all(users.map(async (uid) => {
      const isStranger = channel.some((x) => this.isStranger(x, uid));
      const ask = isStranger && probe === channelProbes[path] ? readRuleProbes[path] ?? probe : probe;
      const [got, expected] = await ask(this, path, uid, ...channel);
      if (JSON.stringify(got) !== JSON.stringify(expected))
        assert.fail(`${path} for ${uid} ${channel[0]?.id ?? ''}: got ${JSON.stringify(got)}, `
          + `expected ${JSON.stringify(expected)}, after\n${this.history.join('\n')}`);
    }));
  }

  async ask(probes, ...channel) {
    for (const probe of Object.entries(probes))
      await this.askUsers(probe, ...channel);
  }

  /** These probes are independent. Run together, they share the waits of a node. */
  askLists() { return Promise.all(Object.entries(listProbes).map((x) => this.askUsers(x))); }

  async askClientApi() {
    await this.ask(clientListProbes);
    for (const probes of [managerBlockProbes, clientBlockProbes, blockedReadProbes])
      await this.ask(probes);
    await Promise.all(this.model.channels.map((x) => this.ask({ ...clientFieldProbes, ...clientChannelProbes }, x)));
    for (const [path, change] of Object.entries(clientChanges))
      await change(this, path);
  }

  async askAll() {
    await Promise.all(this.model.channels.map((x) => this.ask(channelProbes, x)));
    await this.askClientApi();
    for (const probes of [managerReportProbes, clientReportProbes])
      await Promise.all(this.model.channels.map((x) => this.ask(probes, x)));
    await this.askLists();
  }

  /** The uid then belongs to a new user, who must inherit nothing. */
  async erase(uid) {
    await this.post('/user/erase', { uid });
    await eventually(async () =>
      (await this.must('/user/erase_status', { uid })).state !== 'hiding', 'the erasure');
    this.model.erase(uid);
    await this.nodes[0].addUsers(uid);
  }
}
