// Tests streamed messages, whose content grows through message events.
import assert from 'node:assert/strict';
import { createRequire } from 'node:module';
import { after, before, test } from 'node:test';

import { Api, group, plain, words } from '../support/api.mjs';
import { Client } from '../support/client5.mjs';
import { JsonClient } from '../support/json_client.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';
import { settle } from '../support/settle.mjs';
import '../support/sdk.mjs'; // provides the browser APIs that the SDK needs

let node, api;

before(async () => {
  node = await NodeProcess.start('--auth.token-auth-on=false');
  api = await Api.of(node);
});

after(() => node.discard());

const statesOf = async (channel) => (await api.last(channel)).event_meta.events;

test('deleting a message keeps the text of another sender with its number', async () => {
  const desk = group('same-number');
  await api.ok('/channel', { ...desk, subscribers: ['bot', 'eve'] });
  const event = await api.stream(desk, 'twice');
  await api.ok(...event('delta', words('one')));
  await api.stream(desk, 'twice', 'eve');
  assert.equal((await api.last(desk)).stream_data, undefined);
  await api.ok('/message/delete', { ...desk, message_seqs: [2] });
  await api.ok(...event('delta', words(' two')));
  await api.ok(...event('delta', words(' three'), { from_uid: 'helper' }));
  await api.refuses(/not found/, ...event('delta', words('late'), { from_uid: 'eve' }));
  assert.equal(plain((await api.last(desk)).stream_data), 'one two three');
});

test('streams without a sender stay until their last message is deleted', async () => {
  const desk = group('early-event');
  const stream = { ...desk, client_msg_no: 'early' };
  await api.ok('/channel', { ...desk, subscribers: ['bot', 'eve'] });
  await api.ok('/message/event', { ...stream, event_id: 'e', event_type: 'stream.snapshot',
    payload: { kind: 'text', text: 'first' } });
  for (const sender of ['bot', 'bot', 'eve'])
    await api.stream(desk, 'early', sender);
  const events = async () =>
    (await api.ok('/message/eventsync', { ...stream, from_uid: 'bot' })).data.events;
  await api.ok('/message/delete', { ...desk, message_seqs: [2] });
  assert.equal((await events()).length, 1);
  await api.ok('/message/delete', { ...desk, message_seqs: [1] });
  assert.deepEqual(await events(), []);
});

test('an answer appears word by word in the web SDK', async (t) => {
  const sdk = createRequire(import.meta.url)('wukongimjssdk5').WKSDK.shared();
  t.after(() => {
    sdk.disconnect();
    clearInterval(sdk.receiptManager.timer);
  });
  Object.assign(sdk.config, { addr: `ws://${node.ws}`, uid: 'guest', token: 't' });
  const bubbles = {};
  const offsets = [];
  sdk.chatManager.addMessageListener((m) => { bubbles[m.clientMsgNo] = ''; });
  sdk.eventManager.addEventListener(({ type, dataJson: x }) => {
    bubbles[x.client_msg_no] += type === 'stream.delta' ? x.payload.delta : '∎';
    offsets.push(x.offset);
  });
  sdk.connect();
  await eventually(() => sdk.connectManager.connected(), 'the SDK');
  const service = { channel_id: 'guest-vtr', channel_type: 251 };
  await api.ok('/channel', { ...service, subscribers: ['guest'] });
  const event = await api.stream(service, 'answer');
  let text = '';
  for (const word of ['Your ', 'parcel ', '明天', '到。']) {
    await api.ok(...event('delta', words(word)));
    text += word;
    await eventually(() => bubbles.answer === text, text);
  }
  await api.ok(...event('close'));
  await eventually(() => bubbles.answer === `${text}∎`, 'the end');
  assert.deepEqual(offsets, [0, 5, 12, 18, undefined]);
  const [chat] = await api.ok('/conversation/sync', { uid: 'guest', msg_count: 1 });
  assert.equal(plain(chat.recents[0].stream_data), text);
});

test('versions 1 and 2 get no EVENT, the others the payload as it came', async (t) => {
  const all = [1, 2, 3].map((version) =>
    new Client('mix', 't', { version, deviceFlag: 1 }));
  const json = new JsonClient(`ws://${node.ws}`, 'mix', 't');
  t.after(() => [json, ...all].forEach((x) => x.close()));
  await Promise.all([json.connect(), ...all.map((x) => x.login(node.tcp))]);
  const to = { channel_id: 'mix', channel_type: 1 };
  const payload = { Deep: JSON.parse(`${'['.repeat(40)}true${']'.repeat(40)}`) };
  await api.ok('/message/event',
    { ...to, client_msg_no: 'none', event_id: 'e', event_type: 'Own', payload });
  await api.ok('/message/send', { ...to, from_uid: '____system', payload: 'e30=' });
  await settle(node);
  assert.ok([json, ...all].every((x) => x.recvs.length === 1));
  assert.deepEqual(all.map((x) => x.events.length), [0, 0, 1]);
  assert.equal(json.events[0].type, 'Own');
  assert.deepEqual(JSON.parse(json.events[0].data).payload, payload);
});

test('each type of event leaves its state', async () => {
  const event = await api.stream(group('types'), 'types');
  for (const [event_key, type, payload] of [
    ['a', 'snapshot', { kind: 'text', text: 'one' }], ['a', 'delta', words('\0two')],
    ['a', 'CLOSE ', { end_reason: '3' }],
    ['b', 'delta', words('gone')], ['b', 'delta', [1]], ['b', 'other', [2]],
    ['c', 'delta', words('gone')], ['c', 'cancel', { snapshot: { N: 1 } }],
    ['main', 'error', { error: 'late' }], ['main', 'close']])
    await api.ok(...event(type, payload, { event_key }));
  assert.deepEqual(await statesOf(group('types')), [
    { event_key: 'a', status: 'closed', last_msg_event_seq: 2, end_reason: 3,
      snapshot: { kind: 'text', text: 'one\0two' } },
    { event_key: 'b', status: 'open', last_msg_event_seq: 3, snapshot: [1] },
    { event_key: 'c', status: 'cancelled', last_msg_event_seq: 4, snapshot: { N: 1 } },
    { event_key: 'main', status: 'error', last_msg_event_seq: 5, error: 'late' }]);
  const { end, error } = await api.last(group('types'));
  assert.deepEqual([end, error], [1, 'late']);
});

test('a duplicate event keeps its seq, and a late delta is ignored', async () => {
  const event = await api.stream(group('late'), 'late');
  const snapshot = event('snapshot', { kind: 'text', text: 'all' });
  for (const [x, seq] of [[snapshot, 1], [snapshot, 1], [event('close'), 2],
    [event('delta', words('more')), 2]])
    assert.equal((await api.ok(...x)).data.msg_event_seq, seq);
  assert.equal(plain((await api.last(group('late'))).stream_data), 'all');
});

test('/message/eventsync filters and pages', async () => {
  const event = await api.stream(group('sync'), 'sync');
  for (const [event_key, visibility] of
    [['z', 'public'], ['y', 'private'], ['x', 'restricted'], ['w', '']])
    await api.ok(...event('close', null, { event_key, visibility }));
  await api.ok(...event('delta', words('unnumbered')));
  for (const [more, expected] of [[{}, 'zw 0 4'], [{ limit: 1 }, 'z 1 1'],
    [{ include_private: 1, from_msg_event_seq: 1 }, 'yxw 0 4'],
    [{ event_key: 'z' }, 'z 0 1'], [{ from_msg_event_seq: 9 }, ' 0 9']]) {
    const { data } = await api.ok('/message/eventsync',
      { ...group('sync'), client_msg_no: 'sync', ...more });
    const keys = data.events.map((x) => x.event_key).join('');
    assert.equal(`${keys} ${data.more} ${data.next_msg_event_seq}`, expected);
  }
  await api.refuses(/client_msg_no/, '/message/eventsync', group('sync'));
  await api.refuses(/channel_id/, '/message/eventsync', { client_msg_no: 'x' });
});

test('an invalid event is rejected and stores nothing', async () => {
  const event = await api.stream(group('wrong'), 'twice');
  await api.stream(group('other'), 'twice', 'ann');
  await api.appends(0, async () => {
    for (const more of [{ channel_id: '' }, { client_msg_no: ' ' }, { event_id: '' },
      { event_type: '' }, { visibility: 'all' }, { event_key: 'k'.repeat(1_025) },
      { from_uid: 'a@b', channel_type: 1 }, { payload: 'x'.repeat(320 << 10) }])
      await api.refuses(RegExp(Object.keys(more)[0]), ...event('close', {}, more));
    for (const offset of [-1, 1.5, 2 ** 32])
      await api.refuses(/offset/, ...event('delta', words('x'), { offset }));
    await api.refuses(/^message event channel mismatch$/,
      ...event('close', {}, group('third')));
  });
  assert.equal((await api.ok(...event('close'))).data.from_uid, 'bot');
});

test('a message that is full can still be ended', async () => {
  const event = await api.stream(group('full'), 'full');
  await api.ok('/import/events', { events: Array.from({ length: 255 }, (_, i) =>
    ({ ...group('full'), client_msg_no: 'full', event_key: `k${i}` })) });
  for (let i = 0; i < 8; ++i)
    await api.ok(...event('delta', words('x'.repeat(256 << 10))));
  await api.refuses(/2 MiB/, ...event('delta', words('x')));
  await api.refuses(/256 event keys/, ...event('close', {}, { event_key: 'k' }));
  await api.ok(...event('close'));
  await api.ok(...event('finish'));
  const found = await api.last(group('full'));
  assert.equal(plain(found.stream_data).length, 2 << 20);
  assert.ok(found.event_meta.completed);
});

test('events after a purge are rejected, and a new stream works', async () => {
  const event = await api.stream(group('purged'), 'purged');
  await api.ok(...event('delta', words('secret')));
  await api.ok('/channel/purge', group('purged'));
  for (const type of ['delta', 'close'])
    await api.refuses(/^message not found$/, ...event(type, words('late')));
  await api.refuses(/^message not found$/, ...event('delta', words('late'),
    { channel_type: 1, client_msg_no: 'removed' }));
  const next = await api.stream(group('purged'), 'next');
  await api.ok(...next('delta', words('new')));
  await api.ok('/message/send', { ...group('purged'), client_msg_no: 'live',
    is_stream: 1, header: { no_persist: 1 }, payload: 'e30=' });
  await api.ok(...next('delta', words('new'), { client_msg_no: 'live' }));
});

test('a stream continues after a kill of the node', async () => {
  const chat = { channel_id: 'ann', channel_type: 1, login_uid: 'bot' };
  const event = await api.stream(chat, 'long');
  const earlier = await statesOf(group('types'));
  await api.ok(...event('delta', words('before ')));
  await node.kill();
  await node.run();
  await api.ok(...event('delta', words('after')));
  assert.equal(plain((await api.last(chat)).stream_data), 'before after');
  assert.deepEqual(await statesOf(group('types')), earlier);
});
