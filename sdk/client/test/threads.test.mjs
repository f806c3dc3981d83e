// Tests the counts of replies and the view of a thread.
import assert from 'node:assert/strict';
import { it } from 'node:test';

import { chooseSeed } from '../../../tests/e2e/support/seed.mjs';
import { openThread } from '../build/threads.js';
import { chatState, conversation, message, row, seqs } from './chats.mjs';
import { memory, person } from './fake_node.mjs';
import { FakeThreads } from './fake_threads.mjs';

const ann = person('ann');
const plain = (count) => Array(count).fill(0);
const countsIn = (chat) => Object.fromEntries(
  chat.timeline(ann).messages.filter((x) => x.replyCount).map((x) => [x.seq, x.replyCount]));

/** `parents` has the parent of each message of the history, or 0. */
async function opened(t, parents, options) {
  const node = new FakeThreads(t);
  parents.forEach((x) => node.add(x));
  const chat = await node.start(options);
  await chat.open(ann);
  node.takeReads();
  return { node, chat };
}

it('counts ordinary replies without a call', async (t) => {
  const { node, chat } = await opened(t, [...plain(40), 40]);
  [40, 41, 43, 39, 1].forEach((x) => node.add(x));
  await node.pass();
  assert.deepEqual([countsIn(chat), chat.message(ann, 44).threadRoot], [{ 39: 1, 40: 4 }, 40]);
  assert.deepEqual(node.takeReads(), []);
  const before = chat.message(ann, 40);
  chat.refresh();
  await node.pass();
  assert.equal(chat.message(ann, 40), before);
});

it('asks the node about a forged id, an id that is a number, and a parent that is not loaded', async (t) => {
  const { node, chat } = await opened(t, [0, 1, ...plain(40)]);
  chat.message(ann, 1);
  await node.pass();
  node.takeReads();
  node.add(41, { id: 'forged' });
  node.add(42, { id: 7042 });
  node.add(2);
  await node.pass();
  assert.deepEqual([countsIn(chat), chat.message(ann, 1).replyCount], [{ 42: 1 }, 2]);
  assert.deepEqual(node.takeReads(), ['/messages']);
});

it('loads the counts for chats that version 0.7.0 has stored', async (t) => {
  const options = { storage: memory(), keepChats: true, uid: 'me' };
  const { node, chat } = await opened(t, [0, 1, 1], options);
  await chat.close();
  const { values } = options.storage;
  const without = (name, x) => name === 'replies' ? undefined : x;
  values.forEach((x, key) => values.set(key, JSON.stringify(JSON.parse(x), without)));
  const next = await node.start({ ...options, offline: true });
  assert.deepEqual([next.timeline(ann).messages.length, countsIn(next)], [3, {}]);
  next.restore();
  await node.pass();
  assert.deepEqual(countsIn(next), { 1: 2 });
});

it('keeps few notes and asks for nothing in a chat that is not open', () => {
  const { state } = chatState();
  state.report(conversation(1), true);
  const odd = [null, [], 'x', { message_seq: { valueOf: 1, toString: 1 } }, { message_seq: 1e30 }];
  for (let seq = 2; seq < 700; seq += 1)
    state.receive(message(seq, { reply: odd[seq - 2] ?? { message_seq: seq - 1, message_id: `70${seq - 1}` } }));
  assert.deepEqual([state.replies.settle(), state.replies.notes.size], [[], 500]);
});

it('stays right in a thread with over 1,000 new replies', async (t) => {
  const { node, chat } = await opened(t, [0]);
  plain(1010).forEach(() => node.add(1));
  assert.deepEqual(countsIn(chat), { 1: 1010 });
  node.recall(5);
  chat.refresh();
  await node.pass();
  assert.deepEqual(countsIn(chat), { 1: 1009 });
});

it('loads a thread page by page, and then follows it without a call', async (t) => {
  const { node, chat } = await opened(t, [0, ...Array(70).fill(1), ...plain(40)]);
  const thread = openThread(chat, ann, 5);
  const state = (x = thread.view()) => [x.root?.seq, x.replies.length, x.count, x.loaded, x.hasMore];
  assert.deepEqual(state(), [undefined, 0, 0, false, false]);
  await node.pass();
  node.add(1);
  assert.deepEqual(state(), [1, 50, 71, true, true]);
  thread.loadMore();
  thread.loadMore();
  await node.pass();
  node.add(70);
  assert.deepEqual(state(), [1, 72, 72, true, false]);
  const before = thread.view();
  node.add();
  await node.pass();
  assert.equal(thread.view(), before);
  assert.deepEqual(node.takeReads(), ['/message/thread', '/message/thread']);
});

it('retries a temporary failure, shows a final one, and makes no call after close', async (t) => {
  const { node, chat } = await opened(t, [0, ...Array(70).fill(1)]);
  const works = node.routes['/message/thread'];
  const thread = openThread(chat, ann, 1);
  assert.throws(() => thread.send('too early'), TypeError);
  for (const [status, expected] of [[503, undefined], [403, 403]]) {
    node.routes['/message/thread'] = () => Response.json({}, { status });
    await node.pass(15_000);
    assert.equal(thread.view().error?.status, expected);
  }
  node.routes['/message/thread'] = works;
  thread.loadMore();
  await node.pass();
  thread.close();
  thread.loadMore();
  await node.pass();
  assert.deepEqual([thread.view().error, thread.view().replies.length], [undefined, 50]);
});

it('counts a partly loaded thread whose root is hidden', async (t) => {
  const { node, chat } = await opened(t, [0, ...Array(120).fill(1)]);
  const thread = openThread(chat, ann, 1);
  await node.pass();
  for (const [change, count] of [[() => { node.hiddenTo = 3; }, 118], [() => node.add(60), 119],
    [() => node.recall(70), 118]]) {
    change();
    chat.refresh();
    await node.pass();
    const { root, replies, count: shown } = thread.view();
    assert.deepEqual([root, replies.length, shown], [null, 48, count]);
  }
});

/** Waits for a promise of a thread, while the fake clock runs. */
const done = (node, work) => Promise.all([work, node.pass()]);

const layouts = {
  dense: [0, ...Array(300).fill(1)],
  sparse: [0, ...plain(3000).map((_, i) => Number(i % 20 === 0))],
  'in two bursts': [0, ...Array(200).fill(1), ...plain(3000), ...Array(30).fill(1), ...plain(500)],
};

for (const [name, parents] of Object.entries(layouts)) {
  it(`opens at the newest or at any reply, and pages in both directions: ${name}`, async (t) => {
    const { node, chat } = await opened(t, parents);
    const all = node.repliesOf(1).map((x) => x.message_seq);
    const thread = openThread(chat, ann, all.at(-1));
    const shown = () => seqs(thread.view().replies);
    await done(node, thread.open());
    assert.deepEqual([shown(), thread.view().hasOlder, thread.view().hasMore, thread.view().count],
      [all.slice(-shown().length), true, false, all.length]);
    assert.ok(shown().length >= 20 && shown().length <= 100 && node.takeReads().length <= 8);

    await done(node, thread.open(all[70]));
    assert.ok(shown().includes(all[70]) && thread.view().hasMore);
    for (const [has, load] of [['hasOlder', 'loadOlder'], ['hasMore', 'loadNewer']]) {
      for (let i = 0; i < 20 && thread.view()[has]; i += 1) {
        await done(node, thread[load]());
        const start = all.indexOf(shown()[0]);
        assert.deepEqual(shown(), all.slice(start, start + shown().length));
      }
    }
    node.takeReads();
    await thread.open(1);
    assert.deepEqual([shown(), node.takeReads()], [all, []]);
  });
}

it('drops the newest replies when the user pages back beyond 2,000', async (t) => {
  const { node, chat } = await opened(t, [0, ...Array(2100).fill(1)]);
  const thread = openThread(chat, ann, 1);
  await done(node, thread.open());
  for (let i = 0; i < 50 && thread.view().hasOlder; i += 1)
    await Promise.all([thread.loadOlder(), node.pass(200)]);
  const { replies, hasOlder, hasMore } = thread.view();
  assert.deepEqual([replies[0].seq, replies.length, hasOlder, hasMore], [2, 2000, false, true]);
});

it('rejects an opening that the node rejects, and ends one at close', async (t) => {
  const { node, chat } = await opened(t, layouts.dense);
  node.routes['/message/thread'] = () => Response.json({}, { status: 403 });
  const thread = openThread(chat, ann, 1);
  await done(node, assert.rejects(thread.open(), { status: 403 }));
  const opening = thread.open();
  thread.close();
  await opening;
});

const line = (red_dot) => ({ ...row(3, { type: 1100, action: 'status' }), from_uid: '', header: { red_dot } });
const between = [
  ['a recalled reply', { thread_root_seq: 1, is_deleted: 1, payload: '' }, 4],
  ['a recalled message', { is_deleted: 1, payload: '' }, 4],
  ['a status line', line(0), 4],
  ['an own reply in another thread', { from_uid: 'me' }, 4],
  ['a status line that counts as unread', line(1), 2],
  ['an unseen message', {}, 2],
  ['an unseen reply', { thread_root_seq: 1 }, 2],
];

for (const [name, fields, readTo] of between) {
  it(`${readTo === 4 ? 'reads on after' : 'stops reading at'} ${name}`, async (t) => {
    // The timeline has only the last 30 messages.
    const { node, chat } = await opened(t, [0, 1, 0, 1, ...plain(40)]);
    Object.assign(node.all[2], fields);
    const thread = openThread(chat, ann, 1);
    await node.pass();
    thread.markRead([1, 2]);
    thread.markRead([4]);
    await node.pass();
    assert.deepEqual([chat.summary(ann).readTo, thread.view().readTo], [readTo, 4]);
  });
}

it('opens at the first reply that the user has not seen', async (t) => {
  const { node, chat } = await opened(t, [0, 0, ...Array(300).fill(1)]);
  node.summary = { unread: 302 };
  chat.refresh();
  await node.pass();
  const first = openThread(chat, ann, 1);
  first.markRead([150]);
  first.close();
  const thread = openThread(chat, ann, 1);
  await done(node, thread.open('unread'));
  const { replies, unread } = thread.view();
  assert.deepEqual([replies.at(-unread).seq, chat.summary(ann).readTo], [151, 0]);
});

const draftIn = (chat, root, { draft, draftDetails } = openThread(chat, ann, root).view()) =>
  [draft, draftDetails?.replySeq];

it('keeps a draft through a reload, for its user and until the logout', async (t) => {
  const options = { storage: memory(), keepChats: true, uid: 'me' };
  const { node, chat } = await opened(t, [0, 1, 0, 3], options);
  openThread(chat, ann, 1).setDraft('Secret', { replySeq: 2 });
  openThread(chat, ann, 3).setDraft('Sent');
  openThread(chat, ann, 3).setDraft('');
  await done(node, chat.close());
  const next = await node.start({ ...options, offline: true });
  const other = await node.start({ ...options, uid: 'you', offline: true });
  assert.deepEqual([draftIn(next, 1), draftIn(next, 3), next.summary(ann).draft, draftIn(other, 1)],
    [['Secret', 2], ['', undefined], '', ['', undefined]]);
  assert.doesNotMatch(JSON.stringify(node.calls), /Secret/);
  await done(node, next.logout());
  assert.doesNotMatch([...options.storage.values.values()].join(), /Secret/);
});

it('keeps the 100 newest drafts', async (t) => {
  const { chat } = await opened(t, plain(101));
  plain(101).forEach((_, i) => openThread(chat, ann, i + 1).setDraft('Text'));
  assert.deepEqual([draftIn(chat, 1)[0], draftIn(chat, 2)[0]], ['', 'Text']);
});

for (const reloads of [false, true]) {
  it(`moves no draft and no quote to another message after a restore${reloads ? ' and a reload' : ''}`, async (t) => {
    const options = { storage: memory(), uid: 'me' };
    let { node, chat } = await opened(t, [0, 1, 0, 3], options);
    openThread(chat, ann, 1).setDraft('Kept root', { replySeq: 2 });
    openThread(chat, ann, 3).setDraft('Lost root');
    chat.cut();
    chat.setDraft(ann, 'In the chat', { replySeq: 3 });
    node.restoreTo(1);
    node.summary = { draft: 'In the chat' };
    if (reloads) {
      await done(node, chat.close());
      chat = await node.start(options);
    }
    chat.restore();
    await node.pass(2000);
    await done(node, chat.open(ann));
    const { draft, draftDetails } = chat.summary(ann);
    assert.deepEqual([draftIn(chat, 1), draftIn(chat, 3), [draft, draftDetails]],
      [['Kept root', undefined], ['', undefined], ['In the chat', undefined]]);
  });
}

const firstSeed = chooseSeed(1);
for (let seed = firstSeed; seed < firstSeed + 5; seed += 1) {
  it(`agrees with the node after random changes, late responses and reloads (${seed})`, async (t) => {
    let value = seed * 7919 % 2147483647 || 1;
    const below = (count) => (value = value * 48271 % 2147483647) % count;
    const options = { storage: memory(), keepChats: true, uid: 'me' };
    let { node, chat } = await opened(t, plain(70).map((_, i) => below(2) * below(i + 1)), options);
    const any = () => node.all.length - below(below(2) ? 8 : node.all.length);
    const singles = [];
    let thread = openThread(chat, ann, any());
    const ignore = (work) => void work.catch(() => {});
    const steps = [
      () => node.add(),
      () => node.add(any()),
      () => node.add(any(), { pushes: false }),
      () => node.add(any(), { id: 'forged' }),
      () => node.add(thread.view().replies[0]?.seq ?? thread.view().rootSeq),
      () => node.recall(any()),
      () => node.edit(any()),
      () => { node.hiddenTo += below(3); },
      () => chat.refresh(),
      () => ignore(below(2) ? thread.loadOlder() : thread.open(below(2) * any())),
      () => chat.message(ann, singles[singles.push(any()) - 1]),
      () => ignore(below(2) ? chat.loadOlder(ann) : chat.open(ann, below(2) * any())),
      async () => {
        thread.close();
        if (below(3) === 0) {
          chat.cut();
          ignore(chat.close());
          chat = await node.start(options);
        }
        thread = openThread(chat, ann, any());
      },
    ];
    for (let round = 0; round < 10; round += 1) {
      node.delayMs = () => below(4) * 50;
      for (let i = 0; i < 25; i += 1) {
        await steps[below(steps.length)]();
        await node.pass(below(3) * 50);
      }
      node.delayMs = () => 0;
      for (let i = 0; i < 3; i += 1) {
        chat.refresh();
        if (thread.view().hasMore)
          thread.loadMore();
        ignore(thread.loadOlder());
        await node.pass(600);
      }
      for (const x of [...chat.timeline(ann).messages, ...singles.flatMap((y) => chat.message(ann, y) ?? [])])
        assert.equal(x.replyCount ?? 0, node.repliesOf(x.seq).length, `the count of ${x.seq}`);
      const { rootSeq, replies, count } = thread.view();
      const expected = node.repliesOf(rootSeq).map((x) => x.message_seq);
      assert.deepEqual([seqs(replies), count, node.all[rootSeq - 1].thread_root_seq],
        [expected, expected.length, undefined]);
    }
  });
}
