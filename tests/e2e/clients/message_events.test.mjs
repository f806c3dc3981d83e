// Tests how clients and back ends learn of edits and deletions, and that no
// waiting push or webhook carries a replaced payload.
import assert from 'node:assert/strict';
import { createHmac, randomUUID } from 'node:crypto';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, it } from 'node:test';

import {
  BackEnd, logIn, metricOf, nodeFor, say, textOf,
} from '../support/back_end.mjs';
import { Cluster } from '../support/cluster.mjs';
import { GrpcBackEnd } from '../support/grpc_back_end.mjs';
import { JsonClient } from '../support/json_client.mjs';
import { eventually } from '../support/node_process.mjs';
import { settle } from '../support/settle.mjs';

const enable = 'message_updates.enable';
const ready = (enabled) => ['message_updates.ready', { enabled }];
const changeEvents = '--webhook.focus-events=msg.edited,msg.deleted';
const allEvents = `${changeEvents},msg.notify,msg.offline`;

/** Sends an EVENT whose body is shorter than 128 bytes. */
function sendEvent(client, type, data) {
  const body = Buffer.concat([Buffer.from([0, 0, 0, type.length]),
    Buffer.from(type), Buffer.alloc(8), Buffer.from(data)]);
  client.socket.write(Buffer.concat([Buffer.from([0xc0, body.length]), body]));
}

/** Returns the EVENTs that a binary client has received, as [type, data]. */
const eventsOf = (client) => client.frames.filter((x) => x.kind === 12)
  .map(({ body }) => {
    const end = 4 + body.readUInt32BE();
    assert.equal(body.readBigInt64BE(end), 0n);
    return [`${body.subarray(4, end)}`, JSON.parse(body.subarray(end + 8))];
  });

const eventsWhen = (client, count) => eventually(
  () => eventsOf(client).length >= count && eventsOf(client), `${count} events`);

async function optedIn(t, node, uid) {
  const client = await logIn(t, node, uid);
  sendEvent(client, enable, '{"enabled":true}');
  assert.deepEqual(await eventsWhen(client, 1), [ready(true)]);
  client.frames = [];
  return client;
}

/** Sends a message from ann, and returns what identifies it. */
async function sent(node, text, id = 'ben', type = 1) {
  const channel = { login_uid: type === 1 ? 'ann' : '____system', channel_id: id, channel_type: type };
  await say(node, text, id, type);
  return eventually(async () => {
    const { body } = await node.post('/channel/messagesync', { ...channel, limit: 5 });
    const x = body.messages.find((one) => textOf(one) === text);
    return x && { channel, id: x.message_idstr, seq: x.message_seq };
  }, text);
}

const edit = (node, x, text, version = 0) => node.must('/message/update', {
  ...x.channel, message_id: x.id, expected_version: `${version}`,
  expected_content_epoch: '0', request_id: randomUUID(), payload: btoa(text) });

const remove = (node, x) =>
  node.must('/message/delete', { ...x.channel, message_seqs: [x.seq] });

const named = (x, id = x.channel.channel_id) => ({ channel_id: id,
  channel_type: x.channel.channel_type, message_id: x.id, message_seq: `${x.seq}` });
const updated = (x, id, version = '1') =>
  ['message_updated', { ...named(x, id), version }];
const deleted = (x, id) => ['message_deleted', named(x, id)];

const takenFor = (back, event, x) => eventually(
  () => back.taken(event).find((one) => one.message_idstr === x.id),
  `${event} of ${x.id}`, 30_000);

describe('edits and deletions', { concurrency: 3 }, () => {
  it('reach the clients that have opted in', async (t) => {
    const back = await BackEnd.start(t);
    const node = await nodeFor(t, [...back.options, '--pusher.queue-max=4',
      '--message-retry.interval=1s', '--message-retry.scan-interval=1s',
      '--message-retry.max-count=100']);

    await t.test('in a chat, named after the peer', async (s) => {
      const ann = await optedIn(s, node, 'ann');
      const ben = await optedIn(s, node, 'ben');
      const other = await logIn(s, node, 'ben', 1);
      for (const data of ['{}', '{"enabled":1}', '{"enabled":true'])
        sendEvent(other, enable, data);
      const x = await sent(node, 'one');
      await edit(node, x, 'two');
      await remove(node, x);
      await remove(node, x);
      assert.deepEqual(await eventsWhen(ann, 2), [updated(x), deleted(x)]);
      assert.deepEqual(await eventsWhen(ben, 2), [updated(x, 'ann'), deleted(x, 'ann')]);
      sendEvent(ben, enable, '{"enabled":false}');
      await eventsWhen(ben, 3);
      await edit(node, await sent(node, 'three'), 'four');
      await settle(node);
      assert.deepEqual(eventsOf(ben).slice(2), [ready(false)]);
      assert.deepEqual(eventsOf(other), []);
    });

    await t.test('by JSON-RPC and by SUB', async (s) => {
      await node.must('/user/token', { uid: 'cat', token: 't', device_flag: 1 });
      const cat = new JsonClient(`tcp://${node.tcp}`, 'cat', 't');
      s.after(() => cat.close());
      await cat.connect();
      for (const data of ['yes', '{"enabled":true}'])
        cat.link.write(JSON.stringify({ method: 'event', params: { type: enable, data } }));
      await node.must('/channel/flags', { channel_id: 'prices', channel_type: 7, public_read: 1 });
      await cat.request('subscribe', { channelId: 'prices', channelType: 7 });
      const x = await sent(node, '1', 'prices', 7);
      await edit(node, x, '2');
      await eventually(() => cat.events.length === 2, 'the event');
      assert.deepEqual(cat.events.map((e) => [e.type, JSON.parse(e.data)]),
        [ready(true), updated(x)]);
      assert.equal(cat.errors.length, 1);
    });

    await t.test('a retried RECV has the latest payload', async (s) => {
      const dan = await logIn(s, node, 'dan');
      dan.acknowledges = false;
      const gone = await sent(node, 'gone', 'dan');
      const x = await sent(node, 'old', 'dan');
      await remove(node, gone);
      await edit(node, x, 'new');
      const latest = () => dan.recvs.filter((m) => m.text === 'new');
      await eventually(() => latest().length >= 2, 'two retries');
      const after = dan.recvs.slice(dan.recvs.indexOf(latest()[0]));
      for (const m of after)
        assert.deepEqual([m.text, m.channelId, m.keyIsRight], ['new', 'ann', true]);
    });

    await t.test('a burst of deletions disconnects no client', async (s) => {
      const channel = { channel_id: 'burst', channel_type: 2 };
      await node.must('/channel', { ...channel, subscribers: ['ann'] });
      const seqs = Array.from({ length: 640 }, (_, i) => i + 1);
      const writer = await logIn(s, node, 'ann');
      writer.socket.write(Buffer.concat(seqs.map((i) => writer.sendFrame(`${i}`, 'burst', 2))));
      await eventually(() => writer.acks.length === seqs.length, 'the SENDACKs');
      await settle(node);
      await node.must('/channel/subscriber_add', { ...channel, subscribers: ['eve', 'fay'] });
      const eve = await optedIn(s, node, 'eve');
      const fay = await logIn(s, node, 'fay');
      await Promise.all(Array.from({ length: 10 }, (_, i) => node.must('/message/delete',
        { ...channel, message_seqs: seqs.slice(64 * i, 64 * i + 64) })));
      const events = await eventsWhen(eve, seqs.length);
      assert.deepEqual(events.map(([, x]) => Number(x.message_seq)).sort((a, b) => a - b), seqs);
      await settle(node);
      assert.deepEqual([fay.closed, eventsOf(fay)], [false, []]);
    });

    await settle(node);
    assert.deepEqual([back.of('msg.edited'), back.of('msg.deleted')], [[], []]);
  });

  it('reach the back end of one node', async (t) => {
    const back = await GrpcBackEnd.start(t);
    const node = await nodeFor(t, [...back.options, allEvents]);
    back.answer = () => ({ code: 'UNAVAILABLE' });
    const gone = await sent(node, 'secret 1');
    const x = await sent(node, 'secret 2');
    await eventually(() => ['msg.notify', 'msg.offline']
      .every((event) => back.of(event).length > 0), 'the first attempts');
    await remove(node, gone);
    await edit(node, x, 'secret 3');
    await edit(node, x, 'latest', 1);
    await eventually(async () =>
      await metricOf(node, 'jindou_webhook_lag_seconds{event="msg.edited"}') > 0, 'the lag');
    await node.stop();
    back.answer = () => 'success';
    await node.run();
    const { timestamp, updated_at_ms: at, message_id: id, client_msg_no: number, ...rest }
      = await takenFor(back, 'msg.edited', x);
    assert.deepEqual(rest, { message_idstr: x.id, message_seq: 2, from_uid: 'ann',
      channel_id: 'ben', channel_type: 1, version: '2', payload: btoa('latest'), changed_by: 'back_end' });
    assert.ok(at >= timestamp * 1_000 && id > 0 && number !== undefined);
    assert.equal((await takenFor(back, 'msg.deleted', gone)).payload, undefined);
    for (const event of ['msg.notify', 'msg.offline']) {
      await back.hears(event, 'latest');
      assert.deepEqual(back.taken(event).map(textOf), ['latest']);
    }
  });

  it('reach the clients and the back end of three nodes', async (t) => {
    const back = await BackEnd.start(t);
    const folder = mkdtempSync(join(tmpdir(), 'jindou-events-'));
    t.after(() => rmSync(folder, { recursive: true }));
    const secret = randomUUID();
    const secretFile = join(folder, 'webhook.secret');
    writeFileSync(secretFile, secret, { mode: 0o600 });
    const cluster = await Cluster.start('--cluster.groups=3', ...back.options,
      allEvents, `--webhook.secret-file=${secretFile}`);
    t.after(() => cluster.discard());
    const ids = Array.from({ length: 6 }, (_, i) => `team${i}`);
    const messages = [];
    back.answer = (x) => (x.event === 'msg.edited' ? 200 : 503);
    for (const id of ids) {
      await cluster.node(1).must('/channel',
        { channel_id: id, channel_type: 2, subscribers: ['ann', 'u1', 'u2', 'u3'] });
      messages.push(await sent(cluster.node(1), `old ${id}`, id, 2));
    }
    const clients = await Promise.all(cluster.nodes.map((x) => optedIn(t, x, `u${x.id}`)));
    const [kept, ...gone] = messages;
    await edit(cluster.node(2), kept, 'new');
    for (const x of gone)
      await remove(cluster.node(3), x);
    const expected = [updated(kept), ...gone.map((x) => deleted(x))];
    const sorted = (events) => events.map((x) => JSON.stringify(x)).sort();
    for (const client of clients)
      assert.deepEqual(sorted(await eventsWhen(client, 6)), sorted(expected));

    await takenFor(back, 'msg.edited', kept);
    const [{ headers, text }] = back.of('msg.edited');
    const [, time, mac] = /^t=(\d+),v1=(\w+)$/.exec(headers['x-jindou-signature']);
    assert.equal(mac, createHmac('sha256', secret).update(`${time}.${text}`).digest('hex'));

    await cluster.kill(1);
    back.answer = () => 200;
    for (const x of gone)
      await takenFor(back, 'msg.deleted', x);
    for (const event of ['msg.notify', 'msg.offline']) {
      await back.hears(event, 'new');
      assert.deepEqual([...new Set(back.taken(event).map(textOf))], ['new']);
    }
  });
});
