// Tests what begins and ends with a membership, on three nodes. The back end
// calls the first node, and the users are on the second.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';

import { ClientApi, clientApiOn } from '../support/client_api.mjs';
import { Cluster } from '../support/cluster.mjs';
import { httpCall } from '../support/http_call.mjs';
import { NodeProcess, eventually } from '../support/node_process.mjs';

const options = [clientApiOn, '--demo.on=true', '--client-api.history=since-join'];
const payload = (content) => btoa(JSON.stringify({ type: 1, content }));
const textOf = (x) => JSON.parse(x.text ?? atob(x.payload)).content;
let cluster, node, other;

before(async () => {
  cluster = await Cluster.start('--cluster.groups=4', ...options,
    '--message-retry.interval=1s', '--message-retry.scan-interval=100ms',
    '--message-retry.max-count=1000');
  [node, other] = cluster.nodes;
  await node.addUsers('ann', 'ben', 'cat', 'dan', 'eve');
});
after(() => cluster.discard());

async function group(channel_id, subscribers, at = node) {
  const chat = { channel_id, channel_type: 2 };
  await at.must('/channel', { ...chat, subscribers });
  return chat;
}

const add = (chat, uid) => node.must('/channel/subscriber_add', { ...chat, subscribers: [uid] });
const remove = (chat, uid) => node.must('/channel/subscriber_remove', { ...chat, subscribers: [uid] });
const send = async (chat, text, more, at = node) => (await at.must('/message/send',
  { ...chat, from_uid: 'ann', payload: payload(text), ...more })).data.message_idstr;
const command = (chat, text) => send(chat, text, { header: { sync_once: 1 } });
const edit = (chat, message_id) => ({ ...chat, message_id, expected_version: '0',
  expected_content_epoch: '0', request_id: 'r', payload: payload('edited') });

test('the retries of a RECV end with the membership', async () => {
  const device = await other.login('ben');
  device.acknowledges = false;
  const count = (text) => device.recvs.filter((x) => textOf(x) === text).length;
  const ends = [(x) => remove(x, 'ben'), (x) => remove(x, 'ben').then(() => add(x, 'ben')),
    (x) => node.must('/channel/subscriber_add', { ...x, subscribers: ['ann'], reset: 1 }),
    (x) => node.must('/channel/subscriber_remove_all', x), (x) => node.must('/channel/delete', x)];
  for (const [i, end] of ends.entries()) {
    const chat = await group(`ended-${i}`, ['ann', 'ben']);
    const id = await send(chat, chat.channel_id);
    await eventually(() => count(chat.channel_id) > 0, 'the first RECV');
    await end(chat);
    await node.must('/message/update', edit(chat, id));
  }
  await send(await group('lasting', ['ann', 'ben']), 'lasting');
  await eventually(() => count('lasting') > 2, 'two retries', 30_000);
  assert.equal(count('edited'), 0);
});

test('the commands of a membership are due until they are acknowledged', async () => {
  const api = new ClientApi(other, 'cat');
  async function expect(...texts) {
    assert.deepEqual((await node.must('/message/sync', { uid: 'cat' })).map(textOf), texts);
    assert.deepEqual((await api.ok('/message/sync')).map(textOf), texts);
  }
  const chat = await group('crew', ['ann', 'cat']);
  await command(chat, 'recall');
  await remove(chat, 'cat');
  await command(chat, 'absent');
  await expect('recall');
  await add(chat, 'cat');
  await command(chat, 'back');
  await expect('recall', 'back');
  await remove(chat, 'cat');
  await command(chat, 'absent again');
  await expect('recall', 'back');
  await api.ok('/message/syncack', { last_message_seq: 1 });
  await expect();

  await add(chat, 'cat');
  await node.must('/user/token', { uid: 'cat', token: 't', device_flag: 0, device_level: 1 });
  await other.login('cat', { token: 't', deviceFlag: 0 });
  await command(chat, 'acknowledged after the gap');
  await eventually(async () => (await api.ok('/message/sync')).length === 0, 'the RECVACK');
  await expect();
});

test('a newcomer is no reader of the messages before the join', async () => {
  const chat = await group('late', ['ann', 'dan']);
  await send(chat, 'before');
  await add(chat, 'eve');
  await send(chat, 'after', { from_uid: 'dan' });
  const [api, device] = [new ClientApi(other, 'eve'), await other.login('dan')];
  const shown = async () => (await api.ok('/channel/receipts', chat)).receipts.at(-1);
  const receipt = (seq) => ({ uid: 'eve', read_seq: seq, delivered_seq: seq, joined_after_seq: 1 });
  await api.ok('/message/readed', { ...chat, read_seq: 1 });
  assert.deepEqual(await shown(), receipt(0));
  await api.ok('/message/readed', { ...chat, read_seq: 2 });
  assert.deepEqual(await shown(), receipt(2));
  const notice = await eventually(() => device.recvs.map((x) => JSON.parse(x.text))
    .find((x) => x.cmd === 'syncReceipts'), 'the notice');
  assert.deepEqual(notice.param.receipts, [receipt(2)]);
});

test('the calls below /demo/ obey since-join and edit-age', async (t) => {
  const alone = await NodeProcess.startFor(t, ...options, '--client-api.edit-age=1ms');
  await alone.addUsers('ben');
  const chat = await group('demo', ['ben'], alone);
  const hidden = await send(chat, 'hidden', { from_uid: 'ben' }, alone);
  for (const path of ['/channel/subscriber_remove', '/channel/subscriber_add'])
    await alone.must(path, { ...chat, subscribers: ['ben'] });
  const old = await send(chat, 'old', { from_uid: 'ben' }, alone);
  const sentBy = Date.now();
  await eventually(() => Date.now() > sentBy + 2, 'the end of the edit age');
  const demo = (path, body) => httpCall(alone.http, `/demo/${path}?uid=ben`,
    { headers: { token: 'ben-token' }, body: JSON.stringify({ login_uid: 'ben', ...body }) });
  const recall = (id) => demo('recall', { ...chat, message_ids: [id] });
  const results = await Promise.all([demo('edit', edit(chat, hidden)), recall(hidden),
    demo('edit', edit(chat, old)), recall(old)]);
  assert.deepEqual(results.map((x) => x.status), [404, 200, 403, 403]);
  assert.deepEqual((await alone.history('ben', 'demo', 2)).map(textOf), ['hidden', 'old']);
  assert.deepEqual(JSON.parse((await demo('history', chat)).text).messages.map(textOf), ['old']);
});
