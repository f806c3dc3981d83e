// Tests which messages form a thread, and what each reader gets of it.
// Part of `make test`.
import assert from 'node:assert/strict';
import { after, before, it } from 'node:test';

import { base64, moved, movedId } from '../support/api.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';
import { bothKinds, chatOptions, newGroup, newPair, nodeWithoutExpiry, replyTo, restartedAndRestored, startExpiry, text }
  from '../support/raw_chat.mjs';

let node;

before(async () => { node = await NodeProcess.start(...chatOptions); });
after(() => node.discard());

const seqsOf = (page) => page.messages.map((x) => x.message_seq);
const fieldsOf = (x) => [x.thread_root_seq ?? 0, x.reply_count ?? 0, x.last_reply_seq ?? 0];

/** Compares the thread of `root`, and the count of the root itself. `state` is 'shown', 'recalled' or 'absent'. */
async function expectThread(reader, root, state, replies) {
  const got = await reader.thread(root);
  assert.deepEqual([got.root_seq, got.reply_count, seqsOf(got), got.more],
    [root.seq, replies.length, replies.map((x) => x.seq), 0]);
  for (const x of [got.root, await reader.read(root)]) {
    assert.deepEqual(x && [x.is_deleted ? 'recalled' : 'shown', !x.payload, x.reply_count ?? 0],
      state === 'absent' ? undefined : [state, state === 'recalled', replies.length]);
  }
}

/** Returns a root of the first sender, and a reply of each further one. */
async function threadOf(author, ...others) {
  const res = [await author.send()];
  for (const x of others)
    res.push(await x.send(replyTo(res[0])));
  return res;
}

for (const [kind, newChat] of bothKinds) {
  it(`shows a thread of one level in each read of ${kind}`, async () => {
    const { back, ann, ben } = await newChat(node);
    assert.equal((await ann.api.ok('/features')).threads, 1);
    const [root, first] = await threadOf(ann, ben);
    const all = [root, first, await ann.send(), await back.send(replyTo(first))];
    const expected = [[0, 2, 4], [1, 0, 0], [0, 0, 0], [1, 0, 0]];
    for (const [i, { id }] of all.entries()) {
      await back.ok('/message/pin', { message_id: id });
      assert.deepEqual(fieldsOf(await back.ok('/message', { message_id: id })), expected[i]);
    }
    for (const reader of [back, ann, ben]) {
      await expectThread(reader, root, 'shown', [first, all[3]]);
      assert.deepEqual(await reader.thread(all[3]), await reader.thread(root));
    }
    for (const page of [await ben.ok('/channel/messagesync'),
      await back.ok('/channel/messagesync', { login_uid: ann.uid, limit: 9 })])
      assert.deepEqual(page.messages.map(fieldsOf), expected);
    assert.deepEqual((await ben.ok('/message/pins')).pins.map((x) => fieldsOf(x.message)).reverse(), expected);
    const { recents, unread } = await ben.row();
    assert.deepEqual([recents.map(fieldsOf).reverse(), unread], [expected, 2]);
  });

  it(`leaves the sender's read position in ${kind} alone if a reply asks for that`, async () => {
    const { ann, ben } = await newChat(node);
    const [root] = [await ann.send(), await ann.send()];
    for (const [keep_unread, unread] of [[true, [1, 2]], [false, [2, 0]]]) {
      const reply = await ben.send({ ...text(), reply: { ...replyTo(root).reply, keep_unread } });
      assert.deepEqual([(await ann.row()).unread, (await ben.row()).unread], unread);
      assert.equal(Boolean((await ben.read(reply)).header.keep_unread), keep_unread);
    }
  });
}

it('takes a message id as a number, and counts a repeated SEND once', async () => {
  const { ann } = await newGroup(node);
  const root = await ann.send();
  const payload = JSON.stringify(replyTo(root)).replace(`"${root.id}"`, root.id);
  const reply = await ann.send(payload, { clientMsgNo: 'twice' });
  await ann.send(payload, { clientMsgNo: 'twice' });
  await expectThread(ann, root, 'shown', [reply]);
});

it('makes no thread from a forged parent', async () => {
  const { back, ann } = await newGroup(node);
  const foreign = await (await newGroup(node)).ann.send();
  const [root, other] = [await ann.send(), await ann.send()];
  const forged = [foreign, { ...root, id: other.id }, { ...root, id: '1' }, { ...root, id: '0' }, { id: root.id },
    { seq: root.seq }, { ...root, id: `${root.id}x` }, { ...root, id: String(BigInt(root.id) + 2n ** 64n) },
    ...[0, -1, 1.5, 99, 2 ** 32 + 1].map((seq) => ({ ...root, seq }))].map((x) => replyTo(x));
  const { reply } = replyTo(root);
  for (const payload of [...forged, { type: 1, extra: { reply } }, { type: 1, reply: [reply] },
    { type: 1, reply: { payload: { type: 1, reply } } }, text(JSON.stringify({ reply }))])
    assert.deepEqual(fieldsOf(await ann.read(await back.send(payload))), [0, 0, 0], JSON.stringify(payload));
  for (const x of [root, other])
    await expectThread(ann, x, 'shown', []);
  await expectThread(ann, { id: '1', seq: 99 }, 'absent', []);
});

it('makes a thread from an import, but none from a command or a message that is not stored', async () => {
  const { back } = await newGroup(node);
  const root = { id: String(movedId(1)), seq: 1 };
  await back.api.ok('/import/messages',
    { channels: [moved(back.chat, 1, 2, { payload: base64(JSON.stringify(replyTo(root))) })] });
  for (const header of [{ sync_once: 1 }, { no_persist: 1 }])
    await back.send(replyTo(root), { header });
  await expectThread(back, root, 'shown', [{ id: String(movedId(2)), seq: 2 }, await back.send(replyTo(root))]);
});

it('keeps the thread of the first payload after edits', async () => {
  const { ann } = await newGroup(node);
  const [root, first, second] = await threadOf(ann, ann, ann);
  const other = await ann.send();
  for (const [x, payload] of [[root, text('Root')], [first, text('New')], [second, replyTo(other)],
    [other, replyTo(root)]])
    assert.equal(await ann.edit(x, payload), '200');
  await expectThread(ann, root, 'shown', [first, second]);
  await expectThread(ann, other, 'shown', []);
  const got = await ann.thread(root);
  assert.deepEqual([got.root, got.messages[0]].map((x) => JSON.parse(atob(x.payload)).content), ['Root', 'New']);
  await ann.recall(first);
  await expectThread(ann, root, 'shown', [second]);
});

it('returns replies with their reactions and streams', async () => {
  const { back, ann, ben } = await newGroup(node);
  const root = await ann.send();
  const reply = await back.send(replyTo(root), { is_stream: 1, client_msg_no: 'answer' });
  await back.ok('/message/event',
    { client_msg_no: 'answer', event_id: 'e', event_type: 'stream.snapshot', payload: { kind: 'text', text: 'Yes' } });
  for (const user of [ann, ben])
    await user.ok('/reaction/set', { message_id: reply.id, emoji: '👍' });
  const [got] = (await ann.thread(root)).messages;
  assert.deepEqual([atob(got.stream_data), got.reactions.length], ['Yes', 2]);
  assert.deepEqual((await ann.thread(root, { reactions_max: 0 })).messages,
    (await ann.ok('/messages', { message_seqs: [reply.seq], reactions_max: 0 })).messages);
});

it('pages through a long thread, and counts 1,000 replies of a hidden root', async () => {
  const { back, ann } = await newGroup(node);
  const root = await ann.send();
  const late = await back.add();
  const client = await ann.connect();
  for (let sent = 0; sent < 1_200; sent += 100) {
    const acks = await Promise.all(Array.from({ length: 100 },
      () => client.send(JSON.stringify(replyTo(root)), ann.chat.channel_id, 2)));
    assert.deepEqual(acks.filter((x) => x.reason !== 1), []);
  }
  const range = (first, length) => Array.from({ length }, (_, i) => first + i);
  await back.ok('/message/delete', { message_seqs: range(102, 100) });
  const first = await ann.thread(root);
  assert.deepEqual([seqsOf(first), first.more, first.reply_count], [range(2, 50), 1, 1_100]);
  const got = [];
  for (let page = { more: 1 }; page.more; got.push(...seqsOf(page)))
    page = await late.thread(root, { after_seq: page.next_after_seq, limit: 100 });
  assert.deepEqual(got, [...range(2, 100), ...range(202, 1_000)]);
  assert.equal((await late.thread(root)).reply_count, 1_000);
  assert.deepEqual(seqsOf(await ann.thread(root, { after_seq: 2 ** 32 - 1 })), []);
  for (const wrong of [{ limit: 101 }, { limit: -1 }, { after_seq: -1 }, { message_seq: undefined }])
    assert.match(await ann.outcome('/message/thread', { message_seq: 1, ...wrong }), /^400/, Object.keys(wrong)[0]);
});

it('follows recalls, and accepts a recalled parent', async () => {
  const { back, ann, ben } = await newGroup(node);
  const [root, first, second] = await threadOf(ann, ben, ben);
  await ben.recall(second);
  await back.recall(second);
  await expectThread(ann, root, 'shown', [first]);
  assert.equal((await ann.read(second)).thread_root_seq, root.seq);
  await ann.recall(root);
  await expectThread(ben, root, 'recalled', [first]);
  await ben.recall(first);
  assert.deepEqual(fieldsOf(await ann.read(root)), [0, 0, 0]);
  await expectThread(ben, root, 'recalled', [await ben.send(replyTo(second)), await ben.send(replyTo(root))]);
});

it('counts no expired reply, and returns no expired root', async (t) => {
  const own = await nodeWithoutExpiry(t);
  const { back, ann } = await newGroup(own);
  const [root, briefRoot] = [await ann.send(), await back.send(text(), { expire: 1 })];
  const brief = await back.send(replyTo(root), { expire: 1 });
  const kept = await back.send(replyTo(brief), { expire: 3_600 });
  const orphan = await ann.send(replyTo(briefRoot));
  await expectThread(ann, root, 'shown', [brief, kept]);
  await expectThread(ann, briefRoot, 'shown', [orphan]);
  await startExpiry(own);
  await eventually(async () => !await ann.read(brief), 'the expiry');
  await expectThread(ann, root, 'shown', [kept]);
  await expectThread(ann, briefRoot, 'absent', [orphan]);
});

it('follows retention and a purge', async () => {
  const { back, ann, ben } = await newGroup(node);
  const [root, hidden, kept] = await threadOf(ann, ben, ben);
  await back.retain(1);
  for (const parent of [root, hidden])
    await ann.send(replyTo(parent));
  const next = await ann.send(replyTo(kept));
  for (const reader of [back, ann])
    await expectThread(reader, root, 'absent', [kept, next]);
  await back.ok('/channel/purge');
  await ann.send(replyTo(next));
  for (const x of [root, next])
    await expectThread(back, x, 'absent', []);
});

it('shows only the new replies after a late join, or after the deletion of the chat', async () => {
  const { back, ann, ben } = await newGroup(node);
  const [root, early] = await threadOf(ann, ben);
  const late = await back.add();
  await ben.ok('/conversations/delete');
  const first = await ann.send(replyTo(root));
  const second = await late.send(replyTo(first));
  for (const reader of [late, ben]) {
    await expectThread(reader, root, 'absent', [first, second]);
    assert.deepEqual(await reader.thread(second, { after_seq: 1 }), await reader.thread(root));
    await expectThread(reader, early, 'absent', []);
  }
  await expectThread(ann, root, 'shown', [early, first, second]);
});

it('follows the erasure of a user and of the group', async () => {
  const { back, ann, ben } = await newGroup(node);
  const [root, , kept] = await threadOf(ann, ben, ann);
  const [erasedRoot, answer] = await threadOf(ben, ann, ben);
  await node.erase(ben.uid);
  await expectThread(ann, root, 'shown', [kept]);
  await expectThread(ann, erasedRoot, 'recalled', [answer]);
  assert.equal((await ann.thread(erasedRoot)).root.from_uid, '');
  await back.recreate(ann);
  await ann.send(replyTo(kept));
  await expectThread(back, root, 'absent', []);
});

it('leaves no thread in the chat with an erased user', async () => {
  const { back, ann, ben } = await newPair(node);
  const [root] = await threadOf(ann, ben, ann);
  await node.erase(ben.uid);
  await expectThread(back, root, 'absent', []);
});

it('keeps threads after a kill, and in a backup', async (t) => {
  const { ann, ben } = await newGroup(node);
  const [root, recalled, kept] = await threadOf(ann, ben, ben);
  await ben.recall(recalled);
  for (const user of (await restartedAndRestored(t, node)).map((x) => ann.at(x)))
    await expectThread(user, root, 'shown', [kept, await user.send(replyTo(recalled))]);
});
