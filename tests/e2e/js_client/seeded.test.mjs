// Three users write on three nodes, while connections break, pages reload and a node is killed.
// JINDOU_SEED chooses the steps, and JINDOU_CLIENT_STEPS their number. The timing is not repeated.
import assert from 'node:assert/strict';
import { it } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';

import { becomes, chatOptions, person } from '../support/adapter.mjs';
import { Cluster, freeAddresses } from '../support/cluster.mjs';
import { online } from '../support/js_client.mjs';
import { eventually } from '../support/node_process.mjs';
import { chooseSeed } from '../support/seed.mjs';
import { Browser, Tab } from '../support/tabs.mjs';

const seed = chooseSeed(62);
const steps = Number(process.env.JINDOU_CLIENT_STEPS ?? 200);
const uids = ['ann', 'ben', 'cem'];
const patienceMs = 120_000;

let value = (seed * 2654435761 + 1) % 2147483647 || 1;
const below = (count) => (value = value * 48271 % 2147483647) % count;
const pick = (list) => list[below(list.length)];

/** A user with one browser, and with a record of all that the user has done. */
class User {
  browser = new Browser();
  tabs = [];
  /** The messages that were given to `send`, in that order. */
  written = [];
  /** The sequence numbers of the messages that the user has tried to recall, by their text. */
  recalled = new Map();
  /** The texts that have failed and were sent again, and so have lost their place. */
  resent = new Set();

  constructor(t, urls, uid) {
    Object.assign(this, { t, urls, uid });
    this.load(false);
  }

  get tab() {
    return this.tabs.at(-1);
  }

  get chat() {
    return this.tab.chat;
  }

  load(offline) {
    const { t, browser, urls, uid } = this;
    const tab = new Tab(t, browser, urls, uid, { uid, keepChats: true, offline });
    this.tabs.push(Object.assign(tab, { storedBefore: new Set(browser.acknowledged) }));
  }

  async reload(offline) {
    await this.tab.crash();
    this.load(offline);
  }

  write(id, text) {
    this.written.push(this.chat.send(id, text));
  }

  /** Returns one of the user's stored messages that the chat shows, if there is any. */
  own(id, choice) {
    const all = this.chat.timeline(id).messages.filter((x) => x.mine && x.id && !x.recalled);
    return all[choice % all.length];
  }

  recall(message) {
    this.recalled.set(textOf(message.text), message.seq);
    return this.chat.recall(message);
  }

  /** Sends the failed messages again. Returns true if all messages are sent. */
  isDone(ids) {
    const unsent = ids.flatMap((x) => this.chat.timeline(x).messages).filter((x) => !x.id);
    for (const x of unsent.filter(({ state }) => state === 'failed')) {
      this.resent.add(x.text);
      this.chat.resend(x);
    }
    return this.chat.status === 'online'
      && ![...this.browser.values.keys()].some((x) => /outbox/.test(x));
  }
}

const textOf = (text) => text.replace(/ edited$/, '');

/** Each action gets a user, a chat of that user, a text and a random number. */
const writing = (user, id, text) => user.write(id, text);
const onOwn = (act) => (user, id, text, choice) => {
  const message = user.own(id, choice);
  return message && act(user, message);
};
const actions = [...Array(8).fill(writing),
  onOwn((user, x) => user.chat.edit(x, `${textOf(x.text)} edited`)),
  onOwn((user, x) => user.recall(x)),
  onOwn((user, x) => user.chat.react(x, '👍')),
  (user, id) => user.chat.open(id),
  (user, id) => user.chat.open(id),
  (user, id) => user.chat.markRead(id),
  (user, id, text) => user.chat.setDraft(id, text),
  (user) => user.tab.cut(),
  (user, id, text) => [user.tab.losesReplies = true, user.write(id, text)],
  (user, id, text) => [user.tab.losesSends = true, user.write(id, text)],
  ...Array(3).fill((user) => restore(user)),
];

/** A connection that has lost frames cannot go on. */
function restore({ tab }) {
  if (tab.losesReplies || tab.losesSends)
    tab.cut();
  tab.restore();
}

/** Returns the list of chats, and the whole history of each. */
async function viewOf(chat) {
  const view = [];
  for (const { chat: id } of [...chat.chats()].sort((a, b) => a.key.localeCompare(b.key))) {
    await chat.open(id);
    while (chat.timeline(id).hasOlder)
      await chat.loadOlder(id);
    const { name, unread, draft, last } = chat.summary(id);
    view.push([name, unread, draft, last?.text, chat.timeline(id).messages
      .map((x) => [x.seq, x.state, x.recalled || x.text, chat.reactions(x)])]);
  }
  return view;
}

/** Compares what the user has written in a chat with what the node has stored. */
async function checkHistory(node, user, id) {
  const rows = (await node.history(user.uid, id.id, id.type)).filter((x) => x.from_uid === user.uid)
    .map((x) => ({ seq: x.message_seq, text: textOf(JSON.parse(atob(x.payload)).content) }));
  const written = user.written.filter((x) => x.chat.id === id.id).map((x) => x.text);
  // A recalled message is gone. If its recall has failed, it is still in its place.
  const kept = rows.filter((x) => user.recalled.get(x.text) !== x.seq).map((x) => x.text);
  const expected = written.filter((x) => !user.recalled.has(x));
  const place = `${user.uid} in ${id.id}`;
  assert.deepEqual([...kept].sort(), [...expected].sort(), `lost or doubled: ${place}`);
  assert.deepEqual(...[kept, expected].map((all) => all.filter((x) => !user.resent.has(x))));
}

async function startCluster(t) {
  const cluster = await Cluster.plan(['--client-api.calls-per-second=1000']);
  const addresses = await freeAddresses(3);
  cluster.nodes.forEach((x, i) => x.more.push(...chatOptions(addresses[i])));
  t.after(() => cluster.discard());
  return [await cluster.run(), addresses.map((x) => `http://${x}`)];
}

it(`loses and doubles no message, and ends with the node's state (seed ${seed})`, async (t) => {
  const [cluster, urls] = await startCluster(t);
  const users = uids.map((uid, i) => new User(t, [...urls.slice(i), ...urls.slice(0, i)], uid));
  await becomes(() => users.map((x) => x.chat.status), ['online', 'online', 'online']);
  const team = await users[0].chat.createGroup('Team', uids.slice(1));
  const chatsOf = ({ uid }) => [team, ...uids.filter((x) => x !== uid).map(person)];
  await Promise.all(users.flatMap((user) => chatsOf(user).map((x) => user.chat.open(x))));

  const [victim, killStep] = [pick(cluster.nodes), Math.floor(steps / 2) + below(steps >> 2)];
  const calls = [];
  for (let step = 0; step < steps; step += 1) {
    const user = pick(users);
    const [id, action, choice] = [pick(chatsOf(user)), pick(actions), below(1000)];
    if (step === killStep)
      await victim.kill();
    // A call fails if its page is offline or reloads.
    calls.push(Promise.resolve(action(user, id, `step ${step}`, choice))
      .catch((error) => assert.equal(error.name, 'ChatError')));
    await sleep(below(30));
    if (below(8) === 0)
      await user.reload(below(4) === 0);
  }
  const faultsEnd = Date.now();
  users.forEach(restore);
  await Promise.all(calls);
  await eventually(() => users.filter((x) => !x.isDone(chatsOf(x))).length === 0,
    'empty outboxes', patienceMs);

  const node = cluster.nodes.find((x) => x.running);
  for (const user of users) {
    for (const id of chatsOf(user))
      await checkHistory(node, user, id);
    for (const { sends, storedBefore, chat } of user.tabs) {
      // The duplicate window hides such a SEND here, but not after a long absence.
      assert.deepEqual(sends.filter((x) => storedBefore.has(x) && !user.written.some((y) =>
        y.clientMsgNo === x && user.resent.has(y.text))), [], 'sent again after a reload');
      const heard = chat.heard.map((x) => x.id);
      assert.equal(new Set(heard).size, heard.length, 'a message was announced twice');
    }
    const fresh = await online(t, user.urls, user.uid);
    let views;
    await becomes(async () => {
      views = await Promise.all([user.chat, fresh].map(viewOf));
      return JSON.stringify(views[0]) === JSON.stringify(views[1]);
    }, true, patienceMs / 2).catch((cause) => {
      assert.deepEqual(views[0], views[1]);
      throw cause;
    });
  }
  const count = (field) => users.reduce((sum, x) => sum + (x[field].length ?? x[field].size), 0);
  t.diagnostic(`${count('written')} messages, ${count('tabs')} pages, ${count('resent')} failed, `
    + `${Date.now() - faultsEnd} ms after the last step`);
});
