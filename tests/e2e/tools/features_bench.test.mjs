// A short run of `jindou-bench chat` with marks, reactions and watching.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { test } from 'node:test';
import { promisify } from 'node:util';

import { clientApiOn } from '../support/client_api.mjs';
import { binFolder, eventually, NodeProcess } from '../support/node_process.mjs';

test('the chat load marks, reacts and watches without a fault', async (t) => {
  const node = await NodeProcess.startFor(t, clientApiOn, '--gateway.connections-per-ip-max=2000');
  const { stdout } = await promisify(execFile)(join(binFolder, 'jindou-bench'), ['chat', '--json',
    '--addr', node.tcp, '--http', node.http, '--pid', node.child.pid,
    '--manager-token-file', join(node.dataFolder, 'manager.token'),
    '--client-api', node.clientApi, '--marks', 10, '--reactions', '--watching', '--users', 100,
    '--rate', 100, '--steps', 0, '--warmup', '20ms', '--runs', 1, '--duration', '200ms',
    '--drain-max', '30s']);
  assert.match(stdout, /chat\.client_calls/);
  for (const name of ['marks', 'presence_notices'])
    await eventually(async () => await node.metric(`jindou_${name}_total`) > 100, name);
});
