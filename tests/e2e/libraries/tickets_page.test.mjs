// Runs the code of the pages about tickets and tenants with the packed libraries. Only addresses are replaced.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { it } from 'node:test';
import { promisify } from 'node:util';

import { startNode } from '../../../sdk/server/build/testing.js';
import { codeBlock, temporaryFolder } from '../support/documented_node.mjs';
import { all, nodeProgram as program, python, pythonEnv, repository } from '../support/libraries.mjs';
import { packedLibraries } from '../support/packed_libraries.mjs';

const block = (text) => codeBlock('docs/back-end/tickets.md', text);
const tenantBlock = (text) => codeBlock('docs/back-end/tenants.md', text);
const functions = [...['save_ticket', 'take_ticket', 'tabs_of', 'add_note', 'ask_for_approval'].map((x) => block(`def ${x}`)),
  ...['for_each', 'export_customer', 'erase_customer'].map((x) => tenantBlock(`def ${x}`))].join('\n');
const flags = [...block('bin/jindou-node').match(/--client-api\S+/g), '--cluster.groups=2'];

const run = async (file, args, options) => (await promisify(execFile)(file, args, { maxBuffer: Infinity, ...options })
  .catch((x) => assert.fail(x.message + x.stdout))).stdout;

async function nodeFor(t, ...more) {
  const node = await startNode({ program, flags: [...flags, ...more] });
  t.after(node.stop);
  return node;
}

const runWith = ({ managerUrl, managerToken }, code) => run(python, ['-c', `import jindou\n${functions}
chat = jindou.Jindou("${managerUrl}", token="${managerToken}")\n${code}`], { env: pythonEnv });

it('passes its test with the fixture of the installed wheel, and runs its JavaScript', async (t) => {
  const cwd = temporaryFolder(t);
  writeFileSync(join(cwd, 'tickets.py'), functions);
  writeFileSync(join(cwd, 'test_tickets.py'), block('import pytest'));
  const env = { ...process.env, JINDOU_NODE: program, LIBRARIES: await packedLibraries('python') };
  assert.match(await run('bash', ['-ec', `${python} -m zipfile -e "$LIBRARIES"/jindou-*.whl installed
    PYTHONPATH=installed ${python} -m pytest -q`], { cwd, env }), /1 passed/);
  await run(process.execPath, ['--input-type=module', '-e', block('startNode')], { cwd: join(repository, 'sdk'), env });
});

it('takes only the approval of the resident, and keeps it as a record', async (t) => {
  const node = await nodeFor(t);
  const { chat } = node;
  const group = 'acme:t-1001';
  await runWith(node, 'save_ticket(chat, "acme:mara")\nask_for_approval(chat)');
  const [replyTo] = await all(chat.history({ group }));
  for (const sender of ['acme:mara', 'acme.rita'])
    await chat.send({ group, sender, replyTo, text: 'Accept', payload: { choice: 'yes' } });
  assert.deepEqual((await all(chat.history({ group, after: 1 }))).map((x) => x.pressVerdict), ['not_named', 'first']);
  const { channels } = await chat.call('/channel/get', { login_uid: 'acme.rita', channels: [{ channel_id: group, channel_type: 2 }] });
  assert.equal(channels[0].rights.recall, 'final_messages');
});

it('takes a ticket through its states with plain HTTP calls', async (t) => {
  const { chat, managerUrl, managerToken } = await nodeFor(t);
  const call = codeBlock('docs/back-end/integration.md', 'call() {').split('\n')[0]
    .replace('http://127.0.0.1:5001', managerUrl).replace('$(cat data/manager.token)', managerToken);
  const [, variables] = block('# Mara takes over').split('\n');
  const [group, mara, omar, rita] = ['acme:t-1001', 'acme:mara', 'acme:omar', 'acme.rita'];
  const tabs = JSON.parse(/tabs='(.*?)'/s.exec(block('<jindou-chat'))[1]);
  const states = [];
  for (const step of block('# Mara takes over').split('\n\n')) {
    assert.doesNotMatch(await run('bash', ['-ec', [call, variables, step, step].join('\n')]), /"outcome"/);
    if (states.length === 0)
      await chat.send({ group, sender: rita, text: 'It is cold' });
    const { members, observers, notes, frozen } = await chat.groups.get(group);
    assert.deepEqual(notes, [mara, omar]);
    const { counts } = await chat.call('/conversation/counts', { uid: mara, sets: tabs.map((x) => x.labels) });
    const alerted = [];
    for (const uid of [mara, omar]) {
      if ((await chat.call('/conversation/unread', { uid })).chats > 0)
        alerted.push(uid);
      await chat.call('/conversations/clearUnread', { uid, channel_id: group, channel_type: 2 });
    }
    states.push([members, observers, frozen, counts.map((x) => x.chats), alerted]);
  }
  assert.deepEqual(states, [
    [[rita], [mara, omar], false, [1, 0, 1], [mara, omar]],
    [[rita, mara], [omar], false, [0, 1, 1], [mara]],
    [[rita, omar], [mara], false, [0, 0, 1], [omar]],
    [[rita, omar], [mara], true, [0, 0, 1], []],
    [[rita], [mara, omar], false, [1, 0, 1], [mara, omar]]]);
});

it('alerts the team again, also on the day of a reminder, but not for a greeting', async (t) => {
  const reminded = [];
  const backEnd = createServer(async (request, response) => {
    reminded.push((await chat.webhooks.parse(request)).reminder.uid);
    response.end();
  });
  await once(backEnd.listen(0, '127.0.0.1'), 'listening');
  t.after(() => backEnd.close());
  const node = await nodeFor(t, `--webhook.http-addr=http://127.0.0.1:${backEnd.address().port}`,
    '--webhook.focus-events=msg.unread', '--webhook.unread-delay=1s');
  const { chat } = node;
  const [group, mara, omar] = ['acme:t-1001', 'acme:mara', 'acme:omar'];
  async function after(code) {
    await runWith(node, code);
    await node.waitForWebhooks({ reminders: true });
    const { counts: [waiting] } = await chat.call('/conversation/counts', { uid: mara, sets: [['waiting']] });
    return [waiting.chats, waiting.unread, reminded.splice(0).sort()];
  }
  assert.deepEqual(await after(`save_ticket(chat); chat.send_line(group="${group}", text="Hello")`), [1, 0, []]);
  assert.deepEqual(await after(`chat.send(group="${group}", sender="acme.rita", text="It is cold")`), [1, 1, [mara, omar]]);
  const own = { uid: mara, channel_id: group, channel_type: 2 };
  await chat.call('/conversations/clearUnread', own);
  await chat.call('/conversation/settings', { ...own, archived: 1 });
  assert.deepEqual(await after('save_ticket(chat)'), [0, 0, []]);
  assert.deepEqual(await after('save_ticket(chat, closed=True); save_ticket(chat)'), [1, 1, [mara, omar]]);
});

it('lets one of two agents take a ticket', async (t) => {
  const node = await nodeFor(t);
  const printed = await runWith(node, `from concurrent.futures import ThreadPoolExecutor
for _ in range(5):
    save_ticket(chat)
    team = ["acme:mara", "acme:omar"]
    taken = ThreadPoolExecutor().map(lambda x: take_ticket(chat, x), team)
    winners = [x for x, won in zip(team, taken) if won]
    print(len(winners), chat.groups.get("acme:t-1001").members[1:] == winners)`);
  assert.equal(printed, '1 True\n'.repeat(5));
});

it('exports and erases one customer', async (t) => {
  const node = await nodeFor(t);
  const { chat } = node;
  const printedBy = (code) => runWith(node, code);
  await printedBy('save_ticket(chat, agent="acme:omar", closed=True); add_note(chat, "acme:t-1001", "Call first")');
  const { notesGroup } = await chat.groups.get('acme:t-1001');
  const internal = await chat.send({ group: notesGroup, sender: 'acme:mara',
    payload: await chat.files.upload(Buffer.from('50 euros'), { name: 'cost.txt', group: notesGroup }) });
  await chat.groups.set('acme2:t-1', { members: ['acme2:bob'] });
  const payload = await chat.files.upload(Buffer.from('80 euros'), { name: 'quote.txt', group: 'acme:t-1001' });
  const quote = await chat.send({ group: 'acme:t-1001', payload });
  // These need more than one page of the export.
  await Promise.all(Array.from({ length: 120 }, () => chat.send({ sender: 'acme:mara', to: 'acme:omar', text: 'x'.repeat(20_000) })));
  await chat.users.set('acme.rita', { name: 'Rita' });
  const headers = { authorization: `Bearer ${await chat.token('acme.rita')}` };
  const statusOfRita = async () => (await fetch(`${node.publicUrl}/client/conversation/page`, { method: 'POST', headers, body: '{}' })).status;
  assert.equal(await statusOfRita(), 200);

  const folder = temporaryFolder(t);
  await printedBy(`export_customer(chat, "acme", "${folder}")`);
  assert.equal(await statusOfRita(), 401);
  const read = (...path) => readFileSync(join(folder, ...path), 'utf8');
  const [[group, message, ...lines], notes, users] = ['chats', 'notes', 'users']
    .map((part) => read(part, 'lines.jsonl').trim().split('\n').map((x) => JSON.parse(x)));
  assert.deepEqual([notes[0].notes_of, notes.filter((x) => x.payload).length, read('notes', internal)], ['acme:t-1001', 2, '50 euros']);
  assert.doesNotMatch(read('chats', 'lines.jsonl'), /notes/);
  assert.deepEqual([group.members, group.observers, group.labels, group.frozen, JSON.parse(atob(message.payload)).name],
    [['acme.rita', 'acme:omar'], ['acme:mara'], ['agent:acme:omar', 'closed'], 1, 'quote.txt']);
  assert.deepEqual([group.type, message.type, read('chats', quote)], ['group', 'group_message', '80 euros']);
  const count = (some, type) => some.filter((x) => x.type === type).length;
  assert.deepEqual([count(lines, 'profile'), count(lines, 'message'), lines.length], [1, 240, 241]);
  assert.deepEqual([count(users, 'end'), count(users, 'more') > 0], [3, true]);

  await printedBy('erase_customer(chat, "acme")');
  assert.deepEqual([await all(chat.groups.list('')), await all(chat.users.list(''))], [['acme2:t-1'], ['acme2:bob']]);
});

it('gives each customer the URL of its cluster, and a token that works only there', async (t) => {
  const [cwd, one, two] = [temporaryFolder(t), ...await Promise.all([nodeFor(t), nodeFor(t)])];
  const addresses = [one, two].flatMap((x) => [x.publicUrl, x.managerUrl]);
  symlinkSync(one.dataDir, join(cwd, 'one'));
  symlinkSync(two.dataDir, join(cwd, 'two'));
  const code = tenantBlock('cluster_of').replace(/https?:[^"]+/g, () => addresses.shift());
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
