// Runs `@jindou/client/mini` against a node, with only the language, timers and a stand-in `wx`.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, it } from 'node:test';
import { types } from 'node:util';
import { runInNewContext } from 'node:vm';
import WebSocket from 'ws';

import { becomes, chatNode, person, sign, textsOf } from '../support/adapter.mjs';
import { bundleFolder, online } from '../support/js_client.mjs';

/** It follows the typings of WeChat. `line.offline` turns its network off. */
function standInWx(values, line) {
  async function fetchFor({ url, method, header, data, dataType }) {
    assert.ok(!line.offline && (typeof data === 'string' || types.isArrayBuffer(data)));
    const response = await fetch(url, { method, headers: header, body: Buffer.from(data) });
    const text = await response.text();
    return { statusCode: response.status, header: Object.fromEntries(response.headers),
      data: (dataType ?? 'json') === 'json' ? JSON.parse(text) : text };
  }
  return {
    request(options) {
      fetchFor(options).then(options.success, () => options.fail({ errMsg: 'request:fail' }));
      return { abort() {} };
    },
    connectSocket({ url }) {
      const socket = line.socket = new WebSocket(url);
      const on = (name) => (listener) => socket.addEventListener(name, ({ data }) => listener({ data }));
      return { onOpen: on('open'), onMessage: on('message'), onClose: on('close'), onError: on('error'),
        send: ({ data }) => socket.send(data), close: () => socket.close() };
    },
    getStorageInfoSync: () => ({ keys: [...values.keys()] }),
    getStorageSync: (key) => values.get(key) ?? '',
    setStorageSync: (key, value) => void values.set(key, value),
    removeStorageSync: (key) => void values.delete(key),
  };
}

const source = readFileSync(join(bundleFolder, '../miniprogram/mini.js'), 'utf8');

/** Starts the mini-program. Some platforms also lack `globalThis` and `at`. */
function launch(t, uid, values = new Map(), line = {}) {
  const { connectChat, miniOptions } = runInNewContext(`delete Array.prototype.at;
    ((module, globalThis) => { ${source}\n return module.exports; })({})`,
  { setTimeout, clearTimeout, setInterval, clearInterval });
  const chat = connectChat(node.url, () => sign(uid),
    { ...miniOptions(standInWx(values, line)), uid, keepChats: true });
  t.after(() => chat.close());
  return chat;
}

let node;
before(async () => { node = await chatNode('--files.dir=files'); });
after(() => node.discard());

it('chats, and catches up after a lost socket', async (t) => {
  const line = {};
  const [ann, ben] = [launch(t, 'ann', new Map(), line), await online(t, node.url, 'ben')];
  await ann.open(person('ben'));
  ann.send(person('ben'), '你好');
  await becomes(() => textsOf(ben.heard), ['你好']);
  line.socket.terminate();
  ben.send(person('ann'), 'grüß dich');
  await becomes(() => textsOf(ann.timeline(person('ben')).messages), ['你好', 'grüß dich']);
  await ann.edit(ann.timeline(person('ben')).messages[0], '您好');
  await becomes(() => textsOf(ben.updates), ['您好']);
  await assert.rejects(ann.call('/channel/members', { channel_id: 'none', channel_type: 2 }), { status: 403 });
  const team = await ann.createGroup('Team', ['ben']);
  await becomes(() => ann.members(team).map((x) => x.uid), ['ann', 'ben']);
});

it('uploads a photo from its bytes, without its location', async (t) => {
  const [cem, dan] = [launch(t, 'cem'), await online(t, node.url, 'dan')];
  const jpeg = (...more) => Buffer.from(['\xff\xd8', ...more, '\xff\xda\0\x02pixels\xff\xd9'].join(''), 'latin1');
  const bytes = Uint8Array.from(jpeg('\xff\xe1\0\x0alocation')).buffer;
  await cem.sendFile(person('dan'), { bytes, type: 'image/jpeg', name: 'view.jpg' }, { width: 4, height: 3 });
  await becomes(() => dan.heard.length, 1);
  const { key, ...file } = dan.heard[0].file;
  assert.deepEqual(file, { name: 'view.jpg', size: jpeg().length, width: 4, height: 3, picture: true });
  assert.deepEqual(Buffer.from(await (await fetch(await dan.link(person('cem'), key))).arrayBuffer()), jpeg());
  await assert.rejects(cem.sendFile(person('dan'), { bytes: Buffer.from('....ftypheic'), type: 'image/heic' }),
    { code: 'unsupported_picture' });
});

it('opens offline, sends later what has waited, and stores nothing after a logout', async (t) => {
  const values = new Map([['setting', 'of the app']]);
  const first = launch(t, 'eve', values);
  await first.open(person('fay'));
  first.send(person('fay'), 'one');
  await becomes(() => [first.status, first.summary(person('fay')).last.seq], ['online', 1]);
  // A close during a sync keeps the earlier copy of the chats, and a new chat can start a sync.
  await becomes(() => [...values].some(([key, x]) => key.endsWith('chats') && x.includes('"one"')), true);
  await first.close();
  const offline = launch(t, 'eve', values, { offline: true });
  await becomes(() => [offline.status, textsOf(offline.timeline(person('fay')).messages)], ['offline', ['one']]);
  offline.send(person('fay'), 'two');
  await offline.close();
  const last = launch(t, 'eve', values);
  await becomes(async () => (await node.history('eve', 'fay', 1)).length, 2);
  await last.logout();
  assert.deepEqual([...values.keys()], ['setting']);
});
