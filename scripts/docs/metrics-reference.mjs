// @ts-check
// Generates docs/reference/metrics.md from the /metrics pages of real nodes.
//
//   node scripts/docs/metrics-reference.mjs           writes the page
//   node scripts/docs/metrics-reference.mjs --check   fails if the page is out of date
//
// The script starts jindou-node from build/bin, or from JINDOU_BIN_DIR, so build
// the programs first. It also needs openssl. To change a description, edit the
// help text in the C++ source or in messages/metrics/counters.def.
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

import { makeCertificates } from '../../tests/e2e/support/certificates.mjs';
import { Cluster } from '../../tests/e2e/support/cluster.mjs';
import { binFolder, eventually, NodeProcess } from '../../tests/e2e/support/node_process.mjs';

/**
 * @typedef {object} Metric
 * @property {string} name
 * @property {string} type
 * @property {string} help
 * @property {Set<string>} labels
 * @property {string} condition says when the metric exists, or is empty
 *
 * @typedef {{ title: string, names: RegExp, intro?: string }} Subject
 */

const pagePath = 'docs/reference/metrics.md';

/**
 * The sections of the page. A metric belongs to the first subject that matches
 * its name without the prefix `jindou_`.
 * @type {Subject[]}
 */
const subjects = [
  { title: 'Client connections',
    names: /^(connections|protocol|slow_readers|tls|json|frames|bytes|socket|turns_put_off)(_|$)/ },
  { title: 'Logins and sessions', names: /^(logins|jwt|sessions|online|presence|user_history)(_|$)/ },
  { title: 'Sending and delivery',
    names: /^(sends_(?!vetoed|replaced|unjudged)|payloads_|bulk_|recv|(remote_)?pushes_|deliveries_|watcher_)/ },
  { title: 'Notices and catching up', names: /^(notices|catch_up_resets)_/ },
  { title: 'Actors and queues',
    names: /^(actors$|busy_|part_|scheduler_|queue_|\w+_queue_full_|(users|channels)_(spawned|retired)_)/ },
  { title: 'Events and handlers', names: /^(events?|handlers?|turns)_/,
    intro: '[Monitoring](../operate/monitoring.md#metrics) explains pools, events and\nhandlers.' },
  { title: 'HTTP, the shell and the console', names: /^(http_|client_api_|shell_|console_|receiving_move)/ },
  { title: 'Webhooks', names: /^(webhook|sends_(vetoed|replaced|unjudged))_/ },
  { title: 'Push notifications', names: /^push_/ },
  { title: 'Edits, deletions and erased users',
    names: /^(messages_(edited|deleted)|(user|group)_erasures|erasure)_/ },
  { title: 'Read and delivery marks', names: /^marks_/ },
  { title: 'Reactions, mentions, pins and stops', names: /^(reactions|mentions|pins|streams)_/ },
  { title: 'Profiles and groups', names: /^(social|changes_repaired)_/ },
  { title: 'Moderation',
    names: /^(moderation|words|reports|blocks|new_contacts|bans_kept|invitations|profile_changes|messages_purged)_/ },
  { title: 'Pictures and files', names: /^files?(_|$)/ },
  { title: 'Search', names: /^search(es)?_/ },
  { title: 'Retention', names: /^(retention|erased|rows_erased|messages_removed)_/ },
  { title: 'Storage',
    names: /^(store|messages|groups|history|query|flush|flushes|checkpoints|cuts|fold)_/ },
  { title: 'Backups', names: /^(backups?|offsite)(_|$)/ },
  { title: 'Background services', names: /^service_/,
    intro: 'The label `name` is the name that the shell command `services` shows.' },
  { title: 'Alerts', names: /^alert_posts_/ },
  { title: 'Raft', names: /^(raft|proposals|entries)_/,
    intro: 'A single node also writes through a Raft log, so it has most of these metrics.' },
  { title: 'Cluster members', names: /^(cluster|member|clock|links?)_/ },
  { title: 'Snapshots', names: /^snapshots?_/ },
  { title: 'Upgrades', names: /^(feature|upgrade)_/ },
  { title: 'Process, version and certificates', names: /^(process|memory|build|certificate)_/ },
  { title: 'Names from WuKongIM v2', names: /^app_/,
    intro: 'These metrics keep dashboards for WuKongIM v2 working. They behave like gauges. Their type is\n`untyped`, because Prometheus reserves the suffix `_count` for histograms and summaries.' },
];

const introduction = `# Metrics

> This page is generated from the help texts that a node returns. Do not edit it. Edit the help text
> in the source code and run \`make docs\`.

Every node serves its own metrics in the Prometheus text format at \`/metrics\` on \`monitor.addr\`. The
request needs no token. In a cluster, scrape every node.

\`\`\`sh
curl http://127.0.0.1:5300/metrics
\`\`\`

[Monitoring](../operate/monitoring.md) shows how to set up Prometheus, the alerts and the dashboard.

- A *counter* starts at 0 when the node starts and only increases. Use it with \`rate()\`.
- A *gauge* shows a current value.
- A *histogram* has three series, with the suffixes \`_bucket\`, \`_sum\` and \`_count\`. The series
  \`_bucket\` has the additional label \`le\`.

A metric exists on every node, even if its feature is off, unless its description begins with one of
these notes:

- **Cluster only.** The metric exists only on a node that has the option \`cluster.members\`.
- **TLS only.** The metric exists only on a node that uses a certificate for clients, for the
  cluster or for the shell.`;

/**
 * Returns the /metrics page of a node.
 * @param {NodeProcess} node
 */
async function scrape(node) {
  const response = await fetch(`http://${node.monitor}/metrics`);
  if (!response.ok)
    throw new Error(`/metrics returned status ${response.status}`);
  return response.text();
}

/** @param {string[]} options */
async function scrapeSingleNode(...options) {
  const node = new NodeProcess(options);
  try {
    await node.run();
    return await scrape(node);
  } finally {
    await node.discard();
  }
}

async function scrapeNodeWithTls() {
  const folder = mkdtempSync(join(tmpdir(), 'jindou-metrics-'));
  try {
    makeCertificates(folder, 'ca');
    return await scrapeSingleNode('--gateway.tls-addr=127.0.0.1:0',
      `--gateway.tls-cert-file=${join(folder, 'ca-me.pem')}`,
      `--gateway.tls-key-file=${join(folder, 'ca-me.key')}`);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

async function scrapeClusterMember() {
  const cluster = await Cluster.start();
  try {
    // Some metrics exist only after the node has sampled the other members.
    return await eventually(async () => {
      const text = await scrape(cluster.node(1));
      return text.includes('jindou_member_outages_total') && text;
    }, 'the first sample of the members', 30_000);
  } finally {
    await cluster.discard();
  }
}

/**
 * The nodes to scrape. A metric gets the condition of the first one that has it.
 * Add an entry, and a note in the introduction, if a new metric needs an option.
 */
const setups = [
  { condition: '', scrape: scrapeSingleNode },
  { condition: 'Cluster only.', scrape: scrapeClusterMember },
  { condition: 'TLS only.', scrape: scrapeNodeWithTls },
];

/**
 * Parses a page in the Prometheus text format.
 * @param {string} text
 * @param {string} condition
 * @returns {Metric[]}
 */
function parseMetrics(text, condition) {
  const families = text.matchAll(/^(?:# HELP \w+ (.*)\n)?# TYPE (\w+) (\w+)\n((?:\w.*\n)*)/gm);
  return [...families].map(([, help, name, type, samples]) => {
    if (!help)
      throw new Error(`The metric ${name} has no help text.`);
    const labels = new Set([...samples.matchAll(/[{,](\w+)="/g)].map((x) => x[1]));
    if (type === 'histogram')
      labels.delete('le');
    return { name, type, help, labels, condition };
  });
}

/** Returns the metrics of all setups, sorted by name. */
async function collectMetrics() {
  /** @type {Map<string, Metric>} */
  const byName = new Map();
  for (const setup of setups) {
    for (const metric of parseMetrics(await setup.scrape(), setup.condition)) {
      const first = byName.get(metric.name) ?? metric;
      metric.labels.forEach((label) => first.labels.add(label));
      byName.set(metric.name, first);
    }
  }
  return [...byName.values()].sort((a, b) => (a.name < b.name ? -1 : 1));
}

/** @param {Metric} metric */
function subjectOf({ name }) {
  const subject = subjects.find((x) => x.names.test(name.replace(/^jindou_/, '')));
  if (!subject) {
    throw new Error(`The metric ${name} fits no subject. Add it to "subjects" `
      + 'in scripts/docs/metrics-reference.mjs.');
  }
  return subject;
}

/**
 * Converts a help text to Markdown. A word with a dot or an underscore inside is
 * the name of an option, a webhook, a field or a metric, and becomes code.
 * @param {string} help
 */
function markdownOf(help) {
  return help.replace(/\b[a-z][a-z\d-]*([._][a-z][a-z\d-]*)+/g, '`$&`')
    .replace(/[|<*]/g, '\\$&');
}

/** @param {Metric} metric */
function tableRow({ name, type, labels, help, condition }) {
  const labelList = [...labels].map((x) => `\`${x}\``).join(', ');
  const note = condition ? `**${condition}** ` : '';
  return `| \`${name}\` | ${type} | ${labelList} | ${note}${markdownOf(help)} |`;
}

/**
 * Returns the text of the page.
 * @param {Metric[]} metrics
 */
function page(metrics) {
  const contents = subjects.map(({ title }) =>
    `- [${title}](#${title.toLowerCase().replaceAll(',', '').replaceAll(' ', '-')})`);
  const sections = subjects.flatMap((subject) => {
    const rows = metrics.filter((x) => subjectOf(x) === subject).map(tableRow);
    return [`## ${subject.title}`, subject.intro,
      ['| Metric | Type | Labels | Description |', '|---|---|---|---|', ...rows].join('\n')];
  });
  const blocks = [introduction, '## Contents', contents.join('\n'), ...sections];
  return `${blocks.filter(Boolean).join('\n\n')}\n`;
}

/**
 * @param {string[]} args
 * @returns {Promise<number>} the exit code
 */
async function main(args) {
  const check = args.join(' ') === '--check';
  if (args.length > 0 && !check) {
    console.error('usage: node scripts/docs/metrics-reference.mjs [--check]');
    return 2;
  }
  if (!existsSync(join(binFolder, 'jindou-node'))) {
    console.error(`There is no jindou-node in ${binFolder}. Build it first, or set JINDOU_BIN_DIR.`);
    return 1;
  }
  const file = fileURLToPath(new URL(`../../${pagePath}`, import.meta.url));
  const text = page(await collectMetrics());
  if (!check) {
    writeFileSync(file, text);
    return 0;
  }
  if (existsSync(file) && readFileSync(file, 'utf8') === text)
    return 0;
  console.error(`${pagePath} is out of date. Run "make docs" to generate it.`);
  return 1;
}

process.exitCode = await main(process.argv.slice(2));
