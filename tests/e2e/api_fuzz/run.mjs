// Starts a temporary node and runs schemathesis against it. See
// scripts/api-fuzz.sh.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

import { NodeProcess } from '../support/node_process.mjs';

const [venv, examples, ...more] = process.argv.slice(2);
const node = await NodeProcess.start();
try {
  const child = spawn(resolve(venv, 'bin/schemathesis'), [
    'run', `http://${node.http}/docs/openapi.json`, `--url=http://${node.http}`,
    '--checks=not_a_server_error,response_schema_conformance,refusal_is_clean',
    `--header=token: ${node.token}`,
    // With one worker, each new Raft log entry belongs to one request.
    '--workers=1',
    '--phases=coverage,fuzzing', '--request-timeout=10', '--warnings=off',
    '--suppress-health-check=all', `--max-examples=${examples}`, ...more,
  ], { cwd: venv, stdio: 'inherit', env: { ...process.env,
    no_proxy: '127.0.0.1', PYTHONDONTWRITEBYTECODE: '1',
    PYTHONPATH: fileURLToPath(new URL('.', import.meta.url)),
    SCHEMATHESIS_HOOKS: 'checks',
    JINDOU_METRICS: `http://${node.monitor}/metrics` } });
  const [code] = await once(child, 'exit');
  process.exitCode = code ?? 1;
  await node.stop();
} finally {
  await node.discard();
}
