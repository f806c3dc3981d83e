// Changes the lists and the staff of a ticket at random while nodes fail. Its notes must follow at once on every node.
import assert from 'node:assert/strict';

import { Dice } from '../rig.mjs';
import { reasons } from './driver.mjs';
import { plain } from './texts.mjs';

const ticket = { channel_id: 'case', channel_type: 2 };
const users = ['agent1', 'agent2', 'agent3', 'agent4'];
const notSubscribed = 3;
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
    for (const uid of users)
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

  async round() {
    for (const name of this.dice.shuffle(['setStaff', 'setStaff', 'add', 'reset', 'observe', 'remove'])) {
      const uids = this.dice.shuffle(users).slice(0, this.dice.pick([1, 2, 3]));
      await this[name](uids);
      await this.#send(uids[0]);
      await this.#send(this.dice.pick(users));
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
