// Follows docs/operate/production.md under a real systemd, with Debian's service of Caddy. Each test
// continues with the state of the one before.
import assert from 'node:assert/strict';
import { appendFileSync, cpSync, readFileSync, writeFileSync } from 'node:fs';
import { after, test } from 'node:test';

import { blocksOf, host, linksIn, tokenOf, withCaddyLine } from '../production/guide.mjs';
import { Site } from '../production/site.mjs';
import { Machine, until } from '../year/machine.mjs';
import { archiveName, blockOf } from './manual.mjs';

const machine = new Machine(process.env.ROOT);
machine.folder = '/srv';
cpSync(process.env.ARCHIVE, `${machine.root}/srv/${archiveName}`);
cpSync(new URL('../production/tools/certbot', import.meta.url), `${machine.root}/usr/sbin/certbot`);
appendFileSync(`${machine.root}/etc/hosts`, `127.0.0.1 localhost ${host}\n`);
await machine.boot([]);
after(() => machine.halt());

const ca = '/var/lib/caddy/.local/share/caddy/pki/authorities/local/root.crt';
const run = (lines) => machine.run(`export CURL_CA_BUNDLE=${ca}\n${lines}`);
const steps = (heading, language) => blocksOf('production', heading, language);
const read = (path) => readFileSync(machine.root + path, 'utf8').trim();
const logIn = async () => site.call(tokenOf(linksIn(await run('jindou-shell -e "login-link alice"'))[0]), '/file/limits', {});

function editCaddyfile(line) {
  const path = `${machine.root}/etc/caddy/Caddyfile`;
  writeFileSync(path, withCaddyLine(readFileSync(path, 'utf8'), line));
}

/** Gives both files the lines that a section shows. */
function editFiles(heading) {
  editCaddyfile(steps(heading, 'caddyfile')[0]);
  machine.configure(steps(heading, 'ini')[0]);
}

let site;
let trialToken;

test('the three lines work after the installation of Caddy', async () => {
  // The script has downloaded the packages.
  await run(steps('Prepare the server')[0].replace('apt-get update', 'true'));
  const [threeLines, printLinks] = steps('Go live');
  const [unpack, node, caddy] = threeLines.split('\n');
  // Two transient units are the two terminals.
  await run(`${unpack}; systemd-run --same-dir -u first ./${node}; systemd-run -E HOME=/root -u second ${caddy}`);
  await until('the page', () => machine.run(`curl -fsS https://${host}/demo/`));
  trialToken = tokenOf(linksIn(await run(printLinks))[0]);
  await run('systemctl kill -s INT first second; while systemctl -q is-active first second; do sleep 0.1; done');
});

test('the service keeps the data of those lines, and has its own folder for backups', async () => {
  const [move, copy, start] = steps('Keep it running');
  for (const block of [move, blockOf('get-started/installation', 'systemd-sysusers /opt'), copy])
    await run(block);
  editFiles('Keep it running');
  await run(start);
  site = new Site(`https://${host}`, read(ca));
  await site.call(trialToken, '/file/limits', {});
  await until('a backup', () => run('ls /var/backups/jindou/node-1-*Z/backup.txt'));
  await site.checkClosedPaths(read('/var/lib/jindou/manager.token'));
  await site.checkRedirectToTls();
});

test('the service comes back after a reboot', async () => {
  await machine.halt();
  await machine.boot([]);
  await until('the login', logIn);
});

test('a back end on another machine and moderators get in', async () => {
  const [[admit], [reload]] = ['caddyfile', 'sh'].map((x) => steps('A back end on another machine', x));
  const token = read('/var/lib/jindou/manager.token');
  editCaddyfile(admit);
  await run(reload);
  assert.equal(await site.managerStatus(token), 404);
  editCaddyfile(admit.replace('203.0.113.7', '203.0.113.7 127.0.0.0/8'));
  await run(reload);
  assert.deepEqual([await site.managerStatus(token), await site.managerStatus()], [200, 401]);

  editFiles('Let moderators in');
  const secret = (await run(steps('Let moderators in')[0])).trim();
  await until('the console', async () => (await site.request('POST', '/console/api/session',
    { headers: { 'content-type': 'application/json' }, body: JSON.stringify({ secret }) })).status === 200);
});

test('the node serves port 443 itself, and takes a renewed certificate', async () => {
  const [certify, start] = blocksOf('nginx', 'Go live without a proxy');
  const [options] = blocksOf('nginx', 'Go live without a proxy', 'ini');
  const renew = async () => {
    await run(certify.replace(/^apt-get .*/m, ''));
    site = new Site(`https://${host}`, read(`/etc/letsencrypt/live/${host}/fullchain.pem`));
  };
  await run('systemctl stop caddy; cp /opt/jindou/etc/node.conf /etc/jindou');
  await renew();
  appendFileSync(`${machine.root}/etc/jindou/node.conf`, options);
  await run(start);
  await logIn();
  await renew();
  await until('the new certificate', logIn);
});
