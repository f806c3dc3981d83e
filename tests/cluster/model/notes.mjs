// Changes the lists and the staff of a ticket at random while nodes fail. Its notes must follow at once on every node.
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';

import { Dice } from '../rig.mjs';
import { reasons } from './driver.mjs';
import { plain } from './texts.mjs';

const ticket = { channel_id: 'case', channel_type: 2 };
const users = ['agent1', 'agent2', 'agent3', 'agent4'];
/** It is a member or in the staff, but never both. Only half of a change would give it the notes. */
const outsider = 'customer';
const notSubscribed = 3;
const lateWriteMs = 6000;
const listsOf = ({ members, observers, notes, labels }) => ({ members, observers, notes, labels });
const without = (all, uids) => all.filter((x) => !uids.includes(x));

export class TicketNotes {
  members = [];
  observers = [];
  staff = [];
  /** The payloads of the notes, oldest first. */
  texts = [];
  #sent = 0;

  constructor({ cluster, driver, seed }) {
    Object.assign(this, { cluster, driver, dice: new Dice(`notes ${seed}`) });
  }

  get readers() { return this.staff.filter((x) => this.members.includes(x) || this.observers.includes(x)).sort(); }

  #change(path, fields) { return this.driver.ok(path, { ...ticket, ...fields }); }

  async setUp() {
    for (const uid of [...users, outsider])
      await this.driver.ok('/user/token', { uid, token: `${uid}-token`, device_flag: 1, device_level: 0 });
    await this.#create();
  }

  async #create() {
    await this.setStaff(users.slice(1));
    await this.add(users.slice(0, 2));
    const { channels } = await this.driver.ok('/channel/get', { channels: [ticket] });
    this.notes = { ...ticket, channel_id: channels[0].notes_group };
    await this.#send(users[1]);
  }

  async setStaff(uids) {
    await this.#change('/channel/notes_set', { uids });
    this.staff = uids;
  }

  async add(uids, reset = 0) {
    await this.#change('/channel/subscriber_add', { subscribers: uids, reset });
    this.members = [...reset ? [] : without(this.members, uids), ...uids];
    this.observers = without(this.observers, uids);
  }

  reset(uids) { return this.add(uids, 1); }

  async observe(uids) {
    await this.#change('/channel/observer_add', { observers: uids });
    this.members = without(this.members, uids);
    this.observers = [...without(this.observers, uids), ...uids];
  }

  async remove(uids) {
    await this.#change('/channel/subscriber_remove', { subscribers: uids });
    this.members = without(this.members, uids);
    this.observers = without(this.observers, uids);
  }

  /** Erases the ticket, and uses its id again. */
  async erase() {
    await this.#change('/channel/erase');
    await this.driver.until('/channel/erase_status', ticket, (x) => x.state !== 'hiding');
    Object.assign(this, { members: [], observers: [], texts: [] });
    await this.#create();
  }

  /** Any node gets the SEND, so a stale list of one node gives the wrong reason. */
  async #send(login_uid) {
    const number = `note${++this.#sent}`;
    const payload = JSON.stringify({ type: 1, content: number });
    const { reason } = await this.driver.send({ ...this.notes, login_uid }, number, payload, { rejection: notSubscribed });
    assert.equal(reason, this.readers.includes(login_uid) ? reasons.success : notSubscribed, `${number} of ${login_uid}`);
    if (reason === reasons.success)
      this.texts.push(payload);
  }

  /** Returns a request in which `agent` has the ticket. */
  #draw(agent) {
    const others = this.dice.shuffle(without(users, [agent]));
    const [asMember, asStaff] = this.dice.shuffle([[outsider], []]);
    return { members: [agent, ...asMember].sort(), observers: others.slice(0, this.dice.pick([0, 1, 2])).sort(),
      notes: [agent, ...others.slice(1), ...asStaff].sort(), labels: [agent] };
  }

  #take({ members, observers, notes }) { Object.assign(this, { members, observers, staff: notes }); }

  /** Reads on all nodes until `work` ends. Each read must find one of `allowed`, and the outsider no note. */
  async #watch(work, allowed) {
    let isDone = false;
    const reader = async () => {
      while (!isDone) {
        const found = listsOf(await this.#change('/channel/describe'));
        assert.ok(allowed.some((x) => isDeepStrictEqual(x, found)), `a part of a change: ${JSON.stringify(found)}`);
        const { status } = await this.driver.callAs(outsider, '/channel/messagesync', { ...this.notes, limit: 1 });
        assert.equal(status, 403, 'the notes of the outsider');
      }
    };
    return (await Promise.all([work.finally(() => { isDone = true; }), reader()]))[0];
  }

  /** Sets the ticket with three calls at once. With `isConditional`, exactly one of them succeeds. */
  async race(isConditional) {
    const before = await this.#change('/channel/set', { labels: ['waiting'] }).then((x) => x.group);
    const wanted = this.dice.shuffle(users).slice(0, 3).map((x) => this.#draw(x));
    const condition = isConditional ? { expected_version: before.version } : {};
    const results = await this.#watch(Promise.all(wanted.map((x) =>
      this.driver.call('/channel/set', { ...ticket, ...x, ...condition, unread: 1 }))), [listsOf(before), ...wanted]);
    const won = results.filter((x) => x.status === 200).map((x) => x.body.group);
    assert.deepEqual(won.map(listsOf), wanted.filter((_, i) => results[i].status === 200), 'the responses');
    assert.equal(won.length, isConditional ? 1 : 3, 'the successful calls');
    // An attempt without a response can still write, unless it has a condition.
    if (!isConditional && results.some((x) => x.isRetry))
      await sleep(lateWriteMs);
    const after = await this.#change('/channel/describe');
    const latest = won.reduce((a, b) => a.version > b.version ? a : b);
    if (isConditional || !results.some((x) => x.isRetry))
      assert.deepEqual([listsOf(after), after.version], [listsOf(latest), latest.version], 'the last call');
    this.#take(after);
    await this.#send(outsider);
  }

  async round() {
    for (const name of this.dice.shuffle(['setStaff', 'setStaff', 'add', 'reset', 'observe', 'remove'])) {
      const uids = this.dice.shuffle(users).slice(0, this.dice.pick([1, 2, 3]));
      await this[name](uids);
      await this.#send(uids[0]);
      await this.#send(this.dice.pick(users));
      if (name !== 'setStaff')
        await this.race(name === 'add' || name === 'observe');
    }
  }

  async compare() {
    const { driver, notes, readers } = this;
    for (const node of this.cluster.nodes.filter((x) => x.running)) {
      assert.deepEqual((await driver.ok('/channel/notes', ticket, node)).uids, this.staff.toSorted(), 'the staff');
      for (const uid of users) {
        const { status, body } = await driver.callAs(uid, '/channel/messagesync', { ...notes, limit: 100 }, node);
        const reads = readers.includes(uid);
        assert.deepEqual(body.messages?.map((x) => plain(x.payload)) ?? status, reads ? this.texts : 403,
          `the notes of ${uid} on node ${node.id}`);
        // A leader creates the conversation of an interrupted call a moment later.
        await driver.until('/conversation/page', { uid, channels: [notes] },
          (x) => x.conversations.length === Number(reads), node);
      }
    }
  }
}
