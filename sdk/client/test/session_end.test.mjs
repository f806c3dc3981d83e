// Tests a logout in several tabs, a session that the node ends, a refused socket and a restore.
import assert from 'node:assert/strict';
import { it } from 'node:test';

import { clearStorage } from '../build/index.js';
import { row } from './chats.mjs';
import { FakeNode, jwt, memory, person, shown } from './fake_node.mjs';
import { FakeThreads } from './fake_threads.mjs';

const ann = person('ann');
const unauthorized = () => Response.json({ code: 'unauthorized' }, { status: 401 });
const noToken = () => assert.fail('nobody is logged in');

function tokenFor(seconds, from = Date.now() / 1000) {
  return jwt({ sub: 'me', iat: from, exp: from + seconds });
}

const disconnect = (node, reasonCode) =>
  node.socket.onmessage({ data: JSON.stringify({ method: 'disconnect', params: { reasonCode } }) });

const logouts = {
  logout: async (node, storage) => (await node.start({ storage })).logout(),
  clearStorage: (_, storage) => clearStorage('http://node', { storage, uid: 'me' }),
};

for (const [name, logOut] of Object.entries(logouts)) {
  it(`closes and empties the other tabs of the user at ${name}`, async (t) => {
    const [node, storage] = [new FakeNode(t), memory()];
    node.rows.set('ann', [row(1)]);
    const tab = await node.start({ storage, keepChats: true });
    const stranger = await node.start({ storage, token: () => jwt({ sub: 'meg' }) });
    const visitor = await node.start({ storage, token: noToken });
    let events = 0;
    tab.on('logout', () => { events += 1; });
    await tab.open(ann);
    tab.setDraft(ann, 'private');
    await logOut(node, storage);
    await node.pass();
    assert.deepEqual([tab.status, events, tab.chats(), shown(tab, ann), tab.summary(ann).draft, storage.values.size],
      ['closed', 1, [], [], '', 0]);
    assert.throws(() => tab.send(ann, 'by the next person'), { code: 'closed' });
    assert.deepEqual([stranger.status, visitor.status, (await node.start({ storage })).status],
      ['online', 'offline', 'online']);
  });
}

it('passes a logout to a tab without a storage, but not a close', async (t) => {
  const node = new FakeNode(t);
  const channels = new Set();
  const { indexedDB, BroadcastChannel } = globalThis;
  t.after(() => Object.assign(globalThis, { indexedDB, BroadcastChannel }));
  globalThis.indexedDB = {};
  globalThis.BroadcastChannel = function open() {
    const channel = Object.assign(new EventTarget(), { close: () => channels.delete(channel),
      postMessage: (data) => channels.forEach((x) => x.dispatchEvent(Object.assign(new Event('message'), { data }))) });
    return channels.add(channel) && channel;
  };
  const [one, two, three] = [1, 2, 3].map(() => node.open({ storage: false }));
  await node.pass();
  await one.close();
  assert.equal(three.status, 'online');
  await two.logout();
  assert.deepEqual([three.status, channels.size], ['closed', 0]);
});

for (const [end, reason] of [['kicked', 12], ['banned', 19]]) {
  it(`stays ${end} during an outage, and keeps what was written before`, async (t) => {
    const node = new FakeNode(t);
    const chat = await node.start({ storage: memory() });
    node.reasonFor = () => undefined;
    chat.send(ann, 'waiting');
    chat.setDraft(ann, 'draft');
    await node.pass(100);
    disconnect(node, reason);
    chat.cut();
    chat.reconnect();
    await node.pass(3000);
    assert.deepEqual([chat.status, chat.sessionEnd], ['offline', end]);
    node.reasonFor = () => 1;
    chat.restore();
    await node.pass(3000);
    assert.deepEqual([chat.sessionEnd, node.stored, chat.summary(ann).draft], [undefined, ['waiting'], 'draft']);
  });
}

/** Each has the life of the token, how far the node's clock is ahead, and the result. */
const rejections = {
  'a revoked token': [3600, 0, 'rejected'],
  'an expired token': [5, 0, undefined],
  'a token that has expired only by the clock of the node': [3600, 3600, undefined],
};

for (const [name, [seconds, ahead, end]] of Object.entries(rejections)) {
  for (const isCached of [true, false]) {
    it(`reports ${end ?? 'no end'} for ${name}, with ${isCached ? 'the same' : 'no'} next token`, async (t) => {
      const node = new FakeNode(t);
      const answer = node.answer.bind(node);
      node.answer = (...args) => ({ ...answer(...args), timeDiff: Date.now() + ahead * 1000 });
      const [first, route] = [tokenFor(seconds), node.routes['/route']];
      let next = () => first;
      const chat = await node.start({ token: () => next() });
      next = isCached ? next : noToken;
      chat.cut();
      await node.pass(6000);
      assert.deepEqual([chat.status, chat.sessionEnd], ['offline', undefined]);
      node.routes['/route'] = unauthorized;
      chat.restore();
      await node.pass(3000);
      assert.deepEqual([chat.status, chat.sessionEnd], [isCached ? 'rejected' : 'offline', end]);
      node.routes['/route'] = route;
      next = () => tokenFor(7200);
      chat.reconnect();
      await node.pass();
      assert.deepEqual([chat.status, chat.sessionEnd], ['online', undefined]);
    });
  }
}

it('reports no end if a new token replaces a revoked one at once', async (t) => {
  const node = new FakeNode(t);
  const chat = await node.start({ token: () => tokenFor(3600) });
  const ends = new Set();
  chat.subscribe(() => ends.add(chat.sessionEnd));
  const responses = [unauthorized()];
  node.routes['/route'] = () => responses.pop() ?? { ws_addr: 'ws://node' };
  for (const change of [chat.cut, chat.restore, chat.cut]) {
    change();
    await node.pass();
  }
  assert.deepEqual([[...ends], responses], [[undefined], []]);
});

for (const [name, fail] of Object.entries({
  closes: (socket) => queueMicrotask(() => socket.onclose()),
  hangs: () => {},
  'is forbidden': () => assert.fail('forbidden'),
})) {
  it(`names a socket that ${name}, but not a single failure or an outage`, async (t) => {
    const node = new FakeNode(t);
    const Working = node.socketOf({ sockets: [] });
    let failures = 1;
    function WebSocket() {
      if (failures <= 0)
        return new Working();
      failures -= 1;
      const socket = { close() {} };
      fail(socket);
      return socket;
    }
    const chat = node.open({ WebSocket });
    const seen = [false];
    chat.subscribe(() => seen.at(-1) === chat.socketRefused || seen.push(chat.socketRefused));
    await node.pass(12_000);
    assert.deepEqual([chat.status, seen], ['online', [false]]);
    failures = Infinity;
    node.socket.onclose();
    await node.pass(25_000);
    assert.deepEqual([chat.status, seen], ['offline', [false, true]]);
    chat.cut();
    await node.pass(25_000);
    assert.deepEqual([chat.status, seen], ['offline', [false, true, false]]);
  });
}

/** Each changes a chat with three messages after its backup, and says whether a restore undoes that. */
const changes = {
  'nothing': [() => {}, false],
  'a message': [(node) => node.add(), true],
  'a message whose number is used again': [(node) => node.add(), true, (node) => node.add(0, { pushes: false })
    && Object.assign(node.all[3], { message_idstr: '804' })],
  'an edit': [(node) => node.edit(2), true],
  'a recall': [(node) => node.recall(2), true],
  'the whole chat': [() => {}, true, (node) => {
    const sync = node.routes['/conversation/sync'];
    node.routes['/conversation/sync'] = async (x) => ({ ...await (await sync(x)).json(), conversations: [] });
  }],
  'a message that is recalled after the restore': [() => {}, false, (node) => node.recall(3)],
};

for (const [name, [change, isUndone, afterwards]] of Object.entries(changes)) {
  it(`says ${isUndone ? 'that' : 'not that'} a restore has undone ${name}`, async (t) => {
    const node = new FakeThreads(t);
    node.routes['/message/readed'] = () => ({});
    [1, 2, 3].forEach(() => node.add());
    const backup = structuredClone({ all: node.all, extras: node.extras });
    const chat = await node.start();
    await chat.open(ann);
    change(node);
    chat.refresh();
    await node.pass();
    Object.assign(node, backup, { epoch: 1 });
    afterwards?.(node);
    chat.refresh();
    await node.pass();
    assert.deepEqual([chat.timeline(ann).undoneAt > 0, chat.errors], [isUndone, []]);
  });
}

it('keeps a draft that is newer than the backup, and gives it to the node again', async (t) => {
  const node = new FakeThreads(t);
  node.add();
  node.routes['/conversation/settings'] = ({ draft }) => (node.summary = { draft });
  const chat = await node.start();
  chat.setDraft(ann, 'draft');
  await node.pass(3000);
  assert.equal(node.summary.draft, 'draft');
  Object.assign(node, { summary: {}, epoch: 1 });
  chat.refresh();
  await node.pass(3000);
  assert.deepEqual([chat.summary(ann).draft, node.summary.draft], ['draft', 'draft']);
});
