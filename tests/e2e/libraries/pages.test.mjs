// Runs the Python examples of the pages for back ends, in their order and against a real node.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { it } from 'node:test';
import { promisify } from 'node:util';

import { codeBlock, codeBlocks, startAsOn } from '../support/documented_node.mjs';
import { python, pythonEnv } from '../support/libraries.mjs';

const guide = 'docs/back-end/integration.md';

it('runs the examples of messages, users, groups and reports', async (t) => {
  const { node } = await startAsOn(t, guide);
  const client = codeBlock(guide, 'import Jindou').replace('127.0.0.1:5001', node.http)
    .replaceAll('data/', join(node.dataFolder, '/'));
  const printedBy = async (page) => (await promisify(execFile)(python,
    ['-c', client + codeBlocks(`docs/back-end/${page}.md`, 'python').join('')],
    { env: pythonEnv })).stdout;

  const printed = await printedBy('messages');
  assert.match(printed, /'uid': 'ben', 'read_seq': 1\b/);
  assert.match(printed, /^1 .*@ben Lunch\?/m);
  assert.equal(await printedBy('profiles-and-groups'), 'Ann Lee\n');

  await node.must('/report/create',
    { login_uid: 'ben', channel_id: 'ann', channel_type: 1, reason: 'spam' });
  assert.match(await printedBy('moderation'), /'reporter_uid': 'ben'/);
});
