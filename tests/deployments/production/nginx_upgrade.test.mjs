// Installs release 0.5.0 with nginx, and upgrades it with the commands of its own manual. Each test
// continues with the state of the one before.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';

import { blocksOf, bucketSpans, changedKeys, fromShippedBucket, oldVersion, optionsIn, released, spansOf } from './guide.mjs';
import { Machine } from './machine.mjs';
import { publicPortsIn } from './site.mjs';

let machine;
let site;
let tokens;
const photos = [];

before(async () => {
  machine = await Machine.start('test-old-machine');
  site = await machine.follow('nginx',
    ['Get a certificate', 'Start the bucket', 'Configure the node', 'Configure nginx'], released);
  tokens = await machine.signTokens();
  photos.push(await site.postPicture(tokens[0], machine));
});

after(() => machine.remove());

test('after the upgrade of the package, old pictures show and new ones work', async (t) => {
  assert.ok((await machine.shell('jindou-node --version')).includes(` ${oldVersion()} `));
  await machine.shell(...blocksOf('upgrading', 'Upgrade a single node', released));
  assert.match(await machine.must('cat', '/var/log/jindou-node.log'), /\[store-upgraded\]/);
  await site.showsOldAndNewPhotos(t, tokens, photos);
});

test('with the new files of nginx, the bucket gets nothing that the node has not signed', async (t) => {
  await machine.shell(...blocksOf('CHANGELOG', 'Update the bucket with nginx'));
  await machine.follow('CHANGELOG', ['Update nginx']);
  const tabs = await site.openTabs(t, tokens);
  await site.showsPhoto(tabs[1], photos[0], 0);
  await site.checkFiles(tokens[0], tabs[0]);
  await site.checkUnsignedHeaders(tokens[0]);
  await site.checkUnsignedParameters(tokens[0]);
  await site.checkClosedPaths(await machine.must('cat', '/var/lib/jindou/manager.token'));
  assert.doesNotMatch(await machine.shell('cat /var/log/nginx/*.log'), /Signature/);
  const table = await machine.must('cat', '/proc/net/tcp', '/proc/net/tcp6');
  assert.deepEqual(publicPortsIn(table), new Set([80, 443]));
});

test('--check-bucket finds that the node can delete a file, and that no upload can copy one', async () => {
  const output = await machine.shell(blocksOf('CHANGELOG', 'Let the node delete files')[1]);
  assert.match(output, /^ok +upload that copies a file: x-amz-copy-source has no effect$/m);
  assert.match(output, /^ok +download after the deletion/m);
});

test('the move to the new nginx file keeps the options and the bucket', async (t) => {
  const options = async () => optionsIn(await machine.shell('jindou-node --config-file=/etc/jindou/node.conf --dump-config'));
  const earlier = await options();
  for (const name of spansOf('CHANGELOG', 'Move to the new nginx file', 'of 0.5.0').slice(1, -1)) {
    const [section, key] = name.split('.');
    await machine.shell(`sed -i '/^\\[${section}\\]/a ${key} = false' /etc/jindou/node.conf`);
  }
  await machine.follow('CHANGELOG', ['Move to the new nginx file']);
  assert.deepEqual(changedKeys(earlier, await options()), ['node.public-url']);
  await site.showsOldAndNewPhotos(t, tokens, photos);
  await site.checkUnsignedHeaders(tokens[0]);
});

test('the files move to the disk', async (t) => {
  const [, , copy, , start] = blocksOf('upgrading', 'Move the files');
  const [dir, url] = spansOf('upgrading', 'Move the files', '| The disk').slice(-2);
  const route = bucketSpans('| 3:').at(-1);
  await machine.shell(fromShippedBucket('nginx'), copy,
    `sed -i -E '/^(bucket-url|delete-url|access-key-id|secret-access-key) /d' /etc/jindou/node.conf`,
    `printf '%s\\n' '[files]' '${dir}' '${url}' >>/etc/jindou/node.conf; rm ${route}`,
    'systemctl reload nginx', start,
    // Only systemd puts the folder of the bucket below `private`.
    bucketSpans('| 5:')[1].replace('private/', ''),
    'jindou-shell -e "files resume"');
  await site.showsOldAndNewPhotos(t, tokens, photos);
});
