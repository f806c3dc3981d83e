// @ts-check
// Generates llms.txt, the index of the manual for coding assistants, in the format of llmstxt.org.
// Its summary is the first paragraph of README.md, and its sections are those of docs/README.md.
//
//   node scripts/docs/llms-index.mjs           writes the file
//   node scripts/docs/llms-index.mjs --check   fails if the file is out of date
//
// The script reads only sources, so it needs no build.
import { readFileSync, writeFileSync } from 'node:fs';
import { posix } from 'node:path';

const indexPath = 'llms.txt';

/** @param {string} path relative to the root of the repository */
const fileOf = (path) => new URL(`../../${path}`, import.meta.url);

/** @param {string} path */
const read = (path) => readFileSync(fileOf(path), 'utf8');

/**
 * Returns a line for each page that an item of docs/README.md links to. The text after the links becomes
 * the note of each line, because the format allows only one link in a line.
 * @param {string} item
 */
function linesOf(item) {
  const note = item.slice(item.search(/\)[^\]]*$/) + 1).replace(/^\)?:?\s*/, '');
  return [...item.matchAll(/\[([^\]]+)\]\(([^)]+)\)/g)]
    .filter(([, , path]) => !path.endsWith('.zh.md'))
    .map(([, name, path]) => `- [${name}](${posix.join('docs', path)})${note && `: ${note}`}`);
}

/** @param {string} section a section of docs/README.md, from the text of its heading */
function sectionOf(section) {
  const [heading] = section.split('\n');
  const items = section.match(/^(?:-|\d+\.) .*(?:\n +\S.*)*/gm) ?? [];
  return `## ${heading}\n\n${items.flatMap((x) => linesOf(x.replace(/\n +/g, ' '))).join('\n')}`;
}

const [title, ...paragraphs] = read('README.md').split('\n\n');
const summary = paragraphs.find((x) => /^\w/.test(x));
if (!summary) throw new Error('README.md has no paragraph');
const sections = read('docs/README.md').split('\n## ').slice(1).map(sectionOf);
const text = `${[title, `> ${summary.replaceAll('\n', ' ')}`, ...sections].join('\n\n')}\n`;

if (process.argv[2] !== '--check') {
  writeFileSync(fileOf(indexPath), text);
} else if (text !== read(indexPath)) {
  console.error(`${indexPath} is out of date. Run "make docs" to generate it.`);
  process.exitCode = 1;
}
