// Tests the one public port of `node.public-url`: directly, with TLS, and behind a proxy.
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { copyFileSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { createServer, request } from 'node:http';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';

import { makeCertificates } from '../support/certificates.mjs';
import { freeAddresses } from '../support/cluster.mjs';
import { launchBrowser } from '../support/console.mjs';
import { httpCall } from '../support/http_call.mjs';
import { online } from '../support/js_client.mjs';
import { JsonClient } from '../support/json_client.mjs';
import { signJwt } from '../support/jwt.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';
import { RawSocket, statuses, websocketFrame } from '../support/raw_socket.mjs';
import { threadFiles } from '../support/thread_files.mjs';

// The test of the reload checks which certificate the node presents.
process.env.NODE_TLS_REJECT_UNAUTHORIZED = '0';

const warningsOf = (node) => node.output.match(/\[(proxy-[a-z-]+|public-host-differs)\]/g) ?? [];
const jwtOf = (node, sub) =>
  signJwt(readFileSync(join(node.dataFolder, 'jwt.secret'), 'utf8').trim(), { sub });
const addressesOf = async (node) => (await (await fetch(`http://${node.http}/connz`,
  { headers: { token: node.token } })).json()).connections.map((x) => x.ip);

const key = 'Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n';
const upgrade = (host, more = '') => `GET /socket HTTP/1.1\r\nHost: ${host}\r\n${key}`
  + `Upgrade: websocket\r\nConnection: Upgrade\r\n${more}\r\n`;

/** Sends the upgrade request and the login in one write, and waits for the outcome. */
async function logInAtOnce(t, node, uid, head, tls = undefined) {
  const raw = await RawSocket.open(node.publicPort, tls);
  t.after(() => raw.close());
  const params = { uid, token: jwtOf(node, uid), deviceFlag: 1, deviceId: randomBytes(4).toString('hex') };
  raw.write(Buffer.concat([Buffer.from(head),
    websocketFrame(0x81, Buffer.from(JSON.stringify({ method: 'connect', id: '1', params })))]));
  await eventually(() => raw.text.includes('"result"') || raw.closed, `the login of ${uid}`);
  return raw;
}

/** `urlFor` gets the address of the public port, and returns the public URL. */
async function startPublic(t, urlFor, ...options) {
  const [address] = await freeAddresses(1);
  const url = await urlFor(address);
  const node = await NodeProcess.startFor(t, `--node.public-url=${url}`,
    `--client-api.addr=${address}`, '--storage.free-bytes-min=0', ...options);
  return Object.assign(node, { url, publicPort: address });
}

/** Starts a proxy that passes only `prefix`, and returns its public URL. */
async function proxyTo(t, address, prefix, removesPrefix) {
  const [host, port] = address.split(':');
  const pathOf = (x) => (removesPrefix ? x.url.slice(prefix.length) || '/' : x.url);
  const headersOf = (x) => ({ ...x.headers, 'x-forwarded-for': '203.0.113.7' });
  const server = createServer((asked, res) => {
    if (!asked.url.startsWith(prefix))
      return res.writeHead(404).end();
    return asked.pipe(request({ host, port, path: pathOf(asked), method: asked.method,
      headers: headersOf(asked), agent: false },
    (got) => got.pipe(res.writeHead(got.statusCode, got.headers))).on('error', () => res.destroy()));
  }).on('upgrade', (asked, socket) => {
    const lines = Object.entries(headersOf(asked)).map(([name, value]) => `${name}: ${value}\r\n`);
    const onward = connect({ host, port }).on('error', () => socket.destroy());
    onward.write(`GET ${pathOf(asked)} HTTP/1.1\r\n${lines.join('')}\r\n`);
    socket.on('error', () => onward.destroy()).pipe(onward).pipe(socket);
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  t.after(() => server.close().closeAllConnections());
  return `http://127.0.0.1:${server.address().port}${prefix}`;
}

/** Two clients that know only the public URL exchange a message and a file. */
async function chatAt(t, node) {
  const user = (uid, url) => online(t, url, uid, { token: () => jwtOf(node, uid) });
  const [ann, ben] = [await user('ann', node.url), await user('ben', `${node.url}/client`)];
  await ann.send({ id: 'ben', type: 1 }, 'hello');
  await eventually(() => ben.heard.length === 1, 'the message');

  const call = async (path, body) => (await fetch(node.url + path, { method: 'POST',
    headers: { Authorization: `Bearer ${jwtOf(node, 'ann')}` },
    body: JSON.stringify({ channel_id: 'ben', channel_type: 1, ...body }) })).json();
  const body = randomBytes(3 << 20); // More than the body of a call may have.
  const upload = await call('/file/upload', { size: body.length, content_type: 'image/png' });
  assert.ok(upload.url.startsWith(`${node.url}/files/`), upload.url);
  assert.equal((await fetch(upload.url, { method: 'PUT', body })).status, 200);
  const file = await fetch((await call('/file/link', { keys: [upload.key] })).files[0].url);
  assert.match(file.headers.get('content-security-policy'), /^sandbox/);
  assert.ok(body.equals(Buffer.from(await file.arrayBuffer())));

  for (const path of ['', '/', '/demo', '/demo/'])
    assert.match(await (await fetch(node.url + path)).text(), /<title>jindou chat/, path);
  for (const path of ['/demo/app.js', '/demo/setup', '/demo/jindou-push.js', '/jindou-chat.js',
    '/jindou-chat/emojis.js', '/client/jindou-chat.js', '/embed', '/client/embed']) {
    const res = await fetch(node.url + path);
    assert.equal(res.status, 200, path);
    await res.arrayBuffer();
  }
  assert.deepEqual(warningsOf(node), []);
}

async function assertFormsOfV3(t, node) {
  for (const path of ['/socket/v3', '/v3']) {
    const client = new JsonClient(node.url.replace('http', 'ws') + path, 'cem', jwtOf(node, 'cem'));
    t.after(() => client.close());
    assert.equal((await client.connect()).server_version, 6, path);
  }
}

test('clients need only the public URL', async (t) => {
  const node = await startPublic(t, (x) => `http://${x}`);
  await chatAt(t, node);
  await assertFormsOfV3(t, node);
  const names = threadFiles([node], 'comm').map((x) => x.trim());
  for (const name of ['jindou-clients', 'jindou-files', 'jindou-gateway', 'jindou-http'])
    assert.ok(names.includes(name), name);
});

for (const prefix of ['/chat', '/client', '/files', '/demo'])
  for (const removes of [false, true])
    test(`below ${prefix}, behind a proxy that ${removes ? 'removes' : 'keeps'} it`, async (t) => {
      const node = await startPublic(t, (x) => proxyTo(t, x, prefix, removes));
      await chatAt(t, node);
      assert.deepEqual(await addressesOf(node), ['203.0.113.7', '203.0.113.7']);
      await assertFormsOfV3(t, node);
    });

test('a browser loads the page and the element from below a path', async (t) => {
  const node = await startPublic(t, (x) => proxyTo(t, x, '/chat', false));
  const browser = await launchBrowser();
  t.after(() => browser.close());
  const page = await browser.newPage();
  const failed = [];
  page.on('response', (x) => x.status() >= 400 && failed.push(x.url()));
  await page.goto(node.url);
  await page.locator('form').waitFor();
  assert.equal(page.url(), `${node.url}/demo/`);
  assert.deepEqual(failed, []);

  const site = createServer((asked, res) => res.setHeader('Content-Type', 'text/html').end(
    `<script type="module" src="${node.url}/jindou-chat.js"></script>`
    + `<jindou-chat server="${node.url}"></jindou-chat><script>`
    + `document.querySelector('jindou-chat').getToken = () => '${jwtOf(node, 'ann')}'</script>`,
  )).listen(0, '127.0.0.1');
  await once(site, 'listening');
  t.after(() => site.close().closeAllConnections());
  await page.goto(`http://127.0.0.1:${site.address().port}/`);
  await eventually(async () => (await addressesOf(node)).length === 1, 'the login of the element');
});

test('with its own TLS, the node needs no proxy', async (t) => {
  const folder = mkdtempSync(join(tmpdir(), 'jindou-public-'));
  t.after(() => rmSync(folder, { recursive: true }));
  makeCertificates(folder, 'old', 'new');
  const node = await startPublic(t, (x) => `https://${x}`, '--client-api.tls-on',
    `--gateway.tls-cert-file=${folder}/old-me.pem`, `--gateway.tls-key-file=${folder}/old-me.key`);
  await chatAt(t, node);

  const issuerOf = (raw) => raw.socket.getPeerCertificate().issuer.CN;
  const first = await logInAtOnce(t, node, 'cat', upgrade(node.publicPort), {});
  assert.equal(issuerOf(first), 'old');
  for (const kind of ['pem', 'key'])
    copyFileSync(`${folder}/new-me.${kind}`, `${folder}/old-me.${kind}`);
  node.child.kill('SIGHUP');
  await node.says(/\[gateway-certificate\][^]*\[gateway-certificate\]/);
  await eventually(async () => issuerOf(await logInAtOnce(t, node, 'dan',
    upgrade(node.publicPort, 'X-Forwarded-For: 203.0.113.7\r\n'), {})) === 'new', 'the new certificate');
  first.write(websocketFrame(0x81, Buffer.from('{"method":"ping","id":"still-there"}')));
  await eventually(() => first.text.includes('still-there'), 'the pong');
  assert.deepEqual([...new Set(await addressesOf(node))], ['127.0.0.1'], 'it trusts no proxy');
});

test('a socket has the limits of the gateway, and not those of the client API', async (t) => {
  const node = await startPublic(t, () => 'https://example.com', '--client-api.connections-max=1',
    '--gateway.connections-max=4', '--gateway.connections-per-ip-max=2');
  const from = (uid, ip) =>
    logInAtOnce(t, node, uid, upgrade('example.com', `X-Forwarded-For: 192.0.2.1, ${ip}\r\n`));
  const sockets = [await from('a', '10.0.0.1'), await from('b', '10.0.0.1'), await from('c', '10.0.0.1'),
    await logInAtOnce(t, node, 'd', `PROXY TCP4 10.0.0.2 10.0.0.9 7 443\r\n${upgrade('example.com')}`),
    await from('e', '10.0.0.3'), await from('f', '10.0.0.4')];
  assert.deepEqual(sockets.map((x) => x.closed), [false, false, true, false, false, true]);
  assert.deepEqual((await addressesOf(node)).sort(), ['10.0.0.1', '10.0.0.1', '10.0.0.2', '10.0.0.3']);
  assert.equal(await node.metric('jindou_connections_refused_total'), 2);
  assert.equal(await node.metric('jindou_client_api_connections_rejected_total'), 0);
  assert.deepEqual(warningsOf(node), []);
  await node.stop();
  await sockets[0].end();
  assert.ok(sockets[0].text.endsWith('\x88\x02\x03\xe9'), 'the close frame "going away"');
});

test('a socket that does not log in is closed', async (t) => {
  const node = await startPublic(t, (x) => `http://${x}`, '--gateway.first-frame-time=100ms');
  assert.deepEqual(await statuses(node.publicPort, upgrade(node.publicPort)), [101]);
  assert.equal(await node.metric('jindou_connections_timed_out_total'), 1);
  await assert.rejects(new JsonClient(`ws://${node.publicPort}/client/socket`, 'a', '').open(), /404/);
});

test('no manager token opens anything', async (t) => {
  const node = await startPublic(t, (x) => `http://${x}`);
  const named = (await node.must('/tokens/set', { name: 'shop' })).data.token;
  for (const token of [node.token, named]) {
    const headers = { token, Authorization: `Bearer ${token}` };
    assert.equal((await httpCall(node.http, '/varz', { headers })).status, 200);
    for (const start of ['', '/client', '/demo', '/demo/..', '/manager'])
      for (const [path, body] of [['/varz'], ['/metrics'], ['/readyz'], ['/console/'], ['/user/token', '{}']])
        assert.equal((await httpCall(node.publicPort, start + path, { headers, body })).status, 404);
    assert.equal((await httpCall(node.publicPort, '/route', { headers, body: '{}' })).status, 401);
  }
});

test('each mistake of a proxy gets one warning, and scanners get none', async (t) => {
  const node = await startPublic(t, () => 'https://example.com');
  const ask = (head) => statuses(node.publicPort, `${head}Connection: close\r\n\r\n`);
  for (const line of ['GET /', 'GET /demo/', 'GET /.env', 'GET /socket', 'POST /route'])
    await ask(`${line} HTTP/1.0\r\nHost: scanner.example\r\n`);

  const client = 'X-Forwarded-For: 10.0.0.1\r\n';
  const route = `POST /route HTTP/1.1\r\nAuthorization: Bearer ${jwtOf(node, 'ann')}\r\n`;
  for (const head of [`GET /socket HTTP/1.1\r\nHost: example.com\r\n${client}${key}`,
    `${route}Host: example.com\r\nContent-Length: 0\r\n`,
    `GET /demo/setup HTTP/1.1\r\nHost: a\u2028b.example\r\n${client}`])
    for (let i = 0; i < 3; ++i)
      await ask(head);
  await node.stop();
  assert.deepEqual(warningsOf(node),
    ['[proxy-drops-upgrade]', '[proxy-drops-address]', '[public-host-differs]']);
  assert.doesNotMatch(node.output, /scanner\.example|\u2028/);
});
