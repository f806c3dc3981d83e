// Prints a pattern for the private members of classes that a bundler can rename safely: the sources
// have these words only in a private declaration and after `this.`. So no part, no host page and no
// stored value can know them.
import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

/** tests/e2e/support/settle_chats.mjs reads these in a page. */
const readByTests = ['aborts'];

const code = ['../src/', '../../element/src/']
  .map((x) => fileURLToPath(new URL(x, import.meta.url)))
  .flatMap((folder) => readdirSync(folder, { recursive: true }).map((x) => folder + x))
  .filter((x) => /\.tsx?$/.test(x))
  .map((x) => readFileSync(x, 'utf8'))
  .join('\n')
  // Only a comment that begins a line is certain to be one.
  .replace(/^ *(\/\/|\/\*\*|\* ).*/gm, '');

const declaration = /\b(?:private|protected) (?:(?:abstract|override|readonly|async|get|set) )*(\w+)/g;
const others = new Set([...readByTests, ...code.replace(declaration, '').replace(/\bthis\.\w+/g, '').match(/\w+/g)]);
const names = new Set([...code.matchAll(declaration)].map((x) => x[1]).filter((x) => !others.has(x)));
process.stdout.write(`^(${[...names].sort().join('|')})$`);
