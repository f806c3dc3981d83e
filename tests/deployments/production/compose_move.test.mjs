// Installs release 0.6.0 with Compose, upgrades it, and moves it to configs/deploy. Each test
// continues with the state of the one before.
import assert from 'node:assert/strict';
import { after, test } from 'node:test';

import { eventually } from '../../e2e/support/eventually.mjs';
import { engine, loginLinks, newMachine, publicSite, publish, service, shell, signTokens } from './docker.mjs';
import { blocksOf, changedKeys, current, optionsIn } from './guide.mjs';

const previous = process.env.PREVIOUS;
const inNode = (command) => service('jindou').must('sh', '-ec', command);
const options = async () => optionsIn(await inNode('jindou-node --dump-config'));
const keptFiles = () => inNode(`cd /var/lib/jindou
  sha256sum *.secret *.token web-push.key /etc/jindou/local/words.txt /var/backups/jindou/*/backup.txt`);

let site;
let tokens;
const photos = [];

after(() => engine.project?.down());

test('git pull changes neither the containers nor the files that they read', async () => {
  const setUp = async () => [JSON.stringify(engine.project.services), await shell(`grep -v -e '^ *[#;]' \\
    Caddyfile node.conf start-node.sh defaults.env nginx*.conf start-bucket.sh jindou-bucket.service`)];
  // The programs are already the new ones, so only the files of the set-up change.
  await newMachine('production', previous);
  await shell(blocksOf('production', 'Choose the set-up', previous)[0]);
  for (const heading of ['Go live', 'Let moderators in', 'Configure and operate it']) {
    await shell(blocksOf('production', heading, previous)[0]);
    await publicSite();
  }
  // A manual backup is rejected while the node makes its first one.
  await eventually(async () => JSON.parse(await inNode('jindou-shell --json -e backups')).rows[0].good > 0, 'the first backup');
  const earlier = await setUp();
  publish(current);
  await shell(blocksOf('docker', 'Upgrade')[0]);
  assert.deepEqual(await setUp(), earlier);
  site = await publicSite();
  tokens = await signTokens();
  photos.push(await site.postPicture(tokens[0], service('jindou')));
});

test('the move keeps the secrets, the backups, the options and the addresses of files', async () => {
  const file = await site.upload(tokens[0], 'text/plain', 'before the move');
  // A closed service has other defaults with node.public-url.
  await shell('echo JINDOU_CLIENT_API_CLOSED_ON=true >>.env; docker compose up -d --wait');
  await publicSite();
  const [oldOptions, oldFiles] = [await options(), await keptFiles()];
  await shell(blocksOf('CHANGELOG', 'Move to the new folder')[0]);
  assert.match(engine.cwd, /deploy$/);
  assert.equal(await keptFiles(), oldFiles);
  // The old start script sets the address of the console, which `exec` does not see.
  assert.deepEqual(changedKeys(oldOptions, await options()), ['console.moderator-addr', 'node.public-url']);
  assert.deepEqual((await publicSite()).ca, site.ca);
  assert.equal(`${(await site.request('GET', file)).body}`, 'before the move');
  assert.equal((await site.request('GET', '/console/')).status, 200);
});

test('old tokens and new login links show the pictures', async (t) => {
  await shell('sed -i /_CLOSED_ON=/s/true/false/ .env; docker compose up -d --wait');
  await publicSite();
  await site.showsOldAndNewPhotos(t, [tokens[0], (await loginLinks())[1]], photos);
});

test('the earlier folder still starts with the same data', async (t) => {
  await shell('docker compose down; cd ../production; sed -i /_CLOSED_ON=/s/true/false/ .env; docker compose up -d --wait');
  await publicSite();
  const [, bob] = await site.openTabs(t, tokens);
  await site.showsPhoto(bob, photos[1], 1);
});
