// Follows docs/operate/docker.md. Each test continues with the state of the one before.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';

import { engine, loginLinks, newMachine, pathOf, publicSite, readProject, service, shell,
  signTokens } from './docker.mjs';
import { blocksOf, host, linksIn, spansOf, tokenOf, tokensFor } from './guide.mjs';
import { providerOptions, providerUrl, startProvider } from './provider.mjs';
import { Site, uploadHasBegun } from './site.mjs';

const steps = (heading) => blocksOf('docker', heading);
const secret = (name) => service('jindou').must('cat', `/var/lib/jindou/${name}`);
const portsOf = ({ services }) => Object.values(services).filter((x) => x.deploy?.replicas !== 0)
  .flatMap((x) => x.ports ?? []).map((x) => `${x.host_ip ?? '*'}:${x.published}`).sort();
const setVariable = (line) => shell(`echo '${line}' >>.env; docker compose up -d --wait`);

let site;
const photos = [];
let provider;

before(() => newMachine('deploy'));

after(() => Promise.all([engine.project?.down(), provider?.stop('SIGKILL')]));

test('only a host name makes ports public, and then only 80 and 443', () => {
  const local = ['127.0.0.1:5001', '127.0.0.1:5002', '127.0.0.1:5300'];
  assert.deepEqual(portsOf(readProject()), local);
  assert.deepEqual(portsOf(readProject({ CHAT_HOST: host })), ['*:443', '*:80', ...local]);
});

test('without any choice, two users exchange a photo at the address of the tutorial', async (t) => {
  const [start, copySecrets] = steps('Try it on your computer');
  const local = new Site('http://127.0.0.1:5002');
  await local.showsOldAndNewPhotos(t, linksIn(await shell(start)), photos);
  assert.deepEqual(Object.keys(engine.project.containers), ['jindou']);
  await shell(copySecrets);
  await local.call(tokensFor(await shell('cat ../../data/jwt.secret'))[0], '/file/limits', {});
});

test('a URL instead of a host name stops the node with an explanation', async () => {
  const project = readProject({ CHAT_HOST: `https://${host}` });
  const node = await project.create('jindou', { ports: [] }).start();
  assert.equal(await node.ended(), 78);
  assert.match(node.output, /node\.public-url/);
});

test('with a host name, they exchange one behind TLS', async (t) => {
  const [start, check] = steps('Go live');
  await shell(start);
  site = await publicSite();
  writeFileSync(pathOf('ca.crt'), site.ca);
  await shell(check, { CURL_CA_BUNDLE: 'ca.crt' });
  assert.match(await shell(`curl -fsS --cacert ca.crt https://${host}/demo/setup`), /"signer_on":false/);
  const links = await loginLinks();
  const tabs = await site.openTabs(t, links);
  await site.showsPhoto(tabs[1], photos[0], 0);
  photos.push(await site.sendPhoto(tabs));
  await site.checkFiles(tokenOf(links[0]), tabs[0]);
  // The address of the test in the network of the proxy's published port.
  const client = service('proxy').address.replace(/\d+$/, '1');
  assert.ok((await service('jindou').must('jindou-shell', '-e', 'connections')).includes(`${client}:`));
});

test('the proxy streams a file of the largest size to the node', async () => {
  const [token] = await signTokens();
  await site.checkLargeUpload(token, () => uploadHasBegun(service('jindou')));
});

test('the manager API and the signer are not published', async () => {
  await site.checkScript();
  await site.checkClosedPaths(await secret('manager.token'));
  await site.checkRedirectToTls();
});

test('a back end on the same host reaches the manager API, but only with its token', async () => {
  await setVariable('JINDOU_HTTP_MANAGER_TOKEN_ON=false');
  const call = async (headers) => (await fetch('http://127.0.0.1:5001/user/token',
    { method: 'POST', headers, body: '{"uid":"eve","token":"t"}' })).status;
  assert.deepEqual([await call({ token: await secret('manager.token') }), await call()], [200, 401]);
});

test('another back end reaches the manager API only from a listed address', async () => {
  const [line] = spansOf('docker', 'Configure and operate it', '| `MANAGER_API_FROM');
  const token = await secret('manager.token');
  await setVariable(line);
  assert.equal(await (await publicSite()).managerStatus(token), 404);
  // Each start makes a new network in 10.0.0.0/16, from which the calls of the test come.
  await setVariable(`${line} 10.0.0.0/16`);
  await publicSite();
  assert.deepEqual([await site.managerStatus(token), await site.managerStatus()], [200, 401]);
  await shell('sed -i /^MANAGER_API_FROM=/d .env');
});

test('moderators get the console', async () => {
  await setVariable(spansOf('docker', 'Configure and operate it', '| `MODERATOR_CONSOLE')[0]);
  await publicSite();
  const { status } = await site.request('POST', '/console/api/session', {
    headers: { 'content-type': 'application/json' }, body: JSON.stringify({ secret: await secret('moderate.secret') }) });
  assert.equal(status, 200);
});

test('moderation is on, with a list of words', async (t) => {
  await shell(steps('Configure and operate it')[0]);
  await publicSite();
  assert.equal((await fetch('http://127.0.0.1:5300/console/')).status, 200);
  const [alice] = await site.openTabs(t, await signTokens());
  await alice.say('a swindle');
  await alice.page.waitForSelector('.mine[data-state=failed]');
  await service('jindou').must('sh', '-c', 'kill -HUP 1');
  await service('jindou').until(() => service('jindou').output.includes('[node-reloaded]'), 'a reload');
});

test('a local backup brings back the photos after the loss of the data', async (t) => {
  await shell(steps('Upgrade')[0]);
  await shell('docker compose down; docker volume rm -f jindou-deploy_data');
  await shell(steps('Restore a local backup')[0]);
  await publicSite();
  await site.showsOldAndNewPhotos(t, await signTokens(), photos);
});

test('a restore undoes the erasure of a user', async (t) => {
  await sleep(1_000); // The moment has whole seconds.
  const moment = new Date().toISOString().slice(0, 19).replace('T', ' ');
  await shell(`curl -fsS http://127.0.0.1:5001/user/erase -d '{"uid":"alice"}' -H 'token: ${await secret('manager.token')}'`);
  const output = await shell(steps('Undo a mistake')[0].replace('2027-03-01 14:02', moment));
  assert.match(output, /erased user alice/);
  site = await publicSite();
  await site.showsOldAndNewPhotos(t, await loginLinks(), photos);
});

test('the node keeps an off-site copy', async () => {
  provider = await startProvider();
  await service('jindou').must('sh', '-c', 'rm -r /var/lib/jindou/replaced.*');
  await provider.must('sh', '-c', 'echo s3.bucket.create -name chat-backups | weed shell -master=127.0.0.1:9333');
  const [configure, show] = steps('Keep an off-site copy');
  await shell(configure.replace('https://s3.example.com', providerUrl));
  await service('jindou').until(() => service('jindou').output.includes('[offsite-ready]'), 'the first upload');
  assert.match(await shell(show), /off-?site/i);
});

test('after the loss of the machine, an empty one with a built image has the photos', async (t) => {
  const secrets = () => Promise.all(['jwt.secret', 'manager.token', 'web-push.key'].map(secret));
  const oldSecrets = await secrets();
  const kept = ['.env', 'backup.key', 'local/words.txt'].map((x) => [x, readFileSync(pathOf(x))]);
  await newMachine('deploy');
  for (const [name, content] of kept)
    writeFileSync(pathOf(name), content);
  for (const block of [steps('Use a built image')[1], ...steps('Restore on a new machine')])
    await shell(block);
  assert.deepEqual(await secrets(), oldSecrets);
  site = await publicSite();
  await site.showsOldAndNewPhotos(t, await loginLinks(), photos);
});

test('the files move to the bucket of a provider', async () => {
  const [token] = await signTokens();
  const key = new URL(await site.upload(token, 'text/plain', 'moved')).pathname.slice('/files/'.length);
  const [names, copy, , start] = blocksOf('moving-files', 'Steps');
  const [remove] = spansOf('moving-files', 'Steps', 'the copy on the disk');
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
