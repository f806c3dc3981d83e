// Tests the messages of the page /embed, its requests for tokens and its push registration.
import assert from 'node:assert/strict';
import { it } from 'node:test';

import { load } from './load.mjs';

const [{ messageIn }, { TokenRequests }, { DevicePush }] =
  await Promise.all(['protocol', 'tokens', 'device_push'].map((x) => load(`embed/${x}.ts`)));

const read = (x) => messageIn(JSON.stringify(x));
const settle = () => new Promise(setImmediate);

it('ignores unknown types and fields', () => {
  for (const type of ['future', 'ready', 'invalid', 'constructor', 7, undefined])
    assert.equal(read({ type }), undefined);
  assert.deepEqual(read({ type: 'start', uid: 'ann', server: 'x', token: 'x', group: null, lang: 1,
    texts: { send: 'Go', back: {} }, colours: ['red'] }),
  { type: 'start', uid: 'ann', deviceFlag: 0, person: '', group: '', live: '', labels: '', lang: '', theme: '', without: '', formatting: false,
    exclusive: false, texts: { send: 'Go' }, colours: {} });
});

it('names what is wrong with a message', () => {
  for (const x of [undefined, {}, '', '{', 'null', '[]', `{"type":"back"}${' '.repeat(2 ** 18)}`])
    assert.match(messageIn(x).why, /JSON object/);
  for (const [field, x] of [['uid', { type: 'start', uid: 7 }],
    ['group', { type: 'start', uid: 'a', group: 7 }],
    ['live', { type: 'start', uid: 'a', live: 7 }],
    ...[7, {}, ['a b'], 'a b c d e', 'x'.repeat(65)].map((labels) => ['labels', { type: 'start', uid: 'a', labels }]),
    ['deviceFlag', { type: 'start', uid: 'a', deviceFlag: '1' }], ['id', { type: 'token', token: 't' }],
    ['active', { type: 'active', active: 'false' }], ['body', { type: 'push', body: { provider: 'fcm' } }],
    ['channel_id', { type: 'open', channel_id: 7, channel_type: 1 }],
    ...[undefined, 0, '', 'x', 1.5, 256].map((type) =>
      ['channel_type', { type: 'open', channel_id: 'a', channel_type: type }])])
    assert.match(read(x).why, new RegExp(`"${field}"`));
});

it('takes labels as a text or as a list', () => {
  for (const labels of [' open\ta,b ', ['open', 'a,b']])
    assert.equal(read({ type: 'start', uid: 'ann', labels }).labels, 'open a,b');
});

it('opens a chat with the data of a push', () => {
  for (const type of [2, '2']) {
    assert.deepEqual(read({ type: 'open', uid: 'ann', channel_id: 'g', channel_type: type }),
      { type: 'open', uid: 'ann', chat: { id: 'g', type: 2 } });
  }
});

it('matches tokens by their id, and gives up old requests', async () => {
  const requests = new TokenRequests(() => {});
  const results = [];
  for (let i = 0; i < 9; i += 1)
    requests.ask('ann', false).then((x) => { results[i] = x; }, () => { results[i] = 'failed'; });
  for (const [id, token] of [[1, 'late'], [3, 'three'], [3, 'again'], [2, ''], [99, 'unasked']])
    requests.answer(id, token);
  await settle();
  assert.deepEqual(results, ['failed', 'failed', 'three']);
});

/** Each call waits until the test ends it. */
function pushWithCalls() {
  const [calls, errors] = [[], []];
  const chat = { status: 'offline', on: (_, listener) => { chat.onStatus = listener; },
    call: (path) => new Promise((done, fail) => calls.push({ path, done, fail })) };
  const enter = (status) => {
    chat.status = status;
    chat.onStatus();
    return settle();
  };
  const push = new DevicePush(chat, (x) => errors.push(x));
  push.register({ provider: 'fcm', token: 't' });
  return { push, calls, errors, enter };
}

it('registers a push once it is online, and repeats only a temporary failure', async () => {
  const { calls, errors, enter } = pushWithCalls();
  await enter('connecting');
  assert.equal(calls.length, 0);
  for (const temporary of [true, false]) {
    await enter('online');
    calls.at(-1).fail({ temporary });
    await enter('offline');
  }
  await enter('online');
  assert.deepEqual([calls.length, errors.length], [2, 2]);
});

it('unregisters after a running registration, and waits for 5 seconds at most', async (t) => {
  t.mock.timers.enable({ apis: ['setTimeout'] });
  const { push, calls, enter } = pushWithCalls();
  await enter('online');
  const result = push.unregister();
  await settle();
  assert.equal(calls.length, 1);
  calls[0].fail({ temporary: true });
  await settle();
  await enter('online');
  t.mock.timers.tick(5000);
  assert.deepEqual([await result, calls.map((x) => x.path)],
    [false, ['/push/register', '/push/unregister']]);
});
