// Tests imports with jindou-move from a mock of WuKongIM v2 into a real node.
// Part of `make test`.
import assert from 'node:assert/strict';
import { execFile, execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, beforeEach, test } from 'node:test';

import { Client } from '../support/client5.mjs';
import { MockV2, written } from '../support/mock_v2.mjs';
import { NodeProcess, binFolder, eventually } from '../support/node_process.mjs';

const v2 = new MockV2();
let node, from, mover;
const file = (name) => join(node.dataFolder, name);

before(async () => {
  node = await NodeProcess.start();
  from = await v2.listen();
  writeFileSync(file('v2.token'), `${v2.token}\r\n`);
});
beforeEach(() => { v2.meddle = () => false; });
after(() => node.discard());

/**
 * Runs jindou-move, asserts that it ends with the exit code or signal `end`,
 * and returns its output.
 */
async function move(end, ...more) {
  const [error, out, err] = await new Promise((done) => {
    mover = execFile(join(binFolder, 'jindou-move'), ['--from', from,
      '--from-token-file', file('v2.token'), '--to', `http://${node.http}/`,
      '--to-token-file', file('manager.token'), '--recents=4',
      '--work-dir', file('move'), ...more],
    { timeout: 300_000 }, (...all) => done(all));
  });
  assert.equal(error?.signal ?? error?.code ?? 0, end, out + err);
  return out + err;
}

const get = async (path) => (await fetch(`http://${node.http}${path}`,
  { headers: { token: node.token } })).json();
const list = (id, type, name) =>
  get(`/cluster/channels/${encodeURIComponent(id)}/${type}/${name}`);
const history = (id, type = 2) => node.history(type === 11 ? id.split('@')[0] : '', id, type);

async function login(uid, deviceFlag, token, meanwhile = () => {}) {
  const c = new Client(uid, token, { deviceFlag });
  const { reason } = await c.login(node.tcp);
  await Promise.resolve(meanwhile(c)).finally(() => c.close());
  await eventually(async () => (await get('/connz')).total === 0, 'log-out');
  return reason;
}

test('a run reports both sides, and the data that v2 does not expose', async () => {
  const out = await move(0, '--final');
  assert.match(out, /^messages +188 +188 +188$/m);
  assert.match(out, /^tokens +24 +24 +24$/m);
  assert.match(out, /^note: .*deny list of .*tom\/1/m);
  assert.match(out, /^conversations: 100%$/m);
});

test('every message has its seq, id, number, time and flags', async () => {
  for (const [id, type] of new Map(written.messages))
    assert.deepEqual((await history(id, type)).map((m) => [id, type,
      m.message_seq, m.message_idstr, m.client_msg_no,
      m.from_uid || '____system', m.header.red_dot, m.header.sync_once,
      m.setting, m.expire, m.timestamp, m.topic ?? '', m.payload]),
    written.messages.filter((x) => x[0] === id));
  assert.deepEqual((await history('leo@mia', 1)).map((m) => m.event_meta),
    v2.messages['leo@mia'].map((m) => m.event_meta));
});

test('tokens, bans, lists and system accounts hold', async () => {
  for (const [uid, flag, token] of written.devices)
    assert.equal(await login(uid, flag, token),
      { olga: 19, henry: 2 }[uid] ?? 1, uid);
  for (const [id, type, ...rest] of written.channels)
    for (const [i, name] of ['subscribers', 'denylist', 'allowlist'].entries())
      assert.deepEqual(new Set(await list(id, type, name)),
        new Set(rest[5 + i]), `${name} of ${id}`);
  assert.deepEqual(await list('carla', 1, 'denylist'), ['dan']);
  assert.deepEqual(await get('/user/systemuids'), written.system);
  await login('iris', 2, 't-9-2', async (c) =>
    assert.equal((await c.send('x', 'old-team', 2)).reason, 24));
});

test('everybody sees the chats that v2 showed, read and deleted', async () => {
  const seen = (chats) => chats.map((x) => [x.channel_id, x.unread,
    x.readed_to_msg_seq, x.recents.map((m) => m.message_seq)].join()).sort();
  for (const uid of written.users)
    assert.deepEqual(
      seen(await node.must('/conversation/sync', { uid, msg_count: 4 })),
      seen(v2.answers[`/conversation/sync ${uid}`]), uid);
});

test('the next run takes only what is new, and what has gone', async () => {
  v2.given = 0;
  v2.add('book-club', 3);
  v2.answers['/cluster/channels/news/7/subscribers'] = ['leo', 'mia'];
  v2.answers['/cluster/channels/carla/1/denylist'] = [];
  v2.answers['/user/systemuids'] = ['notice'];
  v2.rows['/cluster/channels'].find((x) => x.channel_id === 'olga').ban = 0;
  for (const x of v2.rows['/cluster/devices'])
    x.token = { olga: 'fresh', dan: '' }[x.uid] ?? x.token;
  assert.match(await move(0), /^messages +191 +191 +3$/m);
  assert.equal(v2.given, 4);
  assert.equal((await history('book-club'))[60].header.red_dot, 1);
  assert.deepEqual(await list('news', 7, 'subscribers'), ['leo', 'mia']);
  assert.deepEqual(await list('carla', 1, 'denylist'), []);
  assert.deepEqual(await get('/user/systemuids'), ['notice']);
  assert.equal(await login('olga', 2, 'fresh'), 1);
  assert.equal(await login('dan', 0, 't-4-0'), 2);
});

test('an open stream waits for the last run', async () => {
  const snapshot = { kind: 'text', text: 'Good' };
  v2.add('ai', 1);
  v2.add('ai', 1, { setting: 2, timestamp: Math.floor(Date.now() / 1_000),
    event_meta: { events: [{ event_key: 'main', status: 'open', snapshot }] } });
  assert.match(await move(0, '--messages-only'), /a stream is open in ai/);
  snapshot.text = 'Good night';
  v2.answers['/message/eventsync ai'] = { data: { events: [{ event_key: 'main',
    event_id: 'e9', visibility: 'private', msg_event_seq: 1 }] } };
  await move(0, '--final');
  assert.equal(atob((await history('ai'))[1].stream_data), 'Good night');
  const { data } = await node.must('/message/eventsync', { channel_id: 'ai',
    channel_type: 2, client_msg_no: 'ai-2', include_private: 1 });
  assert.equal(data.events[0].visibility, 'private');
});

test('30,000 messages come over a kill and lost connections', async () => {
  v2.add('long', 10_000);
  for (let i = 0; i < 100; ++i)
    v2.add(`short ${i}`, 200);
  v2.given = 0;
  v2.meddle = () => v2.given > 12_000 && mover.kill('SIGKILL');
  await move('SIGKILL', '--messages-only');
  let calls = 0;
  v2.meddle = (req) => ++calls % 20 === 0 && req.socket.destroy();
  assert.match(await move(0, '--messages-only'), /^messages +30193 +30193 /m);
  assert.ok(v2.given < 36_000, `${v2.given} were read`);
  const res = await fetch(`http://${node.http}/message`, { method: 'POST',
    headers: { token: node.token }, body: `{"channel_id":"long",
      "channel_type":2,"message_id":${v2.messages.long[7_776].message_id}}` });
  assert.equal((await res.json()).message_seq, 7_777);
});

test('the largest messages come in several calls', async () => {
  v2.add('large', 17, { payload: btoa('x'.repeat(785_000)) });
  assert.match(await move(0, '--messages-only'), /^messages .* 17$/m);
});

test('of a cluster the leaders are asked, and none may be missing', async (t) => {
  const nodes = v2.answers['/cluster/nodes'].data;
  t.after(() => {
    nodes.pop();
    v2.used('far').leader_id = 1;
  });
  nodes[0].api_server_addr = `http://${from}`;
  nodes.push({ id: 2, online: 0, api_server_addr: `http://${from}` });
  v2.rows['/cluster/nodes/2/channels'] = [];
  v2.add('far', 5);
  v2.used('far').leader_id = 2;
  assert.match(await move(5), /node 2 of v2 is off line/);
  nodes[1].online = 1;
  assert.match(await move(1, '--messages-only'), /far .* none behind 0 of 5/);
  await move(0, '--messages-only', '--from-node', '2', await v2.listen(2));
  assert.equal((await history('far')).length, 5);
});

test('bad data left by bugs in v2 does not block the import', async () => {
  v2.add('a@example.org@ben', 1, { from_uid: 'a@example.org' });
  v2.used('a@example.org@ben').channel_type = 1;
  v2.answers['/cluster/channels/far/2/subscribers'] = [' ', 'leo'];
  const quiet = { channel_id: 'quiet', channel_type: 2 };
  v2.rows['/cluster/conversations']
    .push({ uid: 'alice', ...quiet, readed_to_msg_seq: 2n ** 64n - 1n });
  assert.match(await move(0), /^note: .*a@example.org@ben .* stay behind/m);
  assert.deepEqual(await list('far', 2, 'subscribers'), ['leo']);
  await node.must('/message/send', { ...quiet, payload: btoa('first') });
  // The moved conversation keeps its read position when the user subscribes.
  await node.must('/channel', { ...quiet, subscribers: ['alice'] });
  const all = await node.must('/conversation/sync', { uid: 'alice', msg_count: 1 });
  assert.equal(all.find((x) => x.channel_id === 'quiet').unread, 1);
});

test('a bad list empties none, and late messages fail the last run', async () => {
  v2.meddle = (req, res) => {
    if (req.url !== '/cluster/channels/news/7/subscribers')
      return false;
    v2.add('far', 1);
    return res.end('{"status":400}');
  };
  const out = await move(1, '--final');
  assert.match(out, /^fault: subscribers of news/m);
  assert.match(out, /^fault: v2 still takes messages, in far/m);
  assert.deepEqual(await list('news', 7, 'subscribers'), ['leo', 'mia']);
});

test('a wrong token, port or option is said at once', async () => {
  v2.meddle = (_, res) => res.writeHead(401).end();
  assert.match(await move(4), /another manager token/);
  v2.meddle = (_, res) => res.end('<html>');
  assert.match(await move(1), /is --from the API port/);
  v2.meddle = (req) => req.socket.destroy();
  await move(3);
  await move(2, '--final', '--messages-only');
});

test('a node that is in use is left alone', async () => {
  await login('alice', 0, 't-1-0', async (c) => {
    assert.match(await move(4), /clients are connected/);
    assert.equal((await c.send('new', 'book-club', 2)).seq, 64);
  });
  await node.addUsers('alice');
  assert.match(await move(4), /messages that v2 has not, in book-club/);
  v2.add('book-club', 2);
  assert.match(await move(4), /messages that v2 has not, in book-club/);
  assert.equal(await login('alice', 1, 'alice-token'), 1);
});

test('a wk.yaml becomes a file that the node takes', () => {
  const run = (...args) =>
    execFileSync(join(binFolder, 'jindou-node'), args, { encoding: 'utf8' });
  writeFileSync(file('wk.yaml'), 'connIdleTime: 1m30s\n');
  writeFileSync(file('node.conf'), run('--from-wk-yaml', file('wk.yaml'),
    `--node.data-dir=${file('new')}`));
  const conf = `--config-file=${file('node.conf')}`;
  assert.match(run(conf, '--check-config'), /good/);
  assert.match(run(conf, '--dump-config'), /conn-idle-time = 90s/);
});
