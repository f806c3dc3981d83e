// The responses of `token-url`, and the lines that name the mistakes of a set-up.
import assert from 'node:assert/strict';
import { test } from 'node:test';

import { load } from './load.mjs';

const { mistakeIn, mistakePrinter } = await load('frame/mistakes.ts');
const { fetchToken } = await load('frame/token_url.ts');

const jwt = 'eyJhbGciOiJIUzI1NiJ9.eyJzdWIiOiJhbm4ifQ.c2lnbmF0dXJl';

globalThis.location = new URL('https://shop.example/inbox');
globalThis.document = { baseURI: globalThis.location.href };

function tokenFrom(t, body, status = 200, url = '/token?key=hidden') {
  t.mock.method(globalThis, 'fetch', async () => new Response(body, { status }));
  return fetchToken(url);
}

test('the response is an object with the token, or the JWT alone', async (t) => {
  for (const body of [JSON.stringify({ token: jwt }), jwt, `${jwt}\n`, JSON.stringify(jwt)])
    assert.equal(await tokenFrom(t, body), jwt);
});

test('each wrong response is named, without its content', async (t) => {
  for (const [body, status, pattern, visitor] of [
    ['', 404, /status 404 \(https:\/\/shop.example\/token\)/], [jwt, 500, /status 500/],
    ['', 403, /status 403/, true], [`<!doctype html>${jwt}`, 200, /HTML/], ['', 200, /empty/],
    [JSON.stringify({ access_token: jwt, [jwt]: 1 }), 200, /field "token" \(its fields: access_token\)/],
    ['{"token":42}', 200, /field "token"/], ['null', 200, /not a JWT/], [`Bearer ${jwt}`, 200, /not a JWT/],
  ]) {
    await assert.rejects(tokenFrom(t, body, status),
      { message: pattern, kind: { mistake: true, visitor: !!visitor } });
    await assert.rejects(tokenFrom(t, body, status), (x) => !/eyJ|hidden/.test(x.message));
  }
});

test('status 401 is a mistake only on an origin that gets no cookies', async (t) => {
  await assert.rejects(tokenFrom(t, '', 401), { kind: { visitor: true } });
  await assert.rejects(tokenFrom(t, '', 401, 'https://api.example/token'),
    { message: /no cookies/, kind: { mistake: true, visitor: true } });
});

test('a missing or invalid attribute is named', () => {
  assert.match(mistakeIn('', '/token'), /"server" is missing/);
  for (const server of ['wss://chat.example', 'localhost:5002', 'http://', 'https://a.example http://['])
    assert.match(mistakeIn(server, '/token'), /"server" must be the URL/, server);
  assert.match(mistakeIn('/client', ''), /"token-url" is missing/);
  assert.match(mistakeIn('/client', '', jwt), /getToken must be a function/);
  assert.equal(mistakeIn('/client https://b.example', '', () => jwt), undefined);
});

test('a mistake is printed once, and without a token', (t) => {
  const { mock } = t.mock.method(console, 'error', () => undefined);
  ['expired 5 s ago', '/route: expired 16 s ago', 'status 404', 'status 404', 'status 500',
    `threw ${jwt}!`].forEach(mistakePrinter());
  assert.deepEqual(mock.calls.map((x) => x.arguments[0].replace('jindou-chat: ', '')),
    ['expired 5 s ago', 'status 404', 'status 500', 'threw [token]!']);
});
