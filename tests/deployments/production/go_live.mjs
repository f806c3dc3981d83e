// Goes live with the archive as a user without root: with the three lines of the README, behind the
// archive's nginx file below a path, and with the node's own TLS. scripts/checks/proxy-test.sh runs it.
import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { after, test } from 'node:test';

import { eventually } from '../../e2e/support/eventually.mjs';
import { archiveName } from '../archive/manual.mjs';
import { clone } from '../images/compose_project.mjs';
import { folder } from '../images/container.mjs';
import { configureNginx } from '../proxies/site.mjs';
import { blocksOf, host, linksIn, tokenOf, tokensFor, withNginxLine } from './guide.mjs';
import { Site } from './site.mjs';

const [threeLines, printLinks] = blocksOf('production', 'Go live');
const [unpack, startNode, startCaddy] = threeLines.split('\n');
const [startWithCopy, restore, rehearse] = blocksOf('backup-and-restore', 'Without the package')
  .map((x) => x.trim().split('\n'));
const ca = '.local/share/caddy/pki/authorities/local/root.crt';
const nobody = 65534;

chmodSync(folder, 0o755);
after(() => rmSync(folder, { recursive: true }));

/** An empty folder with the archive, which is also the home of the user. */
class Server {
  home = mkdtempSync(join(folder, 'server-'));
  options = { cwd: this.home, env: { PATH: process.env.PATH, HOME: this.home }, encoding: 'utf8' };

  constructor() {
    execFileSync('cp', [process.env.ARCHIVE, this.path(archiveName)]);
    execFileSync('chown', ['-R', `${nobody}`, this.home]);
    this.run(unpack);
  }

  path(name) {
    return join(this.home, name);
  }

  read(name) {
    return readFileSync(this.path(name), 'utf8');
  }

  /** Without further privileges, Caddy cannot add its authority to those of this system. */
  static asUser(lines, lowPorts) {
    return [`--reuid=${nobody}`, `--regid=${nobody}`, '--clear-groups', '--no-new-privs',
      ...lowPorts ? ['inh', 'ambient'].map((x) => `--${x}-caps=+net_bind_service`) : [], 'bash', '-ec', lines];
  }

  run(lines) {
    return execFileSync('setpriv', Server.asUser(lines), { ...this.options, stdio: 'pipe' });
  }

  /** Starts a program that runs until `stop`, or until the end of the test. */
  start(t, line, lowPorts) {
    const child = spawn('setpriv', Server.asUser(`exec ${line}`, lowPorts), this.options);
    const ended = once(child, 'close');
    const job = { output: '', stop: () => Promise.all([child.kill(), ended]) };
    job.says = (text) => eventually(() => {
      assert.equal(child.exitCode, null, job.output);
      return job.output.includes(text);
    }, text);
    for (const stream of [child.stdout, child.stderr])
      stream.on('data', (text) => { job.output += text; });
    t.after(job.stop);
    return job;
  }

  makeCertificate() {
    this.run(`openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=${host} \\
      -addext subjectAltName=DNS:${host} -keyout privkey.pem -out fullchain.pem`);
    return this.read('fullchain.pem');
  }
}

/** Chats, loses the server, and chats again on an empty one. `flags` follow those of the manual. */
async function chatAndRestore(t, site, { flags = '', lowPorts = false } = {}) {
  const start = async (server) => {
    const node = server.start(t, `${startNode} ${flags}`, lowPorts);
    await node.says('is ready');
    await eventually(async () => (await site.request('GET', '/demo/').catch(() => ({}))).status === 200, 'the page');
    return node;
  };
  const secretsOf = (server) => ['jwt.secret', 'manager.token', 'web-push.key'].map((x) => server.read(`data/${x}`));
  const first = new Server();
  let node = await start(first);
  const links = linksIn(first.run(printLinks));
  const tabs = await site.openTabs(t, links);
  const photos = [await site.sendPhoto(tabs)];
  const secrets = secretsOf(first);
  await site.checkFiles(tokenOf(links[0]), tabs[0]);
  await site.checkScript();
  await site.checkClosedPaths(secrets[1].trim());
  assert.doesNotMatch(node.output, /eyJ|\[proxy-/);
  await Promise.all(tabs.map((x) => x.page.close()));

  // `make backup-test` uses a bucket. Here, the off-site copy is a folder that outlasts the server.
  await node.stop();
  const offSite = mkdtempSync(join(folder, 'off-site-'));
  execFileSync('chown', [`${nobody}`, offSite]);
  const [makeKey, , setOptions, startAgain] = startWithCopy;
  const ownLine = (line) => line.replace('https://s3.example.org/chat-backups', offSite)
    .replace('$options', /"(.*)"/.exec(setOptions)[1]).concat(` ${flags}`);
  first.run(makeKey);
  node = first.start(t, ownLine(startAgain), lowPorts);
  await node.says('[offsite-ready]');
  assert.match(first.run(ownLine(rehearse[0])), new RegExp(`^checking ${offSite}\n[^]*the backup is good`));
  await node.stop();
  const second = new Server();
  second.run(`cp '${first.home}/backup.key' .`);
  rmSync(first.home, { recursive: true });

  second.run(ownLine(restore[0]));
  await start(second);
  assert.deepEqual(secretsOf(second), secrets);
  await site.showsOldAndNewPhotos(t, [linksIn(second.run(printLinks))[0], tokensFor(secrets[0])[1]], photos);
}

test('the archive has the files for both proxies', () => {
  const server = new Server();
  for (const name of ['deploy/Caddyfile', 'deploy/nginx.conf'])
    assert.ok(existsSync(server.path(`jindou/share/doc/jindou/configs/${name}`)), name);
});

test('with the three lines of the README', async (t) => {
  assert.ok(readFileSync(join(clone, 'README.md'), 'utf8').replaceAll('chat.example.com', host).includes(threeLines));
  const proxy = new Server();
  proxy.start(t, startCaddy, true);
  await eventually(() => existsSync(proxy.path(ca)) && proxy.read(ca), 'the certificate authority');
  await chatAndRestore(t, new Site(`https://${host}`, proxy.read(ca)));
});

test('in a rehearsal, Caddy needs no low port, and does not try to change the trust store', async (t) => {
  const server = new Server();
  await server.start(t, startNode.replace(host, 'localhost:8443')).says('is ready');
  const caddy = server.start(t, `env ${blocksOf('production', 'Rehearse without a public name')[0]}`);
  await caddy.says('certificate obtained successfully');
  await caddy.says('trust store installation disabled');
  const site = new Site('https://localhost:8443', server.read(ca));
  const token = tokenOf(linksIn(server.run(printLinks))[0]);
  await eventually(() => site.call(token, '/file/limits', {}).catch(() => false), 'the login');
});

test('behind nginx below a path', async (t) => {
  const proxy = new Server();
  const site = new Site(`https://${host}/chat`, proxy.makeCertificate());
  const [belowPath] = blocksOf('nginx', 'Serve below a path', 'nginx');
  const file = withNginxLine(proxy.read('jindou/share/doc/jindou/configs/deploy/nginx.conf'), belowPath)
    .replaceAll('/etc/letsencrypt/live/chat.example.com', proxy.home).replaceAll('chat.example.com', host);
  proxy.start(t, `nginx ${configureNginx(proxy.home, file).join(' ')}`, true);
  await chatAndRestore(t, site, { flags: `--node.public-url=${site.url}` });
  assert.equal((await site.request('GET', `${site.origin}/demo/`)).status, 404);
});

test("with the node's own TLS", async (t) => {
  const keys = new Server();
  await chatAndRestore(t, new Site(`https://${host}`, keys.makeCertificate()), { lowPorts: true,
    flags: `--client-api.tls-on --gateway.tls-cert-file=${keys.path('fullchain.pem')} `
      + `--gateway.tls-key-file=${keys.path('privkey.pem')}` });
});
