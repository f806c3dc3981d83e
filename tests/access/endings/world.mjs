// One group with its users, their open pages and its model. Many worlds share a node.
import assert from 'node:assert/strict';

import { Dice } from '../../cluster/rig.mjs';
import { Line, signClaims } from '../../e2e/support/adapter.mjs';
import { ClientApi } from '../../e2e/support/client_api.mjs';
import { eventually } from '../../e2e/support/eventually.mjs';
import { JsonClient } from '../../e2e/support/json_client.mjs';
import { nowInSeconds } from '../../e2e/support/jwt.mjs';
import { Model } from './model.mjs';
import { Page } from './readers.mjs';

/**
 * @typedef {import('../../e2e/support/node_process.mjs').NodeProcess & { url: string }} ChatNode
 * @typedef {import('./model.mjs').Message} Message
 */

export class World {
  model = new Model();
  /** @type {string[]} What has happened, for the message of a failure. */
  done = [];
  /** @type {Page[]} */
  pages = [];
  /** @type {Map<string, number>} The time from which a user's tokens are not revoked. */
  validFrom = new Map();
  /** @type {JsonClient[]} The connections of the stranger, which must get nothing of the group. */
  eavesdroppers = [];
  count = 0;

  /**
   * @param {import('node:test').TestContext} t
   * @param {ChatNode} node
   * @param {number} seed
   */
  constructor(t, node, seed) {
    const [admin, ann, ben, cem, stranger] = ['admin', 'ann', 'ben', 'cem', 'eve'].map((x) => `${x}-${seed}`);
    const id = `group-${seed}`;
    Object.assign(this, { t, node, seed, admin, stranger, people: [ann, ben, cem], guest: `guest#${seed}`,
      dice: new Dice(`endings ${seed}`), chat: { id, type: 2 }, of: { channel_id: id, channel_type: 2 } });
  }

  /** Ann begins as a member, Ben as a former member and Cem as a watcher. The group has system lines. */
  async setUp() {
    const { node, of, model, admin, people: [ann, ben, cem] } = this;
    const [text, id] = [this.nextText(), String(1_000 + this.seed)];
    await node.must('/import/messages', { channels: [{ ...of, messages: [{ message_seq: 1, message_idstr: id,
      from_uid: admin, timestamp: nowInSeconds(), payload: btoa(JSON.stringify({ type: 1, content: text })) }] }] });
    this.note({ id, seq: 1, from: admin, text, kind: 'imported' });
    await node.must('/channel/set', { ...of, admins: [admin], members: [ann, ben], system_lines: 1,
      admins_change_members: 1, members_leave: 1, public_write: 1 });
    [admin, ann, ben].forEach((x) => model.add(x));
    await node.must('/channel/subscriber_remove', { ...of, subscribers: [ben] });
    model.remove(ben);
    await this.setPublic(this.dice.chance(0.8));
    this.line = await Line.to(this.t, node);
    this.pages = [ann, ben, cem, this.guest].map((uid) => new Page(this, uid, { isViewer: ![ann, ben].includes(uid) }));
    await this.eavesdrop();
  }

  /** @param {boolean} on */
  async setPublic(on) {
    await this.node.must('/channel/set', { ...this.of, public_read: Number(on) });
    this.model.isPublic = on;
  }

  async eavesdrop() {
    const client = await this.connect(this.stranger);
    this.eavesdroppers.push(client);
    await client.request('subscribe', { subNo: '1', channelId: `${this.chat.id}____cmd`, channelType: 2 });
  }

  nextText() { return `text ${++this.count}`; }

  /** @param {string} uid */
  token(uid, claims = uid === this.guest ? { guest_of: [this.chat.id] } : { name: uid.toUpperCase() }) {
    return signClaims({ sub: uid, iat: Math.max(nowInSeconds(), this.validFrom.get(uid) ?? 0), ...claims });
  }

  /** @param {string} uid */
  as(uid, token = this.token(uid)) {
    return new ClientApi(this.node, uid, { authorization: `Bearer ${token}` });
  }

  /** Returns undefined if the node rejects the login. It repeats one that fails temporarily. @param {string} uid */
  async connect(uid, token = this.token(uid)) {
    const [success, authFail, ban] = [1, 2, 19];
    const client = new JsonClient(`ws://${this.node.ws}`, uid, token);
    this.t.after(() => client.close());
    const reason = await eventually(async () => {
      const res = await client.connect().then((x) => x.reasonCode, (e) => Number(/reasonCode (\d+)/.exec(e.message)?.[1]));
      if (res !== success) {
        client.close();
        await client.gone();
      }
      return [success, authFail, ban].includes(res) && res;
    }, `the login of ${uid}`);
    return reason === success ? client : undefined;
  }

  /**
   * Makes a call as a user, or as the back end, and checks whether it succeeds.
   * @param {string} by A uid, or 'back end'.
   * @param {string} path
   * @param {object} fields
   */
  async call(by, path, fields, succeeds = true) {
    const body = { ...path === '/invite/join' ? {} : this.of, ...fields };
    const res = await (by === 'back end' ? this.node.post(path, body) : this.as(by).call(path, body));
    const what = `${by} ${path} ${JSON.stringify(fields)}: ${res.status}`;
    this.done.push(what);
    assert.ok(succeeds ? res.status === 200 : [401, 403, 404, 409].includes(res.status), `${what} ${JSON.stringify(res.body)}`);
    return res.body;
  }

  /**
   * Lets a user try a SEND. Returns the message if the model allows it.
   * @param {string} from
   * @param {object} fields More members of the payload.
   */
  async write(from, fields = {}, { kind = 'text', succeeds = this.model.mayWrite(from), ...frame } = {}) {
    const text = this.nextText();
    const client = await this.connect(from);
    const ack = await client?.send(this.chat.id, 2, { type: 1, content: text, ...fields }, frame).catch((e) => e);
    client?.close();
    this.done.push(`${from} sends ${kind} "${text}": reason ${ack?.reasonCode ?? ack?.code}, seq ${ack?.messageSeq}`);
    assert.equal(ack?.reasonCode === 1, succeeds, this.done.at(-1));
    return succeeds && ack.messageSeq ? this.note({ id: ack.messageId, seq: ack.messageSeq, from, text, kind }) : undefined;
  }

  /**
   * Lets the back end send a message in the administrator's name.
   * @param {string} kind
   * @param {object} fields More members of the payload.
   */
  async post(kind, fields, more = {}) {
    const payload = { type: 1, content: this.nextText(), ...fields };
    const { data } = await this.call('back end', '/message/send', { from_uid: this.admin, payload, ...more });
    const { message_seq: seq } = await this.node.must('/message', { ...this.of, message_id: data.message_idstr });
    return this.note({ id: data.message_idstr, seq, from: this.admin, text: payload.content, kind });
  }

  /** @returns {Message} */
  note(message) {
    this.model.messages.push({ version: 0, pinned: false, reactions: new Map(), ...message });
    return this.model.messages.at(-1);
  }

  /** Prefers the people whose standing `fits`. @param {(x: import('./model.mjs').Standing) => unknown} fits */
  person(fits = () => true) {
    const some = this.people.filter((x) => fits(this.model.of(x)));
    return this.dice.pick(some.length > 0 ? some : this.people);
  }

  /** Returns somebody who may write. */
  writer() {
    const some = this.people.filter((x) => this.model.mayWrite(x));
    return some.length > 0 ? this.dice.pick(some) : this.admin;
  }

  /**
   * Returns one of the newest messages that `fits`, or else the result of `make`.
   * @param {(x: Message) => unknown} fits
   * @returns {Promise<Message>}
   */
  async message(fits = () => true, make = () => this.write(this.writer())) {
    const some = this.model.messages.filter(fits).slice(-4);
    return some.length > 0 ? this.dice.pick(some) : make();
  }
}
