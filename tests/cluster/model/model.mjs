// Predicts what the nodes show. It follows the manual, and does no I/O. Only
// message ids and the times of sending come from the real nodes.

export class Channel {
  /** The message with sequence number n is at index n - 1. */
  messages = [];
  /** A purge or retention has hidden all messages up to this number. */
  hiddenTo = 0;
  /** The number of edits and deletions so far. It orders the feed. */
  changes = 0;
  /** Maps each user who has a conversation to the last number read. */
  readTo = new Map();

  /** A channel without a `groupId` is a one-to-one chat. */
  constructor(members, groupId) {
    this.members = [];
    this.groupId = groupId;
    this.name = groupId ?? members.toSorted().join('@');
    members.forEach((x) => this.join(x));
  }

  /** Returns the fields with which `uid` names this channel in a request. */
  as(uid = this.members[0]) {
    return { login_uid: uid, channel_type: this.groupId ? 2 : 1,
      channel_id: this.groupId ?? this.members.find((x) => x !== uid) };
  }

  get last() { return this.messages.length; }

  /** The messages that history shows if it is asked for tombstones. */
  get stored() { return this.messages.slice(this.hiddenTo); }

  get live() { return this.stored.filter((x) => !x.deleted); }

  isLive(x) { return x.seq > this.hiddenTo && !x.deleted; }

  join(uid) {
    this.members.push(uid);
    if (this.groupId)
      this.readTo.set(uid, this.last);
  }

  /** `fields` has id, from, number (the client's), text, began and ended. */
  append(fields) {
    const x = { ...fields, seq: this.last + 1, version: 0, change: 0 };
    this.messages.push(x);
    for (const uid of this.members)
      this.readTo.set(uid, uid === x.from ? x.seq : this.readTo.get(uid) ?? 0);
    return x;
  }

  edit(x, text) {
    Object.assign(x, { text, version: x.version + 1, change: ++this.changes });
  }

  /** Returns the messages that this call has deleted. */
  delete(all) {
    const res = this.live.filter((x) => all.includes(x));
    for (const x of res)
      this.edit(Object.assign(x, { deleted: true, streamed: undefined }));
    return res;
  }

  /** Hides all but the last `count` sequence numbers. 0 is a purge. */
  keep(count) {
    this.hiddenTo = Math.max(this.hiddenTo, this.last - count);
  }

  unread(uid) {
    return this.live.filter((x) => x.seq > this.readTo.get(uid)).length;
  }

  feed(afterChange) {
    return this.stored.filter((x) => x.change > afterChange)
      .sort((a, b) => a.change - b.change);
  }

  erase(uid) {
    if (!this.groupId) {
      this.keep(0);
      this.readTo.clear();
      this.closed = true;
      return;
    }
    const own = this.messages.filter((x) => x.from === uid);
    this.delete(own);
    own.forEach((x) => { x.from = ''; });
    this.members = this.members.filter((x) => x !== uid);
    this.readTo.delete(uid);
  }
}

/** Latin words match by prefix in any case, and Chinese ones anywhere. */
const matches = (text, keyword) => keyword.toLowerCase().split(' ')
  .every((word) => /^[a-z]/.test(word)
    ? text.toLowerCase().split(' ').some((x) => x.startsWith(word))
    : text.includes(word));

export class Model {
  channels = [];
  users = [];
  erased = [];

  channelsOf(uid) {
    return this.channels.filter((x) => x.readTo.has(uid));
  }

  erase(uid) {
    for (const x of this.channels.filter((c) => c.members.includes(uid)))
      x.erase(uid);
    this.users = this.users.filter((x) => x !== uid);
    this.erased.push(uid);
  }

  /** Returns the hits in no order. `filter` can have `channel` and `from`. */
  search(uid, keyword, { channel, from }) {
    return this.channelsOf(uid).filter((c) => !channel || c === channel)
      .flatMap((c) => c.live).filter((x) => (!from || x.from === from)
        && matches(x.streamed ?? x.text, keyword));
  }

  /** Returns the messages in a user's export. */
  exported(uid) {
    return this.channelsOf(uid).flatMap((c) =>
      c.live.filter((x) => !c.groupId || x.from === uid));
  }

  /** Returns all texts that may still be in the files of a node. */
  get texts() {
    return this.channels.flatMap((c) => c.live).map((x) => x.streamed ?? x.text);
  }
}
