// The requests of phone apps that differ from those of the JavaScript SDK. The
// JSON-RPC requests have the shape that the EasySDK 1.0.2 for Android writes.
import assert from 'node:assert/strict';
import { after, before, it } from 'node:test';

import { ClientApi, clientApiOn } from '../support/client_api.mjs';
import { JsonClient } from '../support/json_client.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';

const peer = (uid) => ({ channel_id: uid, channel_type: 1 });
const header = { no_persist: false, red_dot: true, sync_once: false, dup: false };

let node;

before(async () => {
  node = await NodeProcess.start(clientApiOn, '--storage.reserve-bytes=0');
  await node.addUsers('ann', 'ben', 'cem');
});

after(() => node.discard());

async function say(from, to) {
  const { data } = await node.must('/message/send',
    { ...peer(to), from_uid: from, payload: btoa('{"type":1,"content":"hi"}') });
  return data.message_idstr;
}

it('serves the EasySDK for Android', async (t) => {
  await node.must('/user/token', { uid: 'droid', token: 'secret', device_flag: 0 });
  const phone = new JsonClient(`ws://${node.ws}`);
  t.after(() => phone.close());
  await phone.open();
  const login = await phone.request('connect', { uid: 'droid', token: 'secret',
    device_id: 'android_1', device_flag: 1, client_timestamp: Date.now() });
  assert.equal(login.reason_code, 1);

  const cem = await node.login('cem');
  t.after(() => cem.close());
  const send = (client_msg_no, payload) =>
    phone.request('send', { client_msg_no, ...peer('cem'), payload, header });
  const text = { type: 1, content: '你好 "<b>" 👍', extra: { list: [1, null, {}] } };
  const ack = await send('n1', text);
  const recv = await eventually(() => cem.recvs.find((x) => x.clientMsgNo === 'n1'), 'the message');
  assert.deepEqual([JSON.parse(recv.text), String(recv.id), 1],
    [text, ack.message_id, ack.message_seq]);
  assert.deepEqual(await send('n1', text), ack);
  await assert.rejects(send('n2', { type: 99, cmd: 'messageEerase' }),
    /send rejected: reasonCode 11/);
});

it('numbers tombstones, and reads a negative start as 0', async () => {
  const ids = [await say('ann', 'ben'), await say('ann', 'ben')];
  await new ClientApi(node, 'ann').ok('/message/delete', { ...peer('ben'), message_ids: ids });
  const { messages } = await new ClientApi(node, 'ben').ok('/channel/messagesync',
    { ...peer('ann'), start_message_seq: -1 });
  assert.deepEqual(messages.map((x) => x.client_msg_no), ids.map((id) => `deleted-${id}`));
});

it('names the peer in the reaction rows of each reader', async () => {
  const message_id = await say('ben', 'cem');
  await new ClientApi(node, 'cem').ok('/reaction/set', { ...peer('ben'), message_id, emoji: '👍' });
  for (const [reader, other] of [['ben', 'cem'], ['cem', 'ben']]) {
    const { reactions } = await new ClientApi(node, reader).ok('/reaction/sync', peer(other));
    assert.deepEqual(reactions.map((x) => [x.channel_id, x.channel_type]), [[other, 1]]);
  }
});
