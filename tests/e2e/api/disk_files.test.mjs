// Tests uploads and downloads with `files.dir`.
import assert from 'node:assert/strict';
import { createHash, createHmac, randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, readFileSync, rmSync, statfsSync, statSync, writeFileSync }
  from 'node:fs';
import { get as httpsGet, request as httpsRequest } from 'node:https';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, describe, it, test } from 'node:test';

import { makeCertificates } from '../support/certificates.mjs';
import { ClientApi, clientApiOn, storedToken } from '../support/client_api.mjs';
import { freeAddresses, membersAt } from '../support/cluster.mjs';
import { launchBrowser } from '../support/console.mjs';
import { httpCall } from '../support/http_call.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';
import { RawSocket } from '../support/raw_socket.mjs';
import { ask } from '../support/shell.mjs';

const mib = 1 << 20;
const onDisk = [clientApiOn, '--files.dir=files'];
const chat = { channel_id: 'ben', channel_type: 1 };

const announce = (node, size, content_type = 'image/png', login_uid = 'ann') =>
  node.must('/file/upload', { ...chat, login_uid, size, content_type });
const linkOf = async (node, key, names) =>
  (await node.must('/file/link', { ...chat, login_uid: 'ann', keys: [key], names })).files[0].url;
const put = (url, body, more) => fetch(url, { method: 'PUT', body, ...more });
const outcome = async (res) => `${res.status} ${(await res.json()).code}`;
const bytesOf = async (res) => Buffer.from(await res.arrayBuffer());
const targetOf = (url) => url.slice(url.indexOf('/files/'));

/** Returns everything below `files.dir`, except its empty temporary folder. */
const entriesOf = (node) => readdirSync(join(node.dataFolder, 'files'), { recursive: true })
  .filter((x) => x !== '.incoming').sort();
const draftSizes = (node) => entriesOf(node).filter((x) => x.startsWith('.incoming'))
  .map((x) => statSync(join(node.dataFolder, 'files', x)).size);

async function stored(node, body, type) {
  const { key, url } = await announce(node, body.length, type);
  assert.equal((await put(url, body)).status, 200);
  return { key, url, link: await linkOf(node, key) };
}

/** Sends the header of an upload, and waits until the node asks for the body. */
async function beginUpload(node, url, size) {
  const raw = await RawSocket.open(node.clientApi);
  raw.write(`PUT ${targetOf(url)} HTTP/1.1\r\nHost: x\r\nContent-Length: ${size}\r\n`
    + 'Expect: 100-continue\r\n\r\n');
  await eventually(() => raw.text.includes('\r\n\r\n'), 'a response');
  return raw;
}

/** A second of silence. */
function wave() {
  const res = Buffer.alloc(44 + 8_000, 128);
  res.write('RIFF....WAVEfmt ');
  [[4, res.length - 8], [16, 16], [20, 0x1_0001], [24, 8_000], [28, 8_000], [32, 0x8_0001],
    [40, 8_000]].forEach(([at, value]) => res.writeUInt32LE(value, at));
  res.write('data', 36);
  return res;
}

async function restart(node, ...options) {
  await node.stop();
  node.options = options;
  await node.run();
}

function temporaryFolder(t) {
  const res = mkdtempSync(join(tmpdir(), 'jindou-files-'));
  t.after(() => rmSync(res, { recursive: true }));
  return res;
}

describe('files on the disk', () => {
  let node;
  before(async () => {
    node = await NodeProcess.start(...onDisk, '--client-api.origins=https://app.example',
      '--storage.free-bytes-min=0', '--log.level=debug');
    await node.addUsers('ann', 'ben');
  });
  after(() => node.discard());

  function signed(method, key, expires, last) {
    const secret = readFileSync(join(node.dataFolder, 'files.secret'), 'utf8').trim();
    const signature = createHmac('sha256', secret)
      .update([method, key, expires, last].join('\n')).digest('hex');
    return `http://${node.clientApi}/files/${key}?expires=${expires}`
      + `${method === 'PUT' ? `&size=${last}` : ''}&signature=${signature}`;
  }

  it('stores an upload under its key, and serves it with safe headers', async () => {
    for (const body of [randomBytes(3 * mib + 1), randomBytes(1), Buffer.alloc(0)]) {
      const { key } = await stored(node, body);
      assert.ok(body.equals(readFileSync(join(node.dataFolder, 'files', key))));
      const res = await fetch(await linkOf(node, key, { [key]: '图 "a"\r\n' }));
      assert.ok(body.equals(await bytesOf(res)));
      for (const [name, value] of Object.entries({
        'content-type': 'image/png', 'x-content-type-options': 'nosniff',
        'content-disposition': 'inline; filename*=UTF-8\'\'%E5%9B%BE%20%22a%22%0D%0A',
        'content-security-policy': 'sandbox allow-same-origin; default-src \'none\'; media-src \'self\'',
        'cache-control': 'private, max-age=3600', 'accept-ranges': 'bytes' }))
        assert.equal(res.headers.get(name), value);
    }
    assert.equal(await node.metric('jindou_file_bytes_received_total'), 3 * mib + 2);
    assert.equal(statSync(join(node.dataFolder, 'files.secret')).mode & 0o77, 0);
    assert.equal((await new ClientApi(node, 'ann').ok('/features')).files, 1);
  });

  async function ticket(channel_id) {
    const of = { channel_id, channel_type: 2 };
    const uid = `in ${channel_id}&=+`;
    await node.must('/channel', { ...of, subscribers: [uid, 'ben'] });
    return { of, uid, address: (more) => node.must('/file/upload', { ...of, login_uid: uid, size: 2, ...more }) };
  }
  const isStored = (key) => entriesOf(node).includes(key);

  it('stores no bytes of a user who has lost the right to write since the address', async () => {
    const user = (uid) => ({ channel_id: uid, channel_type: 1 });
    for (const [name, change] of Object.entries({
      freeze: (of) => ['/channel/settings', { ...of, frozen: 1 }],
      readOnly: (of) => ['/channel/settings', { ...of, read_only: 1 }],
      ban: (of) => ['/channel/flags', { ...of, ban: 1 }],
      disband: (of) => ['/channel/flags', { ...of, disband: 1 }],
      erase: (of) => ['/channel/erase', of],
      remove: (of, uid) => ['/channel/subscriber_remove', { ...of, subscribers: [uid] }],
      observe: (of, uid) => ['/channel/observer_add', { ...of, observers: [uid] }],
      deny: (of, uid) => ['/channel/blacklist_add', { ...of, uids: [uid] }],
      banUser: (_, uid) => ['/channel/flags', { ...user(uid), ban: 1 }],
      muteUser: (_, uid) => ['/channel/flags', { ...user(uid), send_ban: 1 }],
    })) {
      const { of, uid, address } = await ticket(name);
      const [early, running, late] = [await address(), await address(), await address()];
      assert.equal((await put(early.url, 'ab')).status, 200, name);
      const raw = await beginUpload(node, running.url, 2);
      raw.write('a');
      await node.must(...change(of, uid));
      raw.write('b');
      await eventually(() => raw.text.includes('upload_cancelled'), `the end of the upload after ${name}`);
      raw.close();
      assert.equal(await outcome(await put(late.url, 'ab')), '410 upload_cancelled', name);
      assert.deepEqual([running.key, late.key].filter(isStored), [], name);
    }
  });

  it('stores no bytes for a frozen group through the address of another chat, but those of the back end', async () => {
    const [open, closed] = [await ticket('open'), await ticket('closed')];
    await node.must('/channel/subscriber_add', { ...closed.of, subscribers: [open.uid] });
    const forwarded = async (login_uid) => {
      const { key, url } = await open.address();
      await node.must('/file/forward', { ...closed.of, login_uid, key, from_channel_id: 'open', from_channel_type: 2 });
      await node.must('/message/send', { ...closed.of, from_uid: login_uid, payload: btoa(JSON.stringify({ type: 8, url: key })) });
      return url;
    };
    const [early, ...late] = [await forwarded(open.uid), await forwarded(open.uid), await forwarded('ben')];
    assert.equal((await put(early, 'ab')).status, 200);
    const ofBackEnd = await closed.address({ login_uid: '____system' });
    await node.must('/channel/settings', { ...closed.of, frozen: 1 });
    for (const url of late)
      assert.equal(await outcome(await put(url, 'ab')), '410 upload_cancelled');
    assert.equal((await put(ofBackEnd.url, 'ab')).status, 200);
  });

  it('serves HEAD, one range and conditions', async () => {
    const body = randomBytes(200_000);
    const { link } = await stored(node, body);
    const head = await fetch(link, { method: 'HEAD' });
    assert.equal(head.headers.get('content-length'), '200000');
    const etag = head.headers.get('etag');
    for (const [headers, status, range, part] of [
      [{ range: 'bytes=10-150000' }, 206, '10-150000', body.subarray(10, 150_001)],
      [{ range: 'bytes=-5', 'if-range': etag }, 206, '199995-199999', body.subarray(-5)],
      [{ range: 'bytes=-5', 'if-range': '"other"' }, 200, null, body],
      [{ range: 'bytes=0-1,5-6' }, 200, null, body],
      [{ 'if-none-match': etag }, 304, null, Buffer.alloc(0)],
      [{ range: 'bytes=200000-' }, 416, '*']]) {
      const res = await fetch(link, { headers });
      assert.equal(res.status, status);
      assert.equal(res.headers.get('content-range'), range && `bytes ${range}/200000`);
      assert.ok(!part || part.equals(await bytesOf(res)), JSON.stringify(headers));
    }
  });

  it('answers the requests of one connection in their order', async () => {
    const { key, url } = await announce(node, 5);
    const link = targetOf(await linkOf(node, key));
    const raw = await RawSocket.open(node.clientApi);
    raw.write([`GET ${link}`, `PUT ${targetOf(url)}`, `HEAD ${link}`, `GET ${link}`].map((x) =>
      `${x} HTTP/1.1\r\nHost: x\r\n${x.startsWith('PUT') ? 'Content-Length: 5\r\n\r\nhello' : '\r\n'}`)
      .join('') + 'GET /other HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n');
    await raw.end();
    assert.deepEqual(raw.text.match(/(?<=HTTP\/1.1 )\d+|hello/g),
      ['404', '200', '200', '200', 'hello', '404']);
  });

  it('signs addresses with the host and the scheme of the client', async () => {
    const res = await httpCall(node.clientApi, '/file/upload', { body: JSON.stringify({ ...chat, size: 1 }),
      headers: { ...storedToken('ann'), host: 'chat.example', 'x-forwarded-proto': 'https' } });
    const { key, url } = JSON.parse(res.text);
    assert.ok(url.startsWith(`https://chat.example/files/${key}?`), url);
    assert.equal((await put(`http://${node.clientApi}${targetOf(url)}`, 'x')).status, 200);
  });

  it('rejects each wrong upload with a status that fetch can read, and keeps nothing', async () => {
    const body = Buffer.alloc(12 * mib);
    const { key, url } = await announce(node, body.length);
    const earlier = entriesOf(node);
    for (const [expected, ...request] of [
      ['400 wrong_length', url, body.subarray(1)],
      ['400 wrong_length', url, Buffer.alloc(body.length + 1)],
      ['411 length_required', url, new Blob([body]).stream(), { duplex: 'half' }],
      ['403 invalid_signature', url.replace(/.$/, (x) => (x === '0' ? '1' : '0')), body],
      ['403 invalid_signature', url.replace(/size=\d+/, 'size=1'), 'x'],
      ['403 invalid_signature', await linkOf(node, key), body],
      ['403 address_expired', signed('PUT', key, 1_000, body.length), body],
      ['405 invalid_request', url, 'x', { method: 'POST' }]])
      assert.equal(await outcome(await put(...request)), expected);
    assert.deepEqual(entriesOf(node), earlier);
    assert.equal((await put(signed('PUT', key, 2 ** 40, body.length), body)).status, 200);
  });

  it('gives a file to nobody without the address of its download', async () => {
    const { key, url, link } = await stored(node, Buffer.from('private'));
    const other = (await stored(node, Buffer.from('other'))).link;
    for (const x of [url, link.split('?')[0], `${link.split('?')[0]}?${other.split('?')[1]}`,
      `${link}&name=a.exe`])
      assert.equal(await outcome(await fetch(x)), '403 invalid_signature');
    assert.equal(await outcome(await fetch(signed('GET', key, 1_000, ''))), '403 address_expired');
    assert.equal((await fetch(link, { method: 'DELETE' })).status, 405);
    assert.equal((await httpCall(node.http, targetOf(link), { headers: { token: node.token } }))
      .status, 404);
  });

  it('rejects a path with two full stops, even if it is signed', async () => {
    const { key } = await stored(node, Buffer.from('x'));
    const earlier = readdirSync(node.dataFolder);
    for (const path of ['../files.secret', `${key}/../../../../new`, '%2e%2e/files.secret', ''])
      for (const [method, last] of [['GET', ''], ['PUT', 0]]) {
        const raw = await RawSocket.open(node.clientApi);
        raw.write(`${method} ${targetOf(signed(method, path, 2 ** 40, last))} HTTP/1.1\r\n`
          + 'Host: x\r\nContent-Length: 0\r\nConnection: close\r\n\r\n');
        await raw.end();
        assert.match(raw.text, /^HTTP\/1.1 400 [^]*"invalid_key"/);
      }
    assert.deepEqual(readdirSync(node.dataFolder), earlier);
  });

  it('keeps nothing of an aborted upload, and accepts it again', async () => {
    const { key, url } = await announce(node, mib);
    const earlier = entriesOf(node);
    const raw = await beginUpload(node, url, mib);
    raw.write(Buffer.alloc(mib / 2));
    await eventually(() => draftSizes(node)[0] === mib / 2, 'the first half');
    assert.equal(await outcome(await fetch(await linkOf(node, key))), '404 file_not_found');
    raw.socket.end();
    await raw.end();
    assert.match(raw.text, /HTTP\/1.1 400 [^]*"incomplete_upload"/);
    assert.deepEqual(entriesOf(node), earlier);
    assert.equal((await put(url, Buffer.alloc(mib))).status, 200);
  });

  it('never replaces a file, also if two uploads run together', async () => {
    const { key, url } = await announce(node, 3);
    const slow = await beginUpload(node, url, 3);
    assert.equal((await put(url, 'one')).status, 200);
    slow.write('two');
    await slow.end();
    assert.match(slow.text, /HTTP\/1.1 412 /);
    assert.equal(await outcome(await put(url, 'six')), '412 file_exists');
    assert.equal(await (await fetch(await linkOf(node, key))).text(), 'one');
    assert.deepEqual(draftSizes(node), []);
  });

  it('limits the running uploads of one user', async () => {
    const { url } = await announce(node, 1);
    const running = await Promise.all(Array.from({ length: 32 }, () => beginUpload(node, url, 1)));
    assert.ok(running.every((x) => x.text.startsWith('HTTP/1.1 100 ')));
    assert.equal(await outcome(await put(url, 'x')), '429 resource_exhausted');
    assert.equal((await put((await announce(node, 1, 'a/b', 'cay')).url, 'x')).status, 200);
    running.forEach((x) => x.close());
    await eventually(() => !entriesOf(node).some((x) => x.startsWith('.incoming')), 'their end');
    await eventually(async () => (await put(url, 'x')).ok, 'a free place');
  });

  it('allows only the listed origins', async () => {
    const { url, link } = await stored(node, Buffer.from('x'));
    for (const [target, method] of [[url, 'OPTIONS'], [url, 'PUT'], [link, 'GET']])
      for (const [origin, allowed] of [['https://app.example', true], ['https://bad.example']]) {
        const { headers } = await fetch(target, { method, headers: { origin } });
        assert.equal(headers.get('access-control-allow-origin'), allowed ? origin : null);
        assert.equal(headers.get('vary'), 'Origin');
      }
  });

  it('logs no query', () => {
    assert.match(node.output, /\[http-call-refused\] rejected PUT \/files\//);
    assert.doesNotMatch(node.output, /signature=|expires=/);
  });
});

test('Chromium runs no file as a page, plays audio, and reads a rejection', async (t) => {
  const node = await NodeProcess.startFor(t, ...onDisk, '--client-api.origins=*',
    '--storage.free-bytes-min=0');
  const browser = await launchBrowser();
  t.after(() => browser.close());
  const script = '<script>console.log("it runs")</script>';
  const svg = `<svg xmlns="http://www.w3.org/2000/svg">${script}</svg>`;
  const lines = [];
  const open = async (url) => {
    const page = (await browser.newPage()).on('console', (x) => lines.push(x.text()));
    const download = page.waitForEvent('download').then(() => 'saved', () => 'closed');
    return { page, shown: await page.goto(url).then(() => 'shown', () => download) };
  };
  for (const [text, type, expected] of [[script, 'text/html', 'saved'], [svg, 'image/svg+xml', 'saved'],
    [script, 'image/png', 'shown'], [svg, 'image/png; a=b, text/html', 'shown']])
    assert.equal((await open((await stored(node, Buffer.from(text), type)).link)).shown, expected, type);

  const { page } = await open((await stored(node, wave(), 'audio/wav')).link);
  await eventually(() => page.evaluate('document.querySelector("video, audio")?.duration === 1'),
    'the player');
  await page.evaluate('Object.assign(document.querySelector("video, audio"), { muted: true }).play()');
  await eventually(() => page.evaluate('document.querySelector("video, audio").currentTime > 0'),
    'the playback');
  assert.ok(!lines.includes('it runs'));

  // The monitor port is another origin, so the browser sends a preflight.
  await page.goto(`http://${node.monitor}/healthz`);
  const { url } = await announce(node, 20 * mib);
  const statuses = await page.evaluate(async ([address, size]) => {
    const send = async (to, bytes) => (await fetch(to, { method: 'PUT',
      headers: { 'content-type': 'image/png' }, body: new Blob([new Uint8Array(bytes)]) })).status;
    return [await send(`${address}0`, size), await send(address, size - 1), await send(address, size),
      await send(address, size)];
  }, [url, 20 * mib]);
  assert.deepEqual(statuses, [403, 400, 200, 412]);
});

test('a full disk rejects uploads, but not messages or downloads', async (t) => {
  const node = await NodeProcess.startFor(t, ...onDisk, '--storage.free-bytes-min=0');
  const { link } = await stored(node, Buffer.from('old'));
  const { url } = await announce(node, 12 * mib);
  const earlier = entriesOf(node);
  const { bavail, bsize } = statfsSync(node.dataFolder);
  await restart(node, ...onDisk, `--storage.free-bytes-min=${Math.floor(0.7 * bavail * bsize)}`);
  const here = (x) => `http://${node.clientApi}${targetOf(x)}`;
  const { status, body } = await node.post('/file/upload', { ...chat, login_uid: 'ann', size: 1 });
  assert.deepEqual([status, body.code], [507, 'files_full']);
  assert.equal(await outcome(await put(here(url), Buffer.alloc(12 * mib))), '507 files_full');
  assert.equal(await node.metric('jindou_file_uploads_full_total'), 2);
  assert.deepEqual(entriesOf(node), earlier);
  assert.equal(await (await fetch(here(link))).text(), 'old');
  await node.must('/message/send', { ...chat, from_uid: 'ann', payload: btoa('{"type":1}') });
});

test('a disk error fails only its upload', async (t) => {
  const node = new NodeProcess([...onDisk, '--storage.free-bytes-min=0']);
  t.after(() => node.discard());
  const trigger = join(node.dataFolder, 'fault');
  node.obey(trigger, join(node.dataFolder, 'files'));
  await node.run();
  const { url } = await announce(node, mib);
  for (const fault of ['write', 'sync']) {
    writeFileSync(trigger, fault);
    assert.equal(await outcome(await put(url, Buffer.alloc(mib))), '500 disk_error');
    assert.deepEqual(entriesOf(node), []);
  }
  await node.says(/\[file-disk-error\] cannot write/);
  rmSync(trigger);
  assert.equal((await put(url, Buffer.alloc(mib))).status, 200);
});

test('100 MiB pass over TLS with constant memory, and a kill leaves no part', async (t) => {
  const folder = temporaryFolder(t);
  makeCertificates(folder, 'ca');
  const node = await NodeProcess.startFor(t, ...onDisk, '--storage.free-bytes-min=0',
    '--client-api.tls-on=true', `--gateway.tls-cert-file=${folder}/ca-me.pem`,
    `--gateway.tls-key-file=${folder}/ca-me.key`);
  const tls = { ca: readFileSync(`${folder}/ca.pem`), checkServerIdentity: () => undefined };
  const memory = () => 1_024 * /RssAnon:\s+(\d+)/.exec(readFileSync(`/proc/${node.child.pid}/status`))[1];
  const part = randomBytes(mib);
  const { key, url } = await announce(node, 100 * mib);
  let most = 0;

  /** Each part waits until the one before it is on the disk. */
  async function send(parts) {
    const request = httpsRequest(`https://${node.clientApi}${targetOf(url)}`,
      { ...tls, method: 'PUT', headers: { 'content-length': 100 * mib } });
    const response = once(request, 'response').then(([x]) => x.resume().statusCode, (e) => e.code);
    for (let i = 0; i < parts; ++i) {
      await eventually(() => i === 0 || draftSizes(node)[0] === i * mib, `part ${i}`);
      most = Math.max(most, memory());
      request.write(part);
    }
    return { response };
  }

  assert.match(url, /^https:/);
  await send(30);
  await node.kill();
  assert.equal(draftSizes(node).length, 1);
  await node.run();
  assert.deepEqual(entriesOf(node), []);

  const atStart = most = memory();
  assert.equal(await (await send(100)).response, 200);
  const [got, sent] = [createHash('sha256'), createHash('sha256')];
  const [res] = await once(httpsGet(await linkOf(node, key), tls), 'response');
  most = Math.max(most, memory());
  for await (const bytes of res)
    got.update(bytes);
  for (let i = 0; i < 100; ++i)
    sent.update(part);
  assert.equal(got.digest('hex'), sent.digest('hex'));
  t.diagnostic(`the memory grew by ${most - atStart} bytes`);
  // AddressSanitizer keeps what was freed and pads what is used.
  assert.ok(most - atStart < (process.env.ASAN_OPTIONS ? 70 : 20) * mib,
    `the memory grew by ${most - atStart} bytes`);
});

test('a bucket wins over the folder, with a warning if that has files', async (t) => {
  const bucket = ['--files.bucket-url=http://127.0.0.1:1/chat', '--files.delete-url=', '--files.access-key-id=a',
    '--files.secret-access-key=b'];
  const node = await NodeProcess.startFor(t, ...onDisk, ...bucket);
  assert.doesNotMatch(node.output, /files-dir-ignored/);
  await restart(node, ...onDisk, '--storage.free-bytes-min=0');
  const { link } = await stored(node, Buffer.from('x'));
  await restart(node, ...onDisk, ...bucket);
  await node.says(/\[files-dir-ignored\]/);
  assert.match((await announce(node, 1)).url, /^http:\/\/127.0.0.1:1\/chat\//);
  assert.equal((await httpCall(node.clientApi, targetOf(link))).status, 404);
  await assert.rejects(restart(node, '--files.dir=files'), /files\.dir.*client-api\.addr must be set/);
});

test('files on the disk exclude other members', async (t) => {
  const [own, other] = await freeAddresses(2);
  const alone = ['--cluster.id=c', `--cluster.members=${membersAt([own])}`];
  const node = await NodeProcess.startFor(t, ...alone, ...onDisk);
  await assert.rejects(ask(node, `member add 2 ${other}`), /files\.dir/);
  await restart(node, ...alone);
  await ask(node, `member add 2 ${other}`);
  // Only the store knows the new member.
  await assert.rejects(restart(node, ...alone, ...onDisk), /files\.dir works only on a single node/);
});
