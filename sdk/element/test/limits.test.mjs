// What one user writes causes a bounded amount of work for the others.
import assert from 'node:assert/strict';
import { test } from 'node:test';

import { HostilePayloads, longClusterLinks } from '../../../tests/e2e/support/hostile_payloads.mjs';
import { load } from './load.mjs';

const { excerptOf } = await load('text/excerpts.ts');
const { translator } = await load('text/language.ts');
const { linkFinder } = await load('text/links.ts');
const { addressOfLogo } = await load('text/logos.ts');
const { partAt, partsOf, runsIn } = await load('text/long_texts.ts');
const { parseMarkdown } = await load('text/markdown.ts');
const { isUid, mentionFinder, mentionIn } = await load('text/mentions.ts');
const { hasStacks, oneLine, readable } = await load('text/plain.ts');
const { previewOf } = await load('text/previews.ts');
const { typedParts } = await load('text/typed.ts');
const { pictures } = await load('parts/pictures.ts');
const { contentOf } = await load('../../client/src/logic/payloads.ts');

const t = translator('en');

test('a text is folded by its size, its lines and its changes of direction', () => {
  const lengths = ['', 'a'.repeat(3000), 'a'.repeat(9000), `${'a'.repeat(99)}\n`.repeat(99),
    'a\n'.repeat(9000), '\r'.repeat(9000), `${'aب'.repeat(1400)}\n`.repeat(14), 'مرحبا، بكم. '.repeat(250),
    `a${'😀'.repeat(2000)}`, `${'a'.repeat(2990)} https://example.com`].map((x) => partAt(x).length);
  assert.deepEqual(lengths, [0, 3000, 3000, 3000, 120, 60, 400, 3000, 2999, 2991]);
});

test('a mention of a very long uid does not throw', () => {
  const uid = 'a'.repeat(40_000);
  assert.deepEqual(mentionFinder([uid, 'you'])('hello @you'), ['hello ', '@you', '']);
  assert.deepEqual(mentionIn(`@${uid}`, [{ uid, name: uid }]), { uids: [uid], all: false });
  assert.deepEqual([uid, '中'.repeat(400), ' ', 'a@b', 'a\0', '\ud800', 'a____cmd'].filter(isUid), []);
  assert.ok(['ann', '安 😀', 'auth0|42'].every(isUid));
});

test('a mention is the longest whole word after an @', () => {
  const find = mentionFinder(['Ann', 'Ann Lee', 'a(b', '安'], 5);
  assert.deepEqual(find('@Ann Lee me@Ann @Anna @a(b @安你好'),
    ['', '@Ann Lee', ' me@Ann @Anna ', '@a(b', ' ', '@安', '你好']);
  assert.deepEqual(find('@Ann @Ann'), ['', '@Ann', ' @Ann']);
});

test('invisible characters do not hide a stack of accents', () => {
  assert.equal(readable(`a${'\u0301\u034f\u200d'.repeat(99)}`).length, 9);
  assert.ok(hasStacks(`a${'\u0301\u200d'.repeat(4)}`));
  for (const text of ['👩‍❤️‍👨', '🏴󠁧󠁢󠁳󠁣󠁴󠁿', 'Việt'.normalize('NFD'), 'ที่นี่'])
    assert.deepEqual([readable(text), hasStacks(text)], [text, false]);
});

test('a chain of joined characters can be wrapped, and loses nothing', () => {
  for (const link of longClusterLinks) {
    const chain = link.repeat(700);
    const shown = readable(chain);
    const lengths = [...new Intl.Segmenter().segment(shown)].map((x) => [...x.segment].length);
    assert.ok(Math.max(...lengths) <= 24, link);
    assert.ok(shown.replaceAll('\u200b', '') === chain, link);
  }
});

test('long words and rows of emojis stay as they are', () => {
  for (const word of ['👩🏻‍❤️‍💋‍👨🏼', '🏴󠁧󠁢󠁳󠁣󠁴󠁿', '🇩🇪', '👍🏽', 'कार्त्स्न्यं', 'น้ำที่นี่', 'مرحبا', 'ｶﾞｷﾞ', '한글'.normalize('NFD')])
    assert.ok(readable(word.repeat(300)) === word.repeat(300), word);
});

test('a name cannot turn or push away the sentence around it', () => {
  assert.equal(t('replyTo', '\u202ea\n\u2067b'), 'Reply to a b');
  assert.equal(t('alsoBlock', 'a'.repeat(1000)), `Also block ${'a'.repeat(200)}`);
});

test('a search result has only the text around its word', () => {
  assert.deepEqual(excerptOf(`${'a'.repeat(9000)} C++ ${'b'.repeat(9000)}`, 'c++'),
    [`…${'a'.repeat(23)} `, 'C++', ` ${'b'.repeat(296)}`]);
  assert.deepEqual(excerptOf('a'.repeat(9000), 'b'), ['a'.repeat(300)]);
});

test('an SVG in a profile is loaded only if it has plain shapes', () => {
  const svg = (x) => `<svg xmlns="http://www.w3.org/2000/svg">${x}</svg>`;
  const forms = (x) => [`data:image/svg+xml,${encodeURIComponent(x)}`, `data:image/svg+xml;base64,${btoa(x)}`];
  for (const logo of [...Object.values(pictures), ...forms(svg('<circle r="9"/>')),
    'https://example.com/a.png', 'data:image/png;base64,AA'])
    assert.equal(addressOfLogo(logo), logo);
  for (const logo of [svg('<g id="a"/><use href="#a"/>'), svg('<x:use/>'), svg('<g filter="blur(9px)"/>'),
    svg('<g style="fil\\74 er:blur(9px)"/>'), `<!DOCTYPE svg [<!ENTITY a "b">]>${svg('')}`].flatMap(forms)
    .concat('http://example.com/a.png', 'data:image/svg+xml,%', 'data:image/svg+xml ;x,<svg><use/></svg>'))
    assert.equal(addressOfLogo(logo), '', logo);
});

const elementsIn = (trees) =>
  trees.reduce((sum, x) => sum + (typeof x === 'string' ? 0 : 1 + elementsIn(x.children)), 0);

function checkParts(text, words) {
  const parts = partsOf(text, Infinity);
  assert.ok(parts.join('') === text, 'the parts lose no text');
  const [findLinks, findMentions] = [linkFinder(), mentionFinder(words, 100)];
  let [links, mentions] = [0, 0];
  for (const part of parts) {
    assert.ok(part.length <= 3000 && part.split(/\r\n|[\r\n\u2028]/).length <= 61 && runsIn(part) <= 200);
    const shown = readable(part);
    assert.doesNotMatch(shown, /\p{M}{9}|\u202e/u);
    links += findLinks(shown).filter((x) => x.href).length;
    const pieces = findMentions(shown);
    assert.ok(pieces.join('') === shown, 'the mentions lose no text');
    mentions += (pieces.length - 1) / 2;
  }
  assert.ok(links <= 100 && mentions <= 100);
}

test('every generated payload gives a bounded result', (context) => {
  const random = new HostilePayloads(30_000);
  context.diagnostic(`JINDOU_SEED=${random.seed}`);
  for (let round = 0; round < 100; round++) {
    const message = contentOf(Buffer.from(random.payload()));
    const { text, mention } = message;
    checkParts(text, mention?.uids ?? []);
    for (const source of [partAt(text), text])
      assert.ok(elementsIn(parseMarkdown(source) ?? []) <= Math.min(6100, 200 + source.length));
    const parts = partsOf(text, 6000);
    for (const [i, trees] of typedParts(text, parts, linkFinder()).entries())
      assert.ok(elementsIn(trees) <= 10 + parts[i].length / 2);
    for (const line of [previewOf(t, message), oneLine(text), t('replyTo', text),
      excerptOf(text, random.text(100)).join('')])
      assert.ok(line.length <= 500 && !/[\n\r\u202e\u2067]/.test(line));
    assert.equal(addressOfLogo(`data:image/svg+xml,<svg><use/>${text}`), '');
  }
});
