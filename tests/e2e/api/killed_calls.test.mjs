// Kills a node during the calls of docs/design/two-step-writes.md that write in
// several parts. Each stored part must be whole, and a retry completes the call.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';

import { clientApiOn, clientCall } from '../support/client_api.mjs';
import { secretFile, signJwt } from '../support/jwt.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';

const payload = btoa('{"type":1}');
const group = (id) => ({ channel_id: id, channel_type: 2 });
const numbered = (name, count) => Array.from({ length: count }, (_, i) => `${name}${i}`);
const sampleOf = (all) => all.filter((_, i) => i % 97 === 0 || i === all.length - 1);

let node, secret;

before(async () => {
  node = new NodeProcess();
  const file = secretFile(node.dataFolder);
  secret = file.secret;
  node.options = [clientApiOn, file.option];
  await node.run();
});

after(() => node.discard());

/** Kills the node as soon as `hasBegun` sees the first write of `call`, and restarts it. */
async function killDuring(call, hasBegun) {
  const ended = call().catch(() => undefined);
  for (const end = Date.now() + 60_000; !await hasBegun();)
    assert.ok(Date.now() < end, 'the call has no effect');
  await node.kill();
  await ended;
  await node.run();
}

const retry = (path, body) =>
  eventually(async () => (await node.post(path, body)).status === 200, path);
const chatsOf = (uid) => node.must('/conversation/channels', { uid });

test('/message/sendbatch stores no message without its conversation', async () => {
  const uids = numbered('batch', 2_000);
  const has = async (uid) => (await node.history(uid, 'news', 1)).length > 0;
  await killDuring(() => node.post('/message/sendbatch',
    { from_uid: 'news', subscribers: uids, payload }), () => has(uids[0]));
  for (const uid of sampleOf(uids))
    if (await has(uid))
      assert.equal((await chatsOf(uid)).length, 1, uid);
});

test('/import/conversations is completed by a retry', async () => {
  const uids = numbered('moved', 5_000);
  const chat = { channel_id: 'old', channel_type: 1 };
  const body = { conversations: uids.map((uid) => ({ uid, ...chat, channel_id: `${uid}@old` })) };
  await killDuring(() => node.post('/import/conversations', body),
    async () => (await chatsOf(uids[0])).length > 0);
  await retry('/import/conversations', body);
  for (const uid of sampleOf(uids))
    assert.equal((await chatsOf(uid)).length, 1, uid);
});

test('/message/delete is completed by a retry', async () => {
  const seqs = Array.from({ length: 600 }, (_, i) => i + 1);
  for (let sent = 0; sent < seqs.length; sent += 50)
    await Promise.all(seqs.slice(0, 50).map(() =>
      node.must('/message/send', { ...group('many'), from_uid: 'ann', payload })));
  const body = { ...group('many'), message_seqs: seqs };
  const left = async (some) =>
    (await node.must('/messages', { ...body, message_seqs: some })).messages.length;
  await killDuring(() => node.post('/message/delete', body), async () => await left([1]) === 0);
  await retry('/message/delete', body);
  assert.equal(await left(seqs), 0);
});

test('/message/syncack is completed by the next sync', async () => {
  const sync = () => node.must('/message/sync', { uid: 'cem', limit: 1_000 });
  const ack = { uid: 'cem', last_message_seq: 1 };
  for (const from of numbered('sender', 40))
    await node.must('/message/send',
      { from_uid: from, channel_id: 'cem', channel_type: 1, header: { sync_once: 1 }, payload });
  assert.equal((await sync()).length, 40);
  const proposed = await node.metric('jindou_proposals_total');
  await killDuring(() => node.post('/message/syncack', ack),
    async () => await node.metric('jindou_proposals_total') > proposed);
  await sync();
  await retry('/message/syncack', ack);
  assert.deepEqual(await sync(), []);
});

test('a streamed message that is stored takes events', async () => {
  const message = { ...group('bots'), from_uid: 'bot', client_msg_no: 'reply' };
  await killDuring(() => node.post('/message/send', { ...message, is_stream: 1, payload }),
    async () => (await node.history('bot', 'bots', 2)).length > 0);
  await node.must('/message/event', { ...message, event_id: 'e', event_type: 'stream.delta',
    payload: { kind: 'text', delta: 'hi' } });
  assert.equal(atob((await node.history('bot', 'bots', 2))[0].stream_data), 'hi');
});

test('the next login with a JWT stores its profile', async () => {
  const headers = { authorization: `Bearer ${signJwt(secret, { sub: 'dan', name: 'Dan' })}` };
  await killDuring(() => clientCall(node, headers, '/route'),
    async () => await node.metric('jindou_jwt_accepted_total') > 0);
  const { body } = await clientCall(node, headers, '/channel/get',
    { channels: [{ channel_id: 'dan', channel_type: 1 }] });
  assert.equal(body.channels[0].name, 'Dan');
});
