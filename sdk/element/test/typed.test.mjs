// A typed text loses only paired marks around words.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';

import { HostilePayloads } from '../../../tests/e2e/support/hostile_payloads.mjs';
import { load } from './load.mjs';

const { linkFinder } = await load('text/links.ts');
const { partsOf } = await load('text/long_texts.ts');
const { formatOf } = await load('text/previews.ts');
const { textOf } = await load('text/trees.ts');
const { hasFormatting, typedParts, withoutMarks } = await load('text/typed.ts');

const treesOf = (text) => typedParts(text, [text], linkFinder())[0];

const written = (x) => typeof x === 'string' ? x : `${x.tag}${x.value ?? ''}⟦${x.children.map(written).join('')}⟧`;

const tree = (text) => treesOf(text).map(written).join('');

test('the examples that the node shares give their previews, and the message shows the same', () => {
  for (const { text, plain } of JSON.parse(readFileSync(new URL('../../../tests/golden/typed-text.json', import.meta.url)))) {
    assert.equal(withoutMarks(text), plain);
    assert.equal(treesOf(text).map(textOf).join(''), plain);
  }
});

test('marks become bold, italics and code, and a list keeps its dashes and numbers', () => {
  assert.equal(tree('**a _b_** *c* ***d*** `e` **www.example.com**'),
    'strong⟦a em⟦b⟧⟧ em⟦c⟧ strong⟦em⟦d⟧⟧ code⟦e⟧ strong⟦a⟦www.example.com⟧⟧');
  assert.equal(tree('a\n3. b\n17) *c*\n  - d\n\n- e'), 'a\nol⟦li3⟦3. b\n⟧li17⟦17) em⟦c⟧\n⟧⟧ul⟦li⟦  - d\n⟧⟧\nul⟦li⟦- e⟧⟧');
  assert.equal(tree('```sh\ncurl www.example.com\n```\na'), 'small⟦sh\n⟧pre⟦curl www.example.com\n⟧a');
});

test('a block of code goes on in the next part of a long text', () => {
  const text = `\`\`\`\n${'*a*\n'.repeat(100)}\`\`\`\n*b*`;
  assert.deepEqual(typedParts(text, partsOf(text, Infinity), linkFinder()).map((x) => x.map(written).join('')),
    [`pre⟦${'*a*\n'.repeat(59)}⟧`, `pre⟦${'*a*\n'.repeat(41)}⟧em⟦b⟧`]);
});

test('only a text with marks or a list is sent as formatted', () => {
  assert.deepEqual(['**Due** today', 'Run `make`', '```\nx\n```', '- one\n- two', 'Bring:\n1. a pen\n2. paper', '* a\n  * b',
    '- *a*'].filter((x) => !hasFormatting(x)), []);
  assert.deepEqual(['2*3*4', '# of items', '> 5', '- yes', '1. Mai', '3. Mai\n17. Mai', 'call __init__', 'a\n---', '&amp;',
    'https://example.com/_a_/b'].filter(hasFormatting), []);
});

test('a pasted address is one link and a sum keeps its signs, with and without formatting beside them', () => {
  const sum = '2*3*4 = 24 and 5 * 6 * 7';
  for (const path of ['wiki/Main_Page_(old)', 'shop/__init__.py', 'a.html#object.__dict__', 'Lamp_-_Red_-_40_cm_-_Sale',
    'd/1aB-_x9Qz_-Kp/view']) {
    const url = `https://example.com/${path}`;
    const text = `${sum} ${url}`;
    assert.equal(hasFormatting(text), false, text);
    assert.deepEqual(linkFinder()(text).flatMap((x) => x.href ?? []), [url]);
    assert.equal(tree(`**See** ${text}`), `strong⟦See⟧ ${sum} a⟦${url}⟧`);
  }
});

test('only Markdown can be typed, and a stream never is', () => {
  const typed = { format: 'markdown', typed: true };
  assert.deepEqual([{ payload: typed }, { payload: typed, stream: 'done' }, { payload: { ...typed, typed: 1 } },
    { payload: { typed: true } }, {}].map(formatOf), ['typed', 'markdown', 'markdown', 'plain', 'plain']);
});

const words = ['Mai', '17', 'Привет', 'مرحبا', '注意', 'ですね', '20*30*2', '2**8', '长*宽*高', 'Lehrer*innen', 'my_file_name',
  'a&amp;b', 'C:\\a\\_b\\.c', 'x[a](b)c'];
const signs = ['*.tmp', '__init__', '*', '_', '**', '¯\\_(ツ)_/¯', '\\\\server\\*', '#', '>', '+', '---', '~~a~~', '<b>', '|', '3.'];
const urls = ['shop/__init__.py', '#object.__dict__', 'Lamp_-_Red_-_Sale', 'web/*/a', 'Page_(old)'].map((x) => `https://example.com/${x}`);
const starts = ['', '', '    ', '\t', '- ', '  * ', '+ ', '# ', '> ', '1) ', '17. ', '007. ', '\n'];

/** Returns a line as a user types it, and as the readers must see it. */
function lineOf(random) {
  const some = (make) => Array.from({ length: 1 + random.below(4) }, make);
  const pieces = some(() => {
    const [mark, tag] = random.pick([[], [], ['*', 'em'], ['_', 'em'], ['**', 'strong'], ['`', 'code']]);
    if (!mark) return Array(2).fill(random.pick(random.pick([words, signs, urls])));
    const inner = [...some(() => random.pick(random.pick([words, urls]))), random.pick(words)].join(' ');
    const [before, after] = random.pick([['', ''], ['(', ')'], ['"', '",'], ['「', '」'], ['', '.']]);
    return [before + mark + inner + mark + after, `${before}${tag}⟦${inner}⟧${after}`];
  });
  const start = random.pick(starts);
  return [0, 1].map((i) => start + pieces.map((x) => x[i]).join(' '));
}

test('in generated texts, the pairs are formatted, each link is whole, and all else stays', (context) => {
  const random = new HostilePayloads(0);
  context.diagnostic(`JINDOU_SEED=${random.seed}`);
  const marked = (x) => typeof x === 'string' ? x
    : /^(em|strong|code)$/.test(x.tag) ? `${x.tag}⟦${x.children.map(marked).join('')}⟧` : x.children.map(marked).join('');
  const linksIn = (x) => x.href ?? (x.children ?? []).flatMap(linksIn);
  for (let round = 0; round < 1000; round++) {
    const lines = Array.from({ length: 1 + random.below(4) }, () => lineOf(random));
    const [text, expected] = [0, 1].map((i) => lines.map((x) => x[i]).join('\n'));
    const trees = treesOf(text);
    assert.equal(trees.map(marked).join(''), expected);
    assert.deepEqual(trees.flatMap(linksIn), expected.replace(/code⟦.*?⟧/g, '').match(/https:\S+/g) ?? [], text);
  }
});

test('any text loses only an even number of each mark, however it is divided into parts', (context) => {
  const random = new HostilePayloads(0);
  context.diagnostic(`JINDOU_SEED=${random.seed}`);
  const atoms = ['*', '**', '_', '`', '```', '\n', ' ', ' ', 'a', '7', '中', '. ', '- ', '\\', '(', ')', 'www.a.b/'];
  const count = (text, x) => text.split(x).length;
  for (let round = 0; round < 5000; round++) {
    const text = Array.from({ length: random.below(24) }, () => random.pick(atoms)).join('');
    const plain = withoutMarks(text);
    // A line with only the marks of a block of code goes with its line break.
    const marks = text.includes('```') ? /[*_`\n]/g : /[*_`]/g;
    assert.equal(plain.replace(marks, ''), text.replace(marks, ''));
    for (const mark of '*_`') assert.equal((count(text, mark) - count(plain, mark)) % 2, 0, text);
    const at = random.below(text.length + 1);
    assert.equal(typedParts(text, [text.slice(0, at), text.slice(at)], (x) => [x]).flat().map(textOf).join(''), plain);
  }
});
