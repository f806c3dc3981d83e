// @ts-check
// Generates the tables of docs/reference/limits.md from messages/rate_limits.def.
// The text below the line `marker` in that page is written by hand, and stays.
//
//   node scripts/docs/limits-reference.mjs           writes the page
//   node scripts/docs/limits-reference.mjs --check   fails if the page is out of date
//
// The script reads only sources, so it needs no build.
import { readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { runInNewContext } from 'node:vm';

/**
 * @typedef {{ factor: number, extra: number }} Linear
 *
 * @typedef {object} Value the second argument of JINDOU_LIMIT
 * @property {(unit: string) => string} text describes the limit
 * @property {string} [option] the option that sets the amount
 * @property {string} [burstOption]
 * @property {string} [period]
 *
 * @typedef {{ heading: string, rows: string[], costs: Map<Value, string[]> }} Section
 */

const pagePath = 'docs/reference/limits.md';
const marker = '<!-- The text below is written by hand. "make docs" keeps it. -->';

const introduction = `# Rate limits and quotas

> The tables are generated from \`messages/rate_limits.def\`. To change one, edit that file and run
> \`make docs\`.

All users of a node share its threads, its memory and its disk. This page lists how much of them a user,
an address, a connection or a channel can take. The limits on messages and calls do not apply to your back
end. Limits per user help only if new accounts are hard to get. That depends on who gets a token from you.

- **Each node counts separately,** unless a row says "in the cluster".
- A *burst* is the amount that passes at once after a pause. A burst option of 0 uses the rate.
- A limit that names no option is fixed.
- Without [\`moderation.on\`](../back-end/moderation.md#limits-for-clients), the SENDs and connections of a user have no limit
  by default. Turn it on for a service that strangers can join.`;

const sizes = { kib: 2 ** 10, mib: 2 ** 20, gib: 2 ** 30 };
const periods = { second: 'per second', minute: 'per minute', hour: 'per hour',
  utc_day: 'per day (UTC)', at_a_time: 'at a time' };
const scopes = { node: '', cluster: ', in the cluster', replicated: ', in the cluster' };

/** @param {string} path relative to the root of the repository */
const fileOf = (path) => fileURLToPath(new URL(`../../${path}`, import.meta.url));

/** @param {string} path */
const read = (path) => readFileSync(fileOf(path), 'utf8');

/**
 * Converts C++ to JavaScript: it removes comment lines and digit separators, and
 * joins adjacent string literals.
 * @param {string} source
 */
function asJavaScript(source) {
  return source.replace(/^\s*\/\/.*$/gm, '').replace(/"\n\s*"/g, '')
    .replace(/(?<=\d)'(?=\d)/g, '');
}

/** Returns the C++ expression of each option's default, by the option's name. */
function readDefaults() {
  const rows = /JINDOU_SECTION\(\w+, "(.+?)"|JINDOU_OPTION\(\S+, (\w+),\s+([^,]+),/g;
  /** @type {Map<string, string>} */
  const defaults = new Map();
  let section = '';
  for (const [, name, member, value] of asJavaScript(read('messages/options.def')).matchAll(rows)) {
    if (name)
      section = name;
    else
      defaults.set(`${section}.${member.replaceAll('_', '-')}`, value);
  }
  return defaults;
}

/** Returns the defaults that `moderation.on` changes. */
function readModerationDefaults() {
  const table = /moderation_defaults\[\]\{([^;]+);/.exec(read('configs/src/input/sources.cpp'));
  if (!table)
    throw new Error('configs/src/input/sources.cpp has no table moderation_defaults.');
  return new Map([...table[1].matchAll(/\{"(.+?)", "(.*?)"\}/g)].map((x) => [x[1], x[2]]));
}

const defaults = readDefaults();
const moderationDefaults = readModerationDefaults();
const metricsPage = read('docs/reference/metrics.md');

/** @param {string} option */
function defaultOf(option) {
  const value = defaults.get(option);
  if (value === undefined)
    throw new Error(`messages/options.def has no option ${option}.`);
  return value;
}

/**
 * @param {number} amount
 * @param {string} unit
 */
function amountText(amount, unit) {
  if (unit === 'bytes') {
    const size = Object.entries(sizes).findLast(([, x]) => amount >= x && amount % x === 0);
    if (size)
      return `${amount / size[1]} ${size[0][0].toUpperCase()}iB`;
  }
  return `${amount.toLocaleString('en-US')} ${unit}`.trim();
}

/**
 * Returns the sentences on the defaults of a limit.
 * @param {string[]} options the option for the amount, and any for the burst
 * @param {string} unit
 */
function defaultsText(options, unit) {
  const plain = options.map((x) => runInNewContext(defaultOf(x), { ...sizes }));
  const moderated = options.map((x, i) => Number(moderationDefaults.get(x) ?? plain[i]));
  /** @param {number[]} values */
  const text = (values) => (values[0] === 0 ? 'no limit'
    : values.map((x) => amountText(x, unit)).join(' and '));
  const other = text(moderated) === text(plain) ? '' : ` With \`moderation.on\`: ${text(moderated)}.`;
  return `Default: ${text(plain)}.${other}`;
}

/**
 * @param {Linear} x
 * @param {string | undefined} option
 * @param {string} unit
 */
function linearText({ factor, extra }, option, unit) {
  const times = factor === 1 && !unit ? '' : `${amountText(factor, unit)} × `;
  return `${times}\`${option}\`${extra ? ` + ${amountText(extra, unit)}` : ''}`;
}

/**
 * @param {string} amount
 * @param {string | undefined} period
 * @param {string} burst is empty if the limit has none
 */
const rateText = (amount, period, burst) => `${amount} ${period}${burst && `, with a burst of ${burst}`}`;

/**
 * The forms of a value, as in messages/rate_limits.hpp.
 * @type {Record<string, (...args: any[]) => Value | Linear>}
 */
const forms = {
  fixed: (amount, period, burst) => ({
    text: (unit) => rateText(amountText(amount, unit), period, burst ? amountText(burst, unit) : ''),
  }),
  by_option: (option, period, burstOption) => ({
    option, period, burstOption,
    text: (unit) => `${rateText(`\`${option}\``, period, burstOption ? `\`${burstOption}\`` : '')}. `
      + defaultsText([option, burstOption].filter(Boolean), unit),
  }),
  by_interval: (option) => ({
    text: () => `One per \`${option}\`. Default: ${defaultOf(option).replace(/^\d+/, '$& ')}.`,
  }),
  linear: (factor, extra) => ({ factor, extra }),
  derived: (base, amount, burst) => ({
    text: (unit) => `${rateText(linearText(amount, base.option, unit), base.period,
      linearText(burst, base.burstOption, unit))}. Off if \`${base.option}\` is 0.`,
  }),
};

/** @param {string} metric is empty if no metric counts the limit */
function metricText(metric) {
  if (metric && !metricsPage.includes(`| \`${metric}\` |`))
    throw new Error(`docs/reference/metrics.md has no metric ${metric}.`);
  return metric ? `\`${metric}\`` : 'None';
}

/** Runs messages/rate_limits.def with a function for each of its macros. */
function readSections() {
  /** @type {Section[]} */
  const sections = [];
  /** @type {Record<string, any>} */
  const names = { ...sizes, ...periods, ...scopes, ...forms };
  /** @type {Record<string, (...args: any[]) => void>} */
  const macros = {
    JINDOU_LIMITS_SECTION(heading) {
      sections.push({ heading, rows: [], costs: new Map() });
    },
    JINDOU_LIMIT(name, value, unit, ...texts) {
      const [counted, whom, scope, condition, beyond, metric] = texts;
      names[name] = value;
      // A condition that is one name in code style is an option.
      if (/^`[^`]+`$/.test(condition))
        defaultOf(condition.slice(1, -1));
      const cells = [counted + (condition && `, with ${condition}`), `Each ${whom}${scope}`,
        value.text(unit), beyond, metricText(metric)];
      sections[sections.length - 1].rows.push(`| ${cells.join(' | ')} |`);
    },
    JINDOU_COST(_name, amount, unit, limit, measured) {
      const { costs } = sections[sections.length - 1];
      costs.set(limit, [...costs.get(limit) ?? [], `- ${amountText(amount, unit)} ${measured}`]);
    },
  };
  const rows = asJavaScript(read('messages/rate_limits.def'))
    .replace(/^(JINDOU_(?:LIMIT|COST)\()(\w+)/gm, '$1"$2"');
  runInNewContext(rows, Object.assign(names, macros));
  return sections;
}

/** @param {Section} section */
function blocksOf({ heading, rows, costs }) {
  const head = ['| What is counted | For | Limit | Beyond it | Metric |', '|---|---|---|---|---|'];
  const lists = [...costs].flatMap(([limit, lines]) =>
    [`Toward \`${limit.option}\`, a request counts once more for each:`, lines.join('\n')]);
  return [`## ${heading}`, [...head, ...rows].join('\n'), ...lists];
}

/**
 * @param {string[]} args
 * @returns {number} the exit code
 */
function main(args) {
  const check = args.join(' ') === '--check';
  if (args.length > 0 && !check) {
    console.error('usage: node scripts/docs/limits-reference.mjs [--check]');
    return 2;
  }
  const old = read(pagePath);
  if (!old.includes(marker)) {
    console.error(`${pagePath} lacks this line: ${marker}`);
    return 1;
  }
  const text = [introduction, ...readSections().flatMap(blocksOf),
    old.slice(old.indexOf(marker))].join('\n\n');
  if (!check)
    writeFileSync(fileOf(pagePath), text);
  else if (text !== old)
    console.error(`${pagePath} is out of date. Run "make docs" to generate it.`);
  return check && text !== old ? 1 : 0;
}

process.exitCode = main(process.argv.slice(2));
