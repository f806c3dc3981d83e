// Runs the recipes for a leaving customer with more users than the node erases at a time, and than it keeps
// results for. JINDOU_CUSTOMER_SIZE sets the number of users and of groups, on a node with the default options.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { it } from 'node:test';
import { promisify } from 'node:util';

import { startNode } from '../../../sdk/server/build/testing.js';
import { codeBlock, temporaryFolder } from '../support/documented_node.mjs';
import { all, nodeProgram as program, python, pythonEnv } from '../support/libraries.mjs';

const wanted = Number(process.env.JINDOU_CUSTOMER_SIZE ?? 0);
const size = wanted || 270;
const flags = wanted ? ['--cluster.groups=32'] : ['--cluster.groups=1', '--retention.interval=200ms'];
const recipes = ['for_each', 'export_customer', 'erase_customer']
  .map((x) => codeBlock('docs/back-end/tenants.md', `def ${x}`)).join('\n');

/** Each resident has a ticket with one message, and each tenth ticket has a note. */
async function addResident(chat, i) {
  const [sender, group] = [`acme.r${i}`, `acme:t-${i}`];
  await chat.users.set(sender, { name: `Resident ${i}` });
  await chat.groups.set(group, { members: [sender], observers: ['acme:mara'], notes: i % 10 ? [] : ['acme:mara'] });
  await chat.send({ group, sender, text: 'It is cold' });
  if (i % 10 === 0)
    await chat.send({ group: (await chat.groups.get(group)).notesGroup, sender: 'acme:mara', text: 'Call first' });
}

it(`exports and erases a customer with ${size} users and groups`, async (t) => {
  const node = await startNode({ program, flags });
  t.after(node.stop);
  const { chat } = node;
  async function step(name, work) {
    const start = Date.now();
    await work();
    console.log(`${name}: ${Math.round((Date.now() - start) / 1000)} s`);
  }
  const recipe = (code) => promisify(execFile)(python, ['-c', `import jindou\n${recipes}
chat = jindou.Jindou("${node.managerUrl}", token="${node.managerToken}")\n${code}`], { env: pythonEnv });

  await chat.groups.set('acme2:t-1', { members: ['acme2:bob'] });
  await step('set-up', () => Promise.all(Array.from({ length: size }, (_, i) => addResident(chat, i))));

  const folder = temporaryFolder(t);
  await step('export', () => recipe(`export_customer(chat, "acme", "${folder}")`));
  const [chats, notes, users] = ['chats', 'notes', 'users'].map((x) => readFileSync(join(folder, x, 'lines.jsonl'), 'utf8'));
  const count = (text, type) => text.trim().split('\n').filter((x) => JSON.parse(x).type === type).length;
  assert.deepEqual(['group', 'group_message', 'profile'].map((x) => count(chats, x)), [size, size, size]);
  assert.deepEqual([count(notes, 'group_message'), count(users, 'end')], [Math.ceil(size / 10), size + 1]);
  assert.ok(!chats.includes('notes'));

  await step('erasure', () => recipe('erase_customer(chat, "acme")'));
  assert.deepEqual([await all(chat.groups.list('')), await all(chat.users.list(''))], [['acme2:t-1'], ['acme2:bob']]);
  assert.match(await chat.call('/metrics'), /^jindou_user_erasures_running 0$/m);
});
