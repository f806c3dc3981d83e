// Tests that `slow` lists nothing as waiting on a healthy node, and keeps the traces of messages apart.
import assert from 'node:assert/strict';
import { after, afterEach, before, test } from 'node:test';

import { base64 } from '../support/api.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';
import { chatOptions, newGroup, text } from '../support/raw_chat.mjs';
import { ask } from '../support/shell.mjs';

const payload = base64(JSON.stringify(text()));
let node;

const listed = async () => (await ask(node, 'slow 1000', 'look')).rows;

/** Each row of `from` must have the id of a stored message of its own channel. */
async function expectOwnIds(from, count) {
  const rows = (await listed()).filter((x) => x.from === from);
  assert.equal(new Set(rows.map((x) => x.message_id)).size, count);
  for (const { channel, message_id } of rows) {
    const stored = (await ask(node, `history ${channel}`)).rows;
    assert.ok(stored.some((x) => x.message_id === message_id), `${channel} has ${message_id}`);
  }
}

before(async () => { node = await NodeProcess.start(...chatOptions); });
afterEach(async () => assert.deepEqual((await listed()).filter((x) => x.state.startsWith('in ')), []));
after(() => node.discard());

test('read marks are no messages', async () => {
  const { ann } = await newGroup(node);
  await ann.send();
  const client = await ann.connect();
  const command = async (param) => (await client.send(JSON.stringify({ type: 99, cmd: 'markRead', param }),
    '____system', 1, { flags: 1 })).reason;
  assert.equal(await command({ channels: [{ ...ann.chat, read_seq: 1 }] }), 1);
  assert.notEqual(await command({ channels: 'invalid' }), 1);
  assert.deepEqual((await listed()).filter((x) => x.from === ann.uid).map((x) => [x.channel, x.state]),
    [[`${ann.chat.channel_id}/2`, 'done']]);
});

test('one key of the back end in several chats', async () => {
  await node.must('/message/sendbatch',
    { from_uid: 'shop', subscribers: ['one', 'two', 'three'], client_msg_no: 'key', once: true, payload });
  await expectOwnIds('shop', 3);
});

test('a client that uses one client seq for all its messages', async () => {
  const [{ ann }, other] = [await newGroup(node), await newGroup(node)];
  await other.back.ok('/channel/subscriber_add', { subscribers: [ann.uid] });
  const client = await ann.connect();
  client.socket.write(Buffer.concat([ann, other.back, ann].map(({ chat }, i) => {
    client.lastSeq = 0;
    return client.sendFrame(JSON.stringify(text()), chat.channel_id, 2, { clientMsgNo: `n${i}` });
  })));
  await eventually(() => client.acks.length === 3, 'the SENDACKs');
  await expectOwnIds(ann.uid, 3);
});
