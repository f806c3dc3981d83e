// Tests the node's HTTP client for the back end (HTTPS, proxies, signatures),
// and the veto and data source requests.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, describe, it } from 'node:test';

import { BackEnd, logIn, nodeFor, say, textOf } from './support/back_end.mjs';
import { eventually } from './support/node_process.mjs';

const folder = mkdtempSync(join(tmpdir(), 'jindou-webhooks-'));
const [certFile, keyFile, secretFile]
  = ['cert.pem', 'key.pem', 'secret'].map((x) => join(folder, x));
execFileSync('openssl', ['req', '-x509', '-newkey', 'ed25519', '-nodes',
  '-subj', '/CN=back-end', '-keyout', keyFile, '-out', certFile, '-addext',
  'subjectAltName=DNS:back-end.test,IP:127.0.0.1'], { stdio: 'ignore' });
const tls = { key: readFileSync(keyFile), cert: readFileSync(certFile) };
const trust = `--webhook.ca-file=${certFile}`;
after(() => rmSync(folder, { recursive: true }));

const manual = readFileSync(new URL('../../docs/back-end/webhooks.md', import.meta.url), 'utf8');
const { isSigned } = await import(
  `data:text/javascript;base64,${btoa(/```js\n([^]*?)```/.exec(manual)[1])}`);

const logged = (node, line) => eventually(() => line.test(node.output), `${line}`);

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
  it('signs, keeps its HTTPS connection, ignores proxy variables', async (t) => {
    const back = await BackEnd.start(t, tls, '127.0.0.1:0');
    const proxy = await proxyTo(t, back);
    const node = await nodeFor(t, [...back.options, trust,
      '--webhook.focus-events=msg.notify', `--webhook.secret-file=${secretFile}`],
    { https_proxy: proxy.url, HTTPS_PROXY: proxy.url, no_proxy: '', NO_PROXY: '' });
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
      assert.ok(isSigned(secret, headers['x-jindou-signature'], text));
      assert.ok(!isSigned(secret, headers['x-jindou-signature'], `${text} `));
    }
  });

  it('sends nothing if the certificate is unknown or for another host', async (t) => {
    for (const [address, options, why] of [['127.0.0.1:0', [], /TLS: self.signed/],
      [undefined, [trust], /TLS: IP address mismatch/]]) {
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
      '--webhook.http-addr=https://back-end.test/hook?key=hunter2',
      '--webhook.agent-http-addr=http://agents.test/hook',
      '--webhook.veto-addr=https://closed.test',
      '--datasource.addr=https://other.test/?key=hunter2']);
    await (await logIn(t, node, 'ann')).send('tunnel', 'ben');
    await say(node, 'plain', 'bot', 11);
    await back.hears('msg.notify', 'tunnel');
    await proxy.hears('msg.notify', 'plain');
    assert.equal(back.requests[0].socket.servername, 'back-end.test');
    assert.equal(proxy.requests[0].url, 'http://agents.test/hook?event=msg.notify');
    for (const x of [...proxy.requests, ...proxy.tunnels])
      assert.equal(x.headers['proxy-authorization'], `Basic ${btoa('me:hunter2')}`);
    await logged(node, /other.test.*TLS: hostname mismatch/);
    await logged(node, /opens no tunnel: status 403/);
    assert.doesNotMatch(node.output, /hunter2/);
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
