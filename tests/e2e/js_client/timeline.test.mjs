// A user opens, jumps and scrolls in a chat that changes, reconnects and reloads. After each step, the timeline must be
// a part of the node's history, and must say truly whether it lacks an end. JINDOU_SEED chooses the steps, and
// JINDOU_TIMELINE_STEPS their number.
import assert from 'node:assert/strict';
import { it } from 'node:test';

import { becomes, chatNode } from '../support/adapter.mjs';
import { chooseSeed } from '../support/seed.mjs';
import { settleChats } from '../support/settle_chats.mjs';
import { Browser, Tab } from '../support/tabs.mjs';

const seed = chooseSeed();
const stepCount = Number(process.env.JINDOU_TIMELINE_STEPS ?? 80);
const id = { id: 'team', type: 2 };
const named = { channel_id: id.id, channel_type: id.type };

let value = (seed * 2654435761 + 1) % 2147483647 || 1;
const below = (count) => (value = value * 48271 % 2147483647) % count;
const pick = (list) => list[below(list.length)];

class Reader {
  browser = new Browser();
  texts = 0;

  constructor(t, node) {
    Object.assign(this, { t, node });
  }

  get chat() {
    return this.tab.chat;
  }

  /** Returns all messages with their tombstones, as the manager reads them. */
  async history() {
    const { messages } = await this.node.must('/channel/messagesync',
      { ...named, login_uid: 'ann', include_deleted: 1, start_message_seq: 1, pull_mode: 1, limit: 10_000 });
    return messages.map((x) => ({ id: x.message_idstr, seq: x.message_seq, from: x.from_uid, recalled: !!x.is_deleted,
      text: x.is_deleted ? '' : JSON.parse(atob(x.payload)).content }));
  }

  /** The edges of a page are near the end, so most choices are too. */
  async anyMessage() {
    return pick((await this.history()).slice(-pick([3, 20, 40, Infinity])));
  }

  async receive(count = pick([1, 1, 3, 14, 16, 35])) {
    for (let i = 0; i < count; i += 1) {
      const payload = btoa(JSON.stringify({ type: 1, content: `text ${this.texts += 1}` }));
      await this.node.must('/message/send', { ...named, from_uid: 'ben', header: { red_dot: 1 }, payload });
    }
  }

  async recall() {
    await this.node.must('/message/delete', { ...named, message_ids: [(await this.anyMessage()).id] });
  }

  /** Without `keepChats`, the client has no messages afterwards. */
  async load(keepChats) {
    await this.chat.close();
    await this.missChanges();
    await this.start(keepChats);
  }

  async start(keepChats) {
    this.tab = new Tab(this.t, this.browser, [this.node.url], 'ann', { uid: 'ann', keepChats });
    await becomes(() => this.chat.status, 'online');
    await this.chat.open(id, 'unread');
  }

  async missChanges() {
    for (let count = below(3); count > 0; count -= 1)
      await (below(3) ? this.receive() : this.recall());
  }

  async check() {
    await settleChats(this.node, [this.chat], { timersOf: ['notices'] });
    const history = await this.history();
    const { messages, hasOlder, hasNewer } = this.chat.timeline(id);
    const first = messages[0].seq - 1;
    const shown = messages.map((x) => ({ id: x.id, seq: x.seq, from: x.from, recalled: x.recalled, text: x.text }));
    assert.deepEqual(shown, history.slice(first, hasNewer ? first + messages.length : undefined));
    assert.ok(hasOlder || first === 0, `nothing seems to be before message ${first + 1}`);
    assert.ok(!hasNewer || first + messages.length < history.length, 'something seems to follow the last message');
    assert.equal(this.chat.summary(id).last.text, history.findLast((x) => !x.recalled).text);
  }
}

const steps = {
  receive: (x) => x.receive(),
  send: (x) => x.chat.send(id, `own ${x.texts += 1}`),
  recall: (x) => x.recall(),
  read: (x) => x.chat.markRead(id),
  open: (x) => x.chat.open(id, pick([undefined, 'unread'])),
  async jump(x) {
    const { seq } = await x.anyMessage();
    await x.chat.open(id, seq);
    assert.ok(x.chat.timeline(id).messages.some((y) => y.seq === seq), `message ${seq} is missing`);
  },
  jumpPastTheEnd: async (x) => x.chat.open(id, (await x.history()).length + 1 + below(25)),
  older: (x) => x.chat.loadOlder(id),
  newer: (x) => x.chat.loadNewer(id),
  async reconnect(x) {
    x.tab.cut();
    await becomes(() => x.chat.status, 'offline');
    await x.missChanges();
    x.tab.restore();
    await becomes(() => x.chat.status, 'online');
  },
  reload: (x) => x.load(below(2) === 0),
};

/** Returns a reader who has not started, and whose chat has `count` messages. */
async function readerOf(t, count) {
  const node = await chatNode('--cluster.groups=2', '--client-api.calls-per-second=0', '--rates.user-per-second=0');
  t.after(() => node.discard());
  await node.must('/channel/subscriber_add', { ...named, subscribers: ['ann', 'ben'] });
  const reader = new Reader(t, node);
  await reader.receive(count);
  return reader;
}

it('does not end before the recalled messages that follow the last message of the row', async (t) => {
  const reader = await readerOf(t, 86);
  const { node } = reader;
  await node.must('/message/delete', { ...named, message_ids: (await reader.history()).slice(46).map((x) => x.id) });
  // The first pages end at 16, 17 and 46, and the last one begins past that message.
  for (const read of [0, 1, 30, 44]) {
    if (read > 0)
      await node.must('/message/readed', { ...named, uid: 'ann', read_seq: read });
    await reader.start(false);
    await reader.check();
    await reader.chat.loadNewer(id);
    await reader.check();
    assert.equal(reader.chat.timeline(id).messages.at(-1).seq, 86);
    await reader.chat.close();
  }
});

it('shows the history of the node after each step, and can reach both of its ends', async (t) => {
  const reader = await readerOf(t, 60);
  await reader.node.must('/message/readed', { ...named, uid: 'ann', read_seq: 59 - below(14) });
  await reader.start(true);
  await reader.check();
  const done = [];
  while (done.length < stepCount) {
    done.push(pick(Object.keys(steps)));
    await Promise.resolve(steps[done.at(-1)](reader)).then(() => reader.check()).catch((cause) => {
      throw new Error(`${done.join(' ')}\n${cause.message}`, { cause });
    });
  }
  const { chat } = reader;
  const total = (await reader.history()).length;
  for (let pages = 0; pages * 30 <= total; pages += 1)
    await Promise.all([chat.loadOlder(id), chat.loadNewer(id)]);
  const { messages, hasOlder, hasNewer } = chat.timeline(id);
  assert.deepEqual([messages.length, hasOlder, hasNewer], [total, false, false]);
});
