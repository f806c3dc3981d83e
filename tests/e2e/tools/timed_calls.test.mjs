// The benchmark `calls` has an input or a reason for each call and command of the product.
// Part of `make test`.
import assert from 'node:assert/strict';
import { it } from 'node:test';

import { callsOf, gapsOf } from '../../../scripts/bench/calls/catalog.mjs';
import { NodeProcess } from '../support/node_process.mjs';

it('has an input for each call and command, and no other', async (t) => {
  const calls = await callsOf(await NodeProcess.startFor(t));
  assert.deepEqual(gapsOf(calls), []);
  assert.deepEqual(gapsOf([...calls.filter((x) => x.id !== '--shrink'), { kind: 'shell', id: 'files count' }]),
    ['shell files count has no input in scripts/bench/calls', 'the input --shrink has no call']);
  assert.ok(calls.some((x) => x.kind === 'client' && x.fields.includes('channel_id')));
});
