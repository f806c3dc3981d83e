// @ts-check
// Generates the tables of rules in docs/wukongim/differences.md from messages/dialects.def.
// The text outside of the two marker lines is written by hand, and stays.
//
//   node scripts/docs/dialects-table.mjs           writes the page
//   node scripts/docs/dialects-table.mjs --check   fails if the page is out of date
//
// The script reads only sources, so it needs no build.
import { readFileSync, writeFileSync } from 'node:fs';
import { runInNewContext } from 'node:vm';

const pagePath = 'docs/wukongim/differences.md';
const begin = '<!-- "make docs" generates these tables from messages/dialects.def. -->';
const end = '<!-- The generated tables end here. -->';
const dialects = ['jindou', 'v2', 'v3'];

/** @param {string} path relative to the root of the repository */
const fileOf = (path) => new URL(`../../${path}`, import.meta.url);

/** @param {string[]} cells */
const rowOf = (cells) => `| ${cells.map((x) => x.replaceAll('|', '\\|')).join(' | ')} |`;

/**
 * Returns a cell for each dialect. A text appears only in the first column that has it.
 * @param {number[]} columns 1 for a dialect with the rule
 * @param {string[]} texts what happens without the rule, and with it
 */
const cellsOf = (columns, texts) => columns.map((x, i) =>
  (columns.indexOf(x) === i ? texts[x] : `*As ${dialects[columns.indexOf(x)]}*`));

/** Runs messages/dialects.def with a function for each of its macros. */
function readTables() {
  /** @type {string[]} */
  const lines = [];
  /** @type {Record<string, (...args: any[]) => void>} */
  const macros = {
    JINDOU_DIALECT_RULES(heading) {
      lines.push('', rowOf([heading, ...dialects]), '|---|---|---|---|');
    },
    JINDOU_DIALECT_RULE(name, ...fields) {
      const columns = fields.slice(0, dialects.length);
      const [subject, withRule, withoutRule] = fields.slice(dialects.length);
      if (new Set(columns).size === 1)
        throw new Error(`The rule ${name} is the same in all dialects.`);
      lines.push(rowOf([subject, ...cellsOf(columns, [withoutRule, withRule])]));
    },
  };
  // C++ joins adjacent string literals.
  runInNewContext(readFileSync(fileOf('messages/dialects.def'), 'utf8').replace(/"\n\s*"/g, '')
    .replace(/^(JINDOU_DIALECT_RULE\()(\w+)/gm, '$1"$2"'), macros);
  return lines.join('\n');
}

/**
 * @param {string[]} args
 * @returns {number} the exit code
 */
function main(args) {
  const check = args.join(' ') === '--check';
  if (args.length > 0 && !check) {
    console.error('usage: node scripts/docs/dialects-table.mjs [--check]');
    return 2;
  }
  const old = readFileSync(fileOf(pagePath), 'utf8');
  const lacking = [begin, end].find((x) => !old.includes(x));
  if (lacking) {
    console.error(`${pagePath} lacks this line: ${lacking}`);
    return 1;
  }
  const text = `${old.slice(0, old.indexOf(begin))}${begin}\n${readTables()}\n\n${old.slice(old.indexOf(end))}`;
  if (!check)
    writeFileSync(fileOf(pagePath), text);
  else if (text !== old)
    console.error(`${pagePath} is out of date. Run "make docs" to generate it.`);
  return check && text !== old ? 1 : 0;
}

process.exitCode = main(process.argv.slice(2));
