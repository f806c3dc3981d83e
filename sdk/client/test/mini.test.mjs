// Tests how `@jindou/client/mini` handles the failures of a platform.
import assert from 'node:assert/strict';
import { it } from 'node:test';

import { miniOptions } from '../build/mini.js';

/** Returns a socket, the listeners of its task, and a list of what has happened. */
function socketWith(onConnect = () => {}) {
  const [on, log] = [{}, []];
  const task = { send: (x) => x.fail(), close: () => log.push('task closed') };
  for (const name of ['Open', 'Message', 'Close', 'Error'])
    task[`on${name}`] = (listener) => { on[name] = listener; };
  const { WebSocket } = miniOptions({ connectSocket: (x) => onConnect(x) ?? task });
  const socket = Object.assign(new WebSocket('wss://node'),
    { onopen: () => log.push('open'), onclose: () => log.push('close') });
  return { socket, on, log };
}

it('reports the end of a socket once', (t) => {
  t.mock.timers.enable({ apis: ['setTimeout'] });
  const [refused, broken, mute] = [socketWith((x) => x.fail()), socketWith(), socketWith()];
  broken.on.Error();
  broken.on.Close();
  mute.on.Open();
  mute.socket.send('x');
  t.mock.timers.tick(1);
  assert.deepEqual([refused.log, broken.log, mute.log], [['close'], ['close'], ['open', 'close']]);
});

it('closes a socket again that opens after its close', () => {
  const { socket, on, log } = socketWith();
  socket.close();
  on.Open();
  assert.deepEqual(log, ['task closed', 'task closed']);
});

it('passes on the headers and the failure of a request', async () => {
  const respond = (x) => x.success({ statusCode: 429, header: { 'retry-after': 3 }, data: '{}' });
  const call = (request, init) => miniOptions({ request }).fetch('https://node', { body: '{}', ...init });
  const { ok, status, headers } = await call(respond);
  assert.deepEqual([ok, status, headers.get('Retry-After'), headers.get('Date')], [false, 429, '3', null]);
  await assert.rejects(call((x) => x.fail({ errMsg: 'url not in domain list' })), /domain list/);
  const control = new AbortController();
  const aborted = call((x) => ({ abort: () => x.fail({ errMsg: 'abort' }) }), { signal: control.signal });
  control.abort();
  await assert.rejects(aborted, /abort/);
});

it('keeps its keys apart, and rejects a write that does not fit', async () => {
  const values = new Map([['"ann"own', 'of the app'], ['other/"ann"draft', 'of another server']]);
  const { storage } = miniOptions({
    getStorageInfoSync: () => ({ keys: [...values.keys()] }),
    getStorageSync: (key) => values.get(key),
    setStorageSync: (key, value) => value.length > 5 ? assert.fail('full') : values.set(key, value),
  });
  await storage.write('"ann"draft', 'hi');
  assert.deepEqual(await storage.read('"ann"'), [['"ann"draft', 'hi']]);
  await assert.rejects(storage.write('"ann"chats', 'too long'), /full/);
});
