// Makes every call and sends every frame of a user, in each role and each state of a chat, and compares
// the results with table.txt. With JINDOU_WRITE_TABLE=1, it writes the results into that file instead.
// Part of `make test`.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { after, before, it } from 'node:test';

import { clientDescription } from '../../e2e/support/client_api.mjs';
import { NodeProcess } from '../../e2e/support/node_process.mjs';
import { callsWithoutChat, changes, reads } from './actions.mjs';
import { services, states } from './chats.mjs';
import { observe } from './observe.mjs';
import { differences, parseTable, shortened, tableText } from './table_text.mjs';

const file = new URL('table.txt', import.meta.url);
const table = parseTable(readFileSync(file, 'utf8'));
const writes = Boolean(process.env.JINDOU_WRITE_TABLE);
const nodes = {};

before(() => Promise.all(Object.entries(services).map(async ([name, options]) => {
  nodes[name] = await NodeProcess.start(...options);
})));
after(() => Promise.all(Object.values(nodes).map((x) => x.discard())));

it('has a row for each call of the client API', async () => {
  // They have the right `add_members`, or take a link. ../invites.test.mjs tests them.
  const inviteCalls = ['/channel/invite_add', '/channel/invite_remove', '/channel/invites', '/channel/request_answer',
    '/invite/preview', '/invite/join'];
  const paths = Object.keys({ ...reads, ...changes }).map((x) => x.split(' ')[0]).filter((x) => x.startsWith('/'));
  assert.deepEqual([...new Set(paths), ...callsWithoutChat, ...inviteCalls].sort(),
    Object.keys((await clientDescription(nodes.public)).paths).sort());
});

for (const [name, state] of Object.entries(states)) {
  it(`[${name}]`, async () => {
    const actual = shortened(await observe(nodes[state.service ?? 'public'], state), table.words);
    if (writes)
      table.blocks.set(name, actual);
    const lines = differences(actual, table.blocks.get(name));
    assert.ok(lines.length === 0, `${lines.length} cells differ:\n${lines.join('\n')}`);
  });
}

if (writes)
  it('writes the table', () => writeFileSync(file, tableText(table, states)));
