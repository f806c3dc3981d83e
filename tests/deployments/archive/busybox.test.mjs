// Uses the archive on a system that has none of its libraries. scripts/checks/archive-test.sh runs this.
import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync, readdirSync, rmSync } from 'node:fs';
import { createServer } from 'node:https';
import { test } from 'node:test';

import { eventually, patienceMs } from '../../e2e/support/eventually.mjs';
import { Dns } from '../helm/dns.mjs';
import { createSystem, enter, environment, root, run, start, startNode, write }
  from './bare_system.mjs';

const folder = '/srv/ann/my programs';
const home = `${folder}/jindou`;
const message = { from_uid: 'ann', channel_id: 'ben', channel_type: 1, payload: 'aGk=' };

createSystem();
await run(`mkdir bin '${folder}'
  tar -xzf /archive.tar.gz -C '${folder}'
  ln -s '${home}'/bin/jindou-* bin/`);

test('each program starts through a link in PATH, a renamed link and a relative path', async () => {
  assert.equal(await run('id -u; ls /'), '1000\narchive.tar.gz\nbin\ndev\netc\nproc\nsrv\n');
  for (const name of ['node', 'shell', 'client', 'move', 'bench']) {
    assert.match(await run(`jindou-${name} --version
      ln -s bin/jindou-${name} renamed-${name}; ./renamed-${name} --version
      cd '${home}/bin'; ./jindou-${name} --version`), /^(.*\d+\.\d+\.\d+.*\n)\1\1$/);
    assert.match(await run(`jindou-${name} --help`), new RegExp(`usage: jindou-${name} `, 'i'));
  }
  // A colon separates the folders of a library path.
  await run(`cp -a '${home}' a:b; a:b/bin/jindou-node --version; rm -r a:b`);
});

test('the archive has the licence and names the source of each library', () => {
  const licences = `${root}${home}/share/licenses`;
  const sources = readFileSync(`${licences}/README`, 'utf8');
  const owners = execFileSync('dpkg-query', ['--search', '*-linux-gnu/lib*.so.*'],
    { encoding: 'utf8' }).split('\n').filter((x) => !x.startsWith('diversion '));
  for (const library of readdirSync(`${root}${home}/lib`).filter((x) => x.includes('.so'))) {
    const [name] = owners.find((x) => x.endsWith(`-linux-gnu/${library}`)).split(':');
    assert.match(readFileSync(`${licences}/${name}/copyright`, 'utf8'), /copyright/i);
    assert.ok(sources.split('\n').some((x) => x.startsWith(`${name} `) && / source \S+=\S/.test(x)));
  }
  for (const name of ['common-licenses/LGPL-2.1', 'common-licenses/LGPL-3', '../doc/jindou/copyright'])
    assert.ok(existsSync(`${licences}/${name}`), name);
});

test('the archive has what a user would otherwise take from a clone', async () => {
  await run(`cd '${home}/share/jindou/libraries'
    ls jindou-server-*.tgz jindou-client-*.tgz jindou-element-*.tgz jindou-adapter-*.tgz *.whl`);
  await run(`cd '${home}/share/doc/jindou'
    ls docs/README.md Dockerfile configs/deploy/local examples/school
    ls configs/helm/jindou/templates`);
  await run(`test -x '${home}/share/doc/jindou/examples/support/start.sh'`);
});

test('the process has its own name', async (t) => {
  const { child: { pid } } = await startNode(t);
  assert.equal(await run('pidof jindou-node'), `${pid}\n`);
  for (const command of ['pidof', 'pgrep -x'])
    assert.equal(execFileSync('sh', ['-c', `${command} jindou-node`]).toString(), `${pid}\n`);
  assert.doesNotMatch(await run(`cat /proc/${pid}/cmdline; readlink /proc/${pid}/exe`), /ld-linux/);
});

test('the node finds its pages and the other programs', async (t) => {
  const node = await startNode(t, '--demo.on');
  for (const [port, page] of [[5001, 'demo'], [5300, 'console']]) {
    await run(`wget -q -O - http://127.0.0.1:${port}/${page}/app.js |
      cmp - '${home}/share/jindou/${page}/app.js'`);
  }
  await eventually(() => node.text.includes('/jindou/bin/jindou-shell'), 'the path of the shell');
});

test('two users chat', async (t) => {
  const node = await startNode(t);
  for (const uid of ['ann', 'ben'])
    await node.call('/user/token', { uid, token: 'secret', device_flag: 0, device_level: 1 });
  const ben = start('exec jindou-client listen --uid ben --token secret --count 1');
  await eventually(async () =>
    (await node.call('/user/onlinestatus', ['ben'])).includes('"online":1'), 'the login');
  await run('jindou-client send --uid ann --token secret --to ben 你好');
  assert.equal(await ben.ended, 0);
  assert.match(ben.text, /ann.*你好/);
});

test('the shell reads Chinese from a terminal, without locales and terminfo', async (t) => {
  const node = await startNode(t);
  await node.call('/message/send', { ...message, from_uid: '小明' });
  const command = `${enter.join(' ')} /bin/sh -c 'cd; exec jindou-shell'`;
  const terminal = spawn('/usr/bin/script', ['-qec', command, '/dev/null'],
    { env: { ...environment, TERM: 'xterm-256color', LANG: 'zh_CN.UTF-8' } });
  t.after(() => terminal.kill());
  let text = '';
  terminal.stdout.setEncoding('utf8').on('data', (x) => { text += x; });
  await eventually(() => text.includes('> '), 'the prompt');
  // The backspace must remove all three bytes of a character.
  terminal.stdin.write('user 小明天\x7f --json\n');
  await eventually(() => /--json\r\n.*> /s.test(text), 'the next prompt');
  assert.match(text, /"小明"/);
});

test('a backup can be restored, and its command inherits no library path', async (t) => {
  const node = await startNode(t, `--backup.dir=/srv/ann/scheduled \\
    --backup.free-bytes-min=0 --backup.command='env >~/next; mv ~/next ~/inherited'`);
  // A scheduled backup that starts later could replace the report of the next one.
  await eventually(() => existsSync(`${root}/srv/ann/inherited`), 'backup.command');
  await node.call('/message/send', message);
  await run('jindou-node --backup-to /srv/ann/monday');
  assert.match(await run(`jindou-node --node.data-dir=restored --restore-from monday \\
      --storage.free-bytes-min=0 --storage.reserve-bytes=0
    jindou-node --export restored`), /"ann"/);
  const inherited = await run('cat inherited');
  assert.match(inherited, /^BACKUP_DIR=/m);
  assert.doesNotMatch(inherited, /^LD_|my programs/m);
});

// -- outgoing TLS connections -------------------------------------------------------------

const host = 'back-end.example.org';
const rhelBundle = '/etc/pki/tls/certs/ca-bundle.crt';

/** Creates a CA in /NAME.pem, and returns a key and a certificate that it signed for `host`. */
function certify(name) {
  const create = 'openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes';
  const pem = execFileSync('sh', ['-ec', `${create} -subj /CN=${name} -keyout ca.key -out ${name}.pem
    ${create} -subj /CN=${host} -addext subjectAltName=DNS:${host} \\
      -CA ${name}.pem -CAkey ca.key -keyout -`], { cwd: root, stdio: 'pipe' });
  return { key: pem, cert: pem };
}

/** The node has two TLS clients, and jindou-move has a third. Each returns how to end it. */
const clients = {
  async webhook(t, url, env, flags = '') {
    const node = await startNode(t, `--webhook.http-addr=${url} ${flags}`, env);
    await node.call('/message/send', message);
    return node.stop;
  },
  bucket: (t, url, env) => command(`jindou-node --check-bucket --files.bucket-url=${url}/chat \\
    --files.access-key-id=id --files.secret-access-key=secret --client-api.addr=127.0.0.1:5002`, env),
  move: (t, url, env) => command(`jindou-move --from ${url} --to ${url} --patience 0`, env),
};

/** Runs a command to its end. It fails in any case, because the server is only a stand-in. */
async function command(line, env) {
  await start(line, env).ended;
  return () => {};
}

/** Returns whether a client sends its request to a server, or rejects the server's CA. */
async function trusts(t, client, identity, env = {}, flags = '') {
  const server = createServer(identity, (_, response) => response.end('{}')).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const signal = AbortSignal.timeout(patienceMs);
  const outcome = Promise.race([once(server, 'request', { signal }).then(() => true),
    once(server, 'tlsClientError', { signal }).then(([e]) => e.code)]);
  try {
    const end = await clients[client](t, `https://${host}:${server.address().port}`, env, flags);
    await outcome;
    await end();
  } finally {
    server.close().closeAllConnections();
  }
  return await outcome === 'ERR_SSL_TLSV1_ALERT_UNKNOWN_CA' ? false : outcome;
}

test('outgoing TLS connections', async (t) => {
  const [system, other] = ['system', 'other'].map(certify);
  const authority = readFileSync(`${root}/system.pem`);
  const dns = new Dns('127.0.0.1', (name) => name === host ? ['127.0.0.1'] : []);
  t.after(() => dns.socket.close());
  write('/etc/resolv.conf', 'nameserver 127.0.0.1\n');
  // The line of Fedora. The archive has only the modules files and dns.
  write('/etc/nsswitch.conf', 'hosts: files myhostname resolve [!UNAVAIL=return] dns\n');
  // The configuration of another OpenSSL. The archive lacks its only provider.
  for (const path of ['/etc/pki/tls/openssl.cnf', '/etc/ssl/openssl.cnf']) {
    write(path, `openssl_conf = init\nconfig_diagnostics = 1\n[init]\nproviders = providers
      [providers]\nfips = fips\n[fips]\nactivate = 1\n`);
  }

  for (const [name, path] of Object.entries({
    'RHEL and Amazon Linux': rhelBundle,
    'Fedora': '/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem',
    'SUSE': '/etc/ssl/ca-bundle.pem',
    'LibreSSL': '/etc/ssl/cert.pem',
    'Debian, Ubuntu, Alpine and Arch': '/etc/ssl/certs/ca-certificates.crt',
  })) {
    await t.test(`trust the CA bundle at the path of ${name}`, async (t) => {
      write(path, authority);
      t.after(() => rmSync(root + path));
      for (const client of Object.keys(clients))
        assert.equal(await trusts(t, client, system), true, client);
    });
  }

  write(rhelBundle, authority);
  await t.test('reject an unknown CA', async (t) => {
    for (const client of Object.keys(clients))
      assert.equal(await trusts(t, client, other), false, client);
  });
  await t.test('use SSL_CERT_FILE instead of the bundle', async (t) => {
    const env = { SSL_CERT_FILE: '/other.pem' };
    for (const client of Object.keys(clients)) {
      assert.equal(await trusts(t, client, other, env), true, client);
      assert.equal(await trusts(t, client, system, env), false, client);
    }
  });
  await t.test('use webhook.ca-file instead of the bundle', async (t) => {
    assert.equal(await trusts(t, 'webhook', other, {}, '--webhook.ca-file=/other.pem'), true);
    assert.equal(await trusts(t, 'webhook', system, {}, '--webhook.ca-file=/other.pem'), false);
  });
  await t.test('find a host in /etc/hosts', async (t) => {
    dns.broken = true;
    write('/etc/hosts', `127.0.0.1 ${host}\n`);
    assert.equal(await trusts(t, 'webhook', system), true);
  });
});
