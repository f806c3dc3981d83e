// Follows docs/operate/nginx.md. Each test continues with the state of the one before.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';

import { withOptions } from '../year/manual.mjs';
import { blocksOf, host, linksIn, withNginxLine } from './guide.mjs';
import { Machine } from './machine.mjs';
import { publicPortsIn, Site, uploadHasBegun } from './site.mjs';

let machine;
let site;
let tokens;
const photos = [];
const siteFile = '/etc/nginx/conf.d/jindou.conf';

const steps = (heading, language) => blocksOf('nginx', heading, language);
const loginLinks = async () => linksIn(await machine.shell(...steps('Log in')));
const editOptions = (heading) => machine.edit('/etc/jindou/node.conf', (x) => withOptions(x, steps(heading, 'ini')[0]));
const editNginx = (path, heading) => machine.edit(path, (x) => withNginxLine(x, steps(heading, 'nginx')[0]));

/** Gets a certificate, and configures nginx. */
async function startNginx() {
  const [copy, reload] = steps('Configure nginx');
  await machine.shell(...steps('Get a certificate'), copy);
  await machine.edit(siteFile, (x) => x.replaceAll('chat.example.com', host));
  await editNginx('/etc/nginx/nginx.conf', 'Configure nginx');
  await machine.shell(reload);
  site = await machine.site();
}

before(async () => {
  machine = await Machine.start('test-machine');
  await editOptions('Configure the node');
  await machine.shell(...steps('Configure the node'));
  await startNginx();
  tokens = await machine.signTokens();
});

after(() => machine.remove());

test('two users exchange a photo behind TLS', async (t) => {
  const tabs = await site.openTabs(t, await loginLinks());
  photos.push(await site.sendPhoto(tabs));
  await site.checkFiles(tokens[0], tabs[0]);
  const sessions = await machine.must('jindou-shell', '-e', 'connections');
  assert.ok(sessions.includes(machine.address.replace(/\d+$/, '1')), sessions);
});

test('the manager API and the signer are not published', async () => {
  await site.checkScript();
  await site.checkClosedPaths(await machine.must('cat', '/var/lib/jindou/manager.token'));
  await site.checkRedirectToTls();
});

test('moderators get the console, and only a listed back end gets the manager API', async () => {
  const [moderators, manager] = steps('Publish more');
  const token = await machine.must('cat', '/var/lib/jindou/manager.token');
  const becomes = (status) => machine.until(async () => await site.managerStatus(token) === status, `${status}`);
  await editOptions('Publish more');
  await machine.shell(moderators, manager);
  await becomes(403);
  assert.equal((await site.request('GET', '/console/')).status, 200);
  await machine.shell(manager.replace('203.0.113.7', machine.address.replace(/\d+$/, '0/24')));
  await becomes(200);
  assert.equal(await site.managerStatus(), 401);
});

test('only nginx listens for other machines', async () => {
  const table = await machine.must('cat', '/proc/net/tcp', '/proc/net/tcp6');
  assert.deepEqual(publicPortsIn(table), new Set([80, 443]));
});

test('certbot can renew the certificate', async () => {
  assert.equal((await fetch(`http://${host}/.well-known/acme-challenge/test`)).status, 200);
});

test('after the loss of the machine, an empty one shows the photo', async (t) => {
  // `make backup-test` uses a bucket. Here, the off-site copy is a folder that outlasts the machine.
  const offSite = (heading, language) => blocksOf('backup-and-restore', heading, language)
    .map((x) => x.replace('https://s3.example.org', '/mnt'));
  const [makeKey, restart] = offSite('Off-site backups');
  await machine.shell(makeKey, 'cp /etc/jindou/backup.key .; install -d -o jindou /mnt/chat-backups');
  await machine.edit('/etc/jindou/node.conf', (x) => withOptions(x, offSite('Off-site backups', 'ini')[0]));
  await machine.shell(restart);
  await machine.until(async () =>
    (await machine.must('cat', '/var/log/jindou-node.log')).includes('[offsite-ready]'), 'the first upload');

  await machine.remove();
  machine = await Machine.start('test-machine');
  await machine.shell(...offSite('Restore on an empty machine'));
  await startNginx();
  tokens = await machine.signTokens();
  await site.showsOldAndNewPhotos(t, tokens, photos);
});

test('nginx streams a file of the largest size to the node', () =>
  site.checkLargeUpload(tokens[0], () => uploadHasBegun(machine)));

test('the service moves below a path', async (t) => {
  await editOptions('Serve below a path');
  await editNginx(siteFile, 'Serve below a path');
  await machine.shell(...steps('Serve below a path'));
  site = new Site(`https://${host}/chat`, site.ca);
  await machine.until(async () => (await site.request('GET', `${site.origin}/demo/`)).status === 404, 'the reload');
  const [, bob] = await site.openTabs(t, await loginLinks());
  await site.showsPhoto(bob, photos[0], 0);
});

test('no log of nginx has the query of a file, not even after a failure', async () => {
  await machine.shell('systemctl stop jindou-node');
  assert.equal((await site.request('GET', '/files/a/b/c?x=hidden')).status, 502);
  await fetch(`http://${host}/files/a/b/c?x=hidden`, { redirect: 'manual' });
  const logs = await machine.until(async () => {
    const text = await machine.shell('cat /var/log/nginx/*.log');
    return text.includes('/files/a/b/c 502') && text.includes('/files/a/b/c 308') && text;
  }, 'the log lines');
  assert.doesNotMatch(logs, /\/files\/\S*\?/);
});
