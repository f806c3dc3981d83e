// Tests the shell commands for stored messages: find, history, message and
// payload.
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { after, before, test } from 'node:test';

import { Client } from '../support/client5.mjs';
import { Cluster } from '../support/cluster.mjs';
import { NodeProcess, eventually } from '../support/node_process.mjs';
import { ask, askFresh, wholeTable } from '../support/shell.mjs';

const group = { channel_id: 'team', channel_type: 2 };
const binary = Buffer.concat([Buffer.from([0]), randomBytes(300_000)]);
const base64 = (x) => Buffer.from(x).toString('base64');
let c;

const look = (line, id = 2) => askFresh(c.node(id), line);
const cells = ({ rows }, ...names) =>
  rows.map((x) => names.map((name) => x[name]).join(' '));
const found = async (text) =>
  cells(await wholeTable(look, `find ${text}`), 'kind', 'name', 'seq').map((x) => x.trim());

before(async () => {
  c = await Cluster.start('--cluster.groups=3');
  const api = c.node(1);
  await api.addUsers('ann', 'bob');
  await api.must('/channel', { ...group, subscribers: ['ann'] });
  for (const [i, payload] of ['secret', 'old', 'gone', binary].entries()) {
    await api.must('/message/send', { ...group, from_uid: 'ann',
      client_msg_no: `n${i + 1}`, payload: base64(payload) });
  }
  const [second] = (await look('history team/2 --before 3')).rows;
  await api.must('/message/update', { ...group, login_uid: 'ann',
    message_id: second.message_id, expected_version: '0',
    expected_content_epoch: '0', request_id: 'r', payload: base64('新') });
  await api.must('/message/delete', { ...group, message_seqs: [3] });
});

after(() => c.discard());

test('history pages in both directions', async () => {
  const first = await look('history team/2 --limit 3');
  assert.deepEqual(cells(first, 'seq', 'state'), ['4 stored', '3 deleted', '2 edited']);
  const last = await look(`history team/2 --limit 3 --before ${first.next}`);
  assert.deepEqual(cells(last, 'seq', 'from', 'number', 'size_bytes'), ['1 ann n1 6']);
  assert.ok(!last.next);
  const back = await look(`history team/2 --limit 2 --after ${last.previous}`);
  assert.deepEqual(cells(back, 'seq'), ['3', '2']);
  await assert.rejects(look('history team/2 --before 3 --after 1'), /either/);
});

test('find needs no channel', async () => {
  const ids = cells(await look('history team/2'), 'message_id').reverse();
  const wanted = {
    ann: ['user ann'],
    team: ['channel team/2'],
    'team/2': ['channel team/2'],
    n1: ['message team/2 1'],
    n2: ['message team/2 2'],
    n3: [],
    [ids[3]]: ['message team/2 4'],
    [ids[2]]: ['message team/2 3'],
    'message:ann': [],
  };
  for (const [text, rows] of Object.entries(wanted))
    assert.deepEqual(await found(text), rows, text);
  const user = await look('find ann');
  assert.equal(user.scanned, 0);
  assert.deepEqual((await look(`find ann --after ${user.next}`)).rows, []);
  await assert.rejects(look(`find ann --after ${user.next}`, 1), /not a cursor/);
});

test('message shows the stages on all nodes', async () => {
  const [ann, bob] = ['ann', 'bob'].map((x) =>
    new Client(x, `${x}-token`, { deviceFlag: 1 }));
  await ann.login(c.node(3).tcp);
  await bob.login(c.node(1).tcp);
  assert.equal((await ann.send('hi', 'bob')).reason, 1);
  let said;
  await eventually(async () => {
    said = await look('message bob@ann/1 1');
    return cells(said, 'node', 'stage', 'connections').includes('1 write 1');
  }, 'the write on node 1');
  assert.deepEqual([said.state, said.from, said.trace, said.origin, said.stale],
    ['stored', 'ann', 'complete', 3, 'no']);
  assert.equal(cells(said, 'node', 'stage')[0], '3 read');
  assert.equal((await look('message team/2 9')).state, 'none');
  assert.equal((await found('bob@ann'))[0], `channel ${said.channel}`);
});

test('only the operate role reads a payload, and each read is logged', async () => {
  const node = c.node(2);
  await assert.rejects(look('payload team/2 1'), /needs operate/);
  for (const table of [await wholeTable(look, 'find n1'), await look('history team/2'), await look('message team/2 1')])
    assert.doesNotMatch(JSON.stringify(table), /secret|c2VjcmV0/);
  assert.equal((await ask(node, 'payload team/2 1')).payload, 'secret');
  assert.equal((await ask(node, 'payload team/2 2')).payload, '新');
  const deleted = await ask(node, 'payload team/2 3');
  assert.deepEqual([deleted.state, deleted.payload], ['deleted', undefined]);
  const parts = [];
  for (let offset = '0'; offset;) {
    const part = await ask(node, `payload team/2 4 --offset ${offset}`);
    parts.push(Buffer.from(part.payload, part.encoding));
    offset = part.next;
  }
  assert.ok(Buffer.concat(parts).equals(binary));
  const reads = () => [...node.output.matchAll(/\[payload-read\] .* message (\d) in channel team/g)]
    .map((x) => x[1]).join('');
  await eventually(() => reads() === '12444', 'the log lines');
});

test('an option turns payloads off', async (t) => {
  const node = await NodeProcess.startFor(t, '--inspection.payloads-on=false');
  await assert.rejects(ask(node, 'payload team/2 1'), /payloads-on is false/);
});

test('a node without a majority answers from its own state', async () => {
  await Promise.all([c.kill(1), c.kill(3)]);
  const said = await eventually(async () => {
    const x = await ask(c.node(2), 'message team/2 1', 'look');
    return x.stale === 'yes' && x;
  }, 'a stale response');
  assert.deepEqual([said.state, said.silent], ['stored', '1,3']);
  await assert.rejects(ask(c.node(2), 'payload team/2 1'), /may have deleted/);
});
