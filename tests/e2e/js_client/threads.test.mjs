// Threads, with the real client and a real node.
import assert from 'node:assert/strict';
import { after, before, it } from 'node:test';

import { becomes, chatNode, numbered, say, sign, textsOf } from '../support/adapter.mjs';
import { bundleFolder, jindou, online } from '../support/js_client.mjs';
import { eventually } from '../support/node_process.mjs';
import { settleChats } from '../support/settle_chats.mjs';
import { Browser, Tab } from '../support/tabs.mjs';

const { openThread } = await import(`${bundleFolder}/threads.mjs`);

let node;
before(async () => {
  node = await chatNode('--cluster.groups=2', '--client-api.history=since-join', '--client-api.calls-per-second=0');
});
after(() => node.discard());

/** Makes a group in which the first user has written the message `root`. */
async function groupOf(t, ...uids) {
  const [id, named] = [jindou.group(uids[0]), { channel_id: uids[0], channel_type: 2 }];
  await node.must('/channel', { ...named, subscribers: uids });
  const author = await online(t, node.url, uids[0]);
  return { id, named, author, root: await say(author, id, 'root') };
}

function answer(chat, replyTo, ...texts) {
  const { key } = texts.map((x) => chat.send(replyTo.chat, x, { replyTo })).at(-1);
  return eventually(() => chat.heard.find((x) => x.key === key), 'the reply', 30_000);
}

const shown = (thread) => [thread.view().count, ...textsOf(thread.view().replies)];

it('takes the quote of a recalled message out of an open timeline', async (t) => {
  const { id, author, root } = await groupOf(t, 'una', 'vic');
  const reader = await online(t, node.url, 'vic');
  await answer(author, root, 'a');
  await reader.open(id);
  await author.recall(root);
  await settleChats(node, [reader]);
  const { text, edited, reply, payload } = reader.timeline(id).messages.at(-1);
  assert.deepEqual([text, edited, reply.recalled, payload.reply.payload.content], ['a', false, true, '']);
});

it('keeps a count right through recalls, a reload, missed messages and an erasure', async (t) => {
  const { id, author, root } = await groupOf(t, 'ann', 'ben', 'cem');
  const a = await answer(author, root, 'a');
  const [browser, options] = [new Browser(), { uid: 'ben', keepChats: true }];
  let tab = await Tab.online(t, browser, node.url, 'ben', options);
  const count = () => tab.chat.timeline(id).messages[0]?.replyCount;
  await tab.chat.open(id);
  await settleChats(node, [tab.chat]);
  tab.calls.length = 0;
  const b = await answer(author, a, 'b');
  await answer(author, b, 'c');
  await settleChats(node, [tab.chat]);
  assert.deepEqual([count(), tab.calls.filter(([x]) => /messages|thread|sync/.test(x))], [3, []]);
  await answer(author, { ...root, id: '1' }, 'forged');
  await author.recall(a);
  await settleChats(node, [tab.chat]);
  assert.equal(count(), 2);

  await tab.chat.close();
  await answer(await online(t, node.url, 'cem'), b, ...numbered('missed', 12));
  await author.recall(b);
  tab = new Tab(t, browser, node.url, 'ben', { ...options, offline: true });
  await becomes(count, 2);
  const thread = openThread(tab.chat, id, root.seq);
  thread.send('offline');
  assert.deepEqual(shown(thread), [2, 'b', 'c', 'offline']);
  tab.restore();
  await becomes(() => shown(thread), [14, 'c', ...numbered('missed', 12), 'offline']);
  await node.post('/user/erase', { uid: 'cem' });
  await becomes(() => [count(), ...shown(thread)], [2, 2, 'c', 'offline']);
});

it('pages a thread outside the timeline, and leaves the chat unread', async (t) => {
  const { id, named, author, root } = await groupOf(t, 'dan', 'eva');
  const last = await answer(author, root, ...numbered('r', 55));
  await node.must('/message/pin', { ...named, message_id: root.id, pinned: 1 });
  const [eva, phone] = [await online(t, node.url, 'eva'), await online(t, node.url, 'eva')];
  await becomes(() => phone.pins(id)[0]?.message.replyCount, 55);
  const thread = openThread(eva, id, last.seq);
  await becomes(() => shown(thread), [55, ...numbered('r', 50)]);
  assert.deepEqual([thread.view().root.text, thread.view().hasMore], ['root', true]);
  const { key } = thread.send('mine');
  await becomes(() => shown(thread), [56, ...numbered('r', 55), 'mine']);
  assert.equal(thread.view().replies.at(-1).key, key);
  await author.edit(last, { content: 'edited', reply: undefined });
  await author.react(last, '👍');
  await settleChats(node, [eva, phone]);
  assert.deepEqual([shown(thread).at(-2), eva.reactions(last).length, phone.pins(id)[0].message.replyCount],
    ['edited', 1, 56]);
  assert.deepEqual([eva.unread(), phone.unread(), await jindou.fetchUnread(node.url, () => sign('eva'))],
    [56, 56, 56]);
});

it('goes on below a recalled root, and is empty after a purge', async (t) => {
  const { id, named, author, root } = await groupOf(t, 'fay');
  const a = await answer(author, root, 'a');
  const thread = openThread(author, id, root.seq);
  await becomes(() => shown(thread), [1, 'a']);
  await author.recall(thread.view().root);
  await author.recall(a);
  await becomes(() => [thread.view().root.recalled, ...shown(thread)], [true, 0]);
  thread.send('b');
  await settleChats(node, [author]);
  const other = openThread(await online(t, node.url, 'fay'), id, root.seq);
  await becomes(() => [thread, other].map(shown), [[1, 'b'], [1, 'b']]);
  await node.must('/channel/purge', named);
  author.refresh();
  await becomes(() => [thread.view().root === null, !thread.view().replyTo, ...shown(thread)], [true, true, 0]);
});

it('shows a late joiner only the new replies, and a removed member none', async (t) => {
  const { id, named, author, root } = await groupOf(t, 'gil');
  const early = await answer(author, root, 'early');
  await node.must('/channel/subscriber_add', { ...named, subscribers: ['hal'] });
  const hal = await online(t, node.url, 'hal');
  await hal.open(id);
  const { seq } = await answer(author, root, 'late');
  await settleChats(node, [hal]);
  const thread = openThread(hal, id, seq);
  await becomes(() => shown(thread), [1, 'late']);
  assert.deepEqual([thread.view().rootSeq, thread.view().root], [root.seq, null]);
  await answer(author, root, 'to the root');
  await answer(author, early, 'to a hidden reply');
  thread.send('mine');
  await becomes(() => shown(thread), [4, 'late', 'to the root', 'to a hidden reply', 'mine']);
  await becomes(() => author.message(id, root.seq)?.replyCount, 5);
  await node.must('/channel/subscriber_remove', { ...named, subscribers: ['hal'] });
  await becomes(() => [thread.view().error?.status, ...shown(thread)], [403, 0]);
});
