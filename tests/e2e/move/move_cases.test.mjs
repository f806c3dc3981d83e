// Tests that jindou-move loses nothing silently. It moves from a model of v2
// into a real cluster, and each test has its own users and channels.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, statSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { after, before, test } from 'node:test';

import { Cluster } from '../support/cluster.mjs';
import { FakeV2 } from '../support/fake_v2.mjs';
import { binFolder, NodeProcess } from '../support/node_process.mjs';

let cluster, node;
before(async () => {
  cluster = await Cluster.start();
  [node] = cluster.nodes;
});
after(() => cluster.discard());

/** Starts a v2 with the function `move`, which runs jindou-move from it. */
async function startV2(nodes = 1) {
  const v2 = await FakeV2.start(nodes);
  v2.folder = join(mkdtempSync(join(node.dataFolder, 'move-')), 'files');
  v2.to = node.http;
  v2.tokenFolder = node.dataFolder;
  v2.move = async (code, ...more) => {
    v2.calls = [];
    const [error, out, err] = await new Promise((done) => {
      execFile(join(binFolder, 'jindou-move'), ['--from', v2.nodes.at(-1),
        '--to', v2.to, '--to-token-file', join(v2.tokenFolder, 'manager.token'),
        '--work-dir', v2.folder, ...more], (...all) => done(all));
    });
    assert.equal(error?.code ?? 0, code, out + err);
    return out;
  };
  return v2;
}

// The results are read at another node than the one that received the move.
const ask = (path, body) => cluster.node(2).must(path, body);
const group = (id, type = 2) => ({ channel_id: id, channel_type: type });
const stateOf = async (id, type) =>
  (await ask('/import/state', { channels: [group(id, type)] })).channels[0];
const hasToken = async (uid, token) => !(await ask('/import/state', { users:
  [{ uid, devices: [{ device_flag: 1, token }] }] })).users[0].different_devices;
const chatsOf = async (uid) => (await ask('/conversation/sync', { uid, msg_count: 9 }))
  .map((x) => `${x.channel_id}: ${x.unread} of ${x.recents.length}`).sort();
const historyOf = async (id) => (await ask('/channel/messagesync',
  { ...group(id), login_uid: '____system', limit: 9 })).messages;

test('groups that no list of v2 names keep their flags and members', async () => {
  for (const hasLogs of [true, false]) {
    const v2 = Object.assign(await startV2(), { hasLogs });
    const flags = [{}, { ban: 1 }, { disband: 1 }];
    for (const [i, x] of flags.entries()) {
      v2.add(`added-${hasLogs}-${i}`, 'subscribers', [`m-${hasLogs}`]);
      v2.record(`added-${hasLogs}-${i}`, x);
    }
    assert.equal(/send_ban/.test(await v2.move(0, '--final')), !hasLogs);
    for (const [i, x] of flags.entries())
      assert.deepEqual(await stateOf(`added-${hasLogs}-${i}`),
        { exists: 1, ...x, subscribers: [`m-${hasLogs}`] });
  }
});

test('a later run lifts the bans that v2 has lifted', async () => {
  const v2 = await startV2();
  v2.record('pardoned', { ban: 1, send_ban: 1 });
  v2.record('unmuted', { send_ban: 1 }, 1);
  await v2.move(0);
  // The send ban of a group has no effect in v2, so it must get none here.
  assert.deepEqual(await stateOf('pardoned'), { exists: 1, ban: 1 });
  assert.deepEqual(await stateOf('unmuted', 1), { exists: 1, send_ban: 1 });
  v2.record('pardoned', {});
  v2.record('unmuted', {}, 1);
  await v2.move(0, '--final');
  assert.deepEqual(await stateOf('unmuted', 1), { exists: 1 });
  assert.deepEqual(await stateOf('pardoned'), { exists: 1 });
});

test('outdated rows of former replicas restore no token and lift no ban', async () => {
  const v2 = await startV2(3);
  for (const id of ['s1', 's2', 's3', 's4']) {
    v2.token(id, '');
    v2.record(id, { ban: 1 });
    v2.outdated.devices.push({ uid: id, device_flag: 1, token: 'revoked' });
    v2.outdated.channels.push(group(id));
  }
  await v2.move(0, '--final');
  for (const id of ['s1', 's2', 's3', 's4']) {
    assert.ok(await hasToken(id, ''), id);
    assert.ok(!await hasToken(id, 'revoked'), id);
    assert.equal((await stateOf(id)).ban, 1);
  }
});

test('of several rows for one device, the last updated one has the token', async () => {
  const v2 = await startV2();
  for (const [uid, used] of [['twice0', 0], ['twice1', 1]]) {
    v2.token(uid, 'current');
    const row = v2.devices.get(uid);
    v2.devices.delete(uid);
    for (const i of [0, 1])
      v2.devices.set(`${uid}/${i}`, { ...row, created_at: ++v2.clock,
        ...i === used ? { updated_at: 99 } : { updated_at: 9, token: 'outdated' } });
  }
  await v2.move(0, '--final');
  for (const uid of ['twice0', 'twice1'])
    assert.ok(await hasToken(uid, 'current'), uid);
});

test('after a log entry that it cannot interpret, a run reads all tables', async () => {
  const v2 = await startV2();
  v2.token('unknown', 'first');
  await v2.move(0);
  v2.devices.get('unknown').token = 'second';
  v2.log('unknown', 'ReplaceDevice', { uid: 'unknown' });
  assert.match(await v2.move(0, '--final'), /^note: cannot interpret CMDReplaceDevice/m);
  assert.ok(await hasToken('unknown', 'second'));
});

test('ids with a slash, a percent sign or a question mark keep their lists', async () => {
  const v2 = await startV2(3);
  const ids = ['a/b', 'g%2F2', 'p%20q', 'g?5', 'g?6', 'h%3F'];
  for (const id of ids) {
    v2.add(id, 'subscribers', ['o1', 'o2', 'o3']);
    v2.unsubscribe(id, 'o3');
    v2.add(id, 'denylist', ['o4']);
    v2.add(id, 'allowlist', ['o1']);
  }
  assert.doesNotMatch(await v2.move(0, '--final'), /^note/m);
  for (const id of ids)
    assert.deepEqual(await stateOf(id), { exists: 1, subscribers: ['o1', 'o2'],
      denylist: ['o4'], allowlist: ['o1'] }, id);
});

test('commands that v2 holds in memory reach those who missed them', async () => {
  const v2 = await startV2(3);
  v2.add('recalls', 'subscribers', ['away', 'left', 'done', 'lost']);
  v2.command('recalls', ['away', 'left']);
  v2.converse('done', 'recalls____cmd', { readed_to_msg_seq: 1 });
  v2.unsubscribe('recalls', 'left');
  v2.command('away@lost', ['away'], 1);
  assert.match(await v2.move(0), /^note: .* commands .* --final copies/m);
  assert.ok(!v2.calls.includes('/message/sync'), 'clients still use v2');
  const pending = (uid) => ask('/message/sync', { uid }).then((x) => x.length);
  await v2.move(0, '--final');
  assert.deepEqual(await Promise.all(['away', 'left', 'done', 'lost'].map(pending)),
    [2, 0, 0, 0]);
  await ask('/channel/subscriber_add',
    { channel_id: 'recalls', channel_type: 2, subscribers: ['left'] });
  assert.equal(await pending('left'), 1, 'it is moved, but only for a member');
});

test('chats beyond userMaxCount are deleted only if the user deleted them', async () => {
  const v2 = Object.assign(await startV2(), { userMaxCount: 2 });
  for (const id of ['c1', 'c2', 'c3', 'c4']) {
    v2.add(id, 'subscribers', ['busy']);
    v2.send(id);
  }
  for (const id of ['c2', 'c4'])
    v2.converse('busy', id, { deleted: 1 });
  assert.match(await v2.move(0, '--final'),
    /^note: v2 shows only 2 of the 4 conversations of busy/m);
  assert.deepEqual(await chatsOf('busy'), ['c1: 1 of 1', 'c3: 1 of 1']);
});

test('what cannot be stored is named, saved, and skipped on request', async () => {
  const v2 = await startV2();
  const long = 'u'.repeat(2_000);
  v2.send('huge', 'x'.repeat(800_000), { from_uid: long });
  const { payload } = v2.send('huge', 'y'.repeat(1 << 20));
  v2.send('huge');
  v2.add('huge', 'denylist', [long, 'short']);
  v2.send(long);
  assert.match(await v2.move(1), /^fault: cannot store message 2 of huge .* add --skip-unstorable$/m);
  assert.deepEqual((await stateOf('huge')).denylist, ['short']);
  assert.match(await v2.move(0, '--skip-unstorable'), /^note: skipped message 2 of huge/m);
  assert.deepEqual((await historyOf('huge')).map((x) =>
    [x.message_seq, atob(x.payload).length, x.from_uid.length]),
  [[1, 800_000, 2_000], [2, 0, 6], [3, 2, 6]]);
  const out = await v2.move(0, '--final', '--skip-unstorable');
  for (const name of [/message 2 of huge/, /u+\.\.\. .* in the denylist of huge/, /messages of u+/])
    assert.match(out, RegExp(`^note: skipped ${name.source}`, 'm'));
  const file = join(v2.folder, 'skipped.jsonl');
  const saved = readFileSync(file, 'utf8').trim().split('\n').map((x) => JSON.parse(x).data);
  assert.equal(saved.filter((x) => x.payload === payload).length, 1);
  assert.ok(saved.some((x) => x.channel_id === long && x.payload === btoa('hi')));
  assert.equal(statSync(file).mode & 0o777, 0o600);
});

test('the final pass reads only what has changed, on either side', async () => {
  const v2 = await startV2();
  for (let i = 0; i < 100; ++i) {
    v2.token(`f${i}`, 'first');
    v2.add(`fg${i % 10}`, 'subscribers', [`f${i}`]);
  }
  for (let i = 0; i < 10; ++i)
    v2.send(`fg${i}`);
  const streamed = v2.send('fg9', 'hi', { setting: 2 });
  await v2.move(0);
  const first = v2.calls.length;
  v2.token('f0', 'second');
  v2.record('f1', { send_ban: true }, 1);
  v2.add('f2', 'denylist', ['f3'], 1);
  v2.converse('f4', 'fg4', { readed_to_msg_seq: 1 });
  v2.unsubscribe('fg5', 'f5');
  v2.send('fg6');
  streamed.event_meta = { events: [{ event_key: 'main', status: 'closed',
    last_msg_event_seq: 1, snapshot: { kind: 'text', text: 'late' } }] };
  v2.log('fg9', 'AppendMessageEvent', { ...group('fg9'), client_msg_no: streamed.client_msg_no });
  await ask('/user/token', { uid: 'f7', token: 'only here', device_flag: 2 });
  await ask('/channel/subscriber_add', { ...group('fg8'), subscribers: ['f7'] });
  await v2.move(0, '--final');
  assert.ok(v2.calls.length < first / 10, `${v2.calls.length} of ${first} calls`);
  assert.ok(await hasToken('f0', 'second'));
  assert.equal((await stateOf('f1', 1)).send_ban, 1);
  assert.deepEqual((await stateOf('f2', 1)).denylist, ['f3']);
  assert.deepEqual(await Promise.all(['f4', 'f5', 'f6', 'f7'].map(chatsOf)),
    [['fg4: 0 of 1'], [], ['fg6: 2 of 2'], ['fg7: 1 of 1']]);
  assert.equal((await ask('/import/state', { users: [{ uid: 'f7' }] })).users[0].tokens, 1);
  assert.equal(atob((await historyOf('fg9'))[1].stream_data), 'late');
  assert.ok(!existsSync(join(v2.folder, 'v2-state.jsonl')), 'it holds tokens');
});

test('a node that only receives the move takes all of it', async (t) => {
  const target = new NodeProcess(['--node.receive-move=true', '--http.manager-token-on=false']);
  target.readyStatus = 503;
  t.after(() => target.discard());
  await target.run();
  const v2 = Object.assign(await startV2(), { to: target.http });
  v2.token('r1', 't');
  v2.add('received', 'subscribers', ['r1']);
  v2.send('received');
  await v2.move(0, '--final');
  assert.match(await fetch(`http://${target.monitor}/readyz`).then((x) => x.text()),
    /move-complete/);
});

test('the state of another v2 is not used', async () => {
  const [one, other] = [await startV2(), await startV2()];
  one.token('twin', 'one');
  other.token('twin', 'other');
  await one.move(0);
  await Object.assign(other, { folder: one.folder }).move(0, '--final');
  assert.ok(await hasToken('twin', 'other'));
});

test('logs that lack the oldest data are not trusted', async () => {
  const v2 = await startV2();
  v2.token('ancient', 't');
  v2.add('x/y', 'denylist', ['ancient']);
  v2.record('x/y');
  v2.logs = v2.logs.map(() => []);
  v2.record('ancient', { send_ban: true }, 1);
  assert.match(await v2.move(0, '--final'), /^note: v2 does not tell the deny list of x\/y/m);
});

test('channels that the pages of v2 leave out are moved, with and without logs', async () => {
  for (const hasLogs of [true, false]) {
    const v2 = Object.assign(await startV2(), { hasLogs });
    const [oldest, ...others] = Array.from({ length: 1_001 }, (_, i) => `paged-${hasLogs}-${i}`);
    v2.send(oldest);
    // Channels without a message fill the first page, and cost no import.
    for (const id of others)
      v2.channel(`${id}@x`, 1).assigned = true;
    await v2.move(0);
    assert.equal((await historyOf(oldest)).length, 1);
  }
});

test('a read position that has overflowed in v2 leaves no message unread', async () => {
  const v2 = await startV2();
  v2.add('overflow', 'subscribers', ['reader']);
  v2.converse('reader', 'overflow', { readed_to_msg_seq: 2 ** 32 - 1 });
  v2.send('overflow');
  await v2.move(0);
  v2.send('overflow');
  assert.match(await v2.move(0, '--final'), /^note: v2 never counts .* reader with overflow/m);
  assert.deepEqual(await chatsOf('reader'), ['overflow: 0 of 2']);
});

test('the final report names the flags that an earlier run had to guess', async () => {
  const v2 = await startV2();
  v2.command('guess@me', [], 1);
  await v2.move(0);
  assert.match(await v2.move(0, '--final'), /^note: .* flags of message 1 of guess@me/m);
});

test('streamed answers of v2.2.1 to v2.2.3 keep their text', async () => {
  const v2 = Object.assign(await startV2(), { version: 'v2.2.1-20250624' });
  const streamed = (more) => v2.send('answers', '{}',
    { setting: 2, timestamp: Math.floor(Date.now() / 1_000), ...more });
  const data = (text) => Buffer.from(text).toString('base64');
  streamed({ end: 1, stream_data: data('已发货') });
  streamed({ late: { 1: { end: 1, end_reason: 2, error: 'quota', stream_data: data('half') } } });
  streamed({ stream_data: data('open') });
  assert.match(await v2.move(0), /^note: v2 has version v2.2.1/m);
  assert.equal((await historyOf('answers')).length, 2);
  await v2.move(0, '--final');
  const { messages } = await ask('/channel/messagesync',
    { ...group('answers'), login_uid: '____system', limit: 9, stream_v2: 1 });
  assert.deepEqual(messages.map((x) => [x.stream_data, x.end, x.end_reason, x.error].join()),
    [`${data('已发货')},1,,`, `${data('half')},1,2,quota`, `${data('open')},,,`]);
});

test('streamed content that jindou has no form for is a fault', async () => {
  const v2 = await startV2();
  v2.send('bytes', '{}', { setting: 2, end: 1, stream_data: btoa('\xff') });
  v2.send('parts', '{}', { stream_no: 's', late: { 0: { streams: [{ payload: btoa('part') }] } } });
  const out = await v2.move(1);
  for (const id of ['bytes', 'parts'])
    assert.match(out, RegExp(`^fault: cannot store streams of message 1 of ${id}`, 'm'));
  assert.ok(readFileSync(join(v2.folder, 'skipped.jsonl'), 'utf8').includes(btoa('part')));
});

test('the report names an unsuitable version and the plugins', async () => {
  const v2 = Object.assign(await startV2(2),
    { version: 'v2.1.5-20250424', plugins: ['wk.plugin.search', 'wk.plugin.words'] });
  await v2.move(1, '--final');
  const out = await v2.move(0, '--final', '--any-version');
  assert.match(out, /^note: v2 has version v2.1.5/m);
  assert.match(out, /^note: the plugin wk.plugin.words .* webhook.veto-addr/m);
  assert.doesNotMatch(out, /wk.plugin.search/);
});

test('with allow lists, a chat that v2 never created does not appear', async (t) => {
  const to = await NodeProcess.startFor(t, '--auth.whitelist-off-of-person=false');
  const v2 = Object.assign(await startV2(), { to: to.http, tokenFolder: to.dataFolder });
  v2.send(v2.channel('u_10000@new', 1).id);
  assert.doesNotMatch(await v2.move(0, '--final'), /has lost/);
  assert.deepEqual(await to.must('/conversation/channels', { uid: 'new' }), []);
});

test('a change of v2 during the final pass fails it', async () => {
  for (const hasLogs of [true, false]) {
    const v2 = Object.assign(await startV2(), { hasLogs });
    v2.onCall = (path) => path === '/user/systemuids' && v2.token('late', 't');
    assert.match(await v2.move(1, '--final'), /^fault: v2 still takes changes/m);
  }
});

test('writes that jindou confirms but does not keep fail the run', async (t) => {
  const seen = [];
  const proxy = createServer(async (req, res) => {
    const body = Buffer.concat(await req.toArray()).toString();
    seen.push(req.url);
    const reads = req.method === 'GET' || /^\/import\/(state|messages)/.test(req.url);
    const real = reads ? await fetch(`http://${node.http}${req.url}`, { method: req.method,
      headers: { token: node.token }, body: body || undefined }) : new Response('{}');
    res.writeHead(real.status).end(await real.text());
  });
  await new Promise((done) => { proxy.listen(0, '127.0.0.1', done); });
  t.after(() => proxy.close());
  const v2 = Object.assign(await startV2(), { to: `127.0.0.1:${proxy.address().port}` });
  await v2.move(0, '--final');
  assert.equal(seen.splice(0).at(-1), '/import/complete');
  v2.token('void', 't');
  v2.add('nowhere', 'subscribers', ['void']);
  v2.command('nowhere', ['void']);
  const out = await v2.move(1, '--final');
  for (const name of ['token of void', 'record of nowhere', 'subscribers of nowhere',
    'conversation of void with nowhere ', 'conversation of void with nowhere____cmd'])
    assert.match(out, RegExp(`^fault: ${name}`, 'm'));
  assert.ok(!seen.includes('/import/complete'));
});
