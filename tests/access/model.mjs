// What each user should see, computed from the calls that the test has made.
// It shares no code with the node.

export const users = ['ann', 'ben', 'cem', 'dan', 'eve'];
/** They write in the channels that have subscribers, and never read. */
export const senders = ['host', 'guest'];
const live = 9;

/** `ends` are the two users of a chat. Other channels have `subscribers`. */
export class Channel {
  subscribers = new Set();
  /** Those of `subscribers` who only observe the group. */
  observers = new Set();
  denied = new Set();
  disbanded = false;
  /** The texts of the messages and of the commands, oldest first. */
  messages = [];
  commands = [];
  /** The sender and the id of each message. */
  senders = [];
  ids = [];
  /** Maps the sequence number of each reply to that of its root. */
  roots = new Map();
  /** Each is a sequence number and a uid, such as "3 ann". */
  reactions = new Set();
  /** The texts of the pinned messages. */
  pins = new Set();
  /** Maps a uid to the position up to which the user has deleted the chat. */
  chats = new Map();
  /** Maps a uid to the number of commands that the user has read. */
  commandChats = new Map();
  /** Maps a subscriber to the numbers of messages and commands before the join. */
  joins = new Map();
  /** Maps a former observer to the number of messages before the last promotion. */
  promotions = new Map();
  /** Maps each user who has ever left to the number of commands before the first join. */
  leavers = new Map();
  /** Each is a message number and a uid that was a subscriber then, and has left since. */
  attended = new Set();
  /** For each command: the users who had left when it was sent. */
  absent = [];

  constructor(id, type, { ends, visitor } = {}) {
    Object.assign(this, { id, type, ends, visitor });
    this.key = { channel_id: id, channel_type: type };
  }

  mayRead(uid) {
    return this.ends?.includes(uid)
      ?? (this.subscribers.has(uid) || uid === this.visitor);
  }

  get lastId() { return this.ids.at(-1); }

  get editableId() { return this.ids[1]; }

  get members() {
    return [...this.subscribers].filter((x) => !this.observers.has(x));
  }

  /** True if a manager call that names the channel and `uid` finds it. */
  isFoundFor(uid) {
    return this.type !== 1 || this.mayRead(uid);
  }

  openChat(uid) {
    if (!this.chats.has(uid))
      this.chats.set(uid, 0);
  }

  /** A change of the lists creates and drops conversations, except when live. */
  followLists({ open = [], drop = [] }) {
    if (this.type === live)
      return;
    open.forEach((x) => this.openChat(x));
    drop.forEach((x) => this.chats.delete(x));
  }

  deleteChat(uid) {
    if (this.chats.has(uid))
      this.chats.set(uid, this.messages.length);
  }

  /** Only a reader who needs the subscription has a position. */
  joinOf(uid) {
    return this.ends || uid === this.visitor ? { messages: 0, commands: 0 } : this.joins.get(uid);
  }

  /** A subscriber who stays keeps the position of the join. */
  setSubscribers(uids) {
    for (const uid of uids.filter((x) => !this.subscribers.has(x)))
      this.joins.set(uid, { messages: this.messages.length, commands: this.commands.length });
    for (const uid of this.subscribers)
      if (!uids.includes(uid) && !this.leavers.has(uid) && this.type !== live)
        this.leavers.set(uid, this.joinOf(uid).commands);
    for (const uid of [...this.subscribers].filter((x) => !uids.includes(x) && this.type !== live))
      for (let seq = this.joins.get(uid).messages + 1; seq <= this.messages.length; ++seq)
        this.attended.add(`${seq} ${uid}`);
    this.subscribers = new Set(uids);
  }

  /** A reset keeps the observers. */
  subscribe(uids, reset) {
    this.setSubscribers([...reset ? this.observers : this.subscribers, ...uids]);
    for (const uid of uids.filter((x) => this.observers.delete(x)))
      this.promotions.set(uid, this.messages.length);
    this.followLists({ open: uids });
  }

  observe(uids) {
    this.subscribe(uids);
    uids.forEach((x) => this.observers.add(x));
  }

  unsubscribe(uids) {
    uids.forEach((x) => this.observers.delete(x));
    this.setSubscribers([...this.subscribers].filter((x) => !uids.includes(x)));
    this.followLists({ drop: uids });
  }

  mute(uids, reset) {
    const before = [...this.denied];
    this.denied = new Set([...reset ? [] : before, ...uids]);
    this.followLists({ drop: uids,
      open: before.filter((x) => !this.denied.has(x) && this.mayRead(x)) });
  }

  unmute(uids) {
    uids.forEach((x) => this.denied.delete(x));
    this.followLists({ open: uids });
  }

  addCommand(text) {
    for (const uid of users)
      if (this.type !== live && this.mayRead(uid) && !this.commandChats.has(uid))
        this.commandChats.set(uid, this.commands.length);
    this.commands.push(text);
    this.absent.push([...this.leavers.keys()].filter((x) => !this.mayRead(x)));
  }

  missedCommands(uid, sinceJoin) {
    const first = Math.max(this.commandChats.get(uid),
      sinceJoin ? this.leavers.get(uid) ?? this.joinOf(uid).commands : 0);
    return this.commands.filter((_, i) => i >= first && !this.absent[i].includes(uid));
  }

  /** Returns the pinned ones among `texts`. */
  pinned(texts) {
    return texts.filter((x) => this.pins.has(x));
  }

  /** The messages after the user's deletion of the chat. */
  undeleted(uid) {
    return this.messages.slice(this.chats.get(uid) ?? 0);
  }
}

export class Model {
  channels = [new Channel('g1', 2), new Channel('g2', 2),
    new Channel('dan|shop', 3, { visitor: 'dan' }), new Channel('555', 8),
    new Channel('show', live), new Channel('dan', 10, { visitor: 'dan' }),
    new Channel('desk', 251), new Channel('ann@ben', 1, { ends: ['ann', 'ben'] }),
    new Channel('ann@cem', 11, { ends: ['ann', 'cem'] })];

  /** The unread commands that were sent to a list of users, by uid. */
  addressed = new Map(users.map((x) => [x, []]));

  /** Maps each uid to those whom the user has blocked. */
  blocks = new Map(users.map((x) => [x, new Set()]));

  listed(uid) {
    return this.channels.filter((x) => x.chats.has(uid) && x.mayRead(uid));
  }

  /** The messages in the user's conversation list and search. */
  visible(uid) {
    return this.listed(uid).flatMap((x) => x.undeleted(uid));
  }

  commandChannels(uid) {
    return this.channels
      .filter((x) => x.commandChats.has(uid) && (x.mayRead(uid) || x.leavers.has(uid)));
  }

  missedCommands(uid, sinceJoin = false) {
    return [...this.addressed.get(uid), ...this.commandChannels(uid)
      .flatMap((x) => x.missedCommands(uid, sinceJoin))];
  }

  acknowledgeCommands(uid) {
    this.addressed.set(uid, []);
    for (const x of this.commandChannels(uid))
      x.commandChats.set(uid, x.commands.length);
  }

  /** The blocks of other users against `uid` stay. */
  erase(uid) {
    this.addressed.set(uid, []);
    this.blocks.set(uid, new Set());
    for (const x of this.channels)
      x.reactions = new Set([...x.reactions].filter((one) => !one.endsWith(uid)));
    for (const x of this.channels)
      for (const all of [x.subscribers, x.observers, x.promotions, x.chats, x.commandChats, x.leavers])
        all.delete(uid);
  }
}
