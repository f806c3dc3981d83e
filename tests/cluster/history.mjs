// What clients and back ends have seen, by one clock.

export class Channel {
  messages = [];
  /** Rows that history calls have given meanwhile. */
  read = [];

  /** A group, or without `id` the chat of two `members`. */
  constructor(members, id) {
    this.members = members;
    this.type = id ? 2 : 1;
    this.name = id ?? members.join('+');
  }

  idFor(uid) {
    return this.type === 2 ? this.name : this.members.find((x) => x !== uid);
  }

  /** Its text is its client number, too. */
  newMessage(from) {
    const text = `${this.name}/${this.messages.length + 1}`;
    this.messages.push({ channel: this, from, text, attempts: [] });
    return this.messages.at(-1);
  }

  /** Rows from seq `first` on, as `node` gives them. */
  async page(node, first, limit) {
    const [uid] = this.members;
    const { messages } = await node.must('/channel/messagesync', {
      login_uid: uid, channel_id: this.idFor(uid), channel_type: this.type,
      start_message_seq: first, end_message_seq: 0, limit, pull_mode: 1,
    });
    return messages.map((x) => ({ seq: x.message_seq,
      id: BigInt(x.message_idstr), text: atob(x.payload), time: x.timestamp }));
  }

  async all(node) {
    for (const res = []; ;) {
      const more = await this.page(node, (res.at(-1)?.seq ?? 0) + 1, 1_000);
      if (more.length === 0)
        return res;
      res.push(...more);
    }
  }
}

export class History {
  channels = [];
  sessions = [];
  /** Sentences that begin with the label of a check. */
  violations = [];
  totals = {};
  /** The last acknowledgement: { channel, seq }. */
  newest;

  tally = (name, n = 1) => { this.totals[name] = (this.totals[name] ?? 0) + n; };

  newChannel(members, id) {
    this.channels.push(new Channel(members, id));
    return this.channels.at(-1);
  }
}
