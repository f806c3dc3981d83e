// Where the steps of an answer stand in its text.
import assert from 'node:assert/strict';
import { test } from 'node:test';

import { load } from './load.mjs';

const { stepParts } = await load('text/step_parts.ts');

const partsOf = (text, ...positions) => stepParts(text, positions.map((position) => ({ position })))
  .flatMap((x) => [...x.steps.map((y) => y.position), x.text]);

test('a step cuts the text at its position', () => {
  assert.deepEqual(partsOf('', 0), [0, '']);
  assert.deepEqual(partsOf('one two', 0, 3, 4, 7), [0, 'one', 3, 4, ' two', 7, '']);
});

test('a step of a text that was replaced loses no letter', () => {
  assert.deepEqual(partsOf('one', 9, 1), ['one', 9, 1, '']);
});

test('a step cuts no block of code, and no folded text', () => {
  assert.deepEqual(partsOf('```\na\n```\nb', 5, 10), [5, '```\na\n```\n', 10, 'b']);
  const long = 'word '.repeat(1000);
  assert.deepEqual(partsOf(long, 5, 4000), ['word ', 5, long.slice(5), 4000, '']);
});
