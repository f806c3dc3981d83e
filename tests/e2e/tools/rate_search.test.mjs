// The rules of the benchmark `many-cores`.
import assert from 'node:assert/strict';
import { test } from 'node:test';

import { failureOf, nextRate } from '../../../scripts/bench/many-cores/rate_search.mjs';

test('a run holds its rate only within all limits', () => {
  const good = { rate: 100, seconds: 20, ackMs: 159, callMs: 799, retries: 19, faults: 0 };
  assert.equal(failureOf(good, 16), '');
  assert.equal(failureOf(good, 8), 'SENDACKs, calls');
  for (const [change, failure] of [[{ ackMs: 160 }, 'SENDACKs'], [{ ackMs: 0 }, 'SENDACKs'], [{ callMs: 800 }, 'calls'],
    [{ callMs: NaN }, 'calls'], [{ retries: 20 }, 'retries'], [{ faults: 1 }, 'faults']])
    assert.equal(failureOf({ ...good, ...change }, 16), failure);
});

test('the search ends within ten runs, closely below the limit', () => {
  for (const limit of [0, 25, 60, 90, 95, 270, 1000]) {
    let [held, failed, runs] = [0, Infinity, 0];
    for (let rate; (rate = nextRate(held, failed, 90)); ++runs)
      [held, failed] = rate <= limit ? [rate, failed] : [held, rate];
    assert.ok(runs <= 10 && held <= limit && limit <= Math.max(held * 1.15, held + 10), `${limit}: ${held}, ${runs}`);
  }
});
