// Starts a temporary node, and runs schemathesis against one of its APIs or
// tries generated clients. See scripts/checks/api-fuzz.sh.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

import { description } from '../../../scripts/docs/api-reference.mjs';
import { unusedBucket } from '../support/bucket.mjs';
import { clientApiOn, clientDescription, storedToken } from '../support/client_api.mjs';
import { NodeProcess } from '../support/node_process.mjs';

const [venv, what, examples, ...more] = process.argv.slice(2);
const here = fileURLToPath(new URL('.', import.meta.url));

/** The served descriptions have only one form of each field. */
function fileWith(allForms) {
  const path = resolve(venv, 'all-forms.json');
  writeFileSync(path, JSON.stringify(allForms));
  return path;
}

const schemathesis = (node, allForms, address, headers) => ['schemathesis',
  'run', fileWith(allForms), `--url=http://${address}`,
  '--checks=not_a_server_error,response_schema_conformance,refusal_is_clean',
  ...Object.entries({ token: node.token, ...headers }).map(([name, x]) => `--header=${name}: ${x}`),
  // With one worker, each new Raft log entry belongs to one request.
  '--workers=1',
  '--phases=coverage,fuzzing', '--request-timeout=10', '--warnings=off',
  '--suppress-health-check=all', `--max-examples=${examples}`, ...more];

/** Gives the user a group with messages. checks.py names it in half of the requests. */
async function prepareUser(node) {
  const team = { channel_id: 'team', channel_type: 2 };
  await node.addUsers('ann');
  await node.must('/channel', { ...team, subscribers: ['ann', 'ben'] });
  for (const from_uid of ['ann', 'ben', 'ann'])
    await node.must('/message/send', { ...team, from_uid, payload: btoa('{"type":1,"content":"a"}') });
}

const commands = {
  manager: (node) => schemathesis(node, description, node.http),
  async client(node) {
    await prepareUser(node);
    return schemathesis(node, await clientDescription(node), node.clientApi, storedToken('ann'));
  },
  generated: (node) => ['python', `${here}generated_clients.py`, `http://${node.http}`,
    `http://${node.clientApi}`],
};

const node = await NodeProcess.start(...unusedBucket, ...what === 'manager' ? []
  : [clientApiOn, '--client-api.calls-per-second=0', '--search.on=true']);
try {
  const [program, ...args] = await commands[what](node);
  const child = spawn(resolve(venv, 'bin', program), args, {
    cwd: venv, stdio: 'inherit', env: { ...process.env,
      no_proxy: '127.0.0.1', PYTHONDONTWRITEBYTECODE: '1', PYTHONPATH: here,
      SCHEMATHESIS_HOOKS: 'checks', JINDOU_API: what, JINDOU_TOKEN: node.token,
      JINDOU_METRICS: `http://${node.monitor}/metrics` } });
  const [code] = await once(child, 'exit');
  process.exitCode = code ?? 1;
  await node.stop();
} finally {
  await node.discard();
}
