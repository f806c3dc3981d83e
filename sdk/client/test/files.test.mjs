// Tests that a file waits in the outbox like a text, and that none is dropped in silence.
import assert from 'node:assert/strict';
import { it } from 'node:test';

import '../build/sync/send_file.js'; // The fake clock would not wait for its first import.
import { FakeNode, jwt, memory, person, shown } from './fake_node.mjs';

const ben = person('ben');
const day = 86_400_000;
const fileOf = (text) => new File([text], `${text}.txt`, { type: 'text/plain' });
const queue = (chat, text) => chat.queueFile(ben, fileOf(text), { caption: text });
const first = (chat) => chat.timeline(ben).messages[0];
/** The fake node answers `not_found` to the calls for profiles. */
const codesOf = (chat) =>
  chat.errors.map((x) => x.code).filter((x) => x !== 'network' && x !== 'not_found');
const outcomeOf = (promise) => promise.then((x) => x, (error) => error.code);
const refusal = (status, code) => Response.json({ code, msg: code }, { status });

/** A node that also has files. */
class FileNode extends FakeNode {
  /** The uploaded files by key, and the number of PUT requests. */
  files = new Map();
  puts = 0;
  /** Returns the status of a PUT, or a promise of it. With 0, there is no response. */
  statusFor = () => 200;

  constructor(t, limits = { tracked: 1 }) {
    super(t);
    let keys = 0;
    Object.assign(this.routes, {
      '/file/limits': () => ({ enabled: 1, bytes_max: 1000, ...limits }),
      '/file/upload': (x) => {
        const key = ['a', '0', `${keys += 1}`].map((y) => y.padStart(32, '0')).join('/')
          + ({ 'image/png': '.png', 'audio/mp4': '.m4a' }[x.content_type] ?? '');
        return { key, url: key, method: 'PUT', headers: { 'If-None-Match': '*' } };
      },
      '/file/link': (x) => ({ files: [], rejected_keys: x.keys.filter((y) => !this.files.has(y)) }),
      '/file/forward': () => ({}),
      '/channel/profile': () => ({}),
    });
  }

  fetchOf(line) {
    const call = super.fetchOf(line);
    return (url, request) => request.method === 'PUT' ? this.put(url, request) : call(url, request);
  }

  async put(key, { body, signal }) {
    this.puts += 1;
    const status = await Promise.race([this.statusFor(),
      new Promise((done) => signal?.addEventListener('abort', () => done(0)))]);
    if (status === 0)
      throw new TypeError('fetch failed');
    if (status === 200)
      this.files.set(key, body);
    return { status };
  }

  /** Makes each PUT wait until the result is called. */
  slowDown() {
    let release;
    const released = new Promise((x) => { release = x; });
    this.statusFor = () => released;
    return () => release(200);
  }

  bodiesOf(path) {
    return this.calls.filter(([x]) => x === path).map(([, body]) => body);
  }

  /** The text of each stored message, or that of its file in brackets. */
  received() {
    return Promise.all((this.rows.get('ben') ?? []).map(async (row) => {
      const { url, content } = JSON.parse(atob(row.payload));
      return url ? `[${await this.files.get(url)?.text()}]` : content;
    }));
  }
}

for (const [kind, storageOf] of [['with', memory], ['without', () => false]]) {
  it(`sends a file from offline in its order among the texts, ${kind} a storage`, async (t) => {
    const [node, storage] = [new FileNode(t), storageOf()];
    const chat = await node.start({ storage, offline: true });
    chat.send(ben, 'one');
    const sent = chat.sendFile(ben, fileOf('two'), { caption: 'two' });
    chat.send(ben, 'three');
    await node.pass(60_000);
    const { upload, file } = chat.timeline(ben).messages[1];
    assert.deepEqual([shown(chat, ben), upload.name, upload.memoryOnly, file],
      [['one sending', 'two sending', 'three sending'], 'two.txt', !storage, undefined]);
    const release = node.slowDown();
    chat.restore();
    chat.send(person('cem'), 'other chat');
    await node.pass();
    assert.deepEqual(node.stored, ['one', 'other chat']);
    release();
    await node.pass();
    assert.deepEqual(await node.received(), ['one', '[two]', 'three']);
    const message = await sent;
    assert.deepEqual([message.file.name, message.upload, storage.values?.size ?? 0, codesOf(chat)],
      ['two.txt', undefined, 0, []]);
  });

  it(`keeps a file through a loss of the network, ${kind} a storage`, async (t) => {
    const node = new FileNode(t);
    const chat = await node.start({ storage: storageOf() });
    let cut;
    node.statusFor = () => 0;
    node.routes['/file/upload'] = ((sign) => (x) => {
      cut ??= setTimeout(chat.cut, 50);
      return sign(x);
    })(node.routes['/file/upload']);
    queue(chat, 'one');
    await node.pass(60_000);
    assert.deepEqual(shown(chat, ben), ['one sending']);
    node.statusFor = () => 200;
    chat.restore();
    await node.pass(5000);
    assert.deepEqual(await node.received(), ['[one]']);
  });

  it(`keeps the key of an upload that is interrupted again and again, ${kind} a storage`, async (t) => {
    const node = new FileNode(t);
    const chat = await node.start({ storage: storageOf() });
    const sign = node.routes['/file/upload'];
    node.routes['/file/upload'] = (x) =>
      ({ ...x.key ? { key: x.key, url: x.key, method: 'PUT', headers: {} } : sign(x), expires_in: 600 });
    node.statusFor = () => 0;
    queue(chat, 'one');
    for (let i = 0; i < 10; i += 1) {
      await node.pass(70_000);
      chat.resend(first(chat));
    }
    node.statusFor = () => 200;
    await node.pass(70_000);
    assert.deepEqual(await node.received(), ['[one]']);
    assert.deepEqual(node.bodiesOf('/file/upload').map((x) => x.key), [undefined, ...node.files.keys()]);
  });

  it(`asks for a new key if the node has given the old one up, ${kind} a storage`, async (t) => {
    const node = new FileNode(t);
    const chat = await node.start({ storage: storageOf() });
    node.statusFor = () => [0, 410, 200][node.puts - 1];
    queue(chat, 'one');
    await node.pass(60_000);
    assert.deepEqual([await node.received(), node.bodiesOf('/file/upload').length], [['[one]'], 2]);
  });

  it(`takes status 412 of the node's disk for a lost response, ${kind} a storage`, async (t) => {
    const node = new FileNode(t);
    const chat = await node.start({ storage: storageOf() });
    const sign = node.routes['/file/upload'];
    node.routes['/file/upload'] = (x) => ({ ...sign(x), headers: {} });
    node.statusFor = () => [0, 412][node.puts - 1];
    queue(chat, 'one');
    await node.pass(60_000);
    assert.deepEqual([node.stored.length, node.puts], [1, 2]);
  });

  it(`does not start an upload again for a new connection, ${kind} a storage`, async (t) => {
    const node = new FileNode(t);
    const chat = await node.start({ storage: storageOf() });
    const release = node.slowDown();
    queue(chat, 'one');
    for (const step of [chat.cut, chat.restore, release]) {
      await node.pass();
      step();
    }
    await node.pass();
    assert.deepEqual([await node.received(), node.puts], [['[one]'], 1]);
  });

  it(`fails a file at a full disk, lets texts pass, and resends, ${kind} a storage`, async (t) => {
    const node = new FileNode(t);
    const chat = await node.start({ storage: storageOf() });
    node.statusFor = () => 507;
    queue(chat, 'one');
    chat.send(ben, 'two');
    await node.pass();
    const failed = chat.timeline(ben).messages.find((x) => x.state === 'failed');
    assert.deepEqual([failed.reason, failed.fileError, node.puts, node.attempts],
      [-1, 'files_full', 1, ['two']]);
    node.statusFor = () => 200;
    chat.resend(failed);
    await node.pass();
    assert.deepEqual(await node.received(), ['two', '[one]']);
  });

  it(`leaves nothing behind when sendFile throws, ${kind} a storage`, async (t) => {
    const [node, storage] = [new FileNode(t), storageOf()];
    const chat = await node.start({ storage });
    const control = new AbortController();
    node.slowDown();
    const results = [outcomeOf(chat.sendFile(ben, fileOf('one'), { signal: control.signal }))];
    await node.pass();
    control.abort();
    node.statusFor = () => 0;
    results.push(outcomeOf(chat.sendFile(ben, fileOf('two'))));
    await node.pass(3000);
    node.routes['/file/upload'] = () => refusal(507, 'files_full');
    results.push(outcomeOf(chat.sendFile(ben, fileOf('three'))));
    await node.pass();
    assert.deepEqual(await Promise.all(results), ['cancelled', 'upload_failed', 'files_full']);
    assert.deepEqual([shown(chat, ben), node.attempts, storage.values?.size ?? 0], [[], [], 0]);
    assert.equal(node.bodiesOf('/file/upload').length, 3);
  });

  it(`holds an old file without an upload, ${kind} a storage`, async (t) => {
    const node = new FileNode(t);
    const chat = await node.start({ storage: storageOf(), offline: true, confirmAfterMs: day });
    queue(chat, 'one');
    await node.sleep(day + 1);
    chat.restore();
    await node.pass();
    assert.deepEqual([shown(chat, ben), node.puts], [['one held'], 0]);
    chat.resend(first(chat));
    await node.pass();
    assert.deepEqual(await node.received(), ['[one]']);
  });
}

it('waits for a server that has too many transfers', async (t) => {
  const node = new FileNode(t);
  const chat = await node.start();
  node.statusFor = () => [429, 503, 429, 503, 503][node.puts - 1] ?? 200;
  queue(chat, 'one');
  await node.pass(10_000);
  assert.deepEqual([await node.received(), node.bodiesOf('/file/upload').length], [['[one]'], 1]);
});

it('does not let a node that signs no upload block the chat', async (t) => {
  const node = new FileNode(t);
  const chat = await node.start();
  node.routes['/file/upload'] = () => refusal(503, 'unavailable');
  queue(chat, 'one');
  chat.send(ben, 'two');
  await node.pass(5000);
  assert.deepEqual(node.stored, []);
  await node.pass(20_000);
  assert.deepEqual([node.stored, chat.summary(ben).last.fileError], [['two'], 'unavailable']);
});

it('hands an upload over to the next chat if close cannot wait for it', async (t) => {
  const [node, storage] = [new FileNode(t), memory()];
  const one = await node.start({ storage });
  node.slowDown();
  const sent = one.sendFile(ben, fileOf('one'), { caption: 'one' });
  await node.pass();
  void one.close();
  const two = await node.start({ storage });
  node.statusFor = () => 200;
  await node.pass(7000);
  assert.deepEqual([shown(two, ben), node.puts], [['one sending'], 1]);
  await node.pass(4000);
  assert.deepEqual([await node.received(), (await sent).state, codesOf(one), storage.values.size],
    [['[one]'], 'sending', [], 0]);
});

it('lets one of several tabs upload a file, and another one if that takes long', async (t) => {
  for (const [waitMs, puts] of [[10_000, 1], [125_000, 2]]) {
    await t.test(`${waitMs} ms`, async (t) => {
      const [node, storage] = [new FileNode(t), memory()];
      const release = node.slowDown();
      const one = await node.start({ storage });
      queue(one, 'one');
      const two = await node.start({ storage });
      await node.pass(waitMs);
      assert.equal(node.puts, puts);
      release();
      await node.pass();
      // Without the lock, both tabs can send. A real node drops the second copy.
      assert.equal(new Set(node.rows.get('ben').map((x) => x.client_msg_no)).size, 1);
      assert.deepEqual([(await node.received())[0], storage.values.size], ['[one]', 0]);
      assert.deepEqual([one, two].map((x) => x.summary(ben).last.state), ['sent', 'sent']);
    });
  }
});

it('does not upload a file again after a reload', async (t) => {
  const [node, storage] = [new FileNode(t), memory()];
  node.reasonFor = () => 22;
  const one = await node.start({ storage });
  queue(one, 'one');
  await node.pass();
  one.cut();
  node.reasonFor = () => 1;
  await node.start({ storage });
  assert.deepEqual([await node.received(), node.puts], [['[one]'], 1]);
});

it('keeps a failed file for a resend after a reload', async (t) => {
  const [node, storage] = [new FileNode(t), memory()];
  node.statusFor = () => 507;
  const one = await node.start({ storage });
  queue(one, 'one');
  await node.pass();
  await one.close();
  node.statusFor = () => 200;
  const two = await node.start({ storage });
  assert.deepEqual([first(two).fileError, await first(two).upload.data.text()], ['files_full', 'one']);
  two.resend(first(two));
  await node.pass();
  assert.deepEqual([await node.received(), storage.values.size], [['[one]'], 0]);
});

for (const announces of [true, false]) {
  it(`discards the upload of another tab, ${announces ? 'with' : 'without'} a notice`, async (t) => {
    const node = new FileNode(t);
    const storage = { ...memory(), ...!announces && { announce: undefined } };
    const release = node.slowDown();
    queue(await node.start({ storage }), 'secret');
    const two = await node.start({ storage, offline: true });
    const result = two.discard(first(two));
    await node.pass(6000);
    release();
    await node.pass();
    assert.deepEqual([await result, node.attempts, node.files.size, storage.values.size],
      ['discarded', [], announces ? 0 : 1, 0]);
  });
}

it('gives no file to another user, and removes it at a logout', async (t) => {
  const [node, storage] = [new FileNode(t), memory()];
  const one = await node.start({ storage, offline: true });
  const sent = outcomeOf(one.sendFile(ben, fileOf('one')));
  const other = await node.start({ storage, token: () => jwt({ sub: 'other' }) });
  await other.logout();
  assert.deepEqual([shown(other, ben), node.puts, storage.values.size], [[], 0, 2]);
  await one.logout();
  assert.deepEqual([await sent, storage.values.size], ['closed', 0]);
});

it('moves a file that was stored under a wrong guess of the uid', async (t) => {
  const [node, storage] = [new FileNode(t), memory()];
  const token = () => jwt({ sub: 'guess', name: 'me' });
  node.routes['/features'] = () => ({ uid: 'me' });
  const one = await node.start({ storage, token, offline: true });
  queue(one, 'one');
  await one.close();
  assert.ok([...storage.values.keys()].some((x) => /^"guess".* file$/.test(x)));
  await node.start({ storage, token });
  assert.deepEqual([await node.received(), [...storage.values.keys()]],
    [['[one]'], ['jindou uid claims']]);
});

const full = () => ({ ...memory(), writeFile: () => Promise.reject(new Error('quota')) });

for (const [kind, storageOf] of [['is full', full], ['has no files', () => memory({ plain: true })]]) {
  it(`reports a file that is lost because the storage ${kind}`, async (t) => {
    const [node, storage] = [new FileNode(t), storageOf()];
    const one = await node.start({ storage, offline: true });
    queue(one, 'one');
    await node.pass();
    assert.equal(first(one).upload.memoryOnly, true);
    await one.close();
    assert.deepEqual(codesOf(one).slice(-2), ['file_not_stored', 'unsent']);
    const two = await node.start({ storage });
    assert.deepEqual([shown(two, ben), first(two).fileError, first(two).upload.name, node.attempts],
      [['one failed'], 'file_lost', 'one.txt', []]);
  });

  it(`sends a file from the memory if the storage ${kind}`, async (t) => {
    const [node, storage] = [new FileNode(t), storageOf()];
    const one = await node.start({ storage, offline: true });
    queue(one, 'one');
    await node.start({ storage }); // This tab does not find the file.
    one.restore();
    await node.pass();
    assert.deepEqual([await node.received(), storage.values.size], [['[one]'], 0]);
  });
}

it('stores files of 200 MiB in all', async (t) => {
  const [node, storage] = [new FileNode(t), memory()];
  const chat = await node.start({ storage, offline: true });
  const add = (size) =>
    chat.queueFile(ben, Object.defineProperty(fileOf('x'), 'size', { value: size }));
  const [large] = [150 * 2 ** 20, 50 * 2 ** 20 + 1, 50 * 2 ** 20, 1].map(add);
  await chat.discard(large);
  add(1);
  await node.pass();
  assert.deepEqual(chat.timeline(ben).messages.map((x) => x.upload.memoryOnly),
    [true, false, true, false]);
  assert.deepEqual(codesOf(chat), ['file_not_stored', 'file_not_stored']);
});

it('removes a file whose message is gone', async (t) => {
  const [node, storage] = [new FileNode(t), memory()];
  const one = await node.start({ storage, offline: true });
  const key = `"me"outbox ${queue(one, 'one').key}`;
  storage.values.set('"me"outbox gone file', fileOf('gone'));
  await node.start({ storage, offline: true });
  assert.deepEqual([...storage.values.keys()], [key, `${key} file`]);
});

it('uploads a file again if its key has expired in the outbox', async (t) => {
  const [node, storage] = [new FileNode(t), memory()];
  node.reasonFor = () => 22;
  const one = await node.start({ storage });
  queue(one, 'one');
  await node.pass();
  one.cut();
  await node.sleep(8 * day);
  node.files.clear();
  node.reasonFor = () => 1;
  await node.start({ storage });
  await node.pass(3000);
  assert.deepEqual([await node.received(), node.puts, storage.values.size], [['[one]'], 2, 0]);
});

it('checks only the keys of old messages, also after a resend', async (t) => {
  const [node, storage] = [new FileNode(t), memory()];
  const one = await node.start({ storage });
  const [gone, kept] = await Promise.all(['a', 'b'].map((x) => one.upload(ben, fileOf(x))));
  node.files.delete(gone);
  one.cut();
  one.send(ben, { type: 3001, content: 'gone', pages: [{ scan: gone }] });
  one.send(ben, { type: 8, content: 'kept', url: kept });
  one.send(ben, gone);
  await node.sleep(day + 1);
  one.send(ben, { type: 8, content: 'new', url: gone });
  await one.close();
  const two = await node.start({ storage });
  two.resend(two.summary(ben).last);
  await node.pass();
  const { text, fileError } = two.summary(ben).last;
  assert.deepEqual([node.attempts, text, fileError], [['kept', gone, 'new'], 'gone', 'file_not_found']);
  assert.deepEqual(node.bodiesOf('/file/link').map((x) => x.keys), [[gone], [kept], [gone]]);
});

it('passes `tracked` where the key is in clear text', async (t) => {
  const node = new FileNode(t);
  const chat = await node.start({ cleanPictures: false });
  const message = await chat.sendFile(ben, new Blob(['dots'], { type: 'image/png' }));
  await chat.changeLogo(person('me'), fileOf('logo'));
  await chat.upload(ben, fileOf('promised'), { tracked: true });
  await chat.upload(ben, fileOf('own payload'));
  await chat.sendFile(ben, fileOf('kept for ever'), { tracked: false });
  await chat.forward({ ...message, file: { ...message.file, thumbnail: 'small' } }, person('cem'));
  await chat.forward(message, person('dan'), { tracked: false });
  const trackedOf = (path) => node.bodiesOf(path).map((x) => x.tracked);
  assert.deepEqual(trackedOf('/file/upload'), [1, 1, 1, undefined, undefined]);
  assert.deepEqual(trackedOf('/file/forward'), [1, 1, undefined]);
});

it('keeps the duration of a sound while it waits in the storage', async (t) => {
  const [node, storage] = [new FileNode(t), memory()];
  const one = await node.start({ storage, offline: true });
  one.queueFile(ben, new File(['la'], 'voice.m4a', { type: 'audio/mp4' }), { duration: 2.5 });
  assert.equal(first(one).payload.duration, 2.5);
  await one.close();
  const two = await node.start({ storage });
  const { payload, file } = two.summary(ben).last;
  assert.deepEqual([payload.type, file.media, file.duration, await node.received()],
    [8, 'audio', 2.5, ['[la]']]);
});

it('uploads only the bytes of a view, and stores them as a Blob', async (t) => {
  const [node, storage] = [new FileNode(t), memory()];
  const bytes = new TextEncoder().encode('secret|note|secret').subarray(7, 11);
  const one = await node.start({ storage });
  const { file } = await one.sendFile(ben, { bytes, type: 'text/plain', name: 'note.txt' });
  assert.deepEqual([file.name, file.size, Buffer.from(node.files.get(file.key)).toString()],
    ['note.txt', 4, 'note']);
  one.cut();
  one.queueFile(ben, { bytes: bytes.slice().buffer, type: 'text/plain' });
  await one.close();
  const two = await node.start({ storage });
  assert.equal(await node.files.get(two.summary(ben).last.file.key).text(), 'note');
});

/** Returns a file that cannot be read after `change`, like one that a program has saved again. */
function fileOnDisk(text) {
  const file = fileOf(text);
  const fail = () => ({ arrayBuffer: () => Promise.reject(new DOMException('changed', 'NotReadableError')) });
  return Object.assign(file, { change: () => { file.slice = fail; } });
}

it('names a file that has changed as the cause, before and during its upload', async (t) => {
  const node = new FileNode(t);
  const chat = await node.start({ storage: memory() });
  const [early, late] = [fileOnDisk('one'), fileOnDisk('two')];
  early.change();
  node.statusFor = () => late.change() ?? 0;
  const results = [early, late].map((x) => outcomeOf(chat.sendFile(ben, x, { original: true })));
  await node.pass(30_000);
  assert.deepEqual([await Promise.all(results), node.bodiesOf('/file/upload').length],
    [['file_unreadable', 'file_unreadable'], 1]);
});

it('sends the stored copy of a file that changes while it waits', async (t) => {
  const [node, storage] = [new FileNode(t), memory()];
  const writeFile = (key, x) => storage.writeFile(key, new Blob([x]));
  const chat = await node.start({ storage: { ...storage, writeFile }, offline: true });
  const file = fileOnDisk('one');
  chat.queueFile(ben, file);
  await node.pass();
  file.change();
  chat.restore();
  await node.pass(10_000);
  assert.deepEqual(await node.received(), ['[one]']);
});

it('forwards a video without a cover that is gone', async (t) => {
  const node = new FileNode(t);
  const [url, cover] = ['.mp4', '.jpg'].map((x) => Array(3).fill('a'.repeat(32)).join('/') + x);
  node.routes['/file/forward'] = (x) => x.key === cover ? refusal(404, 'file_not_found') : {};
  const chat = await node.start();
  const { payload } = await chat.forward(chat.send(ben, { type: 5, url, cover }), person('cem'));
  assert.deepEqual(payload, { type: 5, url });
});

const keyOf = (name) => `${Array(3).fill(name.repeat(32)).join('/')}.jpg`;

/** Returns a chat whose node tells these sizes, and a function that shows a picture in it. */
async function chatWithSizes(node, sizes) {
  node.routes['/file/link'] = ({ keys }) =>
    ({ expires_in: 3600, files: keys.map((key) => ({ key, url: key[0], size: sizes[key[0]] })) });
  const chat = await node.start();
  async function previewOf(name, small, size = 1) {
    const message = { chat: ben,
      file: { key: keyOf(name), thumbnail: small && keyOf(small), name: '', size, picture: true } };
    for (let i = 0; i < 3 && chat.previewUrl(message) === undefined; i += 1)
      await node.pass();
    return chat.previewUrl(message);
  }
  return { chat, previewOf };
}

it('gives no preview of a large file, whatever its sender states', async (t) => {
  const large = 60 * 2 ** 20;
  const { previewOf } = await chatWithSizes(new FileNode(t), { a: large, b: large, c: 9000 });
  const urls = [];
  for (const x of [['a'], ['a', 'b'], ['a', 'c'], ['c', 'b'], ['c', '', large], ['d'], ['a', 'd'], ['d', '', large]])
    urls.push(await previewOf(...x));
  assert.deepEqual(urls, ['', '', 'c', 'c', 'c', 'd', 'd', '']);
});

it('gives no address of a large profile picture', async (t) => {
  const node = new FileNode(t);
  const rows = [['a', 60 * 2 ** 20], ['b', 9000], ['c']].map(([uid, size]) =>
    ({ uid, channel_id: uid, channel_type: 1, logo: keyOf(uid), logo_url: uid, logo_size: size, extra: {} }));
  Object.assign(node.routes, { '/features': () => ({ blocks: 1 }), '/channel/get': () => ({ channels: rows }),
    '/channel/members': () => ({ members: rows }), '/user/blocks': () => ({ blocks: rows }) });
  const chat = await node.start();
  const urls = () => [rows.map((x) => chat.profile(x.uid)), chat.members({ id: 'g', type: 2 }), chat.blocks()]
    .map((all) => all.map((x) => x.logoUrl));
  urls();
  await node.pass();
  assert.deepEqual(urls(), Array(3).fill([undefined, 'b', 'c']));
});

it('takes only status 404 of the store for a file that is gone', async (t) => {
  const node = new FileNode(t);
  const fetchOf = node.fetchOf.bind(node);
  node.fetchOf = (line) => (url, request) =>
    request.method === 'GET' ? node.put(url, request) : fetchOf(line)(url, request);
  const { chat, previewOf } = await chatWithSizes(node, {});
  const results = [];
  for (const [status, url] of [[0, 'b'], [503, 'b'], [403, 'b'], [404, 'b'], [404, 'a']]) {
    await previewOf('a', 'b');
    node.statusFor = () => status;
    results.push([await chat.isFileGone(url), await previewOf('a', 'b')]);
  }
  assert.deepEqual(results, [[false, 'b'], [false, 'b'], [false, 'b'], [true, 'a'], [true, '']]);
});
