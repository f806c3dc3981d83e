// The part of a history that is rendered.
import assert from 'node:assert/strict';
import { test } from 'node:test';

import { load } from './load.mjs';

const { sliceAround } = await load('conversation/slice.ts');

const rows = (count, text = 'a') => Array.from({ length: count }, (_, i) => ({ key: `${i}`, text }));

test('the slice has the screen, and a margin on each side', () => {
  assert.deepEqual(sliceAround(rows(5000), { first: '100', last: '110' }), [60, 151]);
  assert.deepEqual(sliceAround(rows(20), { first: '3', last: '10' }), [0, 20]);
  assert.deepEqual(sliceAround([], {}), [0, 0]);
});

test('without its messages, a range stands for the end', () => {
  assert.deepEqual(sliceAround(rows(5000), { first: 'gone' }), [4959, 5000]);
  assert.deepEqual(sliceAround(rows(5000), { first: 'gone', last: '100' }), [60, 141]);
});

test('long texts make the margin shorter, but never empty', () => {
  assert.deepEqual(sliceAround(rows(100, 'a'.repeat(64_000)), { first: '50' }), [49, 52]);
  const markdown = rows(100, 'a'.repeat(2500)).map((x) => ({ ...x, payload: { format: 'markdown' } }));
  assert.deepEqual(sliceAround(markdown, { first: '50' }), [47, 54]);
});
