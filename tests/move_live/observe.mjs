// Finds out what clients and back ends see on one server. It uses only the
// calls of applications, and none of the console calls that jindou-move reads.
import { createHash } from 'node:crypto';

import { Client } from '../e2e/support/client5.mjs';
import { collector, stranger } from './cases.mjs';
import { call, inParallel, sleep } from './http.mjs';

const noPersist = 1;
const pick = (from, names) =>
  Object.fromEntries(names.map((x) => [x, from[x]]));

/** What a client uses of a message, apart from its flags. */
const contentOf = (x) => ({
  ...pick(x, ['message_idstr', 'client_msg_no', 'from_uid', 'timestamp',
    'setting', 'expire', 'topic', 'event_meta']),
  payload: createHash('sha1').update(x.payload ?? '').digest('hex'),
});

/** Waits for `probe`, and returns undefined after `ms`. */
async function within(ms, probe) {
  for (const end = Date.now() + ms; !probe() && Date.now() < end;)
    await sleep(25);
  return probe();
}

export class Observer {
  /** The values are { kind, uid, channel, detail, value }. */
  facts = new Map();
  /** Maps each uid to a token that this server has accepted. */
  valid = new Map();
  calls = 0;

  /** `nodes` have the fields `http`, `tcp` and `token`. */
  constructor(nodes, world) {
    Object.assign(this, { nodes, world });
  }

  get node() {
    return this.nodes[++this.calls % this.nodes.length];
  }

  record(kind, where, value) {
    const { uid, channel, detail } = where;
    const key = JSON.stringify([kind, uid, channel?.channel_type,
      channel?.channel_id, detail]);
    this.facts.set(key, { kind, ...where, value });
  }

  /** A rejected request shows nothing, like a request without results. */
  async read(path, body) {
    const res = await call(this.node, path, body);
    if (res.status !== 200 && res.status !== 400)
      throw new Error(`${path}: ${res.status} ${JSON.stringify(res.body)}`);
    return res.status === 200 ? res.body : undefined;
  }

  /** Returns each [uid, channel] that a user can read or send to. */
  pairs() {
    return [...this.world.channels.values()].flatMap(({ channel, uids }) =>
      [...new Set([...uids, stranger])].map((uid) => [uid, channel]));
  }

  async messagesFrom(seq, uid, channel) {
    const page = await this.read('/channel/messagesync', { ...channel,
      // Unlike v2, jindou shows a group only to its members and to the back end.
      login_uid: channel.channel_type === 2 ? '____system' : uid ?? stranger, start_message_seq: seq, pull_mode: 1,
      limit: 10_000, event_summary_mode: 'full' });
    return page?.messages ?? [];
  }

  async history(uid, channel) {
    // v2 returns the oldest message of each response with all flags 0.
    for (const x of await this.messagesFrom(1, uid, channel))
      this.record('message', { uid, channel, detail: x.message_seq },
        { ...contentOf(x), ...x.message_seq > 1 && x.header });
  }

  async conversations(uid) {
    const all = await this.read('/conversation/sync', { uid, msg_count: 20 });
    for (const x of all ?? [])
      this.record('conversation',
        { uid, channel: pick(x, ['channel_id', 'channel_type']) },
        { ...pick(x, ['unread', 'last_msg_seq', 'readed_to_msg_seq']),
          recents: x.recents.map((m) => m.message_seq).join() });
  }

  async commands(uid) {
    const all = await this.read('/message/sync', { uid, limit: 10_000 });
    for (const x of all ?? [])
      this.record('command', { uid, detail: x.message_idstr,
        channel: pick(x, ['channel_id', 'channel_type']) },
      { seq: x.message_seq, ...contentOf(x) });
  }

  async stored() {
    const { channels, users } = this.world;
    const isPerson = (x) => x.channel_type === 1;
    await inParallel(this.pairs().filter(([, x]) => isPerson(x)),
      (x) => this.history(...x));
    await inParallel([...channels.values()].filter((x) => !isPerson(x.channel)),
      (x) => this.history(undefined, x.channel));
    await inParallel(users.keys(), async (uid) => {
      await this.history('____system', { channel_id: uid, channel_type: 1 });
      await this.commands(uid);
      if (uid !== collector)
        await this.conversations(uid);
    });
    for (const uid of await this.read('/user/systemuids') ?? [])
      this.record('system account', { uid }, true);
  }

  /**
   * Returns the client if the login is accepted. v2 rejects a login by closing
   * the connection. It sometimes does that to a valid one, so this tries twice.
   */
  async login(uid, { flag, token }) {
    for (let attempt = 0; attempt < 2; ++attempt) {
      // Pushes are ignored. v2 can send one before the CONNACK.
      const client = new Client(uid, token,
        { deviceFlag: flag, takeRecv() {} });
      await client.open(this.node.tcp);
      client.socket.write(client.connectFrame());
      await within(30_000, () => client.connack ?? client.closed);
      if (client.connack?.reason === 1)
        return client;
      client.close();
    }
  }

  /**
   * A second login ends the session of a master device. A busy cluster of v2
   * sometimes keeps one session however many logins follow, so each of the
   * three attempts has its own first session.
   */
  async isMaster(uid, login) {
    for (let attempt = 0; attempt < 3; ++attempt) {
      const first = await this.login(uid, login);
      const second = first && await this.login(uid, login);
      const ended = second
        && await within(3_000, () => first.disconnect ?? first.closed);
      first?.close();
      second?.close();
      if (ended)
        return true;
    }
    return false;
  }

  /** Tries every token that a user has ever had. */
  logins() {
    return inParallel(this.world.users, async ([uid, logins]) => {
      for (const login of logins) {
        const client = await this.login(uid, login);
        const where = { uid, detail: login.token };
        this.record('login', where, Boolean(client));
        if (!client)
          continue;
        client.close();
        this.valid.set(uid, login);
        if (login.flag === 1)
          this.record('device level', where, await this.isMaster(uid, login));
      }
    }, 400);
  }

  /** Sends for each pair, and passes the SENDACK to `take`. */
  async sendAll(pairs, flags, take) {
    await inParallel(this.valid, async ([uid, login]) => {
      const own = pairs.filter((x) => x[0] === uid);
      const client = own.length > 0 && await this.login(uid, login);
      if (!client)
        return;
      for (const [, x] of own)
        client.socket.write(
          client.sendFrame('probe', x.channel_id, x.channel_type, { flags }));
      await within(30_000, () =>
        client.closed || client.acks.length >= own.length);
      own.forEach(([, channel], i) => take({ uid, channel },
        client.acks.find((x) => x.clientSeq === i + 1)));
      client.close();
    });
  }

  /** A cluster of v2 sometimes sends no SENDACK, so this repeats those SENDs. */
  async sendUntilAnswered(pairs, flags, take) {
    let open = pairs;
    for (let attempt = 0; attempt < 3 && open.length > 0; ++attempt) {
      const unanswered = [];
      await this.sendAll(open, flags, (where, ack) => {
        take(where, ack);
        if (!ack)
          unanswered.push([where.uid, where.channel]);
      });
      open = unanswered;
    }
  }

  /** Records the reason code of SENDs that the server does not store. */
  permissions(detail, filter = () => true) {
    const pairs = this.pairs().filter(([, x]) => filter(x));
    return this.sendUntilAnswered(pairs, noPersist, (where, ack) =>
      this.record('send', { ...where, detail }, ack?.reason));
  }

  /** A ban hides the lists of a group, so this lifts the bans and retries. */
  async permissionsWithoutBans() {
    const banned = new Set([...this.facts.values()]
      .filter((x) => x.kind === 'send' && [19, 24].includes(x.value))
      .map((x) => x.channel));
    await inParallel(banned, (x) => this.read('/channel/info', x));
    await this.permissions('after the ban', (x) => banned.has(x));
  }

  /** Stores one more message in each group, and records its seq. */
  nextSeqs() {
    const pairs = [...this.world.channels.values()]
      .filter((x) => x.channel.channel_type === 2)
      .map((x) => ['system-kept', x.channel]);
    return this.sendUntilAnswered(pairs, 0, ({ channel }, ack) =>
      this.record('next seq', { channel }, ack?.seq));
  }

  /**
   * Subtracts from each next seq the messages that the history did not yet show
   * in `stored`, and returns them. No move can have copied these messages.
   */
  async subtractLateMessages() {
    const facts = [...this.facts.values()];
    const late = [];
    for (const next of facts.filter((x) => x.kind === 'next seq')) {
      const { channel } = next;
      const shown = facts.findLast((x) =>
        x.kind === 'message' && x.channel === channel)?.detail ?? 0;
      if (!(next.value > shown + 1))
        continue;
      const found = (await this.messagesFrom(shown + 1, undefined, channel))
        .filter((x) => x.message_seq < next.value);
      next.value -= found.length;
      late.push(...found);
    }
    return late;
  }
}
