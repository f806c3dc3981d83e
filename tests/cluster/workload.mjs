// Simulated users and a back end. They keep making requests to random nodes
// during all failures.
import { setTimeout as sleep } from 'node:timers/promises';

import { eventually } from '../e2e/support/node_process.mjs';
import { Session } from './session.mjs';

const talkers = ['ann', 'ben', 'cat', 'dan', 'eve', 'fay'];
const guests = [1, 2, 3, 4, 5].map((x) => `guest${x}`); // one for each node;
const [success, denied] = [1, 4];
const unansweredMax = 24;

export class Workload {
  stopping = false;
  abandoned = false;
  /** The longest pause between two steps of a user. */
  pauseMs;
  sessions = new Map(); // uid -> promise of its session
  gates = new Map(); // node -> the group whose deny list it changes
  unanswered = new Set();

  constructor(rig, history, dice) {
    Object.assign(this, { rig, history, dice });
  }

  anyNode() {
    return this.dice.pick(this.rig.listening);
  }

  /** Posts a request and returns whether the node responded with 200. */
  post(node, path, body) {
    return this.rig.listening.includes(node)
      && node.must(path, body).then(() => true, () => false);
  }

  async newGroup(members) {
    const res = this.history.newChannel(members, `g${this.history.channels.length}`);
    while (!this.abandoned && !await this.post(this.anyNode(),
      '/channel/subscriber_add',
      { channel_id: res.name, channel_type: 2, subscribers: members }))
      await sleep(200);
    return res;
  }

  async start() {
    const [node] = this.rig.nodes;
    await Promise.all([...talkers, ...guests].map((x) => node.addUsers(x)));
    await node.must('/user/token',
      { uid: 'twin', token: 'twin-token', device_flag: 1, device_level: 1 });
    await Promise.all(talkers.map(() => this.newGroup(talkers)));
    for (const [i, uid] of talkers.entries())
      this.history.newChannel([uid, talkers.at(i - 1)]);
    this.chats = [...this.history.channels];
    const steps = [...talkers.map((x) => () => this.talk(x)),
      ...this.rig.all.flatMap((x) =>
        [() => this.banOrPardon(x), () => this.readNewest(x)])];
    this.loops = steps.map(async (step) => {
      while (!this.stopping) {
        await step();
        await sleep(this.dice.between(5, Math.max(this.quiet ? 2_000 : 0, this.pauseMs)));
      }
    });
  }

  /**
   * Returns the user's open session. If there is none, it logs in at
   * `nodeOf()`.
   */
  sessionOf(uid, nodeOf = () => this.anyNode()) {
    if (!this.sessions.has(uid))
      this.sessions.set(uid, Session.open(this.history, uid, nodeOf()).then((x) => {
        const forget = () => this.sessions.delete(uid);
        if (x)
          x.socket.on('close', forget);
        else
          setTimeout(forget, 100);
        return x;
      }));
    return this.sessions.get(uid);
  }

  /**
   * Sends one or three new messages. Sometimes it also resends an old message
   * or closes the connection.
   */
  async talk(uid) {
    if ([...this.unanswered].filter((x) => x.from === uid).length > unansweredMax)
      return;
    const channel = this.dice.pick(this.chats.filter((x) => x.members.includes(uid)));
    const old = this.dice.pick(channel.messages.slice(-200));
    if (old?.from === uid && !this.unanswered.has(old) && this.dice.chance(0.3))
      this.deliver(old);
    for (let n = this.dice.pick([1, 1, 3]); n > 0; --n)
      this.deliver(channel.newMessage(uid));
    if (this.dice.chance(0.01))
      (await this.sessionOf(uid))?.close();
  }

  /**
   * Retries a message until a node accepts or rejects it. Reason 15
   * (SystemError) means that the outcome is unknown, so it is retried too.
   */
  async deliver(message) {
    this.unanswered.add(message);
    while (!this.abandoned) {
      const reason = await (await this.sessionOf(message.from))?.attempt(message);
      if (reason !== undefined)
        this.history.tally(reason === success ? 'acknowledged' : 'errors');
      if (reason !== undefined && reason !== 15)
        break;
      await sleep(200);
    }
    this.unanswered.delete(message);
  }

  /**
   * Changes a deny list through the node `at`, then immediately sends at every
   * node. Each SEND must see the change (V11).
   */
  async banOrPardon(at) {
    if (!this.rig.listening.includes(at))
      return;
    const gate = this.gates.get(at) ?? await this.newGroup(guests);
    this.gates.set(at, gate);
    gate.closed = !gate.closed;
    if (!await this.post(at, `/channel/blacklist_${gate.closed ? 'add' : 'remove'}`,
      { channel_id: gate.name, channel_type: 2, uids: guests })) {
      // The failed change may still take effect later, so use a new group.
      this.gates.delete(at);
      return sleep(1_000);
    }
    this.history.tally('changes');
    await Promise.all(this.rig.listening.map(async (node) => {
      const uid = guests[node.id - 1];
      const session = await this.sessionOf(uid, () => node);
      if (await session?.attempt(gate.newMessage(uid)) === (gate.closed ? success : denied))
        this.history.violations.push(
          `V11 node ${node.id} has used an old deny list of ${gate.name}`);
    }));
  }

  async readNewest(node) {
    const { channel, seq } = this.history.newest ?? {};
    const rows = this.rig.listening.includes(node)
      && await channel?.page(node, seq, 5).catch(() => undefined);
    if (!rows)
      return;
    this.history.tally('reads');
    channel.read.push(...rows);
    if (rows[0]?.seq !== seq)
      this.history.violations.push(`V11 history of ${channel.name} at node `
        + `${node.id} lacks the acknowledged ${seq}`);
  }

  /** Logs in master devices of one user at all nodes at the same time. */
  logInTwins() {
    return Promise.all(this.rig.listening.map((x) =>
      Session.open(this.history, 'twin', x)));
  }

  /** Waits until all messages sent so far are accepted or rejected. */
  settle() {
    const open = new Set(this.unanswered);
    return eventually(() => {
      for (const x of open)
        if (!this.unanswered.has(x))
          open.delete(x);
      return open.size === 0;
    }, 'L2: all SENDs are answered');
  }

  async stop() {
    this.stopping = true;
    let ended = false;
    Promise.all(this.loops).then(() => { ended = true; });
    await eventually(() => ended, 'L2: all calls are answered');
    await this.settle();
  }

  abandon() {
    this.stopping = this.abandoned = true;
    this.history.sessions.forEach((x) => x.close());
  }
}
