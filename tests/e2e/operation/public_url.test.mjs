// Runs nodes that have `node.public-url`, no configuration file and no privileges.
import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { chmodSync, cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, renameSync, rmSync, statSync }
  from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';

import { ClientApi, clientApiOn } from '../support/client_api.mjs';
import { freeAddresses, membersAt } from '../support/cluster.mjs';
import { signJwt } from '../support/jwt.mjs';
import { binFolder, NodeProcess } from '../support/node_process.mjs';

const url = 'https://chat.example.com';
const typed = ['--node.public-url=HTTPS://Chat.Example.com/', '--node.data-dir=data'];
const secrets = ['data/jwt.secret', 'data/web-push.key'];
const user = process.getuid() === 0 ? { uid: 65534, gid: 65534 } : {};

// That user may have no access to the build folder.
const root = mkdtempSync(join(tmpdir(), 'jindou-public-'));
const program = join(root, 'bin/jindou-node');
for (const name of ['bin/jindou-node', 'bin/jindou-shell', 'share/jindou/demo'])
  cpSync(join(binFolder, '..', name), join(root, name), { recursive: true, dereference: true });
execFileSync('chmod', ['-R', 'a+rX', root]);
after(() => rmSync(root, { recursive: true }));

function enterEmptyFolder() {
  process.chdir(mkdtempSync(join(root, 'home-')));
  chmodSync('.', 0o777);
}

async function start(t, options = [], more = {}) {
  const node = new NodeProcess([...typed, clientApiOn, '--backup.free-bytes-min=0', ...options]);
  t.after(() => node.discard());
  await Object.assign(node, { program, user, ...more }).run();
  return node;
}

const command = (...args) => spawnSync(program, [...typed, ...args], { ...user, encoding: 'utf8' });
const contents = () => secrets.map((x) => readFileSync(x, 'utf8').trim());
const as = (node, uid) =>
  new ClientApi(node, uid, { authorization: `Bearer ${signJwt(contents()[0], { sub: uid })}` });
/** Does what the proxy does. */
const via = (node, address, init) => fetch(address.replace(url, `http://${node.clientApi}`), init);

test('a node creates its secrets once, and its banner names them', async (t) => {
  enterEmptyFolder();
  const node = await start(t);
  const first = contents();
  for (const x of secrets) {
    assert.equal(statSync(x).mode & 0o777, 0o600);
    assert.ok(node.banner.includes(x));
  }
  assert.match(node.banner, /on +chat page, JWT login, files, search, moderation, user groups, Web Push, backups\n/);
  assert.match(node.banner, /share a disk/);
  assert.ok(node.banner.includes(`<jindou-chat server="${url}"`));
  assert.equal((await as(node, 'ann').ok('/route')).wss_addr, 'wss://chat.example.com/socket');
  assert.doesNotMatch(node.output, /demo\.secret:|#user=|--token/);
  const loginLink = /^ +(.* -e "login-link alice")$/m.exec(node.banner)[1];
  assert.ok(execFileSync('sh', ['-c', loginLink], user).includes(`${url}/demo/#`));

  node.child.kill('SIGHUP');
  await node.says(/\[node-reloaded\]/);
  assert.doesNotMatch(node.output, /\[option-|\[config-warning\]/);
  assert.ok(first.every((x) => !node.output.includes(x)));
  await node.stop();
  await node.run();
  assert.deepEqual(contents(), first);
});

test('a check and a dump create nothing, and accept every form of the URL', () => {
  enterEmptyFolder();
  for (const x of [url, 'http://localhost:5002', 'http://10.0.0.1/a', 'https://[2001:db8::1]:8443']) {
    const { status, stderr } = command('--check-config', `--node.public-url=${x}`);
    assert.deepEqual([status, stderr], [0, ''], x);
  }
  assert.match(command('--dump-config').stdout, /; default with node.public-url\nsecret-file = "data.jwt.secret"/);
  assert.match(command('--node.public-url=example.org').stderr, /Write https:..example.org\n/);
  assert.match(command('--check-config', '--jwt.secret-file=typo').stderr, /jwt.secret-file: typo/);
  assert.deepEqual(readdirSync('.'), []);
});

test('a backup below the data directory restores in place and on an empty machine', async (t) => {
  enterEmptyFolder();
  const chat = { channel_id: 'ben', channel_type: 1 };
  const picture = randomBytes(100);
  const node = await start(t, ['--backup.dir=']);
  const { key, url: target } = await as(node, 'ann')
    .ok('/file/upload', { ...chat, size: picture.length, content_type: 'image/png' });
  assert.equal((await via(node, target, { method: 'PUT', body: picture })).status, 200);
  await node.stop();
  const first = contents();
  const scheduled = await start(t);
  await scheduled.says(/\[backup-done\]/);
  await scheduled.stop();
  const [name] = readdirSync('data/backups').filter((x) => x.endsWith('Z'));
  const backup = join(process.cwd(), 'data/backups', name);
  assert.ok(!readdirSync(backup).includes('backups'));

  mkdirSync('data.old');
  for (const x of readdirSync('data').filter((file) => file !== 'backups'))
    renameSync(join('data', x), join('data.old', x));
  for (const from of [`data/backups/${name}`, backup]) {
    const { status, stderr } = command('--restore-from', from);
    assert.deepEqual([status, stderr], [0, '']);
    assert.deepEqual(contents(), first);
    const restored = await start(t);
    const { files } = await as(restored, 'ann').ok('/file/link', { ...chat, keys: [key] });
    assert.deepEqual(Buffer.from(await (await via(restored, files[0].url)).arrayBuffer()), picture);
    await restored.stop();
    assert.doesNotMatch(restored.output, /\[backup-foreign\]/);
    enterEmptyFolder();
  }
});

test('a restore creates no secret that its backup lacks', async (t) => {
  enterEmptyFolder();
  const backups = join(process.cwd(), 'backups');
  const node = await start(t, ['--node.public-url=', '--node.data-dir=plain', `--backup.dir=${backups}`]);
  await node.says(/\[backup-done\]/);
  await node.stop();
  assert.equal(command('--restore-from', join(backups, readdirSync(backups).find((x) => x.endsWith('Z')))).status, 0);
  for (const folder of ['plain', 'data'])
    assert.deepEqual(readdirSync(folder).filter((x) => /jwt|push|backups/.test(x)), []);
});

test('in a closed service, a user cannot create a group or take another name', async (t) => {
  enterEmptyFolder();
  for (const closed of [false, true]) {
    const node = await start(t, [`--client-api.closed-on=${closed}`]);
    const ann = as(node, 'ann');
    const results = [await ann.call('/channel/create', { request_id: 'r1' }),
      await ann.call('/channel/profile', { channel_id: 'ann', channel_type: 1, name: 'Ben' })];
    assert.deepEqual(results.map((x) => x.status), closed ? [403, 403] : [200, 200]);
    await node.stop();
  }
});

test('a cluster member starts, creates no secret for users, and says what it needs', async (t) => {
  enterEmptyFolder();
  const node = await start(t, ['--cluster.id=east', `--cluster.members=${membersAt(await freeAddresses(3))}`],
    { readyStatus: undefined });
  for (const need of ['a bucket', 'a shared secret', 'a shared key'])
    await node.says(new RegExp(`\\[config-warning\\] .*a cluster needs ${need}`));
  assert.match(node.banner, /off +JWT login, files, Web Push\n/);
  assert.deepEqual(readdirSync('data').filter((x) => /jwt|push/.test(x)), []);
});
