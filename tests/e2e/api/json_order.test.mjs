// Gives the node's readers of JSON the same values in other orders, and with white space.
import assert from 'node:assert/strict';
import { after, before, describe, it } from 'node:test';

import { Api, base64, plain } from '../support/api.mjs';
import { JsonClient } from '../support/json_client.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';
import { peer } from '../support/pushes.mjs';
import { cardWith, chatOptions, newGroup, pressOf, replyTo, text } from '../support/raw_chat.mjs';

/** Returns a writer that orders the members of each object with `order`. */
const writerOf = (order, indent) => (value) => JSON.stringify(value,
  (_, x) => x?.constructor === Object ? Object.fromEntries(order(Object.entries(x))) : x, indent);

const spellings = {
  'as given': writerOf((x) => x),
  'sorted': writerOf((x) => x.sort(([a], [b]) => (a < b ? -1 : 1))),
  'reversed': writerOf((x) => x.reverse()),
  'rotated and indented': (x) => ` \r\n${writerOf((all) => [...all.slice(1), ...all.slice(0, 1)], '\t')(x)
    .replaceAll('":', '" :')}\n`,
};

let node, api;

before(async () => {
  node = await NodeProcess.start(...chatOptions);
  api = await Api.of(node);
});

after(() => node.discard());

for (const [name, write] of Object.entries(spellings)) describe(`JSON that is ${name}`, () => {
  it('has its mentions, its reply and its text', async () => {
    const { ann, ben } = await newGroup(node);
    const root = await ann.send();
    const reply = await ann.send(write({ ...replyTo(root, 'harbour '.repeat(20)), mention: { uids: [ben.uid], all: 0 },
      other: { type: 99, content: 'hidden', reply: null } }));
    assert.equal((await ben.read(reply)).thread_root_seq, root.seq);
    const [row] = await ben.api.ok('/conversation/sync', { msg_count: 1, preview_bytes: 64 });
    assert.deepEqual(row.mentions, [{ message_id: reply.id, message_seq: reply.seq }]);
    assert.match(plain(row.recents[0].payload), /^\{"type":1,"content":"harbour /);
    await eventually(async () => (await ben.search('harbour')).length === 1, 'the search');
    assert.deepEqual(await ben.search('hidden'), []);
  });

  it('is checked by the rules for clients', async () => {
    const { ann } = await newGroup(node);
    const quote = (payload) => ({ ...text(), reply: { message_seq: 1, payload } });
    for (const payload of [cardWith('yes'), { type: 99, cmd: 'x', param: { type: 1 } }, quote({ content: 'no type' })])
      assert.equal((await ann.attempt(write(payload))).reason, 11, write(payload));
    await ann.send(write(quote({ type: 1200, content: 'a card' })));
  });

  it('is a card, a press, and an edit that changes nothing', async () => {
    const { back, ann } = await newGroup(node);
    const offer = { ...cardWith('yes', 'no'), order: { id: 7, price: 200 } };
    const card = await back.send(JSON.stringify(offer));
    assert.equal(await back.edit(card, write(offer)), '200');
    const press = await ann.send(write({ ...pressOf(card, 'no'), card_version: 0 }));
    const { button, first_seq } = await back.choice(card, 'no', ann);
    assert.deepEqual([button?.id, first_seq], ['no', press.seq]);
  });

  it('is a stream, its events and its stoppable_by', async () => {
    const { back, ann, ben } = await newGroup(node);
    const client_msg_no = 'answer';
    const { id } = await back.send(write({ ...text(''), stoppable_by: [ann.uid] }), { is_stream: 1, client_msg_no });
    const add = async (event_id, event_type, payload) => (await api.ok('/message/event',
      write({ ...back.chat, from_uid: back.sender, client_msg_no, event_id, event_type, payload }))).data;
    await add('1', 'stream.snapshot', { kind: 'text', text: 'once' });
    await add('2', 'stream.delta', { kind: 'text', delta: ' upon' });
    assert.equal(await ben.outcome('/message/stop', { message_id: id }), '403 not_allowed');
    assert.equal(await ann.outcome('/message/stop', { message_id: id }), '200');
    await eventually(async () => (await ben.search('once upon')).length === 1, 'the text of the stream');
  });

  it('is a request of JSON-RPC', async (t) => {
    const { back, ann } = await newGroup(node);
    const client = new JsonClient(`ws://${node.ws}`, ann.uid, `${ann.uid}-token`);
    t.after(() => client.close());
    await client.connect();
    // Only a request with names in snake case can have an object as its payload.
    const payload = { ...text(), channel_id: 'other' };
    client.link.write(write({ id: 'own', method: 'send', params: { ...back.chat, header: { red_dot: true }, payload } }));
    await client.readAll();
    assert.deepEqual(client.errors, []);
    const stored = await eventually(async () => (await ann.ok('/channel/messagesync')).messages[0], 'the message');
    assert.deepEqual([stored.header.red_dot, JSON.parse(plain(stored.payload))], [1, payload]);
  });
});

describe('a retry in another spelling', () => {
  const order = { type: 7, items: [{ name: 'tea', count: 2 }, 'cup'], paid: null };
  const others = [{ ...order, items: [...order.items].reverse() }, { ...order, paid: false }].map((x) => JSON.stringify(x));
  const payloads = Object.values(spellings).map((write) => base64(write(order)));

  it('stores no second message with once, and the first one keeps its bytes', async () => {
    const { back } = await newGroup(node);
    const send = async (client_msg_no, payload) => (await back.ok('/message/send', { once: 1, client_msg_no, payload })).data.message_idstr;
    for (const first of payloads) {
      const id = await send(first, first);
      for (const payload of [...payloads, order])
        assert.equal(await send(first, payload), id);
      for (const other of others)
        assert.notEqual(await send(first, base64(other)), id);
      assert.equal((await back.read({ id })).payload, first);
    }
    await back.ok('/channel/info', { ban: 1 });
    assert.equal(await send(payloads[0], payloads[1]), await send(payloads[0], payloads[0]));
  });

  it('stores no second message of a batch', async () => {
    for (const payload of payloads)
      await api.ok('/message/sendbatch', { from_uid: 'shop', subscribers: ['eva'], once: 1, client_msg_no: 'n', payload });
    assert.equal((await api.last({ ...peer('shop'), login_uid: 'eva' })).message_seq, 1);
  });

  it('gets the result of its edit, also after a later one', async () => {
    const { back } = await newGroup(node);
    const message = await back.send();
    const edit = (payload) => back.outcome('/message/update',
      { message_id: message.id, expected_version: '0', expected_content_epoch: '0', request_id: 'r', payload });
    assert.equal(await edit(payloads[0]), '200');
    assert.equal(await back.edit(message, text()), '200');
    for (const payload of payloads)
      assert.equal(await edit(payload), '200');
    for (const other of others)
      assert.equal(await edit(base64(other)), '409 idempotency_conflict');
  });

  it('is the same imported message', async () => {
    const statusOf = async (payload) => (await api.call('/import/messages', { channels: [{ channel_id: 'old', channel_type: 2,
      messages: [{ message_seq: 1, message_id: '5', timestamp: 1, payload }] }] })).status;
    for (const payload of payloads)
      assert.equal(await statusOf(payload), 200);
    assert.equal(await statusOf(base64(others[0])), 400);
  });

  it('is no change of the profile of a user who may not send', async () => {
    const { ann } = await newGroup(node);
    const save = (extra) => ann.api.outcome('/channel/profile', { ...peer(ann.uid), extra });
    assert.equal(await save({ a: 1, b: 2 }), '200');
    await api.ok('/channel/info', { ...peer(ann.uid), send_ban: 1 });
    assert.deepEqual([await save({ b: 2, a: 1 }), await save({ a: 2, b: 1 })], ['200', '403 not_allowed']);
  });
});
