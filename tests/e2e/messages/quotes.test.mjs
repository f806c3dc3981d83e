// Tests that a message which is gone also leaves the replies that quote it.
// Part of `make test`.
import assert from 'node:assert/strict';
import { after, before, it } from 'node:test';
import { fileURLToPath } from 'node:url';

import { base64, group, moved, movedId, plain, words } from '../support/api.mjs';
import { BackEnd } from '../support/back_end.mjs';
import { exportedText } from '../support/export.mjs';
import { loadStore } from '../support/golden_stores.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';
import { bothKinds, cardWith, chatOptions, newGroup, pressOf, quoting, text } from '../support/raw_chat.mjs';
import { settle } from '../support/settle.mjs';
import { onDisk } from '../support/store_file.mjs';

let node;

before(async () => { node = await NodeProcess.start(...chatOptions); });
after(() => node.discard());

const payloadOf = (x) => JSON.parse(plain(x.payload));
const emptied = ({ id, seq }) => ({ ...text('Own text'), reply:
  { message_id: id, message_seq: seq, from_uid: '', from_name: '', payload: text(''), is_deleted: 1 } });
const leavesDisk = (at, secret) => eventually(() => !onDisk(at, secret), `the erasure of ${secret}`);
const losesQuote = (reader, reply) =>
  eventually(async () => payloadOf(await reader.read(reply)).reply.is_deleted, 'the removal of the quote');

for (const [kind, newChat] of bothKinds) {
  it(`removes the quote of a recalled message from each read of ${kind}`, async () => {
    const { back, ann, ben } = await newChat(node);
    const secret = `PIN in ${kind}`;
    const parent = await ann.send(text(secret));
    const reply = await ben.send(quoting(parent, secret));
    await back.ok('/message/pin', { message_id: reply.id });
    const { next_update_cursor: update_cursor } = await ben.ok('/channel/messageupdates');
    assert.equal(await ann.edit(parent, text('Edited')), '200');
    assert.deepEqual(payloadOf(await ben.read(reply)), quoting(parent, secret));
    const client = await ben.connect();
    await client.followUpdates(true);
    assert.equal(await ann.recall(parent), '200');
    await eventually(() => client.events.some((x) => x.type === 'message_updated' && x.data.includes(reply.id)), 'the EVENT');

    const [updated] = (await ben.ok('/channel/messageupdates', { update_cursor })).updates;
    assert.deepEqual([payloadOf(updated), updated.version], [emptied(parent), '0']);
    const found = await eventually(async () =>
      (await ben.ok('/message/search', { payload: { content: 'Own' } })).messages[0], 'the search');
    for (const x of [await back.read(reply), (await ben.ok('/channel/messagesync')).messages.at(-1), found,
      (await ann.row()).recents[0], (await ben.thread(parent)).messages[0], (await ann.ok('/message/pins')).pins[0].message])
      assert.deepEqual([payloadOf(x), x.message_seq, x.version, x.updated_at_ms], [emptied(parent), 2, undefined, undefined]);
    const { extra_version, ...extra } = (await ben.ok('/message/extra/sync')).extras.at(-1);
    assert.deepEqual([extra, extra_version > 0], [{ message_id: reply.id, message_seq: 2 }, true]);
    const exported = await exportedText(node, ben.uid);
    assert.ok(exported.includes(base64(JSON.stringify(emptied(parent)))));
    await leavesDisk(node, secret);
    assert.equal(await back.edit(reply, quoting(parent, secret), { expected_version: '0' }), '200');
    assert.deepEqual(payloadOf(await ann.read(reply)), emptied(parent));
  });
}

it('delivers a late reply without its quote, and stores its retry once', async () => {
  const { ann, ben } = await newGroup(node);
  const parent = await ann.send();
  await ann.recall(parent);
  const send = () => ben.send(quoting(parent, 'late secret'), { clientMsgNo: 'late' });
  const reply = await send();
  const { recvs } = await ann.connect();
  const pushed = await eventually(() => recvs.find((x) => x.seq === reply.seq), 'the RECV');
  assert.deepEqual(JSON.parse(pushed.text), emptied(parent));
  assert.deepEqual(await send(), reply);
  await leavesDisk(node, 'late secret');
});

it('recognizes the retry of a reply that has lost its quote in a banned group', async () => {
  const { back, ann } = await newGroup(node);
  const parent = await ann.send();
  const send = () => back.send(quoting(parent, 'secret'), { once: 1, client_msg_no: 'once' });
  const reply = await send();
  await ann.recall(parent);
  await back.ok('/channel/info', { ban: 1 });
  assert.deepEqual(await send(), reply);
});

it('finishes an erasure only when no reply quotes the user', async () => {
  const { back, ann, ben } = await newGroup(node);
  const parent = await ann.send(text('Elm Street'));
  const first = await ben.send(quoting(parent, 'Elm Street'));
  const nested = (inner) => ({ ...text(), reply: { message_id: first.id, message_seq: first.seq, payload: inner } });
  const second = await ben.send(nested(quoting(parent, 'Elm Street')));
  await node.erase(ann.uid);
  assert.deepEqual(payloadOf(await back.read(first)), emptied(parent));
  assert.deepEqual(payloadOf(await back.read(second)), nested(emptied(parent)));
  await eventually(async () => (await node.must('/user/erase_status', { uid: ann.uid })).state === 'done', 'the erasure');
  assert.ok(!onDisk(node, 'Elm Street'));
});

it('removes the quotes of a hidden and of an expired message', async () => {
  const { back, ben } = await newGroup(node);
  for (const expire of [0, 1]) {
    const parent = await back.send(text(), { expire });
    const reply = await back.send(quoting({ id: parent.id, seq: 1 + 2 * expire }, 'old secret'));
    if (!expire)
      await back.retain(1);
    await losesQuote(ben, reply);
  }
  await leavesDisk(node, 'old secret');
});

it('removes the quotes of a message with many replies', async () => {
  const { back } = await newGroup(node);
  const payload = base64(JSON.stringify(quoting({ id: String(movedId(1)), seq: 1 }, 'popular secret')));
  await back.api.ok('/import/messages', { channels: [moved(back.chat, 1, 300, { payload })] });
  await back.ok('/message/delete', { message_seqs: [1] });
  await losesQuote(back, { id: String(movedId(300)) });
  await leavesDisk(node, 'popular secret');
});

it('keeps the presses on a card and the text of a stream that lose a quote', async () => {
  const { back, ann, ben } = await newGroup(node);
  const parent = await ann.send();
  const { reply } = quoting(parent, 'question');
  const card = await back.send({ ...cardWith('yes'), reply });
  const press = (user) => user.send({ ...pressOf(card, 'yes'), ...quoting(card, 'Refund?'), content: 'Label yes', card_version: 0 });
  const first = await press(ann);
  const named = { from_uid: 'bot', client_msg_no: 'answer' };
  const streamed = await back.send({ ...text(''), reply }, { ...named, is_stream: 1 });
  await back.ok('/message/event', { ...named, event_id: 'a', event_type: 'stream.delta', payload: words('Answer') });
  await back.ok('/message/event', { ...named, event_id: 'b', event_type: 'stream.close' });
  const { extra_version } = await ben.ok('/message/extra/sync');
  await back.ok('/channel/set', { final_messages: 1, frozen: 1 });
  await back.recall(parent);
  for (const x of [card, streamed])
    assert.deepEqual(payloadOf(await ben.read(x)).reply, emptied(parent).reply);
  const { extras } = await ben.ok('/message/extra/sync', { extra_version });
  assert.deepEqual(JSON.parse(plain(extras.at(-1).content_edit)), text('Answer'));
  await back.ok('/channel/set', { frozen: 0 });
  const second = await press(ben);
  assert.deepEqual([(await ben.read(first)).press_state, (await ben.read(second)).press_state], ['accepted', 'accepted']);
  await back.recall(card);
  assert.deepEqual(payloadOf(await ben.read(first)).reply, emptied(card).reply);
});

it('sends a waiting webhook without the quote, and reports no edit', async (t) => {
  const hooks = await BackEnd.start(t);
  hooks.answer = () => 500;
  const own = await NodeProcess.startFor(t, ...chatOptions, ...hooks.options,
    '--webhook.focus-events=msg.notify,msg.edited,msg.deleted');
  const { ann, ben } = await newGroup(own);
  const parent = await ann.send();
  await ben.send(quoting(parent, 'secret'));
  await ann.recall(parent);
  await own.stop();
  hooks.answer = () => 200;
  await own.run();
  await eventually(() => hooks.taken('msg.notify').length && hooks.taken('msg.deleted').length, 'the webhooks');
  await settle(own);
  assert.deepEqual([hooks.taken('msg.notify').map(payloadOf), hooks.of('msg.edited')], [[emptied(parent)], []]);
});

it('removes the quotes in a store of release 0.10.0', async (t) => {
  const old = new NodeProcess(['--storage.reserve-bytes=0', '--retention.interval=100ms']);
  t.after(() => old.discard());
  loadStore(fileURLToPath(new URL('../../golden/quotes-v15', import.meta.url)), old);
  const secrets = ['secret imported', 'secret recalled', 'secret erased'];
  assert.ok(secrets.every((x) => onDisk(old, x)));
  await old.run();
  for (const x of secrets)
    await leavesDisk(old, x);
  const replies = async () => (await old.history('ben', 'team', 2)).filter((x) => payloadOf(x).reply)
    .map((x) => [payloadOf(x).content, payloadOf(x).reply.payload.content, x.version]);
  const expected = (last) => [undefined, undefined, '1', undefined, undefined].map((version, i) => ['Own text', i === 4 ? last : '', version]);
  assert.deepEqual(await replies(), expected('still here'));
  await old.must('/message/delete', { ...group('team'), message_seqs: [9] });
  assert.deepEqual(await replies(), expected(''));
});
