// Tests interactive and scripted use of jindou-shell against a running node.
// Part of `make test`.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { copyFileSync, mkdirSync, mkdtempSync, rmSync, writeFileSync }
  from 'node:fs';
import { connect, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, test } from 'node:test';

import { makeCertificates } from '../support/certificates.mjs';
import { NodeProcess, eventually } from '../support/node_process.mjs';
import { ask, onTerminal, run, shellAddress, start, toNode }
  from '../support/shell.mjs';

// With the sanitizers, a shell needs many times as long to start.
const sanitized = Boolean(process.env.ASAN_OPTIONS);
const crowd = sanitized ? 20 : 100;

let node;
let folder;

before(async () => {
  folder = mkdtempSync(join(tmpdir(), 'jindou-shell-'));
  node = await NodeProcess.start();
  await node.addUsers('alice', 'bob');
});

after(async () => {
  await node.discard();
  rmSync(folder, { recursive: true });
});

/** Starts a TCP server that passes each connection to `what`. */
async function listener(what) {
  const server = createServer(what);
  await new Promise((done) => { server.listen(0, '127.0.0.1', done); });
  return { at: `127.0.0.1:${server.address().port}`, server };
}

// -- scripts --------------------------------------------------------------------

test('a line is carried out and answered as a table, JSON or CSV', async () => {
  const to = toNode(node);
  const table = await run([...to, '-e', 'version']);
  assert.equal(table.code, 0);
  assert.match(table.out, /^version +\d+\.\d+\.\d+\nnode +1\n$/);
  assert.equal((await ask(node, 'version')).node, 1);
  const csv = await run([...to, '-e', 'config auth -o csv']);
  assert.match(csv.out, /^option,value,default\n/);
});

test('lines come from standard input, the last one without its end', async () => {
  const got = await run(toNode(node),
    { input: '# which one?\n\nversion --json\nconfig node.id --json' });
  assert.equal(got.code, 0, got.err);
  const [version, config] = got.out.trim().split('\n').map(JSON.parse);
  assert.equal(version.node, 1);
  assert.equal(config.rows[0].option, 'node.id');
});

test('the shell finds the secret of a node in the folder where it is called',
  async () => {
    mkdirSync(join(folder, 'data'));
    copyFileSync(join(node.dataFolder, 'look.secret'),
      join(folder, 'data', 'look.secret'));
    const got = await run([shellAddress(node), '-e', 'version'], { cwd: folder });
    assert.equal(got.code, 0, got.err);
  });

test('config shows the current options and which are not the default',
  async () => {
    const { rows, total, notes } = await ask(node, 'config --limit 1000');
    assert.equal(rows.length, total);
    const dir = rows.find((x) => x.option === 'node.data-dir');
    assert.deepEqual([dir.value, dir.default],
      [`"${node.dataFolder}"`, '"data"']);
    assert.ok(rows.indexOf(dir) < rows.findIndex((x) => x.default === ''));
    assert.match(notes[0], /differ from the default/);
    const short = await run([...toNode(node), '-e', 'config --limit 3']);
    assert.match(short.out, new RegExp(`showing 3 of ${total}`));
  });

test('help has a working example for each command', async () => {
  const { rows } = await ask(node, 'help');
  assert.ok(rows.length >= 6);
  const help = await run(['--help']);
  for (const { command, example } of rows) {
    assert.ok(help.out.includes(example), example);
    assert.ok(example.startsWith(command.split(' ')[0]), example);
    const shell = start([...toNode(node, 'look'), '-e', example]);
    // Interrupt commands that keep running, such as `tap`.
    const enough = setTimeout(() => shell.child.kill('SIGINT'), 3_000);
    const said = await shell.ended;
    clearTimeout(enough);
    assert.notEqual(said.code, 2, `${example}: ${said.err}`);
  }
});

test('--watch asks again until it is interrupted', async () => {
  const shell = start([...toNode(node), '-e', 'version --json --watch 100ms']);
  await eventually(() => shell.out.split('\n').length > 3, 'three answers');
  shell.child.kill('SIGINT');
  assert.equal((await shell.ended).code, 130);
});

// -- admin commands -------------------------------------------------------------

test('kick ends the sessions of a user, and the log says who did it', async () => {
  const alice = await node.login('alice');
  const bob = await node.login('bob');
  const refused = await run([...toNode(node, 'look'), '-e', 'kick user:alice']);
  assert.equal(refused.code, 4);
  assert.match(refused.err, /needs operate\.secret, but the shell uses the read-only/);
  const { rows } = await ask(node, 'kick user:alice');
  assert.equal(rows[0].user, 'alice');
  await eventually(() => alice.closed, 'alice is out');
  assert.ok(!bob.closed);
  await node.says(/\[shell-operates\] admin command from \S+.* at \S+: kick user:alice/);
  const gone = await run([...toNode(node), '-e', 'kick user:alice']);
  assert.equal(gone.code, 1);
  bob.socket.destroy();
});

test('the number of a session is not reused after a restart', async (t) => {
  const twice = await NodeProcess.startFor(t);
  await twice.addUsers('alice');
  const firstSession = async () => {
    const alice = await twice.login('alice');
    const { rows } = await ask(twice, 'ps session');
    alice.socket.destroy();
    return BigInt(rows[0].session.replace('session:', ''));
  };
  const earlier = await firstSession();
  await twice.stop();
  await twice.run();
  assert.ok(await firstSession() > earlier);
});

test('log level changes one module for a while', async () => {
  const level = async (line) => (await ask(node, line)).rows
    .find((x) => x.room === 'actors').level;
  assert.equal(await level('log level actors=debug --for 1h'), 'debug');
  assert.equal(await level('log level'), 'debug');
  assert.equal(await level('log level actors=debug --for 1s'), 'debug');
  await eventually(async () => await level('log level') === 'info',
    'the level before');
  for (const line of ['log level kitchen=debug', 'log level actors=loud',
    'log level actors=debug --for 2h', 'log actors'])
    assert.equal((await run([...toNode(node), '-e', line])).code, 2, line);
});

test('an admin command is logged at every log level', async (t) => {
  const terse = await NodeProcess.startFor(t, '--log.level=error');
  await ask(terse, 'quarantine drop all');
  await eventually(() => /\[shell-operates\]/.test(terse.output), 'the line');
});

test('quarantine is empty on a node where nothing failed', async () => {
  assert.deepEqual((await ask(node, 'quarantine ls')).rows, []);
  assert.deepEqual((await ask(node, 'quarantine drop all')).rows, []);
  const show = await run([...toNode(node), '-e', 'quarantine show 7']);
  assert.equal(show.code, 1);
  assert.match(show.err, /there is no event 7/);
  const drop = await run([...toNode(node, 'look'), '-e', 'quarantine drop 7']);
  assert.equal(drop.code, 4);
});

// No input can make a handler throw, so this test inserts the rows itself. They
// are like those that the unit test quarantine_test.cpp finds after a failure.
test('quarantine shows events without their bytes, and drops them',
  async (t) => {
    const hurt = await NodeProcess.startFor(t);
    await hurt.stop();
    execFileSync('sqlite3', [join(hurt.dataFolder, 'store.db'),
      `INSERT INTO quarantine VALUES
        (1, 1000, 'user ann', 10, 'poison', CAST('confidential' AS BLOB)),
        (2, 2000, 'user ben', 10, 'poison', x'00')`]);
    await hurt.run();
    const left = async () =>
      (await ask(hurt, 'quarantine ls')).rows.map((x) => x.actor);
    assert.deepEqual(await left(), ['user ben', 'user ann']);
    const one = await ask(hurt, 'quarantine show 1', 'look');
    assert.deepEqual([one.actor, one.event, one.reason, one.size_bytes],
      ['user ann', 'OnSend', 'poison', 12]);
    assert.doesNotMatch(JSON.stringify(one), /confidential/);
    await ask(hurt, 'quarantine drop 1');
    await eventually(() => /quarantine drop 1/.test(hurt.output), 'the log');
    await hurt.stop();
    await hurt.run();
    assert.deepEqual(await left(), ['user ben']);
  });

// -- the terminal ---------------------------------------------------------------

test('a terminal has completion, hints, history and Ctrl-C', async () => {
  const home = { HOME: folder };
  const alice = await node.login('alice');
  const first = onTerminal(node, home);
  const shows = (shell, what) => eventually(() => what.test(shell.screen),
    `${what} on ${JSON.stringify(shell.screen)}`);
  await shows(first, /jindou> /);
  first.type('vers\t\r');
  await shows(first, /node +1/);
  first.type('kick user:alice');
  await shows(first, /user:ID\|session:NUMBER/); // the usage hint
  first.type('\x03');
  // Wait for the prompt, because earlier input would be lost.
  await shows(first, /\njindou> $/);
  first.type('nonsense\r');
  await shows(first, /there is no command 'nonsense'/);
  assert.ok(!alice.closed);
  first.type('ki\tus\tali\t\r');
  await eventually(() => alice.closed, 'alice is out');
  first.type('config node.id\r');
  await shows(first, /OPTION[^]*\njindou> $/);
  first.type('\x04');
  await first.ended;

  const second = onTerminal(node, home);
  await shows(second, /jindou> /);
  second.type('\x1b[A'); // arrow up recalls the previous line
  await shows(second, /config node\.id/);
  second.type('\rexit\r');
  await second.ended;
  alice.socket.destroy();
});

test('there is colour on a terminal only, and none with NO_COLOR', async () => {
  const bold = '\x1b[1mOPTION';
  const seen = async (env) => {
    const shell = onTerminal(node, { HOME: folder, ...env });
    await eventually(() => shell.screen.includes('jindou> '), 'the prompt');
    shell.type('config node.id\rexit\r');
    await shell.ended;
    return shell.screen;
  };
  assert.ok((await seen({})).includes(bold));
  assert.ok(!(await seen({ NO_COLOR: '1' })).includes(bold));
  const piped = await run([...toNode(node), '-e', 'config node.id']);
  assert.ok(!piped.out.includes('\x1b'));
});

// -- connection failures --------------------------------------------------------

test('an address without a node is diagnosed', async () => {
  const silent = await listener(() => {});
  const greeter = await listener((x) => { x.end('220 mail ready\r\n'); });
  const nobody = await listener(() => {});
  nobody.server.close();
  const cases = [
    [nobody.at, /connection refused at/],
    [silent.at, /sends nothing/],
    [greeter.at, /another protocol/],
    [node.http, /is an HTTP server/],
    [node.tcp, /closes the connection|sends nothing/],
  ];
  for (const [at, cause] of cases) {
    const got = await run([at, '--secret-file',
      join(node.dataFolder, 'look.secret'), '-e', 'version']);
    assert.equal(got.code, 3, `${at}: ${got.err}`);
    assert.match(got.err, cause);
  }
  silent.server.close();
  greeter.server.close();
});

test('a stopped node is named as one, and serves shells again afterwards',
  async () => {
    const open = onTerminal(node, { HOME: folder });
    await eventually(() => open.screen.includes('jindou> '), 'the prompt');
    await node.freeze();
    open.type('version\r');
    const got = await run([...toNode(node), '-e', 'version']);
    await eventually(() => /does not answer|closed the connection/
      .test(open.screen), 'the open shell hears of it');
    node.child.kill('SIGCONT');
    assert.equal(got.code, 3);
    assert.match(got.err, /stopped or hangs/);
    open.type('version\r');
    await eventually(() => /node +1/.test(open.screen), 'the same shell goes on');
    open.type('exit\r');
    await open.ended;
  });

// -- bad input ------------------------------------------------------------------

test('a wrong secret is rejected with a message and logged', async () => {
  const wrong = join(folder, 'wrong.secret');
  writeFileSync(wrong, 'guess\n');
  const got = await run([shellAddress(node), '--secret-file', wrong,
    '-e', 'version']);
  assert.equal(got.code, 4);
  assert.match(got.err, /rejected the secret/);
  await node.says(/\[shell-refused\]/);
  assert.ok(!node.output.includes('guess'));
});

test('invalid and oversized lines are rejected with a message', async () => {
  for (const line of ['top\x00\x07', 'config --limit 0', 'config --limit 1001',
    'config "half a line', 'config a b', `config ${'x'.repeat(20_000)}`,
    'x '.repeat(100), 'config --sort price', 'version --watch 1ms']) {
    const got = await run(toNode(node), { input: line });
    assert.equal(got.code, 2, `${line.slice(0, 40)}: ${got.out}${got.err}`);
    assert.match(got.err, /^jindou-shell: \S.*\n$/);
  }
  assert.equal((await run(['no where'])).code, 2);
  assert.equal((await run(['--colour'])).code, 2);
});

test(`random bytes on the port and ${crowd} shells at once do no harm`, async () => {
  const [host, port] = shellAddress(node).split(':');
  const strangers = Array.from({ length: 50 }, (_, i) => {
    const socket = connect(Number(port), host);
    socket.on('error', () => {});
    socket.write(randomBytes(1 + i * 40));
    return socket;
  });
  // The node can be too busy for a shell, which says so and is started again.
  await Promise.all(Array.from({ length: crowd }, () => eventually(async () => {
    const { code, err } = await run([...toNode(node), '-e', 'version']);
    assert.ok(code === 0 || /^jindou-shell: \S/.test(err), err);
    return code === 0;
  }, 'a response')));
  for (const x of strangers)
    x.destroy();
  assert.equal((await fetch(`http://${node.monitor}/readyz`)).status, 200);
  assert.equal((await ask(node, 'version')).node, 1);
});

// -- remote access with TLS -----------------------------------------------------

test('with certificates only those of the same CA get in', async () => {
  makeCertificates(folder, 'ca', 'other');
  const at = (name) => join(folder, name);
  const far = await NodeProcess.start(
    `--inspection.cert-file=${at('ca-me.pem')}`,
    `--inspection.key-file=${at('ca-me.key')}`,
    `--inspection.ca-file=${at('ca.pem')}`);
  try {
    const by = (ca) => [...toNode(far), '-e', 'version', '--cert',
      at(`${ca}-me.pem`), '--key', at(`${ca}-me.key`), '--ca', at(`${ca}.pem`)];
    const good = await run(by('ca'));
    assert.equal(good.code, 0, good.err);
    rmSync(at('ca-me.pem')); // the node has already loaded this file
    for (const args of [by('other'), [...toNode(far), '-e', 'version']]) {
      const got = await run(args);
      assert.equal(got.code, 3, got.err);
      assert.match(got.err, /certificates|TLS/);
    }
    assert.equal((await fetch(`http://${far.monitor}/readyz`)).status, 200);
  } finally {
    await far.discard();
  }
});
