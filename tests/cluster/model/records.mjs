// Answers and edits a card, and changes messages in a group that is a record at times, while nodes fail.
import assert from 'node:assert/strict';

import { Dice } from '../rig.mjs';
import { base64, plain } from './texts.mjs';

const group = { channel_id: 'shipment', channel_type: 2 };
const users = ['driver', 'consignee', 'dispatcher'];
const [, , administrator] = users;
const open = [{ id: 'yes', label: 'Yes' }];

export class Records {
  isFinal = false;
  /** Each has id, seq, from, payload and version. A press also has its verdict and its state. */
  messages = [];
  #count = 0;

  constructor({ cluster, driver, seed, reached }) {
    Object.assign(this, { cluster, driver, reached, dice: new Dice(`records ${seed}`) });
  }

  get card() { return this.messages[0]; }

  get accepted() { return this.messages.filter((x) => x.state === 'accepted'); }

  get isOpen() { return this.card.payload.buttons.length > 0; }

  #add(fields) { this.messages.push({ seq: this.messages.length + 1, version: 0, ...fields }); }

  async setUp() {
    const { driver } = this;
    for (const uid of users)
      await driver.ok('/user/token', { uid, token: `${uid}-token`, device_flag: 1, device_level: 0 });
    await driver.ok('/channel/subscriber_add', { ...group, subscribers: users });
    await driver.ok('/channel/role', { ...group, member_uid: administrator, role: 2 });
    const payload = { type: 1200, content: 'Wednesday?', buttons: open, pressable_by: users.slice(1) };
    const { data } = await driver.ok('/message/send',
      { ...group, once: 1, client_msg_no: 'card', payload: base64(JSON.stringify(payload)) });
    this.#add({ id: data.message_id, payload });
  }

  async #send(from, payload, more) {
    const { id } = await this.driver.send({ ...group, login_uid: from }, `record${++this.#count}`, JSON.stringify(payload));
    this.#add({ id, from, payload, ...more });
    return this.messages.at(-1);
  }

  /** Resolves to the code of the error, if any. Without a `uid`, the back end edits. */
  async #edit(x, payload, uid) {
    const { body } = await this.driver.callAs(uid, '/message/update', { ...group, message_id: x.id,
      request_id: `edit${++this.#count}`, expected_version: String(x.version), expected_content_epoch: '0',
      payload: base64(JSON.stringify(payload)) });
    if (!body.code)
      Object.assign(x, { payload, version: x.version + 1 });
    return body.code;
  }

  /** All users press the present version of the card. */
  async press() {
    const { id, version, payload } = this.card;
    for (const from of this.dice.shuffle(users)) {
      const verdict = !payload.pressable_by.includes(from) ? 'not_named' : !this.isOpen ? 'no_button'
        : this.accepted.length > 0 ? 'late' : 'first';
      await this.#send(from, { type: 1, content: 'Yes', choice: 'yes', card_version: version, reply: { message_id: id, message_seq: 1 } },
        { verdict, state: ['first', 'late'].includes(verdict) ? 'accepted' : 'rejected' });
      this.reached.add(`a press that is ${verdict}`);
    }
  }

  /** A new text ends the presses. */
  async reword() {
    assert.equal(await this.#edit(this.card, { ...this.card.payload, content: `${this.#count} euros?` }), undefined);
    if (this.isOpen)
      this.accepted.forEach((x) => { x.state = 'ended'; });
  }

  /** A new link ends the presses, and so does opening a closed card. */
  async offer() {
    const buttons = [...open, { label: 'Quote', url: `https://freight.example/${this.#count}` }];
    assert.equal(await this.#edit(this.card, { ...this.card.payload, buttons, pressable_by: this.dice.shuffle(users).slice(1) }), undefined);
    this.accepted.forEach((x) => { x.state = 'ended'; });
  }

  async close() { assert.equal(await this.#edit(this.card, { ...this.card.payload, buttons: [] }), undefined); }

  /** Any node gets the calls after the switch, so a stale flag of one node gives the wrong result. */
  async switchAndChange() {
    const { driver, dice } = this;
    const from = dice.pick(users);
    const x = await this.#send(from, { type: 1, content: 'One pallet was damaged' });
    this.isFinal = !this.isFinal;
    await driver.ok('/channel/settings', { ...group, final_messages: Number(this.isFinal) });
    const edited = await this.#edit(x, { type: 1, content: 'In good order' }, from);
    const { body } = await driver.callAs(dice.pick([from, administrator]), '/message/delete', { ...group, message_ids: [x.id] });
    assert.deepEqual([edited, body.code], Array(2).fill(this.isFinal ? 'final_messages' : undefined), `changes of message ${x.seq}`);
    x.deleted = !this.isFinal;
    this.reached.add(this.isFinal ? 'a change of a final message' : 'a change after the end of a record');
  }

  async round() {
    for (const name of ['offer', 'press', ...this.dice.shuffle(['switchAndChange', 'switchAndChange', 'press', 'close', 'offer', 'reword'])])
      await this[name]();
  }

  async compare() {
    const { driver, card, dice } = this;
    const expected = this.messages.filter((x) => !x.deleted).slice(-100).map((x) => [x.id, x.payload, x.verdict, x.state]);
    const first = this.isOpen ? this.accepted[0] : undefined;
    for (const node of this.cluster.nodes.filter((x) => x.running)) {
      const { body } = await driver.callAs(dice.pick(users), '/messages', { ...group, message_ids: expected.map(([id]) => id) }, node);
      assert.deepEqual(body.messages.toSorted((a, b) => a.message_seq - b.message_seq)
        .map((x) => [x.message_id, JSON.parse(plain(x.payload)), x.press_verdict, x.press_state]), expected, `the record on node ${node.id}`);
      const choice = await driver.ok('/message/choice', { ...group, message_id: card.id, choice: 'yes', uid: first?.from ?? users[0] }, node);
      assert.equal(choice.first_seq, first?.seq, `the first press on node ${node.id}`);
    }
  }
}
