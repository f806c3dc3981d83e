// Predicts what the nodes show. It follows the manual, and does no I/O. Only
// message ids, reaction numbers and the times of sending come from the real nodes.
import { mentionsIn, replyIn } from './texts.mjs';

export class Channel {
  /** The message with sequence number n is at index n - 1. */
  messages = [];
  /** A purge or retention has hidden all messages up to this number. */
  hiddenTo = 0;
  /** The number of edits and deletions so far. It orders the feed. */
  changes = 0;
  /** Maps each user who has a conversation to the last number read. */
  readTo = new Map();
  /** Maps each reader to the positions that /message/readed has stored while the user was a member. */
  receipts = new Map();
  /** Maps each reader to the last message before the join. The client API hides all up to it. */
  joinedAfter = new Map();
  /** The same for the receipts, in which the time as an observer does not count. */
  enteredAfter = new Map();
  /** The highest reaction number that a call has returned. */
  lastReaction = 0;
  /** Maps a uid to the result of `marksOf`. */
  marks = new Map();
  /** They have a conversation, but are not among the `members`. */
  observers = [];
  labels = [];
  frozen = false;
  alertsObservers = false;
  /** The number of erasures of the group. */
  generation = 0;

  /** A channel without a `groupId` is a one-to-one chat. */
  constructor(members, groupId) {
    this.members = [];
    this.groupId = groupId;
    this.name = groupId ?? [...members].sort().join('@');
    members.forEach((x) => this.join(x));
  }

  /** Returns the fields with which `uid` names this channel in a request. */
  as(uid = this.members[0]) {
    return { login_uid: uid, channel_type: this.groupId ? 2 : 1,
      channel_id: this.groupId ?? this.members.find((x) => x !== uid) };
  }

  get readers() { return [...this.members, ...this.observers]; }

  hasLabels(wanted = []) { return wanted.every((x) => this.labels.includes(x)); }

  get last() { return this.messages.length; }

  /** The messages that history shows if it is asked for tombstones. */
  get stored() { return this.messages.slice(this.hiddenTo); }

  get live() { return this.stored.filter((x) => !x.deleted); }

  isLive(x) { return x.seq > this.hiddenTo && !x.deleted; }

  /** A user who moves between the members and the observers keeps all positions. */
  #enter(list, uid) {
    if (!this.readers.includes(uid)) {
      this.receipts.set(uid, { read: 0, delivered: 0 });
      this.joinedAfter.set(uid, this.last);
      if (this.groupId)
        this.readTo.set(uid, this.last);
    }
    if (!this[list].includes(uid))
      this.enteredAfter.set(uid, this.last);
    this.#leave(uid);
    this[list].push(uid);
  }

  #leave(uid) {
    this.members = this.members.filter((x) => x !== uid);
    this.observers = this.observers.filter((x) => x !== uid);
  }

  join(uid) { this.#enter('members', uid); }

  observe(uid) { this.#enter('observers', uid); }

  isAlerted(uid) { return this.alertsObservers && this.observers.includes(uid); }

  /** The last message that an assignment leaves read. An answer counts as reading. */
  assignedAfter(uid) {
    return Math.max(this.joinedAfter.get(uid), this.messages.findLast((x) => x.from === uid)?.seq ?? 0);
  }

  /** Makes the chat unread for a promoted observer. An unread mark that has ended does not return. */
  assign(uid) {
    const marks = this.marksOf(uid);
    Object.assign(marks, { archived: false, markedAt: this.isMarked(uid) ? marks.markedAt : undefined });
    this.readTo.set(uid, this.assignedAfter(uid));
  }

  /** Returns the root of the thread that a new message with `text` joins, if any. */
  #rootFor(text) {
    const claim = replyIn(text);
    const parent = claim && this.stored.find((x) => x.seq === claim.message_seq && x.id === claim.message_id);
    return parent?.root ?? parent;
  }

  repliesTo(root, after = 0) { return this.live.filter((x) => x.root === root && x.seq > after); }

  /** `fields` has id, from, number (the client's), text, began and ended. */
  append(fields) {
    const x = { ...fields, seq: this.last + 1, version: 0, change: 0,
      reactions: new Map(), root: this.#rootFor(fields.text) };
    this.messages.push(x);
    for (const uid of this.readers)
      this.readTo.set(uid, uid === x.from ? x.seq : this.readTo.get(uid) ?? 0);
    for (const marks of this.marks.values())
      marks.archived &&= marks.mute;
    return x;
  }

  /** `markedAt` is the last message at the time at which the user marked the chat as unread. */
  marksOf(uid) {
    if (!this.marks.has(uid))
      this.marks.set(uid, { archived: false, mute: false, markedAt: undefined });
    return this.marks.get(uid);
  }

  isMarked(uid) { return this.readTo.get(uid) <= this.marksOf(uid).markedAt; }

  /** The pinned messages, newest first. Their `pinnedBy` is empty for the back end. */
  get pins() { return this.live.filter((x) => x.pinnedBy !== undefined).reverse(); }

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

  /** Positions never fall, end at the last message, and reading implies delivery. */
  mark(uid, read, delivered) {
    if (this.stored.length === 0)
      return;
    const raise = (old, ...to) => Math.max(old, Math.min(Math.max(...to), this.last));
    const old = this.receipts.get(uid);
    this.readTo.set(uid, raise(this.readTo.get(uid), read));
    if (this.observers.includes(uid))
      return;
    this.receipts.set(uid,
      { read: raise(old.read, read), delivered: raise(old.delivered, read, delivered) });
  }

  /** A position that covers only messages from before the join is shown as 0. */
  shownReceipt(uid) {
    const shown = (seq) => seq > this.enteredAfter.get(uid) ? seq : 0;
    const { read, delivered } = this.receipts.get(uid);
    return { read: shown(read), delivered: shown(delivered) };
  }

  mentions(uid) {
    return this.live.filter((x) => x.seq > this.readTo.get(uid)
      && mentionsIn(x.text).some((name) => name === uid || name === 'all'))
      .slice(-10).reverse();
  }

  /** `emoji` is empty for a removal. */
  react(x, uid, emoji, seq) {
    x.reactions.set(uid, { message: x, uid, emoji, seq });
    this.lastReaction = seq;
  }

  /** Returns the rows of the feed that name a user, including removals. */
  get reactions() {
    return this.live.flatMap((x) => [...x.reactions.values()]).sort((a, b) => a.seq - b.seq);
  }

  feed(afterChange) {
    return this.stored.filter((x) => x.change > afterChange)
      .sort((a, b) => a.change - b.change);
  }

  erase(uid) {
    if (!this.groupId) {
      this.keep(0);
      this.readTo.clear();
      this.members.forEach((x) => this.receipts.set(x, { read: 0, delivered: 0 }));
      this.closed = true;
      return;
    }
    const own = this.messages.filter((x) => x.from === uid);
    this.delete(own);
    own.forEach((x) => { x.from = ''; });
    for (const x of this.messages.filter((y) => y.reactions.delete(uid)))
      x.lostReaction = true;
    for (const x of this.messages.filter((y) => y.pinnedBy === uid))
      x.pinnedBy = undefined;
    // The erasure takes reaction numbers too.
    this.mayHaveSkipped = true;
    this.receipts.delete(uid);
    this.#leave(uid);
    this.readTo.delete(uid);
  }

  /** The erasure of the group. Only its sequence and reaction numbers continue. */
  wipe(generation) {
    this.keep(0);
    Object.assign(this, { members: [], observers: [], labels: [], frozen: false, alertsObservers: false, generation });
    [this.readTo, this.receipts, this.marks].forEach((x) => x.clear());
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

  get groups() { return this.channels.filter((x) => x.groupId); }

  channelsOf(uid) {
    return this.channels.filter((x) => x.readTo.has(uid));
  }

  erase(uid) {
    for (const x of this.channels.filter((c) => c.readers.includes(uid)))
      x.erase(uid);
    this.users = this.users.filter((x) => x !== uid);
    this.erased.push(uid);
  }

  /** Returns the hits in no order. `filter` can have `channel`, `from` and `labels`. */
  search(uid, keyword, { channel, from, labels }) {
    return this.channelsOf(uid).filter((c) => (!channel || c === channel) && c.hasLabels(labels))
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
