// Disks that fail, directories that cannot be used, stores that are damaged:
// each ends in a clear error, and nothing is served wrong.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { chmodSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { test } from 'node:test';

import { NodeProcess, binFolder, eventually } from '../support/node_process.mjs';
import { StoreFile } from '../support/store_file.mjs';

const start = (...options) =>
  NodeProcess.start('--auth.token-auth-on=false', ...options);

/** Starts a node that must not come up; returns what it says. */
function refusedStart(folder, options = {}) {
  const res = spawnSync(join(binFolder, 'jindou-node'), [
    `--node.data-dir=${folder}`, '--gateway.tcp-addr=127.0.0.1:0',
    '--gateway.ws-addr=127.0.0.1:0', '--http.addr=127.0.0.1:0',
    '--monitor.addr=127.0.0.1:0',
    '--inspection.addr=127.0.0.1:0',
  ], { encoding: 'utf8', timeout: 60_000, ...options });
  return { code: res.status, text: res.stderr };
}

async function readiness(node) {
  const res = await fetch(`http://${node.monitor}/readyz`);
  return { ...await res.json(), status: res.status };
}

test('a sync that hangs makes the node not ready, until it ends', async (t) => {
  const node = new NodeProcess(['--auth.token-auth-on=false']);
  const trigger = `${node.dataFolder}.fault`;
  t.after(() => { rmSync(trigger, { force: true }); return node.discard(); });
  node.obey(trigger);
  await node.run();
  const client = await node.login('a');
  writeFileSync(trigger, 'hang');
  client.socket.write(client.sendFrame('waits', 'b'));
  await eventually(() => /alert-begins.*JindouDiskHanging/.test(node.output), 'the alert', 60_000);
  const { status, reason } = await readiness(node);
  assert.deepEqual([status, reason], [503, 'disk-hanging']);
  assert.ok(await node.metric('jindou_store_hanging_seconds') >= 5);
  rmSync(trigger);
  await eventually(async () => (await readiness(node)).status === 200, 'the recovery');
});

// -- calls that fail ------------------------------------------------------------

async function failsWith(kind) {
  const folder = mkdtempSync(join(tmpdir(), 'jindou-fault-'));
  const trigger = join(folder, 'fault');
  const node = new NodeProcess(['--auth.token-auth-on=false']);
  node.obey(trigger);
  try {
    await node.run();
    const c = await node.login('a');
    const acked = [];
    for (let n = 0; n < 20; ++n)
      acked.push((await c.send(`m${n}`, 'b')).seq);
    assert.deepEqual(acked, Array.from({ length: 20 }, (_, n) => n + 1));
    writeFileSync(trigger, kind);
    c.socket.write(c.sendFrame('lost', 'b'));
    const end = await eventually(() => node.exit, 'the exit');
    assert.doesNotMatch(node.output, /\[node-stopping\]/, 'it tries no graceful stop');
    assert.equal(end.code, 74, node.output);
    assert.match(node.output, /\[(writ|read)ing-failed\]/);
    assert.equal(c.acks.length, 20, 'nothing was acknowledged after it');

    const again = refusedStart(node.dataFolder, {
      env: { ...process.env, ...node.env } });
    assert.equal(again.code, 74, again.text);
    assert.match(again.text, /store\.db|checkpoint|data directory/);

    rmSync(trigger);
    await node.run();
    const stored = await node.history('a', 'b', 1);
    stored.slice(0, 20).forEach((m, n) => {
      assert.equal(m.message_seq, n + 1);
      assert.equal(Buffer.from(m.payload, 'base64').toString(), `m${n}`);
    });
    assert.ok(stored.length <= 21, 'the unknown one is there once or not');
  } finally {
    await node.discard();
    rmSync(folder, { recursive: true });
  }
}

test('a failed sync ends the process with 74 before anything is answered',
  () => failsWith('sync'));

test('a failed write ends the process with 74 before anything is answered',
  () => failsWith('write'));

// -- directories ------------------------------------------------------------------

test('a second process on a directory is refused by name', async () => {
  const node = await start();
  try {
    const second = refusedStart(node.dataFolder);
    assert.equal(second.code, 1);
    assert.match(second.text, /belongs to another process/);
    assert.ok(second.text.includes(node.dataFolder));
    assert.equal((await readiness(node)).status, 200);
  } finally {
    await node.discard();
  }
});

test('a store that vanishes ends an idle node', async () => {
  const node = await start();
  try {
    rmSync(node.dataFolder, { recursive: true });
    assert.equal((await eventually(() => node.exit, 'the exit')).code, 74, node.output);
    assert.match(node.output, /store\.db is no longer the file.*removed/);
  } finally {
    await node.discard();
  }
});

test('a store that is gone is not begun anew', async () => {
  const node = await start();
  try {
    await node.stop();
    for (const name of ['store.db', 'store.db-wal', 'store.db-shm'])
      rmSync(join(node.dataFolder, name), { force: true });
    const lost = refusedStart(node.dataFolder);
    assert.equal(lost.code, 1, lost.text);
    assert.match(lost.text, /restore a backup, or remove \S+store\.made/);
    rmSync(join(node.dataFolder, 'store.made'));
    await node.run();
  } finally {
    await node.discard();
  }
});

test('a directory that cannot be written is refused by name', async () => {
  const node = await start();
  try {
    await node.stop();
    chmodSync(node.dataFolder, 0o555);
    for (const name of ['LOCK', 'store.db'])
      chmodSync(join(node.dataFolder, name), 0o444);
    // Root may write everything, so another user has to try.
    const other = process.getuid() === 0 ? { uid: 65534, gid: 65534 } : {};
    const res = refusedStart(node.dataFolder, other);
    assert.equal(res.code, 1, res.text);
    assert.match(res.text, /readonly/);
    assert.match(res.text, /must be able to write/);
    assert.ok(res.text.includes(node.dataFolder));
  } finally {
    chmodSync(node.dataFolder, 0o755);
    await node.discard();
  }
});

// -- damage -----------------------------------------------------------------------

/** A stopped node with messages in two channels of different groups. */
async function withStore(body) {
  const node = await start('--storage.cut-age=50ms',
    '--storage.fold-age=100ms');
  try {
    const c = await node.login('a');
    for (const to of ['b', 'c', 'd', 'e'])
      for (let n = 0; n < 3; ++n)
        assert.equal((await c.send(`needle-${to}-${n}`, to)).reason, 1);
    c.close();
    await node.stop();
    await body(node, new StoreFile(node.dataFolder));
  } finally {
    await node.discard();
  }
}

test('a store of a newer version is refused', () => withStore((node, file) => {
  file.write(60, [0, 0, 0, 99]); // user_version
  const res = refusedStart(node.dataFolder);
  assert.equal(res.code, 1);
  assert.match(res.text, /newer.*schema 99/);
  assert.match(res.text, /Run the version of jindou that wrote this store/);
}));

test('a store of another program is refused', () => withStore((node, file) => {
  file.write(68, [1, 2, 3, 4]); // application_id
  const res = refusedStart(node.dataFolder);
  assert.equal(res.code, 1);
  assert.match(res.text, /foreign/);
}));

test('a damaged header page is refused', () => withStore((node, file) => {
  file.write(0, 'SQLite formaX');
  const res = refusedStart(node.dataFolder);
  assert.equal(res.code, 74);
  assert.match(res.text, /store\.db: corrupt/);
  assert.match(res.text, /restore a backup/);
}));

/** Payload of `text` as history gives it, or the refusal. */
async function read(node, to) {
  const res = await node.post('/channel/messagesync', {
    login_uid: 'a', channel_id: to, channel_type: 1, start_message_seq: 0,
    end_message_seq: 0, limit: 10, pull_mode: 0,
  });
  return res.status === 200
    ? res.body.messages.map((m) => Buffer.from(m.payload, 'base64').toString())
    : res.status;
}

test('a chat whose messages are all damaged was left out', () =>
  withStore(async (node, file) => {
    file.find(Buffer.from('needle-c-')).forEach((at) => file.flip(at));
    await node.run();
    const chats = await node.must('/conversation/sync', { uid: 'c', msg_count: 1 });
    assert.deepEqual(chats.map((x) => [x.channel_id, x.unread, x.recents]),
      [['a', 3, []]]);
  }));

test('a damaged message costs itself, now and after a start', () =>
  withStore(async (node, file) => {
    file.find(Buffer.from('needle-c-1')).forEach((at) => file.flip(at));
    for (const round of [0, 1]) {
      await node.run();
      const { body } = await node.post('/channel/messagesync', {
        login_uid: 'a', channel_id: 'c', channel_type: 1, limit: 2,
        start_message_seq: 0, end_message_seq: 0, pull_mode: 0,
      });
      const seqs = body.messages.map((x) => x.message_seq);
      assert.deepEqual(seqs, round === 0 ? [1, 3] : [3, 4]);
      assert.deepEqual(body.missing_seqs, round === 0 ? [2] : undefined);
      const c = await node.login('a');
      assert.equal((await c.send('more', 'c')).seq, 4 + round);
      c.close();
      assert.equal((await readiness(node)).status, 200);
      const text = await node.metrics();
      assert.match(text, /^jindou_messages_damaged 1$/m);
      assert.match(text, /^jindou_groups_damaged 0$/m);
      assert.match(node.output, /message 2 of channel 1\/\S+/);
      const dir = join(node.dataFolder, '..', `${basename(node.dataFolder)}-${round}`);
      const copy = spawnSync(join(binFolder, 'jindou-node'), [
        `--node.data-dir=${node.dataFolder}`, `--monitor.addr=${node.monitor}`,
        '--backup-to', dir], { encoding: 'utf8' });
      rmSync(dir, { recursive: true });
      assert.equal(copy.status, 65, copy.stderr);
      assert.match(copy.stderr, new RegExp('keep your older backups, because the '
        + 'store that was copied is corrupt: messages: 1, the first'));
      await node.stop();
    }
  }));

test('a damaged row of a replica costs its group alone', () =>
  withStore(async (node, file) => {
    // Members as a blob: version 1, at 1, one of them, id 4, node 1.
    const members = Buffer.from(
      '01' + '0100000000000000' + '0100' + '0400000000000000' + '01000000',
      'hex');
    file.find(members).forEach((at) => file.write(at, [77]));
    node.readyStatus = 503;
    await node.run();
    assert.match(node.output, /group 3 is quarantined and out of service: .*damaged/);
    assert.equal((await readiness(node)).reason, 'damaged-groups 3');
    const c = await node.login('a');
    const reasons = [];
    for (const to of ['b', 'c', 'd', 'e'])
      reasons.push((await c.send('more', to)).reason);
    assert.ok(reasons.includes(1));
    assert.ok(reasons.every((x) => x === 1 || x === 15));
    c.close();
  }));

test('a damaged page ends the process when it is read', () =>
  withStore(async (node, file) => {
    const at = file.find(Buffer.from('needle-c-1'))[0];
    file.write(at - at % file.pageBytes, [0xee]); // what kind of page it is
    const run = node.run().then(() => read(node, 'c')).catch(() => undefined);
    await run;
    await node.ended;
    assert.equal(node.exit.code, 74, node.output);
    assert.match(node.output, /malformed|corrupt/);
  }));
