// How each library sends a streamed answer: its pieces, its steps and its end.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, describe, it } from 'node:test';

import { BackEnd } from '../support/back_end.mjs';
import { all, libraries } from '../support/libraries.mjs';
import { LossyProxy } from '../support/lossy_proxy.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';

const path = '/message/event';
const rejected = [400, { outcome: 'final', code: 'rejected' }];
const { first } = LossyProxy;
let node, hasty, backEnd, closeBackEnd;
let groups = 0;

before(async () => {
  backEnd = await BackEnd.start({ after: (close) => { closeBackEnd = close; } });
  node = await NodeProcess.start('--cluster.groups=2', ...backEnd.options, '--webhook.focus-events=msg.finished');
});

after(async () => {
  libraries.forEach((x) => x.close());
  await Promise.all([node?.discard(), hasty?.then((x) => x.discard())]).finally(closeBackEnd);
});

const stepsIn = (x) => x.steps.map(({ key, title, state }) => [key, title, state]);

for (const library of libraries) describe(library.name, () => {
  async function setUp(t, rule = () => undefined, at = node) {
    const group = `group-${groups++}`;
    const proxy = Object.assign(await LossyProxy.start(t, at.http), { rule });
    const webhookSecret = readFileSync(join(node.dataFolder, 'webhook.secret'), 'utf8');
    const chat = await library.open(proxy.url, { token: at.token, timeoutMs: 120_000, webhookSecret });
    await chat.groups.set(group, { members: ['ann', 'bot'] });
    return { chat, group,
      begin: (more) => chat.stream({ group, sender: 'bot', ...more }),
      events: () => proxy.requests.filter((x) => x.path === path).map((x) => JSON.parse(x.text)),
      newest: async () => (await all(chat.history({ group }))).at(-1),
      stop: ({ id }) => at.must('/message/stop', { login_uid: 'ann', channel_id: group, channel_type: 2, message_id: id }) };
  }

  it('returns from write while the node is silent, and gathers the pieces', async (t) => {
    const gate = Promise.withResolvers();
    const { begin, events, newest } = await setUp(t, first(path, gate.promise));
    const stream = await begin();
    await stream.write('a');
    await eventually(() => events().length === 1, 'the first piece');
    for (const piece of 'bcd')
      await stream.write(piece);
    gate.resolve();
    await eventually(async () => (await newest()).text === 'abcd', 'the rest, without a further call');
    assert.deepEqual(events().map((x) => [x.offset, x.payload.delta]), [[0, 'a'], [1, 'bcd']]);
  });

  it('sends at most one event in 200 ms', async (t) => {
    const { begin, events, newest } = await setUp(t);
    const [stream, began] = [await begin(), performance.now()];
    let text = '';
    await eventually(async () => {
      await stream.write('é');
      text += 'é';
      return events().length >= 4;
    }, 'four events');
    assert.ok(performance.now() - began > 3 * 195);
    await stream.close();
    assert.deepEqual([(await newest()).text, events().map((x) => x.payload.delta ?? '').join('')], [text, text]);
  });

  it('reports a failure in the background at a later write, and loses no piece', async (t) => {
    const { begin, newest } = await setUp(t, first(path, rejected));
    const stream = await begin();
    let text = '';
    const error = await eventually(() => {
      text += 'a';
      return stream.write('a').catch((x) => x);
    }, 'the failure');
    await stream.close();
    assert.deepEqual([error.code, (await newest()).text], ['rejected', text]);
  });

  it('ends the stream, and then reports a rejection that no call has reported', async (t) => {
    const { begin, newest } = await setUp(t, first(path, rejected));
    const stream = await begin();
    await stream.write('a');
    await assert.rejects(stream.close(), { code: 'rejected' });
    const { text, streaming } = await newest();
    assert.deepEqual([text, streaming], ['a', false]);
  });

  it('divides a long text among events, and takes no more than a message can have', async (t) => {
    const { begin, newest } = await setUp(t);
    const [stream, long] = [await begin(), `${'\x01'.repeat(49_999)}${'🚲'.repeat(30_000)}`];
    await stream.write(long);
    await assert.rejects(stream.write('é'.repeat(2 ** 20)), { code: 'stream_too_large', outcome: 'final' });
    await stream.write('');
    assert.ok((await newest()).text === long);
    await stream.close(`b${long}`);
    assert.ok((await newest()).text === `b${long}`);
  });

  it('sends the text before a step, and the whole step in each event', async (t) => {
    const { begin, events } = await setUp(t);
    const stream = await begin();
    await stream.write('a');
    await stream.step('x', { title: 'One' });
    await stream.step('x', { title: 'Two', state: 'running' });
    await stream.step('x', { state: 'failed' });
    await stream.step('x', { title: 'Again' });
    const step = (title, state) => ({ kind: 'step', title, state });
    assert.deepEqual(events().map((x) => [x.event_key, x.event_type, x.payload]), [
      [undefined, 'stream.delta', { kind: 'text', delta: 'a' }],
      ['step:x', 'stream.snapshot', step('One', 'running')], ['step:x', 'stream.snapshot', step('Two', 'running')],
      ['step:x', 'stream.error', { snapshot: step('Two', 'failed') }]]);
  });

  it('rejects a wrong step, and goes on after one that the node has rejected', async (t) => {
    const { begin, events, newest } = await setUp(t, first(path, rejected));
    const stream = await begin();
    for (const [key, options] of [['', { title: 'a' }], [7, { title: 'a' }], ['x', {}], ['x', { title: 7 }], ['x', { titel: 'a' }],
      ['x', { title: 'a', state: 'cancelled' }], ['x', { title: 'é'.repeat(501) }], ['x'.repeat(201), { title: 'a' }]])
      await assert.rejects(stream.step(key, options), { name: /TypeError|ValueError/ });
    assert.deepEqual(events(), []);
    await assert.rejects(stream.step('x', { title: 'a', state: 'done' }), { code: 'rejected' });
    await stream.write('b');
    await stream.close();
    const { text, steps } = await newest();
    assert.deepEqual([text, steps], ['b', []]);
  });

  it('ends the running steps with the answer, also after a restart', async (t) => {
    const { chat, begin, newest } = await setUp(t);
    for (const [end, state] of [['close', 'done'], ['fail', 'failed']]) {
      const stream = await begin();
      await stream.step('a', { title: 'A', state: 'done' });
      await stream.step('b', { title: 'B' });
      const resumed = await chat.resumeStream(await newest());
      await resumed.step('c', { title: 'C' });
      await resumed[end]();
      const message = await newest();
      assert.deepEqual([message.streaming, ...stepsIn(message)], [false, ['a', 'A', 'done'], ['b', 'B', state], ['c', 'C', state]]);
    }
  });

  it('adds a payload to the message', async (t) => {
    const { begin, newest } = await setUp(t);
    await begin({ stoppableBy: ['ann'], payload: { mention: { uids: ['ann'] } } });
    assert.deepEqual((await newest()).payload, { type: 1, content: '', stoppable_by: ['ann'], mention: { uids: ['ann'] } });
  });

  it('reads the steps in the order of their start, with their positions', async (t) => {
    const { begin, newest } = await setUp(t);
    const stream = await begin();
    await stream.step('z', { title: 'First' });
    await stream.write('你好, ');
    await stream.step('a', { title: 'Second' });
    await stream.write('Ann');
    await stream.close();
    assert.deepEqual((await newest()).steps.map((x) => [x.key, x.position]), [['z', 0], ['a', 4]]);
  });

  it('resumes a text that begins with a byte order mark', async (t) => {
    const { chat, begin, newest } = await setUp(t);
    const stream = await begin();
    await stream.write('\ufeffab');
    await stream.step('a', { title: 'A' });
    const resumed = await chat.resumeStream(await newest());
    await resumed.write('cd');
    await resumed.close();
    const { text, steps } = await newest();
    assert.deepEqual([text, steps[0].position], ['\ufeffabcd', 3]);
  });

  it('finds a stop before the first word, which cancels the running step', async (t) => {
    const { begin, newest, stop } = await setUp(t);
    const stream = await begin({ stoppableBy: ['ann'] });
    await stream.step('a', { title: 'A', state: 'done' });
    await stream.step('b', { title: 'B' });
    await stop(stream);
    await assert.rejects(stream.step('b', { state: 'done' }), { name: 'StoppedError' });
    await stream.close();
    const message = await newest();
    assert.deepEqual([message.stopped, message.text, ...stepsIn(message)], [true, '', ['a', 'A', 'done'], ['b', 'B', 'cancelled']]);
  });

  it('parses the end of a stream in a webhook', async (t) => {
    const { chat, group, begin, stop } = await setUp(t);
    const [closed, stopped] = [await begin({ payload: { hops: 1 } }), await begin({ stoppableBy: ['ann'] })];
    await closed.write('你好');
    await closed.close();
    await stop(stopped);
    await eventually(() => backEnd.taken('msg.finished').some((x) => x.message_idstr === stopped.id), 'the webhook');
    const parse = (x, name) => chat.webhooks.parse(Buffer.from(x.text), x.headers, name);
    const events = await Promise.all(backEnd.of('msg.finished').map((x) => parse(x, x.event)));
    const ends = new Map(events.flatMap((x) => x.finished).map(({ message: x, status, cause }) =>
      [x.id, [x.group, x.sender, x.text, x.payload.hops, x.streaming, x.stopped, status, cause]]));
    assert.deepEqual([ends.get(closed.id), ends.get(stopped.id)], [[group, 'bot', '你好', 1, false, false, 'closed', 'back_end'],
      [group, 'bot', '', undefined, false, true, 'cancelled', 'stop']]);
    await assert.rejects(parse(backEnd.of('msg.finished')[0], 'msg.notify'), { name: 'WebhookError' });
  });

  it('reports the timeout as a failure', async (t) => {
    hasty ??= NodeProcess.start('--cluster.groups=2', '--channel.stream-timeout=1s', '--retention.interval=100ms');
    const { chat, group, begin } = await setUp(t, undefined, await hasty);
    const calls = [(x) => x.write('a').then(() => x.write('')), (x) => x.step('a', { title: 'A' }), (x) => x.close()];
    const streams = await Promise.all(calls.map(() => begin()));
    await eventually(async () => (await all(chat.history({ group }))).every((x) => !x.streaming), 'the timeout');
    for (const [i, call] of calls.entries()) {
      await assert.rejects(call(streams[i]), { name: 'JindouError', code: 'stream_timeout', outcome: 'final' });
      await streams[i].fail();
    }
  });
});
