// The operations that only a group has: labels, observers and their alerts, freezing and its erasure.
import { reasons } from './driver.mjs';
import { Operations } from './operations.mjs';
import { allLabels, base64, markOfGroup, payloadOf } from './texts.mjs';

/** What a group also does in each round. Three moves include both directions. */
export const groupDeck = ['label', 'switchAlerts', 'move', 'move', 'move', 'freezeAndThaw'];

const administrator = 2;

export class GroupOperations extends Operations {
  /** The rejected SENDs of which an earlier attempt can still be on its way. */
  #doubtful = [];

  #change(path, fields) {
    return this.driver.ok(path, { ...this.channel.as(), ...fields });
  }

  /** Gives the group a name and a label with its mark, which the check of the files finds. */
  async describe() {
    await this.#change('/channel/profile', { name: markOfGroup(this.channel) });
    await this.#setLabels([markOfGroup(this.channel), allLabels[0]]);
  }

  async #setLabels(all) {
    await this.#change('/channel/settings', { labels: all });
    this.channel.labels = all.toSorted();
  }

  async label() {
    await this.#setLabels(this.dice.shuffle([markOfGroup(this.channel), ...allLabels])
      .filter(() => this.dice.chance(0.6)));
    this.reached.add('new labels');
  }

  async switchAlerts() {
    const on = !this.channel.alertsObservers;
    await this.#change('/channel/settings', { alert_observers: Number(on) });
    this.channel.alertsObservers = on;
  }

  /** All members are administrators, so that they can pin. */
  async addMember(uid, unread = false) {
    await this.#change('/channel/subscriber_add', { subscribers: [uid], unread: Number(unread) });
    if (unread)
      this.channel.assign(uid);
    await this.#change('/channel/role', { member_uid: uid, role: administrator });
    this.channel.join(uid);
  }

  async #addObserver(uid) {
    await this.#change('/channel/observer_add', { observers: [uid] });
    this.channel.observe(uid);
    const { reason } = await this.transmit({ ...this.draft(), from: uid }, reasons.observer);
    this.check.same(reason, reasons.observer, `the SEND of the observer ${uid} in ${this.channel.name}`);
  }

  /** Moves a user between the lists. The first member stays, and so do at most two observers. */
  async move() {
    const { channel: { members, observers }, dice } = this;
    if (observers.length > 0 && (members.length === 1 || observers.length > 1 || dice.chance(0.5))) {
      const uid = dice.pick(observers);
      // Without a later message, the node sets a mark instead, which this model does not predict.
      await this.addMember(uid, dice.chance(0.7) && this.channel.live.at(-1)?.seq > this.channel.assignedAfter(uid));
      this.reached.add('an observer becomes a member');
    } else {
      await this.#addObserver(dice.pick(members.slice(1)));
      this.reached.add('a member becomes an observer');
    }
  }

  /** Sends one draft after the other, until the group is frozen. */
  async #race(drafts) {
    const res = [];
    for (const draft of drafts) {
      if (this.channel.frozen)
        break;
      res.push({ draft, ...await this.transmit(draft, reasons.frozen) });
    }
    return res;
  }

  /** Adds those of the racing SENDs that the history has, in its order. */
  async #appendStored(raced) {
    const { channel } = this;
    const { messages } = await this.#change('/channel/messagesync',
      { start_message_seq: channel.last + 1, pull_mode: 1, limit: 100 });
    const seqOf = ({ draft }) => messages.find((x) => x.client_msg_no === draft.number)?.message_seq;
    // The group also rejects the retry of a SEND that it has stored before.
    const certain = raced.filter((x) => x.reason === reasons.success || !x.isRetry);
    this.check.same(certain.map(seqOf), certain.map((x) => x.reason === reasons.success ? x.seq : undefined),
      `the SENDs during the freeze of ${channel.name}`);
    const stored = raced.filter(seqOf).sort((a, b) => seqOf(a) - seqOf(b));
    this.check.same(messages.map((x) => x.client_msg_no), stored.map((x) => x.draft.number),
      `the messages since the freeze of ${channel.name}`);
    stored.forEach((x, i) => this.sends.push({ ...this.append(x.draft, messages[i].message_id) }));
    this.#doubtful = raced.filter((x) => x.isRetry && !seqOf(x)).map((x) => x.draft);
  }

  /** Freezes the group while members send. No SEND after the response may be stored. */
  async freeze() {
    const { channel } = this;
    const [late, ...lanes] = [2, 2, 2].map((length) => Array.from({ length }, () => this.draft()));
    const [acks, ...raced] = await Promise.all([(async () => {
      await this.#change('/channel/settings', { frozen: 1 });
      channel.frozen = true;
      return Promise.all(late.map((x) => this.transmit(x, reasons.frozen)));
    })(), ...lanes.map((x) => this.#race(x))]);
    this.check.same(acks.map((x) => x.reason), late.map(() => reasons.frozen),
      `the SENDs after the freeze of ${channel.name}`);
    await this.#appendStored(raced.flat());
    await this.#postOnce();
    this.reached.add('a freeze during SENDs');
  }

  /** The back end still posts. Unlike `post`, this needs no SEND after an unknown outcome. */
  async #postOnce(draft = this.draft()) {
    const { data } = await this.#change('/message/send', { from_uid: draft.from, once: 1,
      client_msg_no: draft.number, payload: base64(payloadOf(draft.text)) });
    this.append(draft, data.message_id);
  }

  /** Answers the last message, even while the group is frozen. */
  postReply(from) {
    return this.#postOnce({ ...this.draft(this.newText(this.channel.messages.at(-1))), from });
  }

  /** Repeats the doubtful SENDs, so that none of them can be stored later. */
  async thaw() {
    const { channel } = this;
    await this.#change('/channel/settings', { frozen: 0 });
    channel.frozen = false;
    const sent = await Promise.all(this.#doubtful.splice(0).filter((x) => channel.members.includes(x.from))
      .map(async (draft) => ({ draft, ...await this.transmit(draft) })));
    for (const { draft, id, seq } of sent.sort((a, b) => a.seq - b.seq))
      this.check.same(seq, this.append(draft, id).seq, `seq of ${draft.number} after the thaw`);
  }

  async freezeAndThaw() {
    await this.freeze();
    await this.edit();
    await this.thaw();
  }

  /** Erases the group, and returns when its id is free. A repeated call can start a further job. */
  async erase() {
    const { channel, driver } = this;
    const { body, isRetry } = await driver.call('/channel/erase', channel.as());
    const next = channel.generation + 1;
    this.check.same(body.generation, isRetry ? Math.max(next, body.generation) : next,
      `generation of ${channel.name}`);
    if (channel.live.length > 0)
      this.reached.add('the erasure of a group with messages');
    channel.wipe(body.generation);
    this.#doubtful = [];
    await this.check.group(channel);
    await driver.until('/channel/erase_status', channel.as(), (x) => x.state !== 'hiding');
  }

  /** Uses the id again. Of the earlier users, `member` returns, and one other as an observer. */
  async reuse(member) {
    const { channel } = this;
    const old = this.sends.findLast((x) => x.from === member);
    this.sends = [];
    await this.addMember(member);
    await this.describe();
    await this.#addObserver(this.dice.pick(this.model.users.filter((x) => x !== member)));
    // The same SEND is no duplicate, so its number then names the new message.
    channel.messages[old.seq - 1].number += ' before the erasure';
    await this.send({ from: member, number: old.number, text: old.text, began: Date.now() });
    await this.#postOnce({ ...this.draft(), from: 'host' });
    this.reached.add('the reuse of an id');
  }
}
