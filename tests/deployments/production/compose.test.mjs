// Follows docs/operate/production.md. Each test continues with the state of the one before.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, test } from 'node:test';

import { cwd, engine, newMachine, publicSite, readProject, service, shell, signTokens } from './docker.mjs';
import { blocksOf, host, spansOf } from './guide.mjs';
import { providerOptions, providerUrl, startProvider } from './provider.mjs';
import { Site, uploadHasBegun } from './site.mjs';

const steps = (heading) => blocksOf('production', heading);
const secret = (name) => service('jindou').must('cat', `/var/lib/jindou/${name}`);
const portsOf = ({ services }) => Object.values(services).flatMap((x) => x.ports ?? [])
  .map((x) => `${x.host_ip ?? '*'}:${x.published}`).sort();

let site;
const photos = [];
let provider;

before(async () => {
  await newMachine();
  await shell(steps('Choose the set-up')[0]);
});

after(() => Promise.all([engine.project?.down(), provider?.stop('SIGKILL')]));

test('only a host name makes ports public, and then only 80 and 443', () => {
  assert.deepEqual(portsOf(readProject()), ['127.0.0.1:5300', '127.0.0.1:8000']);
  assert.deepEqual(portsOf(readProject({ CHAT_HOST: host })), ['*:443', '*:80', '127.0.0.1:5300']);
});

test('without a host name, two users exchange a photo on localhost', async (t) => {
  const password = await shell(steps('Try it on your computer')[0]);
  const local = new Site('http://localhost:8000');
  await local.showsOldAndNewPhotos(t, [password, password], photos);
  assert.deepEqual(Object.keys(engine.project.containers).sort(), ['jindou', 'proxy']);
});

test('a URL instead of a host name stops the node with an explanation', async () => {
  const project = readProject({ CHAT_HOST: `https://${host}` });
  const node = await project.create('jindou', { ports: [] }).start();
  assert.equal(await node.ended(), 78);
  assert.match(node.output, /CHAT_HOST must be a host name/);
});

test('with a host name, they exchange one behind TLS, with tokens of the example signer', async (t) => {
  const [start, check] = steps('Go live');
  await shell(start);
  site = await publicSite();
  writeFileSync(join(cwd, 'ca.crt'), site.ca);
  assert.equal(JSON.parse(await shell(check, { CURL_CA_BUNDLE: 'ca.crt' })).signer_on, false);
  const tokens = await signTokens();
  const tabs = await site.openTabs(t, tokens);
  await site.showsPhoto(tabs[1], photos[0], 0);
  photos.push(await site.sendPhoto(tabs));
  await site.checkFiles(tokens[0], tabs[0]);
  // The address of the test in the network of the proxy's published port.
  const client = service('proxy').address.replace(/\d+$/, '1');
  assert.ok((await service('jindou').must('jindou-shell', '-e', 'connections')).includes(client));
});

test('the proxy streams a file of the largest size to the node', async () => {
  const [token] = await signTokens();
  await site.checkLargeUpload(token, () => uploadHasBegun(service('jindou')));
});

test('the manager API and the signer are not published', async () => {
  await site.checkScript();
  await site.checkClosedPaths(await secret('manager.token'));
  const { status } = await site.request('POST', '/demo/token',
    { headers: { token: await secret('demo.secret') }, body: '{"uid":"alice"}' });
  assert.equal(status, 404);
});

test('a back end reaches the manager API only from a listed address', async () => {
  const [block] = steps('A back end on another machine');
  const token = await shell(block);
  assert.equal(await (await publicSite()).managerStatus(token), 404);
  // Each start makes a new network in 10.0.0.0/16, from which the calls of the test come.
  await shell(block.replace('203.0.113.7', '203.0.113.7 10.0.0.0/16'));
  await publicSite();
  assert.deepEqual([await site.managerStatus(token), await site.managerStatus()], [200, 401]);
  await shell('sed -i /^MANAGER_API_FROM=/d .env');
});

test('each variable in .env reaches the node, or causes a warning', async () => {
  const options = readFileSync(join(cwd, '.env'));
  const names = Object.keys(readProject().services.jindou.environment).filter((x) => /^(JINDOU|RESTIC)_/.test(x));
  writeFileSync(join(cwd, '.env'), options + names.map((x) => `${x}=mine\n`).join(''));
  const output = await shell('docker compose run --rm jindou env');
  writeFileSync(join(cwd, '.env'), options);
  assert.ok(names.length >= 5);
  for (const name of names)
    assert.notEqual(output.includes(`${name}=mine`), output.includes(`value of ${name} has no effect`), name);
});

test('moderation is on, with its secret and a list of words', async (t) => {
  await shell(steps('Configure and operate it')[0]);
  assert.ok(await secret('moderate.secret'));
  assert.equal((await fetch('http://127.0.0.1:5300/console/')).status, 200);
  const [alice] = await site.openTabs(t, await signTokens());
  await alice.say('a swindle');
  await alice.page.waitForSelector('.mine[data-state=failed]');
  await service('jindou').must('sh', '-c', 'kill -HUP 1');
  await service('jindou').until(() => service('jindou').output.includes('[node-reloaded]'), 'a reload');
});

test('a local backup brings back the photos after the loss of the data', async (t) => {
  await shell(steps('Upgrade')[0]);
  await shell('docker compose down; docker volume rm -f jindou-production_data');
  await shell(steps('Restore a local backup')[0]);
  await publicSite();
  await site.showsOldAndNewPhotos(t, await signTokens(), photos);
});

test('with NODE_IMAGE, Compose has nothing to build', () => {
  for (const COMPOSE_FILE of ['compose.disk.yaml', 'compose.yaml']) {
    const { build, pull_policy: policy, ...same } = readProject({ COMPOSE_FILE }).services.jindou;
    assert.deepEqual([build.target, policy], ['jindou', 'never']);
    assert.deepEqual(readProject({ COMPOSE_FILE, NODE_IMAGE: 'mine' }).services.jindou, { ...same, image: 'mine' });
  }
});

test('after the loss of the machine, an empty one with a built image has the photos and the list of words', async (t) => {
  provider = await startProvider();
  // Without a backup, the node makes one at its start.
  await shell('docker compose down; docker volume rm -f jindou-production_backups');
  await shell('(umask 077; echo only for root >local/notes.txt)');
  const [configure, list] = steps('Copy the backups to another machine');
  await shell(configure.replace('https://s3.example.com', providerUrl));
  await service('jindou').until(() => service('jindou').output.includes('[backup-command-done]'), 'restic');
  assert.match(await shell(list), /^1 snapshots/m);
  const secrets = async () => [await secret('jwt.secret'), await secret('manager.token')];
  const [oldSecrets, options] = [await secrets(), readFileSync(join(cwd, '.env'))];

  await newMachine();
  writeFileSync(join(cwd, '.env'), options);
  for (const block of [steps('Use a built image')[1], ...steps('Restore a snapshot')])
    await shell(block);
  assert.deepEqual(await secrets(), oldSecrets);
  assert.equal(await shell('cat local/words.txt'), 'swindle');
  site = await publicSite();
  await site.showsOldAndNewPhotos(t, await signTokens(), photos);
});

test('the files move to the bucket of a provider', async () => {
  const [token] = await signTokens();
  const key = new URL(await site.upload(token, 'text/plain', 'moved')).pathname.slice('/files/'.length);
  const [names, copy, , start] = blocksOf('upgrading', 'Move the files');
  const [remove] = spansOf('upgrading', 'Move the files', '| On the disk');
  await shell(`${names.replace('https://s3.example.com', providerUrl)
    .replace(/from=(\S+) to=(\S+)/, 'from=$2 to=$1')}${copy}
    echo '${providerOptions}JINDOU_FILES_DELETE_URL=${providerUrl}/chat' >>.env
    ${start}${remove}`);
  const { files: [{ url }] } = await site.call(token, '/file/link',
    { channel_id: 'bob', channel_type: 1, keys: [key] });
  assert.ok(url.startsWith(providerUrl));
  assert.equal(await (await fetch(url)).text(), 'moved');
});

test('a failed request leaves no token and no signature in the log of the proxy', async () => {
  await service('jindou').stop();
  for (const path of ['/demo/setup', '/files/a/b/c'])
    assert.equal((await site.request('GET', `${path}?x=hidden`, { headers: { token: 'hidden' } })).status, 502);
  await service('proxy').until(() => service('proxy').output.split('"status":502').length > 2, 'the log lines');
  assert.doesNotMatch(service('proxy').output, /hidden/);
});
