// @ts-check
// Generates the console's texts and the manual's tables of causes from messages/basics/causes.def.
//
//   node scripts/docs/cause-texts.mjs           writes the two files
//   node scripts/docs/cause-texts.mjs --check   fails if one of them is out of date
//
// The script reads only sources, so it needs no build.
import { readFileSync, writeFileSync } from 'node:fs';
import { runInNewContext } from 'node:vm';

/**
 * @typedef {object} Cause a row of causes.def. Each text is in English and in Chinese.
 * @property {string} name
 * @property {string} heading
 * @property {boolean} inTable
 * @property {string[]} title
 * @property {string[]} advice
 * @property {string[]} why can be empty
 */

const source = 'messages/basics/causes.def';
const manualPath = 'docs/operate/support.md';

/** @param {string} path relative to the root of the repository */
const fileOf = (path) => new URL(`../../${path}`, import.meta.url);

/** @param {string} path */
const read = (path) => readFileSync(fileOf(path), 'utf8');

/** Runs causes.def as JavaScript, with a function for each of its macros. */
function readRows() {
  /** @type {Cause[]} */
  const rows = [];
  let place = { heading: '', inTable: true };
  const code = read(source).replace(/"\n\s*"/g, '').replace(/^JINDOU_RULE\(\w+,/gm, 'JINDOU_CAUSE(');
  runInNewContext(code, {
    in_table: true,
    only_named: false,
    /** @type {(heading: string, inTable: boolean) => void} */
    JINDOU_CAUSES(heading, inTable) {
      if (!read(manualPath).includes(`\n### ${heading}\n`)) throw new Error(`${manualPath} lacks "${heading}"`);
      place = { heading, inTable };
    },
    /** @type {(name: string, ...texts: string[]) => void} */
    JINDOU_CAUSE(name, ...texts) {
      if (![4, 6].includes(texts.length)) throw new Error(`${name} needs each text in both languages`);
      if (rows.some((x) => x.name === name)) throw new Error(`${name} has two rows`);
      rows.push({ name, ...place, title: texts.slice(0, 2), advice: texts.slice(2, 4), why: texts.slice(4) });
    },
  });
  return rows;
}

/** @param {string} markdown */
const plain = (markdown) => markdown.replaceAll('`', '').replace(/\[(.*?)\]\(.*?\)/g, '$1');

/** @type {(rows: Cause[], valueOf: (x: Cause) => unknown) => string} */
const members = (rows, valueOf) => rows.map((x) => `  ${x.name}: ${JSON.stringify(valueOf(x))},\n`).join('');

/** @param {Cause[]} all */
const consoleTexts = (all) => `// Generated from ${source} by "make docs".
import type { Phrase } from './phrase';

export const causes: Record<string, [name: Phrase, advice: Phrase]> = {
${members(all, (x) => [x.title, x.advice.map(plain)])}};

/** What the command \`why\` says about a rejected message. */
export const rejections: Record<string, Phrase> = {
${members(all.filter((x) => x.why.length > 0), (x) => x.why)}};
`;

/** Returns the table of a section, and the list of its other causes. @param {Cause[]} rows */
function tableAndList(rows) {
  const table = rows.filter((x) => x.inTable).map((x) => `| ${x.title[0]} | \`${x.name}\` | ${x.advice[0]} |\n`);
  const others = rows.filter((x) => !x.inTable).map((x) => `\`${x.name}\` (${x.title[0]})`);
  return table.join('') + (others.length > 0 ? `\nOther causes: ${others.join(', ')}.\n` : '');
}

/** @param {Cause[]} all */
const manualPage = (all) => read(manualPath).replace(/(?<=\n## Causes\n)[^]*/, (causes) => causes.replace(
  /^(### (.*)\n[^]*?\|---\|\n)(?:\|.*\n)*(?:\nOther causes: .*\n)?/gm,
  (_, top, heading) => top + tableAndList(all.filter((x) => x.heading === heading))));

const rows = readRows();
const files = { 'apps/console/src/text/causes.ts': consoleTexts(rows), [manualPath]: manualPage(rows) };
for (const [path, text] of Object.entries(files)) {
  if (process.argv[2] !== '--check') {
    writeFileSync(fileOf(path), text);
  } else if (text !== read(path)) {
    console.error(`${path} is out of date. Run "make docs" to generate it.`);
    process.exitCode = 1;
  }
}
