// @ts-check
// Generates the rules for Prometheus, the console's texts and the manual's table of alerts from
// actors/inspection/alerts/alerts.def.
//
//   node scripts/docs/alert-texts.mjs           writes the three files
//   node scripts/docs/alert-texts.mjs --check   fails if one of them is out of date
//
// The script reads only sources, so it needs no build.
import { readFileSync, writeFileSync } from 'node:fs';
import { runInNewContext } from 'node:vm';

/**
 * @typedef {object} Problem a row of alerts.def
 * @property {string} name
 * @property {string} advice
 * @property {string[]} [title] in English and in Chinese
 * @property {string[]} [console]
 *
 * @typedef {object} Rule
 * @property {string} severity
 * @property {string} timing
 * @property {string[]} manual the condition, and what follows the advice
 * @property {string[]} prometheus the expression and the summary
 *
 * @typedef {Problem & Rule} Alert
 */

const source = 'actors/inspection/alerts/alerts.def';
const manualPath = 'docs/operate/monitoring.md';
const notice = `Generated from ${source} by "make docs".`;

const rulesIntroduction = `# Prometheus alert rules for a jindou node. The node also evaluates the same rules
# itself, except for JindouNodeDown. Its log and the \`alerts\` command of jindou-shell
# use the same names. docs/operate/monitoring.md says what to do about each alert.
#
# Rules about a momentary state use its median over a minute. \`for\` alone would never
# fire for a state that comes and goes.
#
# At a scrape interval of one minute, the range [1m] holds too few samples. The part
# after \`or\` then uses the last samples, so the rules work with intervals up to 90 s.
#
# The metrics after \`unless\` with "service" in their names leave out what one user can
# cause.
#
# ${notice}
groups:
  - name: jindou
    rules:
`;

/** @param {string} path relative to the root of the repository */
const fileOf = (path) => new URL(`../../${path}`, import.meta.url);

/** @param {string} path */
const read = (path) => readFileSync(fileOf(path), 'utf8');

/** Runs alerts.def as JavaScript, with a function for each of its macros. */
function readRows() {
  /** @type {Problem[]} */
  const problems = [];
  /** @type {Alert[]} */
  const alerts = [];
  /** @type {(name: string) => (...texts: string[]) => object} */
  const part = (name) => (...texts) => ({ [name]: texts });
  const words = ['warning', 'critical', 'at_once', 'after_a_minute', 'mostly_for_a_minute'];
  const code = read(source).replace(/^\s*\/\/.*$/gm, '').replace(/"\n\s*"/g, '')
    .replace(/R"\(([^]*?)\)"/g, (_, text) => JSON.stringify(text))
    .replace(/(?<=^JINDOU_ALERT\()\w+,/gm, '').replace(/(?<=\d)'(?=\d)/g, '');
  runInNewContext(code, {
    ...Object.fromEntries(words.map((x) => [x, x])),
    title: part('title'), in_console: part('console'), in_manual: part('manual'), in_prometheus: part('prometheus'),
    /** @type {(name: string, advice: string, ...parts: object[]) => void} */
    JINDOU_PROBLEM: (name, advice, ...parts) => problems.push(Object.assign({ name, advice }, ...parts)),
    /** @type {(name: string, severity: string, timing: string, threshold: number, advice: string,
        ...parts: object[]) => void} */
    JINDOU_ALERT(name, severity, timing, threshold, advice, ...parts) {
      const texts = JSON.stringify(Object.assign({ name, severity, timing, advice }, ...parts));
      if (texts.includes('{threshold}') !== (threshold !== 0))
        throw new Error(`${name} needs both a threshold and {threshold} in its texts, or neither`);
      alerts.push(JSON.parse(texts.replaceAll('{threshold}', String(threshold))));
    },
  });
  return { problems, alerts };
}

/** @type {(text: string, indent: string) => string} */
const folded = (text, indent) => ['>-', ...text.trim().split(/\n\s*/)].join(`\n${indent}`);

/** @param {Alert} alert */
function ruleOf({ name, severity, timing, prometheus: [expression, summary] }) {
  return [`alert: ${name}`, `expr: ${folded(expression, ' '.repeat(10))}`, ...timing === 'at_once' ? [] : ['for: 1m'],
    `labels: {severity: ${severity}}`, 'annotations:', `  summary: ${folded(summary, ' '.repeat(12))}`]
    .map((x, i) => `      ${i === 0 ? '-' : ' '} ${x}\n`).join('');
}

/** @param {Problem[]} all */
function consoleTexts(all) {
  const shown = all.filter((x) => x.title);
  /** @type {(name: string, phraseOf: (x: Problem) => string[] | undefined) => string} */
  const table = (name, phraseOf) => `export const ${name} = {\n${
    shown.map((x) => `  ${x.name}: ${JSON.stringify(phraseOf(x))},\n`).join('')}} satisfies Record<string, Phrase>;\n`;
  return [`// ${notice}\nimport type { Phrase } from './phrase';\n`, table('alerts', (x) => x.title),
    table('advice', ({ advice, console: [english, chinese] = [] }) => [english || advice.replaceAll('`', ''), chinese]),
  ].join('\n');
}

/** @param {Alert[]} all */
function manualPage(all) {
  const rows = all.map(({ name, severity, advice, manual: [condition, more] }) =>
    `| ${severity === 'critical' ? `**\`${name}\`**` : `\`${name}\``} | ${condition} | ${
      more ? `${advice} ${more}` : advice} |\n`);
  return read(manualPath).replace(/(?<=\| Alert \| Condition \| What to do \|\n.*\n)(\|.*\n)+/, () => rows.join(''));
}

const { problems, alerts } = readRows();
const files = {
  'configs/alerts.rules.yml': rulesIntroduction + alerts.map(ruleOf).join(''),
  'apps/console/src/text/alert_texts.ts': consoleTexts([...problems, ...alerts]),
  [manualPath]: manualPage(alerts),
};
for (const [path, text] of Object.entries(files)) {
  if (process.argv[2] !== '--check') {
    writeFileSync(fileOf(path), text);
  } else if (text !== read(path)) {
    console.error(`${path} is out of date. Run "make docs" to generate it.`);
    process.exitCode = 1;
  }
}
