// The rule by which `make bench ARGS=soak` decides that memory has levelled off.
import assert from 'node:assert/strict';
import { test } from 'node:test';

import { growthPerUser } from '../../../scripts/bench/soak/levelling.mjs';

const growthOf = (bytesAt) => growthPerUser(Array.from({ length: 100 },
  (_, i) => ({ users: 100 * i, bytes: bytesAt(100 * i) })));

test('caches that fill in the first half, and single peaks, are no growth', () => {
  assert.equal(growthOf((users) => 900 * Math.min(users, 4_000) + (users === 9_900 ? 1e7 : 0)), 0);
});

test('an entry for each past user is growth', () => {
  assert.equal(growthOf((users) => 2e7 + 110 * users), 110);
});

test('without users there is no result', () => {
  assert.equal(growthPerUser([{ users: 0, bytes: 1 }, { users: 0, bytes: 1 }]), undefined);
});
