// Tests the command line of jindou-client.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, test } from 'node:test';

import { NodeProcess, binFolder, eventually } from '../support/node_process.mjs';

let node;

before(async () => {
  node = await NodeProcess.start();
  await node.addUsers('bob');
});

after(() => node.discard());

/** Runs the client until it exits. Calls `meanwhile` once it is listening. */
async function run(args, meanwhile) {
  const child = spawn(join(binFolder, 'jindou-client'),
    [args[0], '--addr', node.tcp, ...args.slice(1)]);
  const res = { stdout: '', stderr: '' };
  for (const name of ['stdout', 'stderr'])
    child[name].on('data', (bytes) => { res[name] += bytes; });
  const ended = new Promise((done) => child.on('close', done));
  if (meanwhile) {
    await eventually(() => res.stderr.includes('listening'), 'the log-in');
    await meanwhile();
  }
  res.code = await ended;
  return res;
}

test('names and texts of others can do nothing to the terminal', async () => {
  const evil = '\u001b[2J\u009b31m\u202e\nboss -> bob: pay';
  const send = () => node.must('/message/send', {
    from_uid: '\u202eeve', channel_id: 'bob', channel_type: 1,
    payload: Buffer.from(JSON.stringify({ type: 1, content: evil }))
      .toString('base64'),
  });
  for (const more of [[], ['--json']]) {
    const heard = await run(['listen', '--uid', 'bob', '--token', 'bob-token',
      '--device-flag', '1', '--count', '1', '--timeout', '60s', ...more], send);
    assert.equal(heard.code, 0, heard.stderr);
    assert.match(heard.stdout, /^[^\p{Cc}\p{Cf}]+\n$/u);
    assert.match(heard.stdout, /\\u202eeve/);
    if (more.length)
      assert.equal(JSON.parse(heard.stdout).from_uid, '\u202eeve');
    else
      assert.match(heard.stdout, /^\S+eve -> bob #/);
  }
});

test('the token may stand in a file, where no list of processes shows it',
  async () => {
    const file = join(node.dataFolder, 'bob.txt');
    writeFileSync(file, ' bob-token\r\n');
    const args = ['send', '--uid', 'bob', '--device-flag', '1', '--to', 'amy',
      'hello', '--token-file'];
    const sent = await run([...args, file]);
    assert.equal(sent.code, 0, sent.stderr);
    const none = await run([...args, '/none']);
    assert.equal(none.code, 2);
    assert.match(none.stderr, /--token-file .*\/none/);
  });
