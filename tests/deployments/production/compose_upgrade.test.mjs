// Installs release 0.5.0 with Compose, and upgrades it with the commands of its own manual and of
// the current one. Each test continues with the state of the one before.
import assert from 'node:assert/strict';
import { appendFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, test } from 'node:test';

import { hostAddress } from '../images/container.mjs';
import { engine, newMachine, pathOf, publicSite, publish, service, shell, signTokens } from './docker.mjs';
import { blocksOf, bucketSpans, current, fromShippedBucket, host, oldVersion, released, spansOf } from './guide.mjs';
import { providerOptions, providerUrl, startProvider } from './provider.mjs';
import { publicPortsIn, Site } from './site.mjs';

const addOptions = (lines) => appendFileSync(pathOf('.env'), lines);

let site;
let tokens;
let photos;

after(() => engine.project?.down());

async function installOldRelease(heading, options = '') {
  await newMachine('production', released);
  engine.tags.jindou = 'test-old-jindou';
  if (options)
    addOptions(options);
  await shell(blocksOf('production', heading, released)[0]);
  tokens = await signTokens();
}

const [upgradeCommands, removeBackup] = blocksOf('docker', 'Upgrade');
const version = () => service('jindou').must('jindou-node', '--version');

async function upgrade(commands = upgradeCommands) {
  publish(current);
  await shell(commands);
  assert.match(service('jindou').output, /\[store-upgraded\]/);
}

test('with the bucket of a provider, old pictures show and new ones work', async (t) => {
  const provider = await startProvider();
  t.after(() => provider.remove());
  // A page behind TLS could not load files from this provider, which has no certificate.
  await installOldRelease('Try it on your computer', providerOptions);
  site = new Site('http://localhost:8000', undefined, providerUrl);
  await service('proxy').until(() => site.request('GET', '/').catch(() => false), 'the proxy');
  photos = [await site.postPicture(tokens[0], service('jindou'))];
  await upgrade(spansOf('production', 'Configure and operate it', '[Upgrade]', released).join('\n'));
  const password = await service('jindou').must('cat', '/var/lib/jindou/demo.secret');
  await site.showsOldAndNewPhotos(t, [password, password], photos);
});

test('with the shipped bucket, old pictures show and new ones work', async (t) => {
  await installOldRelease('Go live');
  site = await publicSite();
  photos = [await site.postPicture(tokens[0], service('jindou'))];
  const options = () => shell(`docker compose exec jindou grep -v -e '^;' -e '^$' /tmp/node.conf`);
  const oldOptions = await options();
  await upgrade();
  assert.equal(await options(), oldOptions, 'git pull must change no option');
  await publicSite();
  await site.showsOldAndNewPhotos(t, tokens, photos);
});

test('an upgrade stops if it cannot make its backup, and leaves the way back as it is', async () => {
  const state = async () => [{ ...engine.tags }, service('jindou').pid, await shell('git rev-parse before-upgrade HEAD')];
  const earlier = await state();
  publish(current);
  await assert.rejects(shell(upgradeCommands), /not empty/);
  assert.deepEqual(await state(), earlier);
});

test('the way back leads to the old release with its data, and the next upgrade works', async (t) => {
  const messages = async () => (await service('jindou').must('jindou-node', '--export', '/var/lib/jindou')).split('\n');
  const [first, ...later] = await messages();
  assert.notDeepEqual(later, []);
  await shell(blocksOf('docker', 'Go back')[0] + blocksOf('docker', 'Restore a local backup')[0]);
  assert.ok((await version()).includes(` ${oldVersion()} `));
  await shell(`cmp compose.yaml ${released}/configs/production/compose.yaml`);
  assert.deepEqual((await messages()).map((x) => JSON.parse(x).payload), [JSON.parse(first).payload]);
  await publicSite();
  tokens = await signTokens();
  photos = [photos[0], await site.postPicture(tokens[0], service('jindou'))];

  await shell(removeBackup);
  await upgrade();
  await publicSite();
  await site.showsOldAndNewPhotos(t, tokens, photos);
});

test('an upgrade publishes no manager API', async () => {
  await site.checkClosedPaths(await service('jindou').must('cat', '/var/lib/jindou/manager.token'));
});

test('no file of the bucket runs as a page, and it gets nothing that the node has not signed', async (t) => {
  await site.checkFiles(tokens[0], (await site.openTabs(t, tokens))[0]);
  await site.checkUnsignedHeaders(tokens[0]);
  await site.checkUnsignedParameters(tokens[0]);
});

test('the bucket has only its two S3 ports in its network', async () => {
  const table = await service('bucket').must('cat', '/proc/net/tcp', '/proc/net/tcp6');
  assert.deepEqual(publicPortsIn(table), new Set([8333, 18333]));
});

test('with files.delete-url, a file without a message leaves the bucket', async () => {
  writeFileSync(pathOf('local/ca.crt'), site.ca);
  addOptions(`SSL_CERT_FILE=/etc/jindou/local/ca.crt
JINDOU_FILES_UNSENT_AGE=5s
JINDOU_FILES_DELETE_DELAY=1s\n`);
  const [option, start, check] = blocksOf('CHANGELOG', 'Let the node delete files')[0].split('\n');
  await shell(`${option}\n${start}`);
  await publicSite();
  // The test's `up` restarts the bucket, too. SeaweedFS then holds its first upload for about
  // 20 seconds, and the check waits only 15.
  const first = await site.announce(tokens[0], 'text/plain', 5);
  assert.equal((await site.request('PUT', first.url, { headers: first.headers, body: 'first' })).status, 200);
  appendFileSync(join(service('jindou').root, 'etc/hosts'), `${hostAddress} ${host}\n`);
  assert.match(await shell(check), /^ok +download after the deletion/m);
  // The way back has restored the store, which pauses the deletion.
  await shell('docker compose exec jindou jindou-shell -e "files resume"');

  const { url, headers, link } = await site.announce(tokens[0], 'text/plain', 5, { tracked: 1 });
  assert.equal((await site.request('PUT', url, { headers, body: 'hello' })).status, 200);
  await service('jindou').until(async () => (await site.request('GET', link)).status === 404, 'the deletion');
});

test('the move to the new folder does nothing while the files are in SeaweedFS', async () => {
  const { pid } = service('jindou');
  await assert.rejects(shell(`set +e\n${blocksOf('CHANGELOG', 'Move to the new folder')[0]}`));
  assert.ok(service('jindou').running && service('jindou').pid === pid);
});

test('the files move to the disk', async (t) => {
  const [, copy, , start] = blocksOf('upgrading', 'Move the files');
  const [down] = spansOf('upgrading', 'Move the files', '| The disk');
  const [line] = bucketSpans('| 3:');
  await shell([fromShippedBucket('Compose'), copy, down,
    `sed -i /^JINDOU_FILES_/d .env; echo ${line} >>.env`, start,
    bucketSpans('| 5:')[0],
    'docker compose exec jindou jindou-shell -e "files resume"'].join('\n'));
  assert.equal(service('bucket'), undefined);
  await publicSite();
  await site.showsOldAndNewPhotos(t, tokens, photos);
});
