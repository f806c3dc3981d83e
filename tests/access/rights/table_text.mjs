// Reads and writes table.txt. In memory, a block maps the name of a row to an object with a cell for each role.
const same = '.';
const forAll = 'all: ';
const columnsOf = (line) => line.trim().split(/ {2,}/);

function parseBlock(lines, base) {
  const roles = columnsOf(lines[0]);
  const written = new Map(lines.slice(1).map(columnsOf).map(([name, ...cells]) => [name, cells]));
  return new Map([...new Set([...base?.keys() ?? [], ...written.keys()])].map((name) => {
    const cells = written.get(name) ?? [forAll + same];
    return [name, Object.fromEntries(roles.map((role, i) => {
      const cell = cells[0].startsWith(forAll) ? cells[0].slice(forAll.length) : cells[i];
      return [role, cell === same ? base?.get(name)?.[role] : cell];
    }))];
  }));
}

/** Returns the text before the first block, the short words that it defines, and the complete blocks. */
export function parseTable(text) {
  const [head, ...parts] = text.split(/^(?=\[)/m);
  const words = new Map([...head.matchAll(/^([^\s#]+) += (.+)$/gm)]
    .flatMap(([, word, results]) => results.split(' | ').map((x) => [x, word])));
  const blocks = new Map();
  for (const [title, ...lines] of parts.map((x) => x.trim().split('\n'))) {
    const [, name, like] = /^\[(.+?)\](?: is like \[(.+)\])?/.exec(title);
    blocks.set(name, parseBlock(lines, blocks.get(like)));
  }
  return { head, words, blocks };
}

/** Replaces each result with its short word, if it has one. */
export const shortened = (block, words) => new Map([...block].map(([name, row]) => [name, Object.fromEntries(
  Object.entries(row).map(([role, x]) => [role, x.replace(/[^!]+/, (result) => words.get(result) ?? result)]))]));

function blockText(title, block, base) {
  const roles = Object.keys([...block.values()][0]);
  const rows = [...block]
    .map(([name, row]) => [name, ...roles.map((x) => row[x] === base?.get(name)?.[x] ? same : row[x])])
    .filter(([, ...cells]) => cells.some((x) => x !== same))
    .map(([name, ...cells]) => cells.length > 2 && new Set(cells).size === 1 ? [name, forAll + cells[0]] : [name, ...cells]);
  const line = ([name, ...cells]) => `${[name.padEnd(32), ...cells.map((x) => x.padEnd(9))].join('  ').trimEnd()}\n`;
  return `${title}\n${[['', ...roles], ...rows].map(line).join('')}`;
}

export const tableText = ({ head, blocks }, states) => head + Object.entries(states).map(([name, { like }]) =>
  blockText(like ? `[${name}] is like [${like}]` : `[${name}]`, blocks.get(name), blocks.get(like))).join('\n');

/** Returns a line for each cell that differs. */
export function differences(actual, expected = new Map()) {
  return [...new Set([...actual.keys(), ...expected.keys()])].flatMap((name) =>
    Object.keys({ ...actual.get(name), ...expected.get(name) }).flatMap((role) => {
      const [got, wanted] = [actual, expected].map((x) => x.get(name)?.[role] ?? 'no cell');
      return got === wanted ? [] : [`${name}, as ${role}: ${got}, but the table has ${wanted}`];
    }));
}
