// Runs the code of the page about tickets with the packed libraries. Only addresses are replaced.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { it } from 'node:test';
import { promisify } from 'node:util';

import { startNode } from '../../../sdk/server/build/testing.js';
import { codeBlock, temporaryFolder } from '../support/documented_node.mjs';
import { all, nodeProgram as program, python, pythonEnv, repository } from '../support/libraries.mjs';
import { packedLibraries } from '../support/packed_libraries.mjs';

const block = (text) => codeBlock('docs/back-end/tickets.md', text);
const functions = ['save_ticket', 'badges_of', 'export_customer', 'erase_customer'].map((x) => block(`def ${x}`)).join('\n');
const flags = [...block('bin/jindou-node').match(/--client-api\S+/g), '--cluster.groups=2'];

const run = async (file, args, options) => (await promisify(execFile)(file, args, { maxBuffer: Infinity, ...options })
  .catch((x) => assert.fail(x.message + x.stdout))).stdout;

async function nodeFor(t) {
  const node = await startNode({ program, flags });
  t.after(node.stop);
  return node;
}

it('passes its test with the fixture of the installed wheel, and runs its JavaScript', async (t) => {
  const cwd = temporaryFolder(t);
  writeFileSync(join(cwd, 'tickets.py'), functions);
  writeFileSync(join(cwd, 'test_tickets.py'), block('import pytest'));
  const env = { ...process.env, JINDOU_NODE: program, LIBRARIES: await packedLibraries('python') };
  assert.match(await run('bash', ['-ec', `${python} -m zipfile -e "$LIBRARIES"/jindou-*.whl installed
    PYTHONPATH=installed ${python} -m pytest -q`], { cwd, env }), /1 passed/);
  await run(process.execPath, ['--input-type=module', '-e', block('startNode')], { cwd: join(repository, 'sdk'), env });
});

it('exports and erases one customer', async (t) => {
  const { chat, managerUrl, managerToken } = await nodeFor(t);
  const printedBy = (code) => run(python, ['-c', `import sys, jindou\n${functions}
chat = jindou.Jindou("${managerUrl}", token="${managerToken}")\n${code}`], { env: pythonEnv });
  await printedBy('save_ticket(chat, agent="acme:omar", closed=True)');
  await chat.groups.set('acme2:t-1', { members: ['acme2:bob'] });
  const payload = await chat.files.upload(Buffer.from('80 euros'), { name: 'quote.txt', group: 'acme:t-1001' });
  const quote = await chat.send({ group: 'acme:t-1001', payload });
  // These need more than one page of the export.
  await Promise.all(Array.from({ length: 120 }, () => chat.send({ sender: 'acme:mara', to: 'acme:omar', text: 'x'.repeat(20_000) })));

  const folder = temporaryFolder(t);
  const [group, message, ...lines] = (await printedBy(`export_customer(chat, "acme", sys.stdout, "${folder}")`))
    .trim().split('\n').map((x) => JSON.parse(x));
  assert.deepEqual([group.members, group.observers, group.labels, group.frozen, JSON.parse(atob(message.payload)).name],
    [['acme.rita', 'acme:omar'], ['acme:mara'], ['building:7', 'closed'], true, 'quote.txt']);
  assert.deepEqual([group.type, message.type, readFileSync(join(folder, quote), 'utf8')], ['group', 'group_message', '80 euros']);
  const count = (type) => lines.filter((x) => x.type === type).length;
  assert.deepEqual([count('end'), count('message'), count('more') > 0], [3, 240, true]);

  await printedBy('erase_customer(chat, "acme")');
  assert.deepEqual([await all(chat.groups.list('')), await all(chat.users.list(''))], [['acme2:t-1'], ['acme2:bob']]);
});

it('gives each customer the URL of its cluster, and a token that works only there', async (t) => {
  const [cwd, one, two] = [temporaryFolder(t), ...await Promise.all([nodeFor(t), nodeFor(t)])];
  const addresses = [one, two].flatMap((x) => [x.publicUrl, x.managerUrl]);
  symlinkSync(one.dataDir, join(cwd, 'one'));
  symlinkSync(two.dataDir, join(cwd, 'two'));
  const code = block('cluster_of').replace(/https?:[^"]+/g, () => addresses.shift());
  const logins = JSON.parse(await run(python, ['-c', `${code}\nimport json
for customer, name in cluster_of.items():
    clusters[name][1].groups.set(f"{customer}:t-1", members=[f"{customer}:ann"])
print(json.dumps([login(x, f"{x}:ann") for x in cluster_of]))`], { cwd, env: pythonEnv }));

  const chatsAt = async ({ server }, { token }) => {
    const got = await fetch(`${server}/client/conversation/page`,
      { method: 'POST', headers: { authorization: `Bearer ${token}` }, body: '{}' });
    return got.ok ? (await got.json()).conversations.map((x) => x.channel_id) : got.status;
  };
  assert.deepEqual(logins.map((x) => x.server), [one.publicUrl, two.publicUrl]);
  assert.deepEqual(await Promise.all(logins.flatMap((x) => logins.map((y) => chatsAt(x, y)))),
    [['acme:t-1'], 401, 401, ['birch:t-1']]);
});
