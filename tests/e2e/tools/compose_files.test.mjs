// Checks the compose files without containers. `make production-test` runs them.
import assert from 'node:assert/strict';
import { readFileSync, readdirSync } from 'node:fs';
import { test } from 'node:test';

import { CORE_SCHEMA, load, mergeTag } from 'js-yaml';

const configs = new URL('../../../configs/', import.meta.url);
const read = (path) => readFileSync(new URL(path, configs), 'utf8');
const schema = CORE_SCHEMA.withTags(mergeTag);
const servicesOf = (path) => load(read(path).replace(/!(override|reset)\b/g, ''), { schema }).services;

test('every service of every compose file rotates its log', () => {
  const files = readdirSync(configs, { recursive: true }).filter((x) => /\/compose[^/]*\.yaml$/.test(x));
  assert.ok(files.length >= 4);
  for (const file of files) {
    for (const [name, service] of Object.entries(servicesOf(file))) {
      const { driver, options } = service.logging ?? {};
      assert.ok(driver === 'json-file' && options['max-size'] && options['max-file'], `${file}: ${name}`);
    }
  }
});

test('a variable of the set-up takes its value from .env, or the guide says that it is fixed', () => {
  const fixed = Object.entries(servicesOf('deploy/compose.yaml').jindou.environment)
    .filter(([name, value]) => !value.startsWith(`\${${name}`)).map(([name]) => name);
  assert.deepEqual(fixed, /\) hard-codes (.*?)so `\.env`/s.exec(read('../docs/operate/docker.md'))[1].match(/JINDOU_\w+/g));
});
