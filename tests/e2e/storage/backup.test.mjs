// A backup of a running node under load, and what is restored from it.
// Part of `make test`.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync,
  writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, test } from 'node:test';

import { Client } from '../support/client5.mjs';
import { NodeProcess, binFolder, eventually } from '../support/node_process.mjs';

const pairs = 6;
let node;
let folder;

/** Runs the program to its end. */
function run(...args) {
  return new Promise((done) => {
    const child = spawn(join(binFolder, 'jindou-node'), args);
    let text = '';
    child.stdout.on('data', (x) => { text += x; });
    child.stderr.on('data', (x) => { text += x; });
    child.on('exit', (code) => done({ code, text }));
  });
}

const backup = (dir, ...more) => run(`--node.data-dir=${node.dataFolder}`,
  `--monitor.addr=${node.monitor}`, '--backup-to', dir, ...more);

const restore = (from, to) =>
  run('--restore-from', from, `--node.data-dir=${to}`);

/** Sends to one receiver, and notes what was acknowledged. */
class Sender {
  acked = [];

  constructor(n) { this.names = [`from${n}`, `to${n}`]; }

  async start() {
    this.client = new Client(this.names[0], `${this.names[0]}-token`,
      { deviceFlag: 1 });
    assert.equal((await this.client.login(node.tcp)).reason, 1);
    this.on = true;
    this.done = this.run();
  }

  async run() {
    for (let n = 0; this.on; ++n) {
      const text = `${this.names[0]} says ${n} ${'.'.repeat(300)}`;
      const ack = await this.client.send(text, this.names[1]);
      this.client.acks = [];
      assert.equal(ack.reason, 1);
      this.acked.push({ text, seq: ack.seq, id: String(ack.id) });
    }
  }

  async stop() {
    this.on = false;
    await this.done;
    this.client.close();
  }
}

before(async () => {
  folder = mkdtempSync(join(tmpdir(), 'jindou-backup-'));
  node = new NodeProcess();
  node.obey(join(folder, 'fault'), join(folder, 'load'));
  await node.run();
  for (let n = 0; n < pairs; ++n)
    await node.addUsers(`from${n}`, `to${n}`);
});

after(async () => {
  await node.discard();
  rmSync(folder, { recursive: true });
});

test('a backup under load restores all that was acknowledged', async () => {
  const dir = join(folder, 'load');
  const senders = Array.from({ length: pairs }, (_, n) => new Sender(n));
  await Promise.all(senders.map((x) => x.start()));
  await eventually(() => senders.every((x) => x.acked.length > 150), 'load');
  const known = senders.map((x) => [...x.acked]);
  // SENDs are acknowledged while the backup cannot end, because its sync hangs.
  writeFileSync(join(folder, 'fault'), 'hang');
  let made;
  const backedUp = backup(dir).then((x) => { made = x; });
  try {
    await eventually(() => existsSync(dir) && readdirSync(dir).length > 0, 'the copy');
    const counts = senders.map((x) => x.acked.length);
    await eventually(() => senders.every((x, i) => x.acked.length > counts[i] + 20),
      'SENDACKs during the backup');
    assert.equal(made, undefined);
  } finally {
    rmSync(join(folder, 'fault'));
  }
  await backedUp;
  await Promise.all(senders.map((x) => x.stop()));
  assert.equal(made.code, 0, made.text);
  assert.match(made.text, /backup of \d+ bytes in .*load/);

  const other = new NodeProcess();
  try {
    const done = await restore(dir, other.dataFolder);
    assert.equal(done.code, 0, done.text);
    await other.run();
    assert.equal(other.token, node.token, 'back ends are not locked out');
    for (let n = 0; n < pairs; ++n) {
      const [from, to] = senders[n].names;
      const stored = await other.history(from, to, 1);
      stored.forEach((m, i) => {
        assert.equal(m.message_seq, i + 1);
        const sent = senders[n].acked[i]; // each was acknowledged in the end
        assert.equal(Buffer.from(m.payload, 'base64').toString(), sent.text);
        assert.equal(m.message_idstr, sent.id);
      });
      assert.ok(stored.length >= known[n].length,
        `${known[n].length - stored.length} acknowledged messages are missing`);
      const c = new Client(from, `${from}-token`, { deviceFlag: 1 });
      assert.equal((await c.login(other.tcp)).reason, 1);
      assert.equal((await c.send('goes on', to)).seq, stored.length + 1);
      c.close();
    }
  } finally {
    await other.discard();
  }
});

test('after a restore clients are shown what is new to them', async () => {
  const dir = join(folder, 'early');
  const c = new Client('from0', 'from0-token', { deviceFlag: 1 });
  assert.equal((await c.login(node.tcp)).reason, 1);
  await c.send('in the copy', 'to1');
  assert.equal((await backup(dir)).code, 0);
  for (let n = 0; n < 5; ++n)
    await c.send(`lost ${n}`, 'to1');
  c.close();
  const chat = async (to, more) => (await to.must('/conversation/sync',
    { uid: 'to1', msg_count: 5, ...more }))
    .find((x) => x.channel_id === 'from0');
  const seen = await chat(node);
  const known = { last_msg_seqs: `from0:1:${seen.last_msg_seq}` };
  assert.equal(await chat(node, { ...known, version: seen.version }), undefined);

  const other = new NodeProcess();
  try {
    assert.equal((await restore(dir, other.dataFolder)).code, 0);
    await other.run();
    const d = new Client('from0', 'from0-token', { deviceFlag: 1 });
    assert.equal((await d.login(other.tcp)).reason, 1);
    assert.equal((await d.send('new', 'to1')).seq, 2);
    d.close();
    for (const more of [known, { ...known, version: seen.version }]) {
      const { recents } = await chat(other, more);
      const text = Buffer.from(recents[0].payload, 'base64').toString();
      assert.equal(text, 'new', JSON.stringify(more));
    }
  } finally {
    await other.discard();
  }
});

test('a restore brings back the webhook secret', async (t) => {
  const [first, second] = [new NodeProcess(), new NodeProcess()];
  t.after(() => Promise.all([first.discard(), second.discard()]));
  const secretOf = (x) => join(x.dataFolder, 'signing');
  first.options = [`--webhook.secret-file=${secretOf(first)}`];
  writeFileSync(secretOf(first), 'known to the back end', { mode: 0o440 });
  await first.run();
  const dir = join(folder, 'signed');
  assert.equal((await run(`--node.data-dir=${first.dataFolder}`,
    `--monitor.addr=${first.monitor}`, '--backup-to', dir)).code, 0);
  assert.equal((await restore(dir, second.dataFolder)).code, 0);
  assert.equal(readFileSync(secretOf(second), 'utf8'), 'known to the back end');
});

test('a backup says why it cannot be made', async () => {
  const taken = join(folder, 'taken');
  mkdirSync(taken);
  writeFileSync(join(taken, 'mine'), 'x');
  const full = await backup(taken);
  assert.equal(full.code, 1);
  assert.match(full.text, /taken is not empty/);
  assert.deepEqual(readdirSync(taken), ['mine']);

  const wrong = join(folder, 'token');
  writeFileSync(wrong, 'not the token\n');
  const refused = await backup(join(folder, 'x'),
    `--http.manager-token-file=${wrong}`);
  assert.equal(refused.code, 1);
  assert.match(refused.text, /does not accept this manager token/);
  const none = await backup(join(folder, 'x'),
    `--http.manager-token-file=${join(folder, 'no-such-file')}`);
  assert.equal(none.code, 1);
  assert.match(none.text, /manager token .*no-such-file: No such file/);

  const nobody = await run(`--node.data-dir=${node.dataFolder}`,
    '--monitor.addr=127.0.0.1:1', '--backup-to', join(folder, 'x'));
  assert.equal(nobody.code, 1);
  assert.match(nobody.text, /cannot connect to a node at 127\.0\.0\.1:1/);
  assert.ok(!existsSync(join(folder, 'x')));

  for (const args of [['--backup-to'], ['--backup-to='],
    ['--backup-to', 'a', '--restore-from', 'b']])
    assert.equal((await run(...args)).code, 2, args.join(' '));
});

test('a restore says why it cannot be done', async () => {
  const dir = join(folder, 'good');
  assert.equal((await backup(dir)).code, 0);
  const running = await restore(dir, node.dataFolder);
  assert.equal(running.code, 1);
  assert.match(running.text, /belongs to another process/);
  const half = join(folder, 'half');
  mkdirSync(half);
  writeFileSync(join(half, 'store.db'), 'x');
  const target = join(folder, 'target');
  const torn = await restore(half, target);
  assert.equal(torn.code, 74);
  assert.match(torn.text, /holds no whole backup/);
  const started = await run(`--node.data-dir=${target}`,
    '--gateway.tcp-addr=127.0.0.1:0', '--gateway.ws-addr=127.0.0.1:0',
    '--http.addr=127.0.0.1:0', '--monitor.addr=127.0.0.1:0',
    '--inspection.addr=127.0.0.1:0');
  assert.equal(started.code, 1, 'nobody takes it for a new store');
  assert.match(started.text,
    /restore again, or remove the file store\.restoring/);
  assert.equal((await restore(dir, target)).code, 0);
  assert.match((await restore(dir, target)).text, /target holds a store/);
});

test('a backup says in words what it cannot name or understand', async () => {
  // Spawn passes UTF-8 only.
  const odd = spawn('sh', ['-c', 'exec "$@" "$(printf "/b/\\377")"', 'sh',
    join(binFolder, 'jindou-node'), `--node.data-dir=${node.dataFolder}`,
    `--monitor.addr=${node.monitor}`, '--backup-to']);
  let words = '';
  odd.stderr.on('data', (x) => { words += x; });
  const end = await new Promise((done) => {
    odd.on('close', (code, signal) => done({ code, signal }));
  });
  assert.deepEqual(end, { code: 1, signal: null }, words);
  assert.match(words, /is not valid UTF-8/);

  let answer;
  const other = createServer((_, to) => {
    const text = JSON.stringify(answer.body);
    to.writeHead(answer.status, { 'Content-Length': text.length });
    to.end(text);
  });
  await new Promise((done) => other.listen(0, '127.0.0.1', done));
  const at = `--monitor.addr=127.0.0.1:${other.address().port}`;
  for (answer of [{ status: 500, body: { msg: 5 }, words: /: 500$/m },
    { status: 200, body: { state: 1, dir: [], total_bytes: 'x' },
      words: /no longer reports this backup/ }]) {
    const made = await run(`--node.data-dir=${node.dataFolder}`, at,
      '--backup-to', join(folder, 'x'));
    assert.equal(made.code, 1, made.text);
    assert.match(made.text, answer.words);
  }
  other.close();
});
