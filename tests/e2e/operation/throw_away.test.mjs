// Tests `jindou-node --throw-away`. tests/unit/configs has its defaults.
import assert from 'node:assert/strict';
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmdirSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { it } from 'node:test';

import { within } from '../support/deadline.mjs';
import { temporaryFolder } from '../support/documented_node.mjs';
import { nowInSeconds, signJwt } from '../support/jwt.mjs';
import { binFolder, eventually } from '../support/node_process.mjs';
import { textPayload } from '../support/pushes.mjs';

const program = join(binFolder, 'jindou-node');
const flags = ['--throw-away', '--cluster.groups=2'];

/** Returns the first line of a process as an object, with the process as `child`. */
async function start(t, command, args) {
  const child = spawn(command, args, { stdio: ['ignore', 'pipe', 'inherit'] });
  t.after(() => child.kill('SIGKILL'));
  const [line] = await within(once(createInterface(child.stdout), 'line'), 'the line of JSON');
  return { ...JSON.parse(line), child };
}

async function post(url, headers, body) {
  const got = await fetch(url,
    { method: 'POST', headers: { 'content-type': 'application/json', ...headers }, body: JSON.stringify(body) });
  assert.equal(got.status, 200, url);
  return got.json();
}

it('prints all that a test needs, and removes its directory before it exits', async (t) => {
  const signatures = [];
  const backEnd = createServer((request, response) => {
    signatures.push(request.headers['x-jindou-signature']);
    request.resume().on('end', () => response.end());
  }).listen(0, '127.0.0.1');
  t.after(() => backEnd.close());
  await once(backEnd, 'listening');
  const node = await start(t, program, [...flags, `--webhook.http-addr=http://127.0.0.1:${backEnd.address().port}`,
    '--webhook.focus-events=msg.notify']);

  const jwt = signJwt(node.jwt_secret, { sub: 'ann', exp: nowInSeconds() + 600 });
  assert.equal((await post(`${node.public_url}/client/features`, { authorization: `Bearer ${jwt}` }, {})).uid, 'ann');
  await post(`${node.manager_url}/message/send`, { token: node.manager_token },
    { from_uid: 'ann', channel_id: 'ben', channel_type: 1, payload: textPayload('Hi') });
  await eventually(async () => {
    const { outcome, rows } = await post(`${node.monitor_url}/console/api/shell`,
      { authorization: `Bearer ${node.shell_secret}` }, { line: 'settle' });
    return outcome === 'ok' && rows.some(([part, state]) => part === 'webhooks' && state === 'done');
  }, 'the webhooks');
  assert.ok(signatures[0] && node.webhook_secret);

  const manual = readFileSync(new URL('../../../docs/reference/libraries.md', import.meta.url), 'utf8');
  assert.deepEqual(Object.keys(node).filter((x) => !manual.includes(`\`${x}\``)), ['child']);

  assert.ok(existsSync(node.data_dir));
  node.child.kill();
  assert.deepEqual(await within(once(node.child, 'exit'), 'the exit'), [0, null]);
  assert.ok(!existsSync(node.data_dir));
});

it('outlives the thread that started it, but not that process', async (t) => {
  const parent = `import subprocess, sys, threading
lines = []
def start():
    lines.append(subprocess.Popen(sys.argv[1:], stdout=subprocess.PIPE, text=True).stdout.readline())
thread = threading.Thread(target=start)
thread.start()
thread.join()
print(lines[0], flush=True)
threading.Event().wait()`;
  const node = await start(t, 'python3', ['-c', parent, program, ...flags]);
  assert.equal((await fetch(`${node.monitor_url}/readyz`)).status, 200);
  node.child.kill('SIGKILL');
  await eventually(() => !existsSync(node.data_dir), 'the end of the node');
});

it('removes its directory after SIGKILL', async (t) => {
  const node = await start(t, program, flags);
  node.child.kill('SIGKILL');
  await within(once(node.child, 'close'), 'the end of the node');
  assert.ok(!existsSync(node.data_dir));
});

it('leaves the folders and secrets of a configuration file alone', async (t) => {
  const real = temporaryFolder(t);
  mkdirSync(join(real, 'files/.incoming'), { recursive: true });
  writeFileSync(join(real, 'files/.incoming/upload'), 'half');
  writeFileSync(join(real, 'node.conf'), `[node]\ndata-dir = "${real}"\n[files]\ndir = "${real}/files"
[backup]\ndir = "${real}/backups"\n[inspection]\nsecret-dir = "${real}"\n[log]\nfile = "${real}/log"
[http]\nmanager-token = "the-token-of-the-real-node"\n`, { mode: 0o600 });
  const before = readdirSync(real, { recursive: true });
  const node = await start(t, program, [...flags, `--config-file=${real}/node.conf`]);
  assert.notEqual(node.manager_token, 'the-token-of-the-real-node');
  node.child.kill();
  await within(once(node.child, 'close'), 'the exit');
  assert.deepEqual(readdirSync(real, { recursive: true }), before);
});

it('rejects a directory that exists, and leaves it', () => {
  const folder = mkdtempSync(join(tmpdir(), 'jindou-e2e-'));
  const got = spawnSync(program, [...flags, `--node.data-dir=${folder}`], { encoding: 'utf8' });
  rmdirSync(folder);
  assert.deepEqual([got.status, got.stdout], [78, '']);
  assert.match(got.stderr, /node.data-dir must not exist/);
});
