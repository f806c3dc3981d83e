// One run of the model test: rounds of operations, each with a failure, and a
// comparison of every node with the model after each round.
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';

import { eventually } from '../../e2e/support/node_process.mjs';
import { ask } from '../../e2e/support/shell.mjs';
import { Dice } from '../rig.mjs';
import { AbandonedCalls } from './abandoned_calls.mjs';
import { Checker } from './checks.mjs';
import { Driver } from './driver.mjs';
import { groupDeck, GroupOperations } from './group_operations.mjs';
import { InterruptedCalls } from './interrupted_calls.mjs';
import { Channel, Model } from './model.mjs';
import { TicketNotes } from './notes.mjs';
import { deck, Operations } from './operations.mjs';
import { Polls } from './polls.mjs';
import { Records } from './records.mjs';
import { markersIn, ownText } from './texts.mjs';
import { compareThreads } from './threads.mjs';

export const groups = 4;

/** The member who reads the groups in the checks, and is never erased. */
const reader = 'reader';

/** A run must get to each of these, or else some of its checks have compared nothing. */
const cases = ['new labels', 'an unread chat in a filter by labels', 'a member becomes an observer',
  'an observer becomes a member', 'an unread chat of an observer', 'a freeze during SENDs',
  'a SEND to a frozen group on each node', 'the erasure of a group with messages', 'the reuse of an id',
  'a recalled root', 'a recalled reply', 'the reply of an erased user', 'a root that retention has hidden',
  'a purged thread', 'replies before and after a join', 'a press that is first', 'a press that is late',
  'a press that is not_named', 'a change of a final message', 'a change after the end of a record',
  'stored totals of reactions'];

/** The failures. Each gets a promise for the end of the round's operations. */
const failures = {
  async 'kill one node for a moment'(run) {
    const node = run.dice.pick(run.cluster.nodes);
    await node.kill();
    await run.restart(node);
  },
  async 'kill one node for the round'(run, work) {
    const node = run.dice.pick(run.cluster.nodes);
    await node.kill();
    await work;
    await run.compare();
    if (!run.withSnapshots)
      return run.restart(node);
    // The others trim their logs to erase the old texts. A leader also has the
    // newest entries in memory, so only its restart makes snapshots necessary.
    await run.compareFiles();
    await failures['kill all nodes'](run);
    await run.cluster.ready();
    const count = node.output.split('[snapshot-installed]').length - 1;
    run.say(`node ${node.id} has installed ${count} snapshots`);
  },
  async 'kill all nodes'(run) {
    await Promise.all(run.cluster.nodes.filter((x) => x.running)
      .map((x) => x.kill()));
    await Promise.all(run.cluster.nodes.map((x) => run.restart(x)));
  },
  async 'stop and start one node'(run) {
    const node = run.dice.pick(run.cluster.nodes);
    await node.stop();
    await run.restart(node);
  },
  async 'transfer the leaders'({ cluster, dice, driver }) {
    for (let group = 0; group < groups; ++group) {
      const line = `transfer ${group} ${dice.pick(cluster.nodes).id}`;
      await driver.persist(line, (node) => ask(node, line)
        .then(() => ({ known: true }), (e) => ({ error: e.message })));
    }
  },
};

export class Run {
  model = new Model();
  /** Maps each channel to its operations, and to two cursors of its feed. */
  operations = new Map();
  cursors = new Map();
  /** What the catch-ups of the users have reported so far. */
  devices = new Map();
  /** The log output of the earlier processes of the nodes. */
  logs = '';
  done = 0;
  /** Those of `cases` that have happened. */
  reached = new Set();
  #failures = [];

  /**
   * `withSnapshots` says that the nodes erase while a member is absent, and `isClosed` that they
   * have `client-api.closed-on`.
   */
  constructor(cluster, { seed, withSnapshots, isClosed, say }) {
    Object.assign(this, { cluster, seed, withSnapshots, isClosed, say });
    this.dice = new Dice(`run ${seed}`);
    this.groupDice = new Dice(`groups ${seed}`);
    this.driver = new Driver(cluster, seed);
    this.abandoned = new AbandonedCalls(this);
    this.interrupted = new InterruptedCalls(this);
    this.notes = new TicketNotes(this);
    this.records = new Records(this);
    this.polls = new Polls(this);
  }

  async restart(node) {
    if (this.driver.stopped)
      return; // The test has failed, and must leave no process behind.
    this.logs += node.output;
    await node.run();
  }

  async setUp() {
    await this.addUser(reader);
    for (const id of ['team', 'club']) {
      await this.driver.ok('/channel',
        { channel_id: id, channel_type: 2, subscribers: [reader] });
      await this.driver.ok('/channel/role', { channel_id: id, channel_type: 2, member_uid: reader, role: 2 });
      await (await this.addChannel(new Channel([reader], id))).describe();
    }
    for (const uid of ['ann', 'ben', 'cem'])
      await this.addUser(uid);
    await this.abandoned.setUp();
    await this.notes.setUp();
    await this.records.setUp();
    await this.polls.setUp();
  }

  /** Adds a user to the groups, and opens a chat with each earlier user. */
  async addUser(uid) {
    const { model, driver } = this;
    const others = model.users.filter((x) => x !== reader);
    await driver.ok('/user/token',
      { uid, token: `${uid}-token`, device_flag: 1, device_level: 0 });
    await driver.ok('/channel/profile',
      { channel_id: uid, channel_type: 1, name: ownText(uid, 'name') });
    model.users.push(uid);
    for (const group of model.groups)
      await this.operations.get(group).addMember(uid);
    // This call creates no conversations, so the first message must do that.
    const contacts = [...others, uid];
    for (const owner of this.isClosed && others.length > 0 ? contacts : [])
      await driver.ok('/channel/whitelist_set',
        { channel_id: owner, channel_type: 1, uids: contacts.filter((x) => x !== owner) });
    for (const other of others)
      await this.addChannel(new Channel([other, uid]));
  }

  /** Returns the operations of the channel. */
  async addChannel(channel) {
    const operations = new (channel.groupId ? GroupOperations : Operations)(this, channel, this.operations.size);
    this.model.channels.push(channel);
    this.operations.set(channel, operations);
    await operations.send();
    this.cursors.set(channel, [await this.cursorOf(channel)]);
    return operations;
  }

  async cursorOf(channel) {
    const res = await this.driver.ok('/channel/messageupdates', channel.as());
    return { text: res.next_update_cursor, changes: channel.changes };
  }

  /** Runs `work`, and the next failure when `isTime` says so. */
  async withFailure(what, work, isTime) {
    if (this.#failures.length === 0)
      this.#failures = this.dice.shuffle(Object.keys(failures));
    const name = this.#failures.pop();
    this.say(`${what}: ${name}`);
    await Promise.all([work, Promise.race([work, isTime])
      .then(() => failures[name](this, work))]);
    for (const node of this.cluster.nodes)
      assert.ok(node.running, `node ${node.id} has ended:\n${node.output}`);
    await this.cluster.ready();
    await this.compare();
  }

  /** Adds the operations of a group. Between the rounds, it is frozen. */
  withGroupDeck(names) {
    const res = [...names];
    for (const name of groupDeck)
      res.splice(this.groupDice.between(0, res.length), 0, name);
    return ['thaw', ...res, 'freeze'];
  }

  /** All channels work at once. One is purged, and one gets a policy. */
  round(number) {
    const { dice } = this;
    const open = dice.shuffle(this.model.channels.filter((x) => !x.closed));
    const work = Promise.all(open.map(async (channel, i) => {
      const names = dice.shuffle(deck);
      if (i < 2)
        names.splice(dice.between(6, deck.length), 0, ['purge', 'retain'][i]);
      for (const name of channel.groupId ? this.withGroupDeck(names) : names) {
        await this.operations.get(channel)[name]();
        ++this.done;
      }
    }));
    const start = this.done + dice.between(0.1, 0.6) * open.length * deck.length;
    return this.withFailure(`round ${number}`, Promise.all([work, this.notes.round(), this.records.round(), this.polls.round()]), eventually(() =>
      this.done >= start || this.driver.stopped, 'the operations', 120_000));
  }

  /** Lets calls end without a response, by a freeze and by a crash. */
  async loseResponses() {
    this.say('abandoned calls: freeze one node');
    await this.abandoned.round();
    await this.abandoned.compare();
    this.say('interrupted calls: kill nodes');
    await this.interrupted.round();
    await this.compare();
  }

  async eraseUser(uid) {
    const { status } = await this.driver.call('/user/erase', { uid });
    assert.ok([200, 202].includes(status), `/user/erase: ${status}`);
    if (status === 202) {
      await this.driver.until('/user/erase_status', { uid },
        (x) => ['erasing', 'done'].includes(x.state));
    }
    this.model.erase(uid);
  }

  /**
   * Erases a user and a group at the same time. Then it uses the group's id again, and adds a user.
   * A thread in the other group has replies of both users.
   */
  async erase() {
    const { model, dice } = this;
    const uid = dice.pick(model.users.filter((x) => x !== reader));
    const group = this.groupDice.pick(model.groups);
    const operations = this.operations.get(group);
    const other = this.operations.get(model.groups.find((x) => x !== group));
    for (const from of [reader, uid].filter((x) => other.channel.readers.includes(x)))
      await other.postReply(from);
    const work = (async () => {
      await Promise.all([this.eraseUser(uid), operations.erase(), this.notes.erase(), this.polls.erase()]);
      // The user's erasure can take reaction numbers before the group's erasure, and still end after it.
      group.mayHaveSkipped = true;
      await operations.reuse(reader);
      this.cursors.set(group, [await this.cursorOf(group)]);
    })();
    await this.withFailure(`erasure of ${uid} and ${group.name}`, work, sleep(dice.between(0, 100)));
    await this.addUser(`user${model.erased.length}`);
    await other.postReply(model.users.at(-1));
    await compareThreads(other.check, other.channel);
  }

  /** The checkers of all running nodes throw the same dice. */
  checkers() {
    const seed = this.dice.between(0, 1);
    return this.cluster.nodes.filter((x) => x.running)
      .map((x) => new Checker(this, x, new Dice(seed)));
  }

  async compare() {
    const [first, ...others]
      = await Promise.all(this.checkers().map((x) => x.all(this.cursors)));
    for (const pages of others)
      assert.deepEqual(pages, first, 'the nodes order search hits differently');
    for (const [channel, cursors] of this.cursors)
      cursors[1] = await this.cursorOf(channel);
    await this.abandoned.compare();
    await this.notes.compare();
    await this.records.compare();
    await this.polls.compare();
  }

  /** Checks that removed texts leave all files, and that nothing else does. */
  compareFiles() {
    return Promise.all(this.checkers().map((x) => x.files()));
  }

  async finish() {
    await this.compareFiles();
    for (const uid of this.model.erased)
      await this.driver.until('/user/erase_status', { uid },
        (x) => x.state === 'done');
    for (const group of this.model.groups.filter((x) => x.generation > 0))
      await this.driver.until('/channel/erase_status', group.as(), (x) => x.state === 'done');
    this.checkers().forEach((x) => x.ownTexts());
    await this.compare();
    assert.deepEqual(cases.filter((x) => !this.reached.has(x)), [], 'the run has missed cases');
    for (const node of this.cluster.nodes)
      await node.stop();
    assert.deepEqual(markersIn(this.allLogs()), [], 'a log has a payload');
  }

  allLogs() {
    return this.logs + this.cluster.nodes.map((x) => x.output).join('');
  }
}
