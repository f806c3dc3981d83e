// A short run of `jindou-bench logins`.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { test } from 'node:test';
import { promisify } from 'node:util';

import { secretFile } from '../support/jwt.mjs';
import { binFolder, NodeProcess } from '../support/node_process.mjs';

test('the benchmark measures stored tokens and cached JWTs', async (t) => {
  const node = new NodeProcess();
  t.after(() => node.discard());
  const { path, option } = secretFile(node.dataFolder);
  node.options = [option];
  await node.run();
  const { stdout } = await promisify(execFile)(join(binFolder, 'jindou-bench'), ['logins', '--json',
    '--addr', node.tcp, '--http', node.http, '--pid', node.child.pid, '--secret-file', path,
    '--manager-token-file', join(node.dataFolder, 'manager.token'),
    '--users', 10, '--logins', 20, '--runs', 2]);
  assert.match(stdout, /logins\.jwt\.ratio/);
  assert.deepEqual(await Promise.all(['logins', 'jwt_accepted', 'jwt_verifications']
    .map((x) => node.metric(`jindou_${x}_total`))), [100, 50, 10]);
});
