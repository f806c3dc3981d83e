// Links, Markdown, the texts of reason codes, and the keys of the emoji picker.
import assert from 'node:assert/strict';
import { test } from 'node:test';

import { load } from './load.mjs';

const { reasonText } = await load('text/failures.ts');
const { linkFinder, linkTo } = await load('text/links.ts');
const { parseMarkdown, staysMarkdown, withoutMarkdown } = await load('text/markdown.ts');
const { emojiColumns, emojiGroups, positionAfter } = await load('text/emojis.ts');

const marked = (text) =>
  linkFinder()(text).map((x) => typeof x === 'string' ? x : `⟦${x.label}⟧`).join('');

const written = (x) => typeof x === 'string' ? x
  : `${[x.tag, x.start, x.align, x.href, x.target].filter((y) => y).join(' ')}⟦${
    x.children.map(written).join('')}⟧`;

const tree = (text) => parseMarkdown(text).map(written).join('');

test('a link has all its letters, and none of the sentence around it', () => {
  for (const expected of [
    'See ⟦https://de.wikipedia.org/wiki/München⟧.',
    '(⟦https://en.wikipedia.org/wiki/Go_(game)⟧), ⟦www.example.com/a?b=1#c⟧!',
    '⟦https://ru.wikipedia.org/wiki/Москва⟧, ⟦HTTP://localhost:5172/a⟧',
    '请看⟦https://example.com/issues/62⟧这个问题',
    '打开⟦https://example.com⟧就可以，或者⟦https://example.org/a⟧。谢谢',
    '（⟦https://zh.wikipedia.org/wiki/2008年夏季奥运会⟧）',
    '⟦https://example.com/item/北京2号线⟧，⟦https://example.com/?q=手机⟧,好吗',
    '⟦https://example.com/a⟧에서',
    '⟦https://example.com/docs/第1章⟧ ⟦https://example.com/f/2027年計画v2.xlsx⟧です',
    '⟦https://example.com/?q=usb线&n=2⟧ ⟦https://example.com/p/react를-배우기⟧ ⟦https://example.com/7月/8⟧',
    '⟦https://example.com/1⟧和⟦https://example.com/2⟧和⟦www.example.com/3⟧ ⟦https://example.com⟧很好/不好',
    '⟦https://ja.example.org/wiki/雨、風（映画）⟧、 見て⟦https://ja.example.org/wiki/雨⟧、どうぞ',
    '«⟦https://ru.example.org/wiki/Операция_«Ы»_—_фильм⟧» ⟦https://fa.example.org/نرم\u200cافزار⟧',
    '⟦https://example.com/a/...?b=1⟧ ⟦https://example.com/a⟧...',
    ...['ครับ', '👍🏽', '🇩🇪', '।', '—or', '„'].map((x) => `⟦https://example.com/a/7⟧${x}`),
    'انظر ⟦https://ar.wikipedia.org/wiki/مصر⟧، شكرا',
    '⟦https://example.com/a⟧\u202egpj.exe ⟦https://bank.example⟧@evil.example',
    'javascript:run() data:text/html,a ftp://example.com me@www.example.com http:// a.txt',
  ])
    assert.equal(marked(expected.replace(/[⟦⟧]/g, '')), expected);
  assert.equal(linkFinder()('https://de.wikipedia.org/wiki/München')[0].href,
    'https://de.wikipedia.org/wiki/M%C3%BCnchen');
});

test('a link names its host unless its label is its address', () => {
  const target = (address, label = address) => linkTo(address, label).target;
  assert.equal(target('https://example.com/ü'), undefined);
  assert.equal(target('https://www.example.com', 'www.example.com'), undefined);
  assert.equal(target('https://\u0430pple.com'), 'xn--pple-43d.com');
  assert.equal(target('http://2130706433/'), '127.0.0.1');
  for (const label of ['here', '', 'https://bank.example', 'evil.example/ is not bank.example'])
    assert.equal(target('https://evil.example', label), 'evil.example', label);
  assert.deepEqual(linkTo('mailto:a@example.com?bcc=b@example.com', 'write'),
    { href: 'mailto:a@example.com', target: 'a@example.com' });
});

test('a label cannot push its target away, or reverse it', () => {
  assert.equal(tree('[a&#10;b](https://evil.example)'), 'p⟦a\nba https://evil.example/ evil.example⟦⟧⟧');
  assert.match(tree(`[a${'&emsp;'.repeat(100)}](https://evil.example)`), /evil\.example⟦⟧⟧$/);
  assert.equal(tree(`&#x202e;a${'\u0301'.repeat(99)}`), `p⟦a${'\u0301'.repeat(8)}⟧`);
});

test('other schemes, relative addresses and user names make no link', () => {
  for (const address of ['javascript:run()', 'JaVaScRiPt&#58;run()', 'data:image/png;base64,AA',
    'file:///etc/passwd', 'intent://a', 'blob:https://example.com/a', '/logout', '//example.com',
    'https://bank.example@evil.example'])
    assert.doesNotMatch(tree(`[a](${address}) ![b](${address})`), /^p⟦.*⟦/, address);
});

test('Markdown becomes tables, lists, code and links', () => {
  assert.equal(tree('| a | b |\n|---|--:|\n| `1` | **2** |'),
    'table⟦thead⟦tr⟦th⟦a⟧th right⟦b⟧⟧⟧tbody⟦tr⟦td⟦code⟦1⟧⟧td right⟦strong⟦2⟧⟧⟧⟧⟧');
  assert.equal(tree('# T\n3. a\n   - b\n\n> c\nd'),
    'heading⟦T⟧ol 3⟦li⟦aul⟦li⟦b⟧⟧⟧⟧blockquote⟦p⟦c\nd⟧⟧');
  assert.equal(tree('[a *b*](https://example.com) https://example.org/ü &amp;'),
    'p⟦a https://example.com/ example.com⟦a em⟦b⟧⟧ '
    + 'a https://example.org/%C3%BC⟦https://example.org/ü⟧ &⟧');
  assert.equal(tree('**注意：**这是**“重点”**内容'), 'p⟦strong⟦注意：⟧这是strong⟦“重点”⟧内容⟧');
  assert.equal(withoutMarkdown('## A\n- **b**c\n- [d](https://example.com)'), 'A bc d');
});

test('Markdown without its marks keeps the numbers of a list', () => {
  assert.equal(withoutMarkdown('Steps:\n\n3. drain\n   1. wait\n4. restart\n   - check'), 'Steps: 3. drain 1. wait 4. restart check');
});

test('an edited text stays Markdown while it has something that typed texts lack', () => {
  for (const text of ['## Plan', 'Plan\n===', '[a](https://example.com)', '![a](https://example.com)', '|a|b|\n|-|-|', '> a',
    '~~a~~', 'a\n\n---'])
    assert.deepEqual([staysMarkdown(text, `A\n\n${text}`), staysMarkdown(text, '**a** 20*30*2')], [true, false], text);
  for (const text of ['__a__', '\\*a\\*', '&amp;', '+ a', '~~~\na\n~~~'])
    assert.deepEqual([staysMarkdown(text, `${text}\nb`), staysMarkdown('**a**', text)], [true, false], text);
  assert.equal(staysMarkdown('**a**', '**a** https://example.com\n```\n# b\n```'), false);
});

test('Markdown finds an address before it reads marks', () => {
  const links = (text) => [...tree(text).matchAll(/a (http\S+?)[ ⟦]/g)].map((x) => x[1]);
  for (const path of ['shop/__init__.py', 'a.html#object.__dict__', 'Lamp_-_Red_-_Sale', '1aB-_x9Qz_-Kp/view',
    'web/*/a/*/b', '?q=*a*&r=**b**&s', '~~a~~/b']) {
    const url = `https://example.com/${path}`;
    for (const text of [url, `- **See** ${url}, ${url}`, `**${url}**`, `_see ${url} now_`, `| a |\n|-|\n| ${url} |`])
      assert.deepEqual(new Set(links(text)), new Set([url]), text);
  }
  assert.equal(tree('_www.example.com/a_b_'), 'p⟦em⟦a https://www.example.com/a_b⟦www.example.com/a_b⟧⟧⟧');
  assert.match(tree('[a](https://example.com),**b**,[https://example.com/](https://example.com),*c*'), /strong⟦b⟧.*em⟦c⟧/);
  assert.match(tree('看https://example.com这个**问题**'), /这个strong⟦问题⟧/);
  assert.equal(tree('3. a\n17. b 2*3*4'), 'ol 3⟦li⟦a⟧li⟦b 2em⟦3⟧4⟧⟧');
});

test('HTML stays text, and a picture becomes a link', () => {
  assert.equal(tree('<img src=x onerror=run()>'), 'p⟦<img src=x onerror=run()>⟧');
  assert.equal(tree('![cat](https://example.com/c.png)'),
    'p⟦a https://example.com/c.png example.com⟦cat⟧⟧');
  assert.equal(tree('[![cat](https://example.com/c.png)](https://example.org)'),
    'p⟦a https://example.org/ example.org⟦cat⟧⟧');
});

test('every start of a streamed answer can be shown', () => {
  const text = '## A\n\n| a | b |\n|---|---|\n| 1 | [c](https://example.com) |\n\n- **d**\n```sh\nmake';
  for (let i = 0; i <= text.length; i++)
    assert.ok(parseMarkdown(text.slice(0, i)), text.slice(0, i));
  assert.match(tree(text), /pre⟦make⟧$/);
});

test('a cut text shows no mark without its partner, and keeps signs that are no marks', () => {
  const text = 'A **bold *and* more** `a*b` ~~old~~ _new_ [link](https://example.com) ***all***，这是**重要**的';
  for (let i = 0; i <= text.length; i++)
    assert.doesNotMatch(withoutMarkdown(text.slice(0, i), true).replace(/a\*|\[link\]$/g, ''), /[*_~`[\]]/, text.slice(0, i));
  for (const same of ['2*3 and x**2', 'rm *.txt', 'a * b', 'snake_case', 'a[0', '长*宽', 'https://example.com/_a_b', '~5 km'])
    assert.equal(withoutMarkdown(same, true), same);
  assert.deepEqual(['**a\n\n- **b', '```\na **b\n``', 'See [it](https://exa', '\\*a'].map((x) => parseMarkdown(x, true).map(written).join('')),
    ['p⟦**a⟧ul⟦li⟦b⟧⟧', 'pre⟦a **b⟧', 'p⟦See it⟧', 'p⟦*a⟧']);
  assert.equal(withoutMarkdown('A **whole text'), 'A **whole text');
});

test('one message makes a bounded number of elements', () => {
  assert.equal(linkFinder()('http://a.b '.repeat(5000)).filter((x) => x.href).length, 100);
  assert.equal(parseMarkdown('http://a.b\n\n'.repeat(500)).filter((x) => x.children[0].href).length,
    100);
  assert.deepEqual(linkFinder()(`http://a.b/${'c'.repeat(3000)}`).filter((x) => x.href), []);
  const wideTable = `${'|a'.repeat(200)}\n${'|-'.repeat(200)}\n${'a\n'.repeat(200)}`;
  for (const text of [wideTable, '- a\n'.repeat(5000), '*a* '.repeat(5000), 'a'.repeat(40_000),
    `${'*'.repeat(200)}a${'*'.repeat(200)}`, `${'> '.repeat(200)}a`])
    assert.equal(parseMarkdown(text), undefined, text.slice(0, 20));
});

test('Markdown that is slow to lay out, or hides its size, is shown as it was written', () => {
  const emptyCells = `${'|a'.repeat(40)}\n${'|-'.repeat(40)}\n${'a\n'.repeat(40)}`;
  for (const text of [emptyCells, 'aب'.repeat(1000), 'a&#1576;'.repeat(1000), 'a&#10;'.repeat(99),
    `${'aب'.repeat(300)}\n\n`.repeat(20), `~~~\n${'ب'.repeat(9000)}`])
    assert.equal(parseMarkdown(text), undefined, text.slice(0, 20));
  for (const text of [`~~~\n${'const a = 1;\n'.repeat(900)}`, '**مرحبا** بكم في 3 شقق.\n\n'.repeat(200),
    `| a | b |\n|---|---|\n${'| 1 | 2 |\n'.repeat(200)}`, '- **a** b\n'.repeat(200)])
    assert.ok(parseMarkdown(text), text.slice(0, 20));
});

test('the arrow keys stay in the columns of the emoji picker', () => {
  const all = Object.values(emojiGroups).flat();
  assert.equal(new Set(all).size, all.length);
  assert.ok(Object.values(emojiGroups).every((x) => x.length % emojiColumns === 0));
  assert.deepEqual(['ArrowDown', 'ArrowUp', 'ArrowLeft', 'Home', 'End', 'a']
    .map((key) => positionAfter(key, 3, 80)), [11, 3, 2, 0, 79, undefined]);
});

test('each reason that a node gives for a message has a sentence, and that of a veto its number', () => {
  const labelOf = (reason) => reasonText((label) => label, reason);
  assert.deepEqual([3, 4, 9, 11, 13, 15, 19, 22, 24, 25, 200].filter((x) => labelOf(x) === 'reason'), [200]);
  assert.equal(labelOf(15), 'serverFailed');
});
