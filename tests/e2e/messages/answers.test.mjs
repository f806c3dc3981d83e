// Tests the steps, the end and the timeout of streamed messages on one node.
import assert from 'node:assert/strict';
import { after, before, it } from 'node:test';

import { words } from '../support/api.mjs';
import { BackEnd } from '../support/back_end.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';
import { bothKinds, chatOptions, newGroup, text } from '../support/raw_chat.mjs';
import { settle } from '../support/settle.mjs';

let node, hooks, closeHooks;

const options = () => [...chatOptions, ...hooks.options, '--webhook.focus-events=msg.finished'];

before(async () => {
  hooks = await BackEnd.start({ after: (close) => { closeHooks = close; } });
  node = await NodeProcess.start(...options());
});
after(() => node.discard().finally(closeHooks));

const step = (state) => ({ kind: 'step', title: 'Searching', state });
const begin = (stream, key) => stream.event('snapshot', step('running'), { event_key: `step:${key}` });
const complete = (stream, key) => stream.event('close', { snapshot: step('done') }, { event_key: `step:${key}` });
const stop = async (user, { id }) => (await user.ok('/message/stop', { message_id: id })).stream_status;
const extrasOf = async (user) => (await user.ok('/message/extra/sync', { extra_version: 0 })).extras
  .map((x) => JSON.parse(atob(x.content_edit)).content);

async function streamsOf(reader, stream) {
  const { event_meta } = await reader.read(stream);
  return event_meta.events.map((x) => `${x.event_key} ${x.status} ${x.text_offset ?? 0}`);
}

/** Returns what the webhook has said of a message. A request can be repeated. */
async function reportsOf(at, { id }) {
  await settle(at);
  const all = hooks.taken('msg.finished').filter((x) => x.message_idstr === id);
  return [...new Set(all.map((x) => `${x.status} ${x.cause} ${x.text}`))];
}

for (const [kind, newChat] of bothKinds) {
  it(`does not end an answer in ${kind} with its first step, and stops all its streams`, async () => {
    const { back, ben } = await newChat(node);
    const { events } = await ben.connect();
    const stream = await back.stream([ben.uid]);
    await begin(stream, 'z');
    await complete(stream, 'z');
    await begin(stream, 'a');
    assert.deepEqual([(await ben.read(stream)).end, await extrasOf(ben), await reportsOf(node, stream)], [undefined, [], []]);
    assert.equal(await stop(ben, stream), 'cancelled');
    assert.equal(await stream.event('delta', words('')), 'cancelled');
    assert.deepEqual(await streamsOf(ben, stream), ['step:z closed 0', 'step:a cancelled 0', 'main cancelled 0']);
    assert.deepEqual([(await ben.read(stream)).end, await extrasOf(ben), await reportsOf(node, stream)],
      [1, [''], ['cancelled stop ']]);
    assert.deepEqual(events.map((x) => x.type), ['snapshot', 'close', 'snapshot', 'cancel'].map((x) => `stream.${x}`));
  });
}

it('places the steps in the text, and reports the end without private streams', async () => {
  const { back, ann } = await newGroup(node);
  const { events } = await ann.connect();
  const stream = await back.stream();
  await stream.event('delta', words('Grüß '));
  await begin(stream, 'z');
  await stream.event('delta', words(''));
  await stream.event('delta', words('dich'));
  await begin(stream, 'a');
  await stream.event('delta', words('secret'), { event_key: 'thought', visibility: 'private' });
  await stream.event('finish');
  assert.deepEqual(await streamsOf(ann, stream), ['main closed 0', 'step:z closed 7', 'step:a closed 11']);
  assert.deepEqual(await reportsOf(node, stream), ['closed back_end Grüß dich']);
  const report = hooks.taken('msg.finished').find((x) => x.message_idstr === stream.id);
  assert.deepEqual([report.channel_id, report.message_seq, report.from_uid, report.client_msg_no, JSON.parse(atob(report.payload))],
    [back.chat.channel_id, stream.seq, 'bot', stream.number, text('')]);
  assert.deepEqual(events.map((x) => x.type), ['delta', 'snapshot', 'delta', 'snapshot', 'finish'].map((x) => `stream.${x}`));

  const hidden = await back.stream();
  await hidden.event('delta', words('secret'), { visibility: 'private' });
  await hidden.event('error', { error: 'secret' });
  assert.deepEqual(await reportsOf(node, hidden), ['error back_end ']);
  assert.ok(hooks.requests.every((x) => !x.text.includes('secret')));
});

it('gives the events of a client\'s streamed message its id', async () => {
  for (const [, newChat] of bothKinds) {
    const { back, ann, ben } = await newChat(node);
    const { events } = await ben.connect();
    const { id } = await ann.send(text(''), { setting: 2, clientMsgNo: `of-${ann.uid}` });
    await back.ok('/message/event', { from_uid: ann.uid, client_msg_no: `of-${ann.uid}`, event_id: 'e',
      event_type: 'stream.close' });
    assert.deepEqual(await reportsOf(node, { id }), ['closed back_end ']);
    assert.deepEqual(events.map((x) => JSON.parse(x.data).message_idstr), [id]);
  }
});

it('lets silent answers fail, also those from before a restart', async (t) => {
  const own = await NodeProcess.startFor(t, ...options());
  const { back, ann } = await newGroup(own);
  const [half, closed, recalled] = [await back.stream(), await back.stream(), await back.stream()];
  await half.event('delta', words('half'));
  await begin(half, 'a');
  await closed.event('close');
  await back.recall(recalled);
  await own.stop();
  own.options.push('--channel.stream-timeout=200ms');
  await own.run();
  const { events } = await ann.connect();
  const empty = await back.stream();
  await eventually(async () => (await ann.read(empty)).end === 1, 'the timeout');
  for (const [type, payload] of [['delta', words('late')], ['delta', words('')], ['close'], ['finish']])
    assert.equal(await half.event(type, payload), 'error');
  const { error, stream_data } = await ann.read(half);
  assert.deepEqual([error, atob(stream_data), await streamsOf(ann, half)], ['timeout', 'half', ['main error 0', 'step:a error 4']]);
  assert.deepEqual(await Promise.all([half, empty, closed, recalled].map((x) => reportsOf(own, x))),
    [['error timeout half'], ['error timeout '], ['closed back_end '], []]);
  assert.ok(events.every((x) => x.id === '____timeout' && x.type === 'stream.error'));
  const { message_idstr, event_key, payload } = JSON.parse(events.at(-1).data);
  assert.deepEqual([message_idstr, event_key, payload], [empty.id, 'main', { error: 'timeout' }]);
});

it('keeps the rules of v2 with node.v2-rules', async (t) => {
  const own = await NodeProcess.startFor(t, ...options(), '--node.v2-rules');
  const { back, ann } = await newGroup(own);
  const { events } = await ann.connect();
  const stream = await back.stream([ann.uid]);
  await stream.event('delta', words(''), { event_key: 'z' });
  await stream.event('delta', words('first'), { event_key: 'a' });
  await stream.event('close', null, { event_key: 'a' });
  assert.equal(await stop(ann, stream), 'closed');
  await stream.event('finish');
  assert.deepEqual([await streamsOf(ann, stream), await extrasOf(ann), await reportsOf(own, stream), events.length],
    [['a closed 0', 'z open 0'], ['first'], ['closed back_end first'], 4]);
});
