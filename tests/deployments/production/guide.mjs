// Reads the commands of a guide, and prepares the namespaces of the test as the user's computer.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { createHmac } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { clone } from '../images/compose_project.mjs';
import { folder } from '../images/container.mjs';

/** For a name that ends in .local, Caddy asks no public certificate authority. */
export const host = 'chat.example.local';

assert.equal(process.ppid, 1, 'run this file with its script, which gives it its own namespaces');
writeFileSync(join(folder, 'hosts'), `127.0.0.1 localhost ${host}\n`);
execFileSync('mount', ['--bind', join(folder, 'hosts'), '/etc/hosts']);

/** Returns the text below a heading of a page in docs/operate, up to the next heading. */
function sectionOf(page, heading) {
  const text = readFileSync(join(clone, 'docs/operate', `${page}.md`), 'utf8');
  const section = text.split(/^##+ /m).find((x) => x.startsWith(`${heading}\n`));
  assert.ok(section, `${page}.md has no section "${heading}"`);
  // A script that replaces the name keeps its pattern.
  return section.replace(/(?<!s\/)chat\.example\.com/g, host);
}

/** Returns the code blocks of a section. */
export const blocksOf = (page, heading, language = 'sh') =>
  [...sectionOf(page, heading).matchAll(/^( *)```(\w+)\n(.*?)^ *```/gms)]
    .filter((x) => x[2] === language).map(([, indent, , lines]) => lines.replace(new RegExp(`^${indent}`, 'gm'), ''));

/** Returns the code spans in the first line of a section that has the text `mark`. */
export const spansOf = (page, heading, mark) =>
  [...sectionOf(page, heading).split('\n').find((x) => x.includes(mark))
    .matchAll(/`(.+?)`/g)].map((x) => x[1]);

/** Returns a file with a line of the manual. The file must have that line, apart from its `value`. */
function withLine(file, line, value) {
  const shapeOf = (text) => text.trim().replace(value, '');
  const found = file.split('\n').filter((x) => shapeOf(x) === shapeOf(line));
  assert.equal(found.length, 1, `lines of the file like ${line}`);
  return file.split('\n').map((x) => (x === found[0] ? line.trim() : x)).join('\n');
}

export const withCaddyLine = (file, line) => withLine(file, line, /:[^}]*/);
export const withNginxLine = (file, line) => withLine(file, line, / \S+(?=;$| \{$)/);

/** Returns the login links in the output of the shell. */
export const linksIn = (output) => output.match(/http\S+#\S+/g);
export const tokenOf = (link) => new URLSearchParams(new URL(link).hash.slice(1)).get('token');

/** Returns tokens for alice and bob, as a back end with this secret signs them. */
export function tokensFor(secret) {
  const part = (x) => Buffer.from(JSON.stringify(x)).toString('base64url');
  const iat = Math.floor(Date.now() / 1000);
  return ['alice', 'bob'].map((sub) => `${part({ alg: 'HS256' })}.${part({ sub, iat, exp: iat + 3600 })}`)
    .map((text) => `${text}.${createHmac('sha256', secret.trim()).update(text).digest('base64url')}`);
}
