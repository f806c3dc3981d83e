// Votes in polls, and reacts to a post with about 1,000 reactions, while nodes fail and users are erased.
import assert from 'node:assert/strict';

import { Dice } from '../rig.mjs';

const group = { channel_id: 'choir', channel_type: 2 };
const author = 'conductor';
const emojis = ['a', 'b', 'c', 'd'];
const options = [0, 1, 2];

/** With the voters, the post gets more reactions than a node lists. */
const fans = Array.from({ length: 999 }, (_, i) => `fan${i}`);

const votesOf = (poll) => [...poll.votes].filter(([, chosen]) => chosen.length > 0).sort();
const totalsOf = (poll) => ({ voters: votesOf(poll).length,
  counts: options.map((x) => votesOf(poll).filter(([, chosen]) => chosen.includes(x)).length) });

export class Polls {
  voters = [];
  /** Each has id, multiple, anonymous, closed, and the map `votes` from a uid to its options. A closed one has its `result`. */
  polls = [];
  reactions = new Map(fans.map((uid, i) => [uid, emojis[i % 3]]));
  #count = 0;

  constructor({ cluster, driver, seed, reached }) {
    Object.assign(this, { cluster, driver, reached, dice: new Dice(`polls ${seed}`) });
  }

  async #addUser(uid) {
    await this.driver.ok('/user/token', { uid, token: `${uid}-token`, device_flag: 1, device_level: 0 });
    await this.driver.ok('/channel/subscriber_add', { ...group, subscribers: [uid] });
  }

  async setUp() {
    const reactions = [...this.reactions].map(([uid, emoji]) => ({ uid, emoji }));
    await this.driver.ok('/import/messages', { channels: [{ ...group, messages: [{ message_seq: 1,
      message_idstr: '4711', from_uid: author, timestamp: Math.floor(Date.now() / 1_000), payload: 'e30=', reactions }] }] });
    this.voters = ['alto', 'bass', 'tenor', 'soprano'];
    for (const uid of [author, ...this.voters])
      await this.#addUser(uid);
    await this.driver.ok('/channel/settings', { ...group, read_only: 1, readers_react: 1 });
    await this.driver.ok('/channel/role', { ...group, member_uid: author, role: 2 });
  }

  async ask() {
    const terms = { multiple: this.dice.chance(0.5), anonymous: this.polls.length % 2 === 0 };
    const payload = { type: 1, content: 'When?', poll: { options: options.map((x) => `Day ${x}`), ...terms } };
    const { id } = await this.driver.send({ ...group, login_uid: author }, `poll${++this.#count}`, JSON.stringify(payload));
    this.polls.push({ id, ...terms, closed: false, votes: new Map() });
  }

  /** A user who has joined later does not see the poll. */
  async vote(poll = this.dice.pick(this.polls)) {
    await Promise.all(this.voters.filter((x) => !poll.hiddenFrom?.includes(x)).map(async (uid) => {
      const chosen = this.dice.shuffle(options).slice(0, this.dice.pick([0, 1, 1, poll.multiple ? 2 : 1])).sort();
      const { body } = await this.driver.callAs(uid, '/poll/vote', { ...group, message_id: poll.id, options: chosen });
      const isLate = poll.closed && String(chosen) !== String(poll.votes.get(uid) ?? []);
      assert.equal(body.code, isLate ? 'poll_closed' : undefined, `the vote of ${uid} in ${poll.id}`);
      if (!isLate)
        poll.votes.set(uid, chosen);
    }));
  }

  async close() {
    const poll = this.dice.pick(this.polls);
    const { body } = await this.driver.callAs(this.dice.pick(['', author]), '/poll/close', { ...group, message_id: poll.id });
    assert.equal(body.poll?.closed, 1, `the close of ${poll.id}`);
    poll.closed = true;
    poll.result ??= totalsOf(poll);
  }

  async react(choices = ['', ...emojis]) {
    await Promise.all(this.voters.map(async (uid) => {
      const emoji = this.dice.pick(choices);
      await this.driver.ok('/reaction/set', { ...group, login_uid: uid, message_id: '4711', emoji });
      this.reactions.set(uid, emoji);
    }));
  }

  async round() {
    await this.ask();
    await this.react(emojis);
    for (const name of ['vote', ...this.dice.shuffle(['vote', 'vote', 'ask', 'close', 'react', 'react'])])
      await this[name]();
  }

  async erase() {
    const { driver } = this;
    const uid = this.voters.shift();
    await driver.call('/user/erase', { uid });
    await driver.until('/user/erase_status', { uid }, (x) => ['erasing', 'done'].includes(x.state));
    this.reactions.delete(uid);
    this.voters.push(`singer${++this.#count}`);
    await this.#addUser(this.voters.at(-1));
    for (const poll of this.polls) {
      poll.votes.delete(uid);
      poll.hiddenFrom = [...poll.hiddenFrom ?? [], this.voters.at(-1)];
    }
  }

  async #comparePoll(poll, node) {
    const place = { ...group, message_id: poll.id };
    const votes = votesOf(poll);
    const uid = this.dice.pick([author, ...this.voters.filter((x) => !poll.hiddenFrom?.includes(x))]);
    const { body } = await this.driver.callAs(uid, '/messages', { ...group, message_ids: [poll.id] }, node);
    const { counts, voters, closed, own } = body.messages[0].poll;
    assert.deepEqual({ counts, voters, closed, own }, { ...poll.result ?? totalsOf(poll), closed: Number(poll.closed),
      ...poll.anonymous && !poll.closed && { counts: [] }, own: poll.votes.get(uid) ?? [],
    }, `the poll ${poll.id} on node ${node.id}`);
    const listed = (await this.driver.call('/poll/voters', place, node)).body;
    assert.deepEqual(listed.code ?? listed.voters.map((x) => [x.uid, x.options]), poll.anonymous ? 'not_allowed' : votes,
      `the voters of ${poll.id} on node ${node.id}`);
  }

  async compare() {
    const all = [...this.reactions.values()];
    const expected = emojis.map((x) => [x, all.filter((y) => y === x).length]).filter(([, count]) => count > 0);
    for (const node of this.cluster.nodes.filter((x) => x.running)) {
      for (const poll of this.polls.slice(-6))
        await this.#comparePoll(poll, node);
      const [post] = (await this.driver.ok('/messages', { ...group, message_seqs: [1], reactions_max: 0 }, node)).messages;
      assert.deepEqual(post.reaction_counts.map((x) => [x.emoji, x.count]).sort(), expected, `the reactions on node ${node.id}`);
      if (post.reaction_seq)
        this.reached.add('stored totals of reactions');
    }
  }
}
