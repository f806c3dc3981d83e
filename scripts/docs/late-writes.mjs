// @ts-check
// Generates both libraries' lists of the calls that have `x-harmless-if-late` in the OpenAPI description.
//
//   node scripts/docs/late-writes.mjs           writes the two lists
//   node scripts/docs/late-writes.mjs --check   fails if one of them is out of date
//
// The script reads only sources, so it needs no build.
import { readFileSync, writeFileSync } from 'node:fs';

/** Where each file has its list. */
const places = {
  'sdk/server/src/late_writes.ts': /(?<=\nconst harmless = `)[^]*?(?=`)/,
  'sdk/python/jindou/_late_writes.py': /(?<=\nHARMLESS = """)[^]*?(?=""")/,
};

/** @param {string} path relative to the root of the repository */
const fileOf = (path) => new URL(`../../${path}`, import.meta.url);

/** @param {string} path */
const read = (path) => readFileSync(fileOf(path), 'utf8');

const { paths } = JSON.parse(read('actors/http/api/openapi.json'));
const harmless = Object.keys(paths).filter((x) => paths[x].post?.['x-harmless-if-late']).sort();
const list = harmless.join(' ').replace(/(.{1,86})(?: |$)/g, '\n  $1');

for (const [path, place] of Object.entries(places)) {
  const before = read(path);
  if (!place.test(before)) throw new Error(`${path} has no list`);
  const text = before.replace(place, list);
  if (process.argv[2] !== '--check') {
    writeFileSync(fileOf(path), text);
  } else if (text !== before) {
    console.error(`${path} is out of date. Run "make docs" to generate it.`);
    process.exitCode = 1;
  }
}
