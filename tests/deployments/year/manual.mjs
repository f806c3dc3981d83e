// Reads the procedures that the test follows from the pages of the manual.
//
// The pages must follow these conventions:
// - A procedure is a section: a heading and the text up to the next heading.
// - Every code block is fenced and names its language. A `sh` block holds commands for
//   root. An `ini` block holds options for /etc/jindou/node.conf. Blocks in other
//   languages, such as `text` for expected output, are not followed.
// - A section that contains `<!-- make year: skip, REASON -->` is left out. Examples are
//   the procedures for a source checkout, for Docker and for a cluster.
// The test fails if it has not followed all other sections that have such blocks.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { basename } from 'node:path';

const pages = ['get-started/installation', ...['monitoring', 'backup-and-restore',
  'upgrading', 'troubleshooting', 'deleting-data'].map((x) => `operate/${x}`)];

const token = new RegExp([
  /^#+ (?<heading>[^\n]*)/,
  /^(?<indent> *)```(?<language>\w*)\n(?<body>.*?)^ *```$/,
  /<!-- make year: skip, (?<skip>.*?) -->/,
].map((x) => x.source).join('|'), 'gms');

/**
 * Returns the sections of a page that have blocks in one of the `languages`. With `skippedFor`,
 * it returns those that `make year` leaves out for this reason.
 */
export function proceduresOf(page, languages = ['sh', 'ini'], skippedFor = undefined) {
  const text = readFileSync(new URL(`../../../docs/${page}.md`, import.meta.url), 'utf8');
  const sections = [];
  for (const { groups: { heading, indent, language, body, skip } }
    of text.matchAll(token)) {
    assert.notEqual(language, '', `${page}.md has a code block without a language`);
    if (heading)
      sections.push({ name: `${basename(page)}: ${heading}`, blocks: [] });
    else if (skip)
      sections.at(-1).skipped = skip;
    else if (languages.includes(language))
      sections.at(-1).blocks
        .push({ language, text: body.replace(new RegExp(`^${indent}`, 'gm'), '') });
  }
  return sections.filter((x) => x.skipped === skippedFor && x.blocks.length > 0);
}

const procedures = pages.flatMap((x) => proceduresOf(x));

/** The names of the procedures that the test has not followed yet. */
export const unfollowed = new Set(procedures.map((x) => x.name));

/** Returns the blocks of the procedure "page: heading", and marks it as followed. */
export function takeProcedure(name) {
  const found = procedures.filter((x) => x.name === name);
  assert.equal(found.length, 1, `procedures in the manual named "${name}"`);
  unfollowed.delete(name);
  return found[0].blocks;
}

/**
 * Returns a node.conf with a further section. The node rejects an option that is set twice, so
 * earlier lines with the same keys in that section are removed.
 */
export function withOptions(file, lines) {
  const keyOf = (line) => /^[\w-]+(?= =)/.exec(line)?.[0];
  const [section, ...options] = lines.trim().split('\n');
  const keys = options.map(keyOf).filter(Boolean);
  let current;
  const kept = file.split('\n').filter((line) => {
    if (line.startsWith('['))
      current = line;
    return current !== section || !keys.includes(keyOf(line));
  });
  return [...kept, section, ...options, ''].join('\n');
}
