// Runs a program with the address and the token of a new node, and checks the webhooks of its ticket.
// See scripts/checks/generated-clients.sh.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';

import { BackEnd } from '../e2e/support/back_end.mjs';
import { NodeProcess } from '../e2e/support/node_process.mjs';

const [program, ...args] = process.argv.slice(2);
const back = await BackEnd.start({ after: () => {} });
const node = await NodeProcess.start('--cluster.groups=2', ...back.options);
try {
  const env = { ...process.env, JINDOU_URL: `http://${node.http}`, JINDOU_TOKEN: node.token };
  const [code] = await once(spawn(program, args, { env, stdio: 'inherit', timeout: 600_000 }), 'exit');
  assert.equal(code, 0, 'the exit code of the program');
  // The program has called /settle.
  assert.deepEqual(back.taken('msg.notify').flat().map((x) => JSON.parse(atob(x.payload)).content).sort(),
    ['Call first', 'It is cold']);
} finally {
  await node.discard();
  back.down();
}
