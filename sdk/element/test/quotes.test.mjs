// A quote shows only what the real message says.
import assert from 'node:assert/strict';
import { test } from 'node:test';

import { load } from './load.mjs';

const { translator } = await load('text/language.ts');
const { quoteOf } = await load('text/quotes.ts');

const real = { id: '2051234567890123777', seq: 3, from: 'ann', text: 'real words' };
const missing = { text: 'The quoted message is not available' };
const shown = (text) => ({ seq: 3, text, author: { uid: 'ann', name: 'ANN' } });

/** Returns the quote of an invented reply, if the client has `stored` for its number. */
function quote(stored, { seq = 3, own = 9, ...claimed } = {}) {
  const chat = { message: () => stored, isLine: (x) => x.isLine, profile: (uid) => ({ name: uid.toUpperCase() }) };
  return quoteOf({ t: translator('en'), chat, has: () => true, hostTextOf: () => undefined,
    foundNames: { of: (x) => x.name } }, { seq: own, payload: { reply: claimed },
    reply: { seq, from: 'boss', text: 'invented', recalled: false } });
}

test('a quote does not give a line of the back end to the user in whose name it is stored', () => {
  assert.deepEqual(quote({ ...real, isLine: true }).author, { uid: '', name: 'System' });
});

test('an invented author and text never appear', () => {
  assert.deepEqual(quote(real), shown('real words'));
  assert.deepEqual(quote(real, { own: 0 }), shown('real words'));
  assert.deepEqual(quote(undefined), { text: 'Loading…' });
  assert.deepEqual(quote(null), missing);
  assert.deepEqual(quote({ ...real, text: '', recalled: true }), shown('Message recalled'));
  assert.equal(quote({ ...real, from: '', recalled: true }).author, undefined);
  assert.deepEqual(quote({ ...real, blocked: true }),
    { seq: 3, text: 'Message of a blocked user', author: undefined });
});

test('only the stored message gives a quote its picture', () => {
  const photo = { ...real, file: { picture: true } };
  assert.equal(quote(photo).picture, photo);
  for (const x of [real, { ...photo, blocked: true }, null])
    assert.equal(quote(x, { payload: { type: 2, url: 'https://evil.example/a.png' } }).picture, undefined);
});

test('the id and the sequence number must name the same earlier message', () => {
  for (const id of [real.id, Number(real.id), ''])
    assert.deepEqual(quote(real, { message_id: id }), shown('real words'));
  for (const id of ['2051234567890123778', 7, [real.id], { toString: 1 }])
    assert.deepEqual(quote(real, { message_id: id }), missing);
  for (const seq of [0, -1, 1.5, 9, 10, 1e300])
    assert.deepEqual(quote(real, { seq }), missing);
});
