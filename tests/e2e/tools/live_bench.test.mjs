// A short run of `jindou-bench live`.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { test } from 'node:test';
import { promisify } from 'node:util';

import { makeCertificates } from '../support/certificates.mjs';
import { secretFile } from '../support/jwt.mjs';
import { binFolder, NodeProcess } from '../support/node_process.mjs';

for (const [type, tls] of [[2, false], [7, true]])
  test(`each viewer gets each stored message of type ${type}, ${tls ? 'with' : 'without'} TLS`, async (t) => {
    const node = new NodeProcess();
    t.after(() => node.discard());
    const inFolder = (name) => join(node.dataFolder, name);
    const { path, option } = secretFile(node.dataFolder);
    makeCertificates(node.dataFolder, 'ca');
    node.options = [option, '--gateway.wss-addr=127.0.0.1:0',
      `--gateway.tls-cert-file=${inFolder('ca-me.pem')}`, `--gateway.tls-key-file=${inFolder('ca-me.key')}`];
    await node.run();
    const { stdout } = await promisify(execFile)(join(binFolder, 'jindou-bench'), ['live', '--json',
      ...(tls ? ['--tls', '--addr', node.address(/over TLS\s+wss (\S+)/)] : ['--addr', node.ws]),
      '--http', node.http, '--manager-token-file', inFolder('manager.token'), '--secret-file', path,
      '--pid', node.child.pid, '--channel-type', type, '--viewers', 50, '--rates', 100,
      '--warmup', '100ms', '--duration', '300ms', '--drain-max', '60s']);
    const { figures, faults } = JSON.parse(stdout);
    assert.deepEqual(faults, { missing: 0, duplicates: 0, rejected: 0, closed: 0 });
    assert.deepEqual(figures.find((x) => x.name === 'live.jindou.rate_100.delivered').runs, [100]);
    assert.ok((await node.history('sender0', 'live', type)).length >= 30);
  });
