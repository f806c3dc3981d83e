// Tests the node's HTTP client for the back end (HTTPS, proxies, signatures,
// redirects and host names), and the veto and data source requests.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, describe, it } from 'node:test';

import { BackEnd, logIn, metricOf, nodeFor, say, textOf } from '../support/back_end.mjs';
import { binFolder, eventually } from '../support/node_process.mjs';
import { settle } from '../support/settle.mjs';

const folder = mkdtempSync(join(tmpdir(), 'jindou-webhooks-'));
const [certFile, secretFile] = ['cert.pem', 'secret'].map((x) => join(folder, x));

/** Writes a new self-signed certificate, and returns it with its key. */
function certificate(file) {
  execFileSync('openssl', ['req', '-x509', '-newkey', 'ed25519', '-nodes',
    '-subj', '/CN=back-end', '-keyout', `${file}.key`, '-out', file, '-addext',
    'subjectAltName=DNS:back-end.test,IP:127.0.0.1'], { stdio: 'ignore' });
  return { key: readFileSync(`${file}.key`), cert: readFileSync(file) };
}

const tls = certificate(certFile);
const trust = `--webhook.ca-file=${certFile}`;
after(() => rmSync(folder, { recursive: true }));

const manual = readFileSync(new URL('../../../docs/back-end/webhooks.md', import.meta.url), 'utf8');
const { isSigned } = await import(
  `data:text/javascript;base64,${btoa(/## Signatures[^]*?```js\n([^]*?)```/.exec(manual)[1])}`);

const logged = (node, line) => eventually(() => line.test(node.output), `${line}`);

/** The environment in which a node knows the names of preload/bad_names.cpp. */
const badNames = {
  LD_PRELOAD: join(binFolder, '../tests/bad_names.so'),
  ASAN_OPTIONS: `verify_asan_link_order=0:${process.env.ASAN_OPTIONS ?? ''}`,
};

/** Starts a node on which a SEND gets reason 15 if `url` gives no verdict. */
async function vetoedAt(t, url, env, timeout = '4s') {
  const node = await nodeFor(t, [`--webhook.veto-addr=${url}`,
    `--webhook.veto-timeout=${timeout}`, '--webhook.veto-fail-open=false'], env);
  const ann = await logIn(t, node, 'ann');
  return { node, reason: async () => (await ann.send('hi', 'ben')).reason };
}

/** Returns an `answer` of the back end that sends these bytes and closes. */
const raw = (bytes) => ({ socket }) => socket.end(bytes) && 'hang';

const redirect = (status, location) => raw(`HTTP/1.1 ${status} Moved\r\n`
  + `Location: ${location}\r\nConnection: close\r\nContent-Length: 0\r\n\r\n`);

/**
 * Starts an HTTP proxy. It responds to plain requests itself, and connects all
 * CONNECT tunnels to `back`.
 */
async function proxyTo(t, back) {
  const proxy = await BackEnd.start(t);
  proxy.tunnels = [];
  proxy.server.on('connect', (req, near) => {
    proxy.tunnels.push(req);
    near.on('error', () => {});
    if (req.url.startsWith('closed'))
      return near.end('HTTP/1.1 403 No\r\n\r\n');
    const [host, port] = back.address.split(':');
    near.write('HTTP/1.1 200 Connection established\r\n\r\n');
    return near.pipe(connect(Number(port), host).on('error', () => near.destroy()))
      .pipe(near);
  });
  return proxy;
}

describe('the client of the back end', { concurrency: 4 }, () => {
  it('signs, keeps its HTTPS connection, ignores proxy variables and .netrc', async (t) => {
    const back = await BackEnd.start(t, tls, '127.0.0.1:0');
    const proxy = await proxyTo(t, back);
    writeFileSync(join(folder, '.netrc'), 'default login me password hunter2\n');
    const node = await nodeFor(t, [...back.options, trust,
      '--webhook.focus-events=msg.notify', `--webhook.secret-file=${secretFile}`],
    { https_proxy: proxy.url, HTTPS_PROXY: proxy.url, all_proxy: proxy.url, no_proxy: '',
      NO_PROXY: '', HOME: folder });
    const tell = (text) => say(node, text).then(() => back.hears('msg.notify', text));
    back.answer = () => ['x'.repeat(100_000)];
    await tell('one');
    await tell('x'.repeat(700_000));
    back.server.closeAllConnections();
    await tell('three');
    assert.equal(new Set(back.requests.map((x) => x.socket)).size, 2);
    assert.deepEqual(proxy.tunnels, []);
    const secret = readFileSync(secretFile, 'utf8').trim();
    for (const { headers, text } of back.requests) {
      assert.equal(headers.authorization, undefined);
      assert.ok(isSigned(secret, headers['x-jindou-signature'], text));
      assert.ok(!isSigned(secret, headers['x-jindou-signature'], `${text} `));
    }
  });

  it('sends nothing if the certificate is unknown or for another host', async (t) => {
    for (const [address, options, why] of [['127.0.0.1:0', [], /TLS: self.signed/],
      [undefined, [trust], /TLS: hostname mismatch/]]) {
      const back = await BackEnd.start(t, tls, address);
      const node = await nodeFor(t, [...back.options, ...options]);
      await say(node, 'private');
      await logged(node, why);
      assert.deepEqual(back.requests, []);
    }
  });

  it('goes through the proxy of the operator', async (t) => {
    const back = await BackEnd.start(t, tls);
    const proxy = await proxyTo(t, back);
    const node = await nodeFor(t, [trust,
      `--webhook.proxy=http://me:hunter2@${proxy.address}`,
      '--webhook.http-addr=https://you:p%40ss@back-end.test/hook?key=hunter2',
      '--webhook.agent-http-addr=http://agents.test/hook',
      '--webhook.veto-addr=https://closed.test', '--webhook.veto-timeout=4s', '--webhook.veto-fail-open=true',
      '--datasource.addr=https://other.test/?key=hunter2'], { no_proxy: '*' });
    await (await logIn(t, node, 'ann')).send('tunnel', 'ben');
    await say(node, 'plain', 'bot', 11);
    await back.hears('msg.notify', 'tunnel');
    await proxy.hears('msg.notify', 'plain');
    assert.equal(back.requests[0].socket.servername, 'back-end.test');
    assert.equal(back.requests[0].headers.authorization, `Basic ${btoa('you:p@ss')}`);
    assert.equal(back.requests[0].headers['proxy-authorization'], undefined);
    assert.ok(proxy.tunnels.every((x) => !x.headers.authorization));
    assert.equal(proxy.requests[0].url, 'http://agents.test/hook?event=msg.notify');
    for (const x of [...proxy.requests, ...proxy.tunnels])
      assert.equal(x.headers['proxy-authorization'], `Basic ${btoa('me:hunter2')}`);
    await logged(node, /other.test.*TLS: hostname mismatch/);
    await logged(node, /opens no tunnel: status 403/);
    assert.doesNotMatch(node.output, /hunter2/);
  });

  it('takes any 2xx status for a success', async (t) => {
    const back = await BackEnd.start(t);
    back.answer = (x) => (x.event === 'msg.notify' ? 202 : 204);
    const node = await nodeFor(t, back.options);
    await say(node, 'once');
    await settle(node, { timersOf: ['webhooks'] });
    assert.equal(await metricOf(node, 'jindou_webhook_reports_total'), 2);
    assert.equal(back.requests.length, 2);
  });

  it('follows 307 and 308 within the origin, and logs other redirects', async (t) => {
    const [back, other] = [await BackEnd.start(t), await BackEnd.start(t)];
    const { node, reason } = await vetoedAt(t, `http://me:hunter2@${back.address}/a`);
    const moves = { '/a?event=msg.veto': redirect(307, 'b?c'),
      '/b?c': redirect(308, `http://${back.address}/d`) };
    back.answer = (x) => moves[x.url]?.(x) ?? [false];
    assert.equal(await reason(), 11);
    const [first, , last] = back.requests;
    assert.deepEqual([last.url, last.text, last.headers], ['/d', first.text, first.headers]);
    for (const [status, location, requests, line] of [
      [301, '/hunter2', 1, `status 301, a redirect to http://${back.address}`],
      [307, `${other.url}?hunter2`, 1, `status 307, a redirect to http://${other.address}`],
      [308, '/loop', 6, 'status 308, .* too many']]) {
      back.requests = [];
      back.answer = redirect(status, location);
      assert.equal(await reason(), 15);
      assert.equal(back.requests.length, requests);
      await logged(node, new RegExp(`webhook-failed.*${line}`));
    }
    assert.deepEqual(other.requests, []);
    assert.doesNotMatch(node.output, /hunter2/);
  });

  it('reads complete responses within the size limits only', async (t) => {
    const back = await BackEnd.start(t);
    const { reason } = await vetoedAt(t, back.url);
    const ok = 'HTTP/1.1 200 OK\r\nConnection: close\r\n';
    for (const [bytes, expected] of [
      [`HTTP/1.1 103 Hints\r\n\r\n${ok}\r\n\ufeff[false]`, 11],
      [`${ok}Transfer-Encoding: chunked\r\n\r\n7\r\n[false]\r\n0\r\nA: b\r\n\r\n`, 11],
      [`${ok}Content-Length: 8\r\n\r\n[false]`, 15],
      [`${ok}${'A: b\r\n'.repeat(3_000)}\r\n[false]`, 15],
      [`${ok}\r\n${'[false]'.padEnd(4 << 20)}`, 11],
      [`${ok}\r\n${'[false]'.padEnd((4 << 20) + 1)}`, 15]]) {
      back.answer = raw(bytes);
      assert.equal(await reason(), expected, bytes.slice(0, 80));
    }
  });

  it('takes no data on an idle connection for the next verdict', async (t) => {
    const back = await BackEnd.start(t);
    const { reason } = await vetoedAt(t, back.url);
    back.answer = () => [false];
    assert.equal(await reason(), 11);
    await new Promise((done) => back.requests[0].socket
      .write('HTTP/1.1 200 OK\r\nContent-Length: 6\r\n\r\n[true]', done));
    assert.equal(await reason(), 11);
  });

  it('asks once more if a kept connection closes without a response', async (t) => {
    const back = await BackEnd.start(t);
    const { reason } = await vetoedAt(t, back.url);
    back.answer = () => (back.requests.length === 2 ? 'reset' : [false]);
    assert.deepEqual([await reason(), await reason()], [11, 11]);
    back.answer = () => 'reset';
    assert.equal(await reason(), 15);
    assert.equal(back.requests.length, 5);
  });

  it('reaches a host whose first address drops packets', async (t) => {
    const back = await BackEnd.start(t, undefined, '127.0.0.1:0');
    const { reason } = await vetoedAt(t,
      back.url.replace('127.0.0.1', 'several.test'), badNames);
    back.answer = raw('HTTP/1.0 200 OK\r\n\r\n[false]');
    assert.deepEqual([await reason(), await reason()], [11, 11]);
  });

  it('does not wait for a name server that hangs', async (t) => {
    const { node, reason } = await vetoedAt(t, 'http://hanging.test', badNames, '50ms');
    assert.equal(await reason(), 15);
    // On a busy machine, the short timeout can end before the request starts.
    await logged(node, /webhook-failed.*no (answer|connection was free) in time/);
    await node.stop();
  });

  it('reloads the CA file and the secret file', async (t) => {
    const [ca, secret] = ['reloaded-ca', 'reloaded-secret'].map((x) => join(folder, x));
    const other = certificate(ca);
    const back = await BackEnd.start(t, tls, '127.0.0.1:0');
    back.answer = () => [true];
    const node = await nodeFor(t, [`--webhook.veto-addr=${back.url}`,
      '--webhook.veto-timeout=4s', '--webhook.veto-fail-open=false',
      `--webhook.ca-file=${ca}`, `--webhook.secret-file=${secret}`]);
    const ann = await logIn(t, node, 'ann');
    const reasonAfterReload = async (line) => {
      node.output = '';
      node.child.kill('SIGHUP');
      await logged(node, line);
      return (await ann.send('hi', 'ben')).reason;
    };
    assert.equal((await ann.send('hi', 'ben')).reason, 15);
    writeFileSync(ca, tls.cert);
    writeFileSync(secret, 'rotated\n');
    assert.equal(await reasonAfterReload(/node-reloaded/), 1);
    rmSync(secret);
    assert.equal(await reasonAfterReload(/node-reload-failed.*webhook secret/), 1);
    writeFileSync(secret, 'rotated\n', { mode: 0o600 });
    writeFileSync(ca, 'no certificate');
    back.server.closeAllConnections();
    assert.equal(await reasonAfterReload(/node-reload-failed.*CA file/), 1);
    for (const { headers, text } of back.requests)
      assert.ok(isSigned('rotated', headers['x-jindou-signature'], text));
    writeFileSync(ca, other.cert);
    assert.equal(await reasonAfterReload(/node-reloaded/), 15);
  });

  it('lets the back end reject SENDs, which keep their order', async (t) => {
    const back = await BackEnd.start(t);
    const node = await nodeFor(t,
      [`--webhook.veto-addr=${back.url}`, '--webhook.veto-timeout=4s']);
    const [ann, cat] = await Promise.all(['ann', 'cat'].map((x) => logIn(t, node, x)));
    let release;
    back.answer = (x) => textOf(x.body[0]) === 'slow'
      ? new Promise((done) => { release = done; })
      : x.body.map((m) => textOf(m) !== 'spam');
    const acks = [ann.send('slow', 'ben')];
    await eventually(() => release, 'the question');
    acks.push(ann.send('spam', 'ben'), ann.send('fine', 'ben'));
    assert.equal((await cat.send('meanwhile', 'ben')).reason, 1);
    assert.deepEqual(ann.acks, []);
    release([true]);
    assert.deepEqual((await Promise.all(acks)).map((x) => x.reason), [1, 11, 1]);
    await say(node, 'spam'); // messages from the HTTP API skip the veto
    assert.deepEqual((await node.history('ann', 'ben', 1)).map(textOf),
      ['slow', 'fine', 'spam']);
    const [first] = back.of('msg.veto')[0].body;
    assert.deepEqual([first.from_uid, first.channel_id], ['ann', 'ben']);
  });

  for (const [open, reason] of [[true, 1], [false, 15]])
    it(`returns ${reason} if the veto fails and fail-open is ${open}`, async (t) => {
      const back = await BackEnd.start(t);
      const node = await nodeFor(t, [`--webhook.veto-addr=${back.url}`,
        '--webhook.veto-timeout=100ms', `--webhook.veto-fail-open=${open}`]);
      const ann = await logIn(t, node, 'ann');
      for (const how of ['hang', 'reset', 'garbage', 500, { status: 200 }]) {
        back.answer = () => how;
        assert.equal((await ann.send('hi', 'ben')).reason, reason);
      }
    });

  it('takes system accounts from the data source', async (t) => {
    const back = await BackEnd.start(t);
    back.answer = () => ['notice'];
    const node = await nodeFor(t,
      [`--datasource.addr=${back.url}`, '--datasource.refresh-interval=1s']);
    const notice = await logIn(t, node, 'notice');
    const reason = async () => (await notice.send('hi', 'strangers', 2)).reason;
    await eventually(async () => await reason() === 1, 'its rights');
    assert.equal(back.requests[0].text, '{"cmd":"getSystemUIDs","data":{}}');
    back.answer = () => [];
    await eventually(async () => await reason() === 3, 'their end');
  });

  it('keeps a node with a wrong option from starting', async (t) => {
    await assert.rejects(nodeFor(t, ['--webhook.http-addr=server:6979']),
      /webhook.http-addr must begin with http/);
  });
});
