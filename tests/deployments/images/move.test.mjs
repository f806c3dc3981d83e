// Follows the steps of docs/wukongim/moving.md that move one container.
// The variable V2 names the program of v2. Without it, a model replaces v2.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { test } from 'node:test';

import { BackEnd, clientCommand, v2Check } from './back_end.mjs';
import { Project, clone } from './compose_project.mjs';
import { folder, hostAddress } from './container.mjs';

const program = process.env.V2;
const token = 'token of v2';
const backEnd = new BackEnd('127.0.0.1:5001', token);

/** Writes the compose file of a user of v2, and adds compose.move.yaml to it. */
function deployment(t, { environment, ...more } = {}) {
  const place = mkdtempSync(join(folder, 'user-'));
  symlinkSync(clone, join(place, 'jindou'));
  writeFileSync(join(place, 'docker-compose.yaml'), JSON.stringify({ services: { wukongim: {
    image: 'v2', container_name: 'im', restart: 'always',
    environment: { WK_MODE: 'release', WK_CLUSTER_NODEID: '7', WK_EXTERNAL_IP: '10.0.0.9',
      WK_CLUSTER_SERVERADDR: 'wukongim:11110', WK_CLUSTER_APIURL: 'http://wukongim:5001',
      WK_TOKENAUTHON: 'true', WK_MANAGERTOKEN: token, ...environment },
    networks: { default: { aliases: ['im'] } }, ports: ['5001:5001', '5100:5100'],
    volumes: ['./im-data:/root/wukongim'], ...more } } }));
  const project = new Project(place,
    { COMPOSE_FILE: 'docker-compose.yaml:jindou/configs/docker/compose.move.yaml' });
  t.after(() => project.down());
  return Object.assign(project, { volume: join(place, 'im-data') });
}

/** Starts the container of v2. The drop-in image only provides its root and wget. */
async function startV2(t, project) {
  const v2 = project.create('wukongim', { image: 'jindou:drop-in', entrypoint: program
    ? ['/mnt/v2', '--config=/root/wukongim/wk.yaml', '--ignoreMissingConfig=true']
    : ['sh', '-c', 'trap exit TERM; sleep infinity & wait'] });
  if (program) {
    v2.mounts['/mnt/v2'] = program;
  } else {
    const shard = join(project.volume, 'data/db/wukongimdb/shard000');
    mkdirSync(shard, { recursive: true });
    for (const name of ['CURRENT', 'OPTIONS-000003'])
      writeFileSync(join(shard, name), '');
    const model = spawn('ip', ['netns', 'exec', v2.namespace, process.execPath,
      fileURLToPath(new URL('model_v2.mjs', import.meta.url))], { stdio: 'inherit' });
    t.after(() => model.kill());
  }
  await v2.start();
  return v2.healthy(['CMD', 'wget', '-qO-', `--header=token: ${token}`,
    'http://127.0.0.1:5001/health']);
}

/** Does what `docker compose run move` does. Asserts the exit code, returns the output. */
async function move(project, code, changes) {
  const container = await project.create('move', changes).start();
  assert.equal(await container.ended(), code, container.output);
  return container.output;
}

/** Asserts that the drop-in image does not start beside v2 before the move is complete. */
async function assertNoStart(project) {
  const early = await project.create('move', { entrypoint: null, network_mode: null }).start();
  assert.equal(await early.ended(), 78, early.output);
  assert.match(early.output, /jindou-move/);
}

/**
 * Sends a message through a real v2, and waits until v2 has stored it. Until its slots have
 * leaders, v2 can accept a message and then drop it. Only its log shows that.
 */
async function sayInV2(v2, text) {
  const drops = () => v2.output.split('store message failed').length;
  for (let isStored = false; !isStored;) {
    const before = drops();
    await v2.until(() => backEnd.say(text).catch(() => false), 'a leader in v2');
    await v2.until(async () => {
      isStored = (await backEnd.history()).includes(text);
      return isStored || drops() > before;
    }, 'the message in v2');
  }
}

test(`the three steps move from ${program ? 'a real' : 'a model of'} v2`, async (t) => {
  const project = deployment(t);
  const v2 = await startV2(t, project);
  if (program) {
    await sayInV2(v2, 'before');
    await backEnd.must('/user/token', { uid: 'ann', token: 'right', device_flag: 1 });
  }
  await assertNoStart(project);
  assert.match(await move(project, 0), /^messages +1 +1 +1$/m);
  await assertNoStart(project);
  if (program)
    await sayInV2(v2, 'between');

  v2.disconnect();
  await move(project, 0, { command: ['--final'] });
  await v2.stop();

  const node = await project.create('wukongim', { image: 'jindou:drop-in' }).start();
  await node.healthy(v2Check);
  assert.equal((await backEnd.must('/route')).tcp_addr, '10.0.0.9:5100');
  assert.equal((await new BackEnd(backEnd.address).call('/connz')).status, 401);
  const send = (x) => node.exec(...clientCommand('127.0.0.1:5100', x, 'after'), '--device-flag=1');
  assert.equal((await send('wrong')).code, 4);
  assert.equal((await send('right')).code, 0);
  assert.deepEqual(await backEnd.history(), ['before', ...program ? ['between'] : [], 'after']);
});

test('the service returns the exit code of jindou-move', async (t) => {
  const output = await move(deployment(t), 3);
  assert.match(output, /127\.0\.0\.1:5001/);
});

test('SIGTERM ends a run that waits for v2', async (t) => {
  let asked = false;
  const silent = createServer((x) => { asked = x.resume(); }).listen(6001);
  t.after(() => silent.close());
  const project = deployment(t, { environment: { WK_HTTPADDR: `${hostAddress}:6001` } });
  const waiting = await project.create('move', { networks: { default: null } }).start();
  await waiting.until(() => asked, 'a request of jindou-move');
  assert.equal(await waiting.stop(), 143, waiting.output);
});

test('the service returns the exit code of a node that cannot start', async (t) => {
  const project = deployment(t, { environment: { JINDOU_LOG_FILE: '/proc/none/log' } });
  assert.match(await move(project, 78), /log\.file/);
});

test('the service rejects a data folder that would be lost with its container', async (t) => {
  for (const settings of [{ volumes: [] }, { environment: { WK_ROOTDIR: './files' } }])
    assert.match(await move(deployment(t, settings), 2), /is not on a volume/);
});

test('the service rejects a member of a v2 cluster, and writes nothing', async (t) => {
  const project = deployment(t, { environment: { WK_CLUSTER_INITNODES: '7@a 8@b 9@c' } });
  assert.match(await move(project, 2), /lists a cluster/);
  assert.deepEqual(readdirSync(project.volume), []);
});
