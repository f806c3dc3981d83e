// Records what the clients and the back end have seen. All timestamps come from
// the clock of the test process.

export class Channel {
  messages = [];
  /** The messages that history reads returned during the run. */
  read = [];

  /**
   * Creates a group, or a one-to-one chat of `members` if `id` is not given.
   */
  constructor(members, id) {
    this.members = members;
    this.type = id ? 2 : 1;
    this.name = id ?? members.join('+');
  }

  idFor(uid) {
    return this.type === 2 ? this.name : this.members.find((x) => x !== uid);
  }

  /** Creates a message. Its unique text is also its client message number. */
  newMessage(from) {
    const text = `${this.name}/${this.messages.length + 1}`;
    this.messages.push({ channel: this, from, text, attempts: [] });
    return this.messages.at(-1);
  }

  /** Reads up to `limit` messages from `node`, starting at sequence `first`. */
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
  /** One sentence per violation. Each starts with the label of its check. */
  violations = [];
  totals = {};
  /** The most recently acknowledged message, as { channel, seq }. */
  newest;

  tally = (name, n = 1) => { this.totals[name] = (this.totals[name] ?? 0) + n; };

  newChannel(members, id) {
    this.channels.push(new Channel(members, id));
    return this.channels.at(-1);
  }
}
