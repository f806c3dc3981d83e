// Checks that the Dockerfile, the compose files and their pages use only variables and flags
// that the programs know. An unknown variable only causes a warning, so a container would
// start without that setting. `make image-test` runs the images themselves.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';

import { binFolder } from '../support/node_process.mjs';

const project = new URL('../../../', import.meta.url);
const files = ['docs/wukongim/moving.md', 'docs/wukongim/differences.md',
  'docs/get-started/installation.md',
  ...['production', 'docker', 'nginx', 'upgrading', 'moving-files'].map((x) => `docs/operate/${x}.md`),
  'configs/deploy/compose.yaml',
  ...readdirSync(new URL('configs/docker', project))
    .filter((x) => !x.startsWith('.')).map((x) => `configs/docker/${x}`)];

const outputOf = (program, flag) =>
  execFileSync(join(binFolder, program), [flag], { encoding: 'utf8' });
const all = (text, pattern) => text.match(pattern) ?? [];
const variables = /\bJINDOU_\w+/g;
const flags = /(?<![\w-])--[a-z][\w-]*(\.[\w-]+)*/g;

/** Returns the variable and the flag of every option, and all names in the help texts. */
function knownNames() {
  const help = outputOf('jindou-node', '--help') + outputOf('jindou-move', '--help');
  // The build scripts read JINDOU_JOBS.
  const names = ['JINDOU_JOBS', ...all(help, variables), ...all(help, flags)];
  let section;
  for (const [, heading, key] of outputOf('jindou-node', '--manual')
    .matchAll(/^(?:\[(.+)\]$|;? ?([a-z][\w-]*) = )/gm)) {
    section = heading ?? section;
    if (key) {
      names.push(`--${section}.${key}`,
        `JINDOU_${section}_${key}`.replace(/[.-]/g, '_').toUpperCase());
    }
  }
  return new Set(names);
}

/** Returns the variables and options of a text, and the flags after a program's name. */
function namesIn(text) {
  const commands = all(text.replaceAll('\\\n', ''), /\bjindou-(node|move)(?![\w-])[^`\n]*/g);
  return [...all(text, variables), ...all(text, flags).filter((x) => x.includes('.')),
    ...commands.flatMap((x) => all(x, flags))];
}

const known = knownNames();
const unknownIn = (text) => [...new Set(namesIn(text))].filter((x) => !known.has(x));

test('the check finds wrong variables and flags, and ignores other programs', () => {
  assert.deepEqual(unknownIn(`ENV JINDOU_HTTP_ADDR=x JINDOU_HTTP_ADRR=x
    RUN apt-get --yes install
    command: [--node.id=1, --node.number=1]
    ENTRYPOINT ["/usr/bin/jindou-node", "--check-config", \\\n "--wukong"]`),
  ['JINDOU_HTTP_ADRR', '--node.number', '--wukong']);
});

test('the container files use only variables and flags that exist', () => {
  for (const file of files)
    assert.deepEqual(unknownIn(readFileSync(new URL(file, project), 'utf8')), [], file);
});

test('a clone with the settings of Git for Windows has a Dockerfile, and no CRLF', (t) => {
  const folder = mkdtempSync(join(tmpdir(), 'jindou-windows-'));
  t.after(() => rmSync(folder, { recursive: true }));
  const names = ['Dockerfile', 'scripts/install.sh', 'configs/debian/postinst'];
  // The sources may be an archive without a repository.
  const git = (...args) => execFileSync('git', ['-c', 'core.autocrlf=true', '-c',
    'core.symlinks=false', ...args], { cwd: folder, stdio: 'pipe', env: { PATH: process.env.PATH } });
  for (const name of ['.gitattributes', ...names])
    cpSync(new URL(name, project), join(folder, name));
  git('init');
  git('add', '.');
  git('checkout-index', '--all', '--prefix=clone/');
  for (const name of names)
    assert.deepEqual(readFileSync(join(folder, 'clone', name)), readFileSync(new URL(name, project)));
});
