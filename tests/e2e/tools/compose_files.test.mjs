// Checks the compose files and the start script of the earlier set-ups without containers.
// `make production-test` runs them.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';

import yaml from 'js-yaml';

import { binFolder } from '../support/node_process.mjs';

const configs = new URL('../../../configs/', import.meta.url);
const read = (path) => readFileSync(new URL(path, configs), 'utf8');
const servicesOf = (path) => yaml.safeLoad(read(path).replace(/!(override|reset)\b/g, '')).services;
const base = servicesOf('production/compose.base.yaml');

/** Runs start-node.sh with its paths in a temporary folder. It checks the options and starts no node. */
function start(t, env) {
  const folder = mkdtempSync(join(tmpdir(), 'jindou-compose-'));
  t.after(() => rmSync(folder, { recursive: true }));
  const moved = (text) => text.replace(/\/(etc|var\/lib)\/jindou|\/tmp(?=\/)/g, folder);
  mkdirSync(join(folder, 'local'));
  writeFileSync(join(folder, 'node.conf'), moved(read('production/node.conf')));
  const script = moved(read('production/start-node.sh')).replace(/^exec jindou-node$/m, '$& --dump-config');
  return spawnSync('sh', ['-c', script], { encoding: 'utf8', env: { PATH: `${binFolder}:${process.env.PATH}`,
    CHAT_HOST: '', JINDOU_CONFIG_FILE: join(folder, 'written.conf'), ...env } });
}

test('every service of every compose file rotates its log', () => {
  const files = readdirSync(configs, { recursive: true }).filter((x) => /\/compose[^/]*\.yaml$/.test(x));
  assert.ok(files.length >= 6);
  for (const file of files) {
    for (const [name, service] of Object.entries(servicesOf(file))) {
      const { driver, options } = service.logging ?? base[name]?.logging ?? {};
      assert.ok(driver === 'json-file' && options['max-size'] && options['max-file'], `${file}: ${name}`);
    }
  }
});

test('a variable that wins over .env has its value from there, or is reported', () => {
  const { IGNORED_VARIABLES: reported, ...environment } = base.jindou.environment;
  for (const [name, value] of Object.entries(environment))
    assert.ok(value.startsWith(`\${${name}:-`) || reported.includes(`\${${name}:+${name}}`), name);
  for (const file of ['compose.yaml', 'compose.disk.yaml']) {
    const { environment: more, env_file: files } = servicesOf(`production/${file}`).jindou;
    assert.deepEqual([more, files.at(-1).path], [undefined, '.env'], file);
  }
});

test('the start warns of each variable that has no effect', (t) => {
  const ignored = (env) => start(t, env).stderr.match(/\w+(?= has no effect)/g);
  const address = { IGNORED_VARIABLES: ' ', JINDOU_CONSOLE_MODERATOR_ADDR: '0.0.0.0:6000' };
  assert.equal(ignored(address), null);
  assert.equal(ignored({ MODERATOR_CONSOLE: 'on' }), null);
  assert.deepEqual(ignored({ ...address, MODERATOR_CONSOLE: 'on', IGNORED_VARIABLES: 'JINDOU_CONFIG_FILE ' }),
    ['JINDOU_CONFIG_FILE', 'JINDOU_CONSOLE_MODERATOR_ADDR']);
});

test('the manager API is published only with a list of addresses and with its token', (t) => {
  const from = { MANAGER_API_FROM: '203.0.113.7 2001:db8::/64' };
  const open = { JINDOU_HTTP_MANAGER_TOKEN_ON: 'off' };
  for (const env of [from, open])
    assert.equal(start(t, env).status, 0);
  for (const [env, cause] of [[{ ...from, ...open }, /manager-token-on must be true/],
    ...['on', 'private_ranges', 'app.example.com', '203.0.113.7,203.0.113.8']
      .map((x) => [{ MANAGER_API_FROM: x }, /must be IP addresses/])]) {
    const { status, stderr } = start(t, env);
    assert.equal(status, 78);
    assert.match(stderr, cause);
  }
});

test('the service with a built image differs only in its build', () => {
  const { build, pull_policy: policy, ...rest } = base.jindou;
  assert.deepEqual([build.target, policy, rest], ['jindou', 'never', base['jindou-built']]);
});

test('a variable of the new set-up takes its value from .env, or the guide says that it is fixed', () => {
  const fixed = Object.entries(servicesOf('deploy/compose.yaml').jindou.environment)
    .filter(([name, value]) => !value.startsWith(`\${${name}`)).map(([name]) => name);
  assert.deepEqual(fixed, /\) hard-codes (.*?)so `\.env`/s.exec(read('../docs/operate/docker.md'))[1].match(/JINDOU_\w+/g));
});
