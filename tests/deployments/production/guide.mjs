// Reads the commands of a guide, and prepares the namespaces of the test as the user's computer.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { clone } from '../images/compose_project.mjs';
import { folder } from '../images/container.mjs';

/** For a name that ends in .local, Caddy asks no public certificate authority. */
export const host = 'chat.example.local';

assert.equal(process.ppid, 1, 'run this file with scripts/production-test.sh');
writeFileSync(join(folder, 'hosts'), `127.0.0.1 localhost ${host}\n`);
execFileSync('mount', ['--bind', join(folder, 'hosts'), '/etc/hosts']);

/** The sources of this clone, and of release 0.5.0. */
export const [current, released] = [clone, process.env.RELEASE];

/** Returns the text below a heading of a page in docs/operate, up to the next heading. */
function sectionOf(page, heading, sources) {
  const text = readFileSync(join(sources, `docs/operate/${page}.md`), 'utf8');
  const section = text.split(/^##+ /m).find((x) => x.startsWith(`${heading}\n`));
  assert.ok(section, `${page}.md has no section "${heading}"`);
  // A script that replaces the name keeps its pattern.
  return section.replace(/(?<!s\/)chat\.example\.com/g, host);
}

/** Returns the shell blocks of a section. */
export const blocksOf = (page, heading, sources = current) =>
  [...sectionOf(page, heading, sources).matchAll(/^( *)```sh\n(.*?)^ *```/gms)]
    .map(([, indent, lines]) => lines.replace(new RegExp(`^${indent}`, 'gm'), ''));

/** Returns the code spans in the first line of a section that has the text `mark`. */
export const spansOf = (page, heading, mark, sources = current) =>
  [...sectionOf(page, heading, sources).split('\n').find((x) => x.includes(mark))
    .matchAll(/`(.+?)`/g)].map((x) => x[1]);

/** Returns step 1 of the move for the shipped bucket. `row` begins its line in the table. */
export function fromShippedBucket(row) {
  const [endpoint, command] = spansOf('upgrading', 'Move the files', row);
  return blocksOf('upgrading', 'Move the files')[0].replace('https://s3.example.com', endpoint)
    .replace('your-key-id', 'jindou').replace('your-secret-key', `$(${command})`)
    .replace(':s3:chat', ':s3:files');
}

export const tokensIn = (output) => output.match(/^eyJ\S+/gm);
