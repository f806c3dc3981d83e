import assert from 'node:assert/strict';
import { test } from 'node:test';

import { load } from './load.mjs';

const { firstSlice, indexesIn, sliceFor } = await load('list/row_slice.ts');

test('the slice covers the screen and a margin at every position, and does not grow', () => {
  for (const shown of [3.5, 9.2, 20, 47.9]) {
    for (let above = -4; above + shown <= 1000; above += 0.7) {
      const all = indexesIn(sliceFor(above, shown), 1000, []);
      assert.ok(all[0] <= Math.max(0, above - 14) && all.at(-1) >= Math.min(999, above + shown + 13));
      assert.equal(all.length, Math.max(60, Math.ceil(shown) + 40));
    }
  }
});

test('a short list is whole, also if it was scrolled far while it was long', () => {
  assert.equal(indexesIn(sliceFor(900, 9), 60, []).length, 60);
  assert.deepEqual(indexesIn(firstSlice, 2, [0, -1]), [0, 1]);
  assert.deepEqual(indexesIn(firstSlice, 0, [0, -1]), []);
});

test('kept rows are rendered outside of the slice, once and in order', () => {
  assert.deepEqual(indexesIn({ first: 100, size: 2 }, 1000, [900, 0, 101]), [0, 100, 101, 900]);
});
