// Does what the banner says, as a new user would.
// Part of `make test`.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { test } from 'node:test';
import { promisify } from 'node:util';

import { NodeProcess, eventually } from '../support/node_process.mjs';

const run = promisify(execFile);

test('the commands of the banner send a first message', async () => {
  const node = await NodeProcess.start();
  try {
    const commands = node.output.split('\n')
      .filter((line) => /^ {2}(curl|sleep|\S*jindou-client) /.test(line));
    assert.equal(commands.length, 5);
    // Here `sleep` waits until the test has seen bob online.
    const script = `set -e\nsleep() { read -r; }\n${commands.join('\n')}\nwait\n`;
    const job = run('bash', ['-c', script], { timeout: 120_000 });
    await eventually(async () => (await node.must('/user/onlinestatus', ['bob'])).length === 1,
      'bob online').finally(() => job.child.stdin.end('\n'));
    const { stdout } = await job;
    assert.equal(stdout.match(/\{"status":200\}/g)?.length, 2, stdout);
    assert.match(stdout, /alice.*hello/);
    assert.match(stdout, /reason 1/);
  } finally {
    await node.discard();
  }
});
