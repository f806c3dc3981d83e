// What the SDKs for Android, iOS and Flutter need: no EVENT frames, no stream
// bits in a RECV, and no commands from other users. They use protocol version 4.
import assert from 'node:assert/strict';
import { test } from 'node:test';

import { Api, base64, group, words } from '../support/api.mjs';
import { Cluster } from '../support/cluster.mjs';
import { httpCall } from '../support/http_call.mjs';
import { JsonClient } from '../support/json_client.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';
import { settle } from '../support/settle.mjs';

const noTokens = '--auth.token-auth-on=false';
const [receipt, oldStream, stream] = [0x80, 0x04, 0x02];
const noPersist = 1;
const crew = group('crew');

const start = (t, ...options) => NodeProcess.startFor(t, noTokens, ...options);
const login = (node, uid, changes) =>
  node.login(uid, { deviceFlag: 0, ...changes });

/** Streams a message, and waits until each of `clients` has had its turn. */
async function streamTo(node, channel, clients) {
  const api = await Api.of(node);
  const event = await api.stream(channel, 'answer');
  await api.ok(...event('delta', words('word')));
  await api.ok(...event('close'));
  // The pushes of one channel keep their order.
  await api.ok('/message/send', { ...channel, from_uid: 'bot',
    client_msg_no: 'after', payload: base64('{}') });
  await eventually(() => clients.every((c) =>
    c.recvs.some((x) => x.clientMsgNo === 'after')), 'the last message');
}

/** Returns the setting of the streamed message and the number of EVENTs. */
const seenBy = (c) => [c.recvs[0].setting, c.events.length];

for (const encryption of [true, false]) {
  test(`only apps below version 5 get no streams (encryption ${encryption})`,
    async (t) => {
      const node = await start(t, `--auth.disable-encryption=${!encryption}`);
      const kinds = { app3: { version: 3 }, web4: { version: 4, deviceFlag: 1 },
        app4: { version: 4 }, pc4: { version: 4, deviceFlag: 2 }, app5: {},
        optedIn: { version: 4 }, optedOut: { version: 4 } };
      const all = {};
      for (const [uid, changes] of Object.entries(kinds))
        all[uid] = await login(node, uid, changes);
      await all.optedIn.followUpdates(true);
      await all.optedOut.followUpdates(true);
      await all.optedOut.followUpdates(false);
      all.optedIn.events.length = all.optedOut.events.length = 0;
      await node.must('/channel',
        { ...crew, subscribers: ['bot', ...Object.keys(all)] });
      await streamTo(node, crew, Object.values(all));
      assert.deepEqual(Object.values(all).map(seenBy),
        [[0, 0], [stream, 2], [0, 0], [0, 0], [stream, 2], [0, 2], [0, 0]]);
      for (const c of Object.values(all))
        assert.ok(c.recvs.every((x) => x.keyIsRight), c.uid);
      const { message_idstr: id } = JSON.parse(all.app5.events[0].data);
      assert.equal(id, String(all.app5.recvs[0].id));
    });
}

test('an option sends streams to apps below version 5', async (t) => {
  const node = await start(t, '--gateway.streams-to-old-clients=true');
  const phone = await login(node, 'phone', { version: 4 });
  await node.must('/channel', { ...crew, subscribers: ['bot', 'phone'] });
  await streamTo(node, crew, [phone]);
  assert.deepEqual(seenBy(phone), [stream, 2]);
});

test('a listener of a data channel gets no streams', async (t) => {
  const node = await start(t);
  const phone = await login(node, 'phone', { version: 4 });
  const web = await login(node, 'web');
  await node.must('/channel/flags', { channel_id: 'prices', channel_type: 7, public_read: 1 });
  for (const c of [phone, web])
    assert.equal((await c.subscribe('prices')).reason, 1);
  await node.must('/channel',
    { channel_id: 'prices', channel_type: 7, subscribers: ['bot'] });
  await streamTo(node, { channel_id: 'prices', channel_type: 7 }, [phone, web]);
  assert.deepEqual([phone, web].map(seenBy), [[0, 0], [stream, 2]]);
});

test('a retry has no stream bits, also after an edit', async (t) => {
  const node = await start(t, '--message-retry.interval=1s',
    '--message-retry.scan-interval=1s', '--message-retry.max-count=1000');
  const phone = await login(node, 'phone',
    { version: 4, acknowledges: false });
  const ann = await login(node, 'ann');
  await ann.send('kept', 'phone', 1, { setting: receipt | oldStream | stream });
  const { id } = await ann.send('old', 'phone', 1,
    { setting: receipt | oldStream });
  await node.must('/message/update', { login_uid: 'ann', channel_id: 'phone',
    channel_type: 1, message_id: String(id), expected_version: '0',
    expected_content_epoch: '0', request_id: 'r', payload: base64('new') });
  const count = (text) => phone.recvs.filter((x) => x.text === text).length;
  await eventually(() => count('kept') > 1 && count('new') > 0, 'the retries');
  assert.ok(phone.recvs.every((x) => x.setting === receipt && x.keyIsRight));
  assert.deepEqual(phone.events, []);
});

test('pushes from another node have no streams', async (t) => {
  const cluster = await Cluster.start(noTokens);
  t.after(() => cluster.discard());
  const phone = await login(cluster.node(2), 'phone', { version: 4 });
  const web = await login(cluster.node(2), 'web');
  const bot = await login(cluster.node(1), 'bot');
  await cluster.node(1).must('/channel',
    { ...crew, subscribers: ['bot', 'phone', 'web'] });
  await bot.send('direct', 'crew', 2,
    { flags: noPersist, setting: oldStream | stream });
  // A stored message waits for a direct one only for 250 ms.
  await eventually(() => phone.recvs.length > 0 && web.recvs.length > 0, 'the direct message');
  await streamTo(cluster.node(1), crew, [phone, web]);
  const settings = (c) => c.recvs.map((x) => x.setting);
  assert.deepEqual(settings(phone), [0, 0, 0]);
  assert.deepEqual(settings(web), [oldStream | stream, stream, 0]);
  assert.deepEqual([phone.events.length, web.events.length], [0, 2]);
});

test('strict payloads stop the commands of clients only', async (t) => {
  const node = await start(t, '--auth.strict-payloads=true', '--demo.on=true');
  await node.addUsers('ann');
  const phone = await login(node, 'phone', { version: 4 });
  const ann = await login(node, 'ann');
  const web = new JsonClient(`ws://${node.ws}`, 'web', 't');
  t.after(() => web.close());
  await web.connect();
  const [text, typing, erase] = [{ type: 1, content: 'hi' },
    { type: 99, cmd: 'typing' }, { type: 99, cmd: 'messageEerase' }];
  for (const [payload, flags, reason] of [[text, 0, 1], [typing, noPersist, 1],
    [typing, 0, 11], [erase, noPersist, 11], [{ type: '99' }, 0, 11]]) {
    const count = phone.recvs.length + (reason === 1 ? 2 : 0);
    const binary = await ann.send(JSON.stringify(payload), 'phone', 1, { flags });
    const json = await web.send('phone', 1, payload,
      { header: { noPersist: flags === noPersist } });
    assert.deepEqual([binary.reason, json.reasonCode], [reason, reason]);
    // The two senders have different channels, whose pushes can overtake each other.
    await eventually(() => phone.recvs.length >= count, 'the accepted messages');
  }

  const chat = { login_uid: 'ann', channel_id: 'phone', channel_type: 1 };
  const edit = (payload) => httpCall(node.http, '/demo/edit?uid=ann', {
    headers: { token: 'ann-token' },
    body: JSON.stringify({ ...chat, message_id: String(ann.acks[0].id),
      expected_version: '0', expected_content_epoch: '0', request_id: 'r',
      payload: base64(JSON.stringify(payload)) }) });
  const rejected = await edit(typing);
  assert.equal(rejected.status, 400);
  assert.match(rejected.text, /command/);
  assert.equal((await edit({ ...text, content: 'edited' })).status, 200);

  await node.must('/message/send', { from_uid: 'ann', channel_id: 'phone',
    channel_type: 1, payload: base64(JSON.stringify(erase)) });
  await settle(node);
  assert.deepEqual(phone.recvs.map((x) => JSON.parse(x.text)),
    [text, text, typing, typing, erase]);
  assert.equal(await (await Api.of(node)).counter('payloads_rejected'), 7);
});
