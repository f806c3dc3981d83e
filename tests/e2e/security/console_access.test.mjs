// The access rules of the web console, over plain HTTP.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import http from 'node:http';
import { after, before, test } from 'node:test';
import { NodeProcess, eventually } from '../support/node_process.mjs';

const api = '/console/api';
const proxy = '127.0.0.9';
let node;

before(async () => {
  node = await NodeProcess.start('--inspection.addr=',
    '--console.hosts=ops.example', `--gateway.trusted-proxies=${proxy}`);
});
after(() => node.discard());

/** Returns the content of a secret file, with its line break. */
const secretOf = (role, of = node) =>
  readFileSync(`${of.dataFolder}/${role}.secret`, 'utf8');
const bearer = (role) => ({ authorization: `Bearer ${secretOf(role).trim()}` });

/** Unlike fetch, this can set `Host` and the address of the client. */
function call(method, path, { body, headers, from, at = node, agent } = {}) {
  return new Promise((done, fail) => {
    http.request({
      host: '127.0.0.1', port: at.monitor.split(':')[1], method, path,
      localAddress: from, agent: agent ?? false,
      headers: { 'content-type': 'application/json', ...headers },
    }, (res) => {
      let text = '';
      res.on('data', (x) => { text += x; }).on('end', () => done({
        status: res.statusCode, headers: res.headers, text,
        json: text.startsWith('{') ? JSON.parse(text) : undefined,
      }));
    }).on('error', fail).end(body && JSON.stringify(body));
  });
}

const tryLogin = (secret, more) =>
  call('POST', `${api}/session`, { body: { secret }, ...more });
const shell = (headers, body = { line: 'help' }, more = {}) =>
  call('POST', `${api}/shell`, { headers, body, ...more });

/** Logs in, and returns the response and the headers of the session. */
async function logIn(role, more = {}) {
  const res = await tryLogin(secretOf(role, more.at), more);
  assert.equal(res.status, 200, res.text);
  const [setCookie] = res.headers['set-cookie'];
  const session
    = { cookie: setCookie.split(';')[0], 'x-csrf-token': res.json.csrf };
  return { ...res.json, setCookie, session };
}

function assertError(res, status, error) {
  assert.deepEqual([res.status, res.json?.error], [status, error], res.text);
}

async function counter(name) {
  const { text } = await call('GET', '/metrics');
  return Number(new RegExp(`^jindou_${name}_total (\\d+)`, 'm').exec(text)[1]);
}

test('the banner and the addresses of v2 lead to the console', async () => {
  const page = `http://${node.monitor}/console/`;
  assert.ok(node.banner.includes(page), node.banner);
  assert.match(node.banner, /no shell/);
  for (const path of ['/', '/web', '/web/', '/console']) {
    const { status, headers } = await call('GET', path);
    assert.equal(status, 302);
    assert.equal(new URL(headers.location, new URL(path, page)).href, page);
  }
});

test('pages and data have a strict policy and are not cached', async () => {
  const page = await call('GET', '/console/');
  assert.equal(page.status, 200, page.text);
  assert.match(page.headers['content-type'], /^text\/html/);
  for (const { headers } of [page, await shell(bearer('look'))]) {
    const policy = headers['content-security-policy'];
    assert.match(policy, /default-src 'none'.*frame-ancestors 'none'/);
    assert.doesNotMatch(policy.replace("img-src 'self' data:", ''), /unsafe|\*|:/);
    assert.equal(headers['x-content-type-options'], 'nosniff');
    assert.equal(headers['cache-control'], 'no-store');
    assert.equal(headers['access-control-allow-origin'], undefined);
  }
  assertError(await call('GET', '/console/../demo/app.js'), 404, 'not_found');
  assert.equal((await fetch(`http://${node.http}/console/`)).status, 401);
});

test('there is no data without a login', async () => {
  assertError(await shell({}), 401, 'no_session');
  assert.equal((await call('GET', `${api}/session`)).status, 204);
  for (const secret of ['', '\n', 'guest', node.token])
    assertError(await tryLogin(secret), 401, 'wrong_secret');
});

test('a session has the role of its secret and ends at logout', async () => {
  const look = await logIn('look');
  const { role, payloads, session, setCookie } = await logIn('operate');
  assert.deepEqual([look.role, look.payloads, role, payloads],
    ['look', false, 'operate', true]);
  assert.match(setCookie,
    /^jindou_session\d+=[0-9a-f]{48}; Max-Age=28800; HttpOnly; SameSite=Strict$/);
  assert.equal((await shell(session)).json.outcome, 'ok');
  const again = await call('GET', `${api}/session`,
    { headers: { cookie: `a=b; ${session.cookie}` } });
  assert.equal(again.json.csrf, session['x-csrf-token']);
  const out = await call('DELETE', `${api}/session`, { headers: session });
  assert.equal(out.status, 204);
  assertError(await shell(session), 401, 'no_session');
  assert.equal((await shell(look.session)).status, 200);
});

test('the cookie is Secure behind TLS, and has one name per port', async () => {
  const tls = await logIn('look',
    { headers: { host: 'ops.example', origin: 'https://ops.example' } });
  assert.match(tls.setCookie, /^jindou_session=.*; Secure$/);
  const other = await logIn('look', { headers: { host: 'localhost:5312' } });
  assert.match(other.setCookie, /^jindou_session5312=/);
});

test('a change needs the operate role and a confirmation', async () => {
  const line = 'kick user:nobody';
  const audits = () => node.output.match(/\[shell-operates\].*/g) ?? [];
  const look = await logIn('look');
  assert.equal((await shell(look.session, { line, confirm: true })).json.outcome,
    'refused');
  const { session } = await logIn('operate',
    { body: { secret: secretOf('operate'), name: 'Ann\n[forged]' } });
  for (const headers of [session, bearer('operate')])
    for (const confirm of [undefined, false, 'true'])
      assertError(await shell(headers, { line, confirm }), 428,
        'confirmation_needed');
  assert.equal((await shell(session, { line, confirm: true })).status, 200);
  await eventually(() => audits().length > 0, 'the audit line');
  assert.equal(audits().length, 1);
  assert.match(audits()[0],
    /the console at 127\.0\.0\.1 as "Ann\\+n\[forged\]": kick user:nobody/);
  const padded = await logIn('operate',
    { body: { secret: secretOf('operate'), name: 'Eve: ban x' } });
  await shell(padded.session, { line: ' '.repeat(600) + line, confirm: true });
  const { json } = await shell(look.session, { line: 'recent actions' });
  assert.deepEqual(json.rows[0].slice(-2),
    ['the console at 127.0.0.1 as "Eve:_ban x"', 'kick "user:nobody"']);
  for (const secret of [secretOf('operate').trim(), session.cookie.slice(-48)])
    assert.ok(!node.output.includes(secret));
});

test('a page of another origin can neither log in nor call', async () => {
  const { session } = await logIn('operate');
  for (const headers of [{ origin: 'http://evil.example' }, { origin: 'null' },
    { origin: `http://${node.http}` }, { 'sec-fetch-site': 'same-site' }]) {
    assertError(await shell({ ...session, ...headers }), 403, 'cross_site');
    assertError(await tryLogin(secretOf('look'), { headers }), 403, 'cross_site');
  }
  const form = { 'content-type': 'text/plain' };
  assertError(await shell({ ...session, ...form }), 400, 'bad_request');
  assertError(await tryLogin(secretOf('look'), { headers: form }), 400,
    'bad_request');
  const { cookie } = session;
  assertError(await shell({ cookie }), 403, 'bad_csrf_token');
  assertError(await shell({ ...(await logIn('look')).session, cookie }), 403,
    'bad_csrf_token');
  assertError(await call('DELETE', `${api}/session`, { headers: { cookie } }),
    403, 'bad_csrf_token');
  const own = await shell({ ...session, origin: `http://${node.monitor}` });
  assert.equal(own.status, 200);
});

test('a foreign Host gets only metrics, probes and backups', async () => {
  const headers = { ...bearer('look'), host: 'evil.example', token: node.token };
  const rejected = await counter('console_requests_rejected');
  for (const path of ['/', '/console/', '/console/app.js', `${api}/session`])
    assertError(await call('GET', path, { headers }), 421, 'foreign_host');
  assertError(await shell(headers), 421, 'foreign_host');
  assert.equal(await counter('console_requests_rejected'), rejected + 5);
  for (const path of ['/metrics', '/healthz', '/readyz', '/backup'])
    assert.equal((await call('GET', path, { headers })).status, 200, path);
  assert.equal((await shell({ ...headers, host: 'OPS.example:8443' })).status, 200);
});

test('wrong secrets block their own address and no session', async () => {
  const from = '127.0.0.2';
  const { session } = await logIn('look', { from });
  const failed = await counter('console_logins_failed');
  const guess = () => shell({ authorization: 'Bearer x' }, undefined, { from });
  const guesses = await Promise.all(Array.from({ length: 20 },
    (_, i) => (i % 2 ? guess() : tryLogin('x', { from }))));
  const blocked = await tryLogin(secretOf('look'), { from });
  assertError(blocked, 429, 'too_many_logins');
  assert.match(blocked.headers['retry-after'], /^[1-6]$/);
  assert.equal(guesses.filter((x) => x.status === 401).length, 10);
  assert.equal(await counter('console_logins_failed'), failed + 10);
  const forged = { from, headers: { 'x-forwarded-for': '192.0.2.1' } };
  assertError(await tryLogin(secretOf('look'), forged), 429, 'too_many_logins');
  const proxied = { from: proxy, headers: { 'x-forwarded-for': from } };
  assertError(await tryLogin(secretOf('look'), proxied), 429, 'too_many_logins');
  await logIn('look', { ...forged, from: proxy });
  assert.equal((await shell(session, undefined, { from })).status, 200);
});

test('bad input is rejected with a reason', async () => {
  for (const body of [{ line: 5 }, { line: 'x'.repeat(4097) }, 'text'])
    assertError(await shell(bearer('look'), body), 400, 'bad_request');
  assert.equal((await shell(bearer('look'), { line: 'x'.repeat(17_000) })).status,
    413);
  assert.equal((await shell(bearer('look'), { line: '"' })).json.outcome, 'usage');
  assertError(await call('GET', `${api}/shell`), 404, 'not_found');
});

test('idle browsers leave room for probes and metrics', async (t) => {
  const agents = Array.from({ length: 200 },
    () => new http.Agent({ keepAlive: true }));
  t.after(() => agents.forEach((x) => x.destroy()));
  let kept = 0;
  for (const agent of agents) {
    const { headers } = await call('GET', '/', { agent });
    kept += headers.connection === 'keep-alive';
  }
  assert.ok(kept > 0 && kept <= 32, `${kept} connections were kept`);
  assert.equal(await counter('http_connections_refused'), 0);
});

test('commands in progress are limited, and probes still respond', async () => {
  const begin = await shell(bearer('look'), { line: 'tap user:nobody' });
  // Each command waits 250 ms. A slow machine may need another try to overlap them.
  await eventually(async () => {
    const all = Array.from({ length: 64 },
      () => shell(bearer('look'), { line: begin.json.next }));
    assert.equal((await call('GET', '/readyz')).status, 200);
    return (await Promise.all(all)).some((x) => x.json.error === 'busy');
  }, 'a rejection', 30_000);
  assert.equal((await shell(bearer('look'))).status, 200);
});

async function startOn(t, ip, ...options) {
  const res = new NodeProcess(options);
  res.monitorIp = ip;
  t.after(() => res.discard());
  await res.run();
  return res;
}

test('the console is off beyond loopback and by an option', async (t) => {
  for (const [at, advice] of [
    [await startOn(t, '0.0.0.0'), /console\.remote-on = true/],
    [await startOn(t, '127.0.0.1', '--console.on=false'), /console\.on = true/],
  ]) {
    const page = await call('GET', '/console/', { at });
    assertError(page, 403, 'console_off');
    assert.match(page.json.message, advice);
    assert.match(at.banner, advice);
    assertError(await tryLogin(secretOf('look', at), { at }), 403, 'console_off');
  }
});

test('options turn it on, hide payloads and end sessions', async (t) => {
  const at = await startOn(t, '0.0.0.0', '--console.remote-on=true',
    '--console.session-time=1s', '--inspection.payloads-on=false');
  const begin = Date.now();
  const { session, payloads } = await logIn('operate', { at });
  assert.equal(payloads, false);
  await eventually(async () =>
    (await shell(session, undefined, { at })).status === 401, 'the expiry');
  assert.ok(Date.now() - begin >= 990);
});
