// @ts-check
// Generates the list of commands in docs/reference/shell-commands.md from the
// shell's `help`. The text below the line `marker` is written by hand, and stays.
//
//   node scripts/docs/shell-reference.mjs           writes the page
//   node scripts/docs/shell-reference.mjs --check   fails if the page is out of date
//
// Only a running node lists the options and the secret of a command. So the script
// starts jindou-node from build/bin, or from JINDOU_BIN_DIR. Build it first.
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { binFolder, NodeProcess } from '../../tests/e2e/support/node_process.mjs';
import { ask } from '../../tests/e2e/support/shell.mjs';

/**
 * @typedef {{ command: string, does: string, example: string }} Form a row of `help`
 * @typedef {{ needs?: string, rows: { option: string, does: string }[] }} Details
 */

const pagePath = 'docs/reference/shell-commands.md';
const marker = '<!-- The text below is written by hand. "make docs" keeps it. -->';

const introduction = `# Shell commands

> The list of commands is generated from the shell's \`help\`. To change it, edit the command in
> \`actors/inspection\` and run \`make docs\`.

[The shell](../operate/support.md#the-shell) explains how to connect. A command works with \`look.secret\`,
unless its section names another secret. After the list, this page describes
[the use in scripts](#use-in-scripts), [the values in the output](#values-in-the-output) and
[the commands in a cluster](#in-a-cluster).`;

/**
 * Converts a help text to a sentence in Markdown.
 * @param {string} text
 */
const sentence = (text) => `${text.replace(/`[^`]*`|--[a-z-]+/g,
  (x) => (x.startsWith('`') ? x : `\`${x}\``))}.`;

/**
 * @param {string} name
 * @param {Form[]} forms
 * @param {Details} details
 */
function blocksOf(name, forms, { needs, rows }) {
  const usages = forms.map(({ command, does, example }) =>
    `\`${command}\`: ${sentence(does)}${example === command ? '' : ` Example: \`${example}\``}`);
  return [`### ${name}`, ...usages, needs && `Needs ${needs.replace(/\w+\.secret/g, '`$&`')}.`,
    rows.map((x) => `- \`${x.option}\`: ${sentence(x.does)}`).join('\n')].filter(Boolean);
}

async function listOfCommands() {
  const node = await NodeProcess.start();
  try {
    /** @type {Form[]} */
    const forms = (await ask(node, 'help')).rows;
    /** @param {Form} form */
    const nameOf = (form) => form.command.split(' ')[0];
    const names = [...new Set(forms.map(nameOf))];
    const blocks = ['## Commands', names.toSorted().map((x) => `[${x}](#${x})`).join(',\n')];
    for (const name of names)
      blocks.push(...blocksOf(name, forms.filter((x) => nameOf(x) === name), await ask(node, `help ${name}`)));
    return blocks;
  } finally {
    await node.discard();
  }
}

/**
 * @param {string[]} args
 * @returns {Promise<number>} the exit code
 */
async function main(args) {
  const check = args.join(' ') === '--check';
  if (args.length > 0 && !check) {
    console.error('usage: node scripts/docs/shell-reference.mjs [--check]');
    return 2;
  }
  const missing = ['jindou-node', 'jindou-shell'].find((x) => !existsSync(join(binFolder, x)));
  if (missing) {
    console.error(`There is no ${missing} in ${binFolder}. Build it first, or set JINDOU_BIN_DIR.`);
    return 1;
  }
  const file = new URL(`../../${pagePath}`, import.meta.url);
  const old = readFileSync(file, 'utf8');
  if (!old.includes(marker)) {
    console.error(`${pagePath} lacks this line: ${marker}`);
    return 1;
  }
  const text = [introduction, ...await listOfCommands(), old.slice(old.indexOf(marker))].join('\n\n');
  if (!check)
    writeFileSync(file, text);
  else if (text !== old)
    console.error(`${pagePath} is out of date. Run "make docs" to generate it.`);
  return check && text !== old ? 1 : 0;
}

process.exitCode = await main(process.argv.slice(2));
