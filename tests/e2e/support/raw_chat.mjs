// A chat with users of its own, for tests with raw clients and HTTP. A message is named by { id, seq }.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { rmSync } from 'node:fs';

import { Api, base64, group } from './api.mjs';
import { ClientApi, clientApiOn } from './client_api.mjs';
import { eventually, NodeProcess } from './node_process.mjs';
import { peer } from './pushes.mjs';
import { completeSearch } from './search.mjs';
import { verb } from './verbs.mjs';

export const chatOptions = ['--cluster.groups=2', clientApiOn, '--client-api.calls-per-second=0',
  '--client-api.history=since-join', '--moderation.on', '--rates.user-per-second=0', '--search.on',
  '--retention.expire-on', '--retention.interval=100ms', '--storage.reserve-bytes=0',
  '--storage.fold-age=1s']; // Retention finds new messages only after a journal compaction.

export const text = (content = 'Hello') => ({ type: 1, content });
export const replyTo = ({ id, seq }, content) => ({ ...text(content), reply: { message_id: id, message_seq: seq } });
export const quoting = ({ id, seq }, quote) => ({ ...text('Own text'),
  reply: { message_id: id, message_seq: seq, from_uid: 'author', from_name: 'Author', payload: text(quote) } });
export const pressOf = (card, choice) => ({ ...replyTo(card, `Label ${choice}`), choice });
export const buttonOf = (id) => ({ id, label: `Label ${id}` });
export const cardWith = (...ids) => ({ type: 1200, content: 'Refund?', buttons: ids.map(buttonOf) });
export const statusLine = (content = 'The order is paid') => ({ type: 1100, action: 'status', content });

const jsonOf = (payload) => typeof payload === 'string' ? payload : JSON.stringify(payload);

/** The calls of one user, or of the back end, in one chat. Each response must match the OpenAPI description. */
class Caller {
  constructor(api, chat) { Object.assign(this, { api, chat }); }

  ok(path, body) { return this.api.ok(path, { ...this.chat, ...body }); }

  /** Returns an error as text, such as "403 not_allowed", or "200". */
  async outcome(path, fields) {
    const { status, body } = await this.api.call(path, { ...this.chat, ...fields });
    return status === 200 ? '200' : `${status} ${body.code}`;
  }

  /** Returns the stored message or its tombstone. */
  async read({ id }, more) { return (await this.ok('/messages', { message_ids: [id], ...more })).messages[0]; }

  thread({ seq }, more) { return this.ok('/message/thread', { message_seq: seq, ...more }); }

  async edit(message, payload, more) {
    return this.outcome('/message/update', { message_id: message.id, payload: base64(jsonOf(payload)),
      expected_version: String((await this.read(message)).version ?? 0), expected_content_epoch: '0',
      request_id: randomUUID(), ...more });
  }

  recall({ id }) { return this.outcome('/message/delete', { message_ids: [id] }); }
}

class User extends Caller {
  #client;

  constructor(node, uid, chat) {
    super(new ClientApi(node, uid), chat);
    Object.assign(this, { node, uid });
  }

  /** The same user with a further device at `node`. */
  at(node) { return new User(node, this.uid, this.chat); }

  async connect() {
    if (!this.#client || (await this.#client).closed)
      this.#client = this.node.login(this.uid);
    return this.#client;
  }

  /** Returns the SENDACK. */
  async attempt(payload, options) {
    return (await this.connect()).send(jsonOf(payload), this.chat.channel_id, this.chat.channel_type, options);
  }

  async send(payload = text(), options = {}) {
    const { reason, id, seq } = await this.attempt(payload, options);
    assert.equal(reason, 1, jsonOf(payload));
    return { id: String(id), seq };
  }

  /** Returns the row of this chat in the user's list. */
  async row() {
    return (await this.api.ok('/conversation/sync', { msg_count: 20 }))
      .find((x) => x.channel_id === this.chat.channel_id);
  }

  /** Returns the texts that the search finds. */
  async search(content) {
    const { messages } = await completeSearch(() => this.ok('/message/search', { payload: { content } }));
    return messages.map((x) => JSON.parse(Buffer.from(x.payload, 'base64')).content);
  }
}

let names = 0;

class BackEndCaller extends Caller {
  constructor(node, chat) {
    super(Object.assign(new Api(), { node }), chat);
    this.node = node;
  }

  at(node) { return new BackEndCaller(node, this.chat); }

  read(message) { return super.read(message, { include_deleted: 1 }); }

  /** In a one-to-one chat, the sender is the first user. */
  get sender() { return this.chat.login_uid ?? 'bot'; }

  async send(payload = text(), more = {}) {
    const { data } = await this.ok('/message/send',
      { from_uid: this.sender, payload: base64(jsonOf(payload)), ...more });
    const id = data.message_idstr;
    return { id, seq: (await this.read({ id }))?.message_seq };
  }

  /** Opens a stream. Its `event` resolves to the status of the stream. */
  async stream(stoppable_by) {
    const number = `stream${++names}`;
    const message = await this.send({ ...text(''), stoppable_by }, { is_stream: 1, client_msg_no: number });
    const event = async (type, payload, more) => (await this.ok('/message/event', { from_uid: this.sender,
      client_msg_no: number, event_id: `e${++names}`, event_type: `stream.${type}`, payload, ...more }))
      .data.stream_status;
    return { ...message, number, event };
  }

  choice({ id }, choice, { uid }, press_seq) { return this.ok('/message/choice', { message_id: id, choice, uid, press_seq }); }

  /** Returns a new user who is not in the chat. */
  async stranger() {
    const uid = `user${++names}`;
    await this.node.addUsers(uid);
    return new User(this.node, uid, this.chat);
  }

  /** Returns a new member of the group. With 'observer', it returns an observer. */
  async add(list = 'subscriber') {
    const user = await this.stranger();
    await this.ok(`/channel/${list}_add`, { [`${list}s`]: [user.uid] });
    return user;
  }

  /** Lets retention hide all but the last `count` messages. */
  async retain(count) {
    await this.ok('/retention/set', { max_count: count });
    await eventually(async () => (await this.ok('/retention/get')).hidden_to_seq > 0, 'retention');
    await this.ok('/retention/clear');
  }

  /** Erases the group, and uses its id again for `users`. */
  async recreate(...users) {
    await this.ok('/channel/erase');
    await eventually(async () => (await this.ok('/channel/erase_status')).state !== 'hiding', 'the erasure');
    await this.ok('/channel/subscriber_add', { subscribers: users.map((x) => x.uid) });
  }
}

/** Returns the back end and two members of a new group. */
export async function newGroup(node) {
  const back = new BackEndCaller(node, group(`group${++names}`));
  return { back, ann: await back.add(), ben: await back.add() };
}

/** The same for a one-to-one chat. */
export async function newPair(node) {
  const [one, other] = [`user${++names}`, `user${++names}`];
  await node.addUsers(one, other);
  return { back: new BackEndCaller(node, { ...peer(other), login_uid: one }),
    ann: new User(node, one, peer(other)), ben: new User(node, other, peer(one)) };
}

export const bothKinds = Object.entries({ 'a group': newGroup, 'a one-to-one chat': newPair });

/** Starts a node for the test `t`, on which no message expires before `startExpiry`. */
export const nodeWithoutExpiry = (t) => NodeProcess.startFor(t, '--node.v2-rules',
  ...chatOptions.filter((x) => x !== '--retention.expire-on'));

/** Restarts such a node with `retention.expire-on`, which also applies to the stored messages. */
export async function startExpiry(node) {
  await node.stop();
  node.options.push('--retention.expire-on');
  await node.run();
}

/** Without the client API and these reserved types, a user can send a card or a status line. */
export const nodeWithoutReservedTypes = (t) => NodeProcess.startFor(t,
  ...chatOptions.filter((x) => x !== clientApiOn), '--moderation.reserved-types=1500', '--demo.on');

/** Kills and starts `node`. Returns it, and a node that is restored from its backup until the end of the test `t`. */
export async function restartedAndRestored(t, node) {
  await node.kill();
  await node.run();
  const copy = new NodeProcess(chatOptions);
  const folder = `${copy.dataFolder}.backup`;
  t.after(() => copy.discard().finally(() => rmSync(folder, { recursive: true, force: true })));
  for (const args of [[`--node.data-dir=${node.dataFolder}`, `--monitor.addr=${node.monitor}`, '--backup-to', folder],
    [`--node.data-dir=${copy.dataFolder}`, '--restore-from', folder]]) {
    const { code, err } = await verb(...args);
    assert.equal(code, 0, err);
  }
  await copy.run();
  return [node, copy];
}
