// Tests what a written text mentions, how it is trimmed, and the previews of links.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setImmediate as turn } from 'node:timers/promises';

import { load } from './load.mjs';

const { LinkPreviews, previewIn } = await load('text/link_previews.ts');
const { firstWebLink } = await load('text/trees.ts');
const { parseMarkdown } = await load('text/markdown.ts');
const { mayBeName, mentionIn, queryBefore } = await load('text/mentions.ts');
const { checkedName } = await load('text/names.ts');
const { trimmed } = await load('text/plain.ts');
const { proseIn } = await load('text/prose.ts');
const parsers = { links: await load('text/links.ts'), typed: await load('text/typed.ts'), markdown: { parseMarkdown } };

test('an at sign in a link or in code mentions nobody, also before the parsers have arrived', () => {
  for (const loaded of [parsers, { typed: parsers.typed }, {}]) {
    const mention = (text, format) => mentionIn(proseIn(text, format, loaded), [{ uid: 'ben', name: 'Ben' }]);
    for (const format of ['plain', 'typed', 'markdown']) {
      const code = format === 'plain' ? [] : ['not `@all` here', '```\nnotify @all\n```', '`a` `npm i @ben/x`'];
      for (const text of ['https://example.com/@all/1', 'www.example.com/?by=@ben', ...code]) {
        assert.deepEqual(mention(text, format), { uids: [], all: false }, text);
        assert.deepEqual(mention(`@Ben\n${text}\n**@all**`, format), { uids: ['ben'], all: true }, text);
      }
    }
    assert.equal(mention('`@all`', 'plain').all, true, 'a plain text has no code');
  }
  assert.equal(proseIn('[@all](https://example.com)', 'markdown', parsers), '');
});

test('the name after an at sign can have several words, but a sentence is none', () => {
  assert.deepEqual(['Hi @', 'Hi @Jane D', '@Jane Doe ', '@ Jane', '@Jane\nD'].map((x) => queryBefore(x)),
    ['', 'Jane D', undefined, undefined, undefined]);
  const names = ['Jane Doe', 'Jane Mary Dürr', 'Jane Adams', 'Jane', 'Dora Jane'];
  assert.deepEqual(['jane d', 'Jane du', 'Jane a', 'Jane Doe do'].map((x) => names.filter((y) => mayBeName(x, y))),
    [['Jane Doe', 'Jane Mary Dürr'], ['Jane Mary Dürr'], ['Jane Adams'], []]);
});

test('the first of several lines keeps its indentation', () => {
  assert.deepEqual(['\n \n    if a:\n        b\n', '\ta\n\tb', '  a \n', ' ```\n a\n```', ' \n '].map(trimmed),
    ['    if a:\n        b', '\ta\n\tb', 'a', '```\n a\n```', '']);
});

test('a name must have something that a reader sees', () => {
  for (const blank of ['', '  ', '\u3000\u200b', '\u3164'])
    assert.throws(() => checkedName(blank), { label: 'noName' });
  assert.deepEqual([' Team ', '🎉'].map(checkedName), ['Team', '🎉']);
});

test('a chosen name mentions none of its namesakes', () => {
  const people = [{ uid: 'u1', name: 'Ann' }, { uid: 'u2', name: 'Ann' }, { uid: 'u3', name: 'u1' },
    { uid: 'u4', name: 'all' }];
  const mention = (text, ...chosen) => mentionIn(text, people, undefined, chosen);
  assert.deepEqual(mention('@Ann', 'u2'), { uids: ['u2'], all: false });
  assert.deepEqual(mention('@Ann', 'u3', 'gone'), { uids: ['u1', 'u2'], all: false });
  assert.deepEqual(mention('@u1 @all', 'u3', 'u4'), { uids: ['u3', 'u4'], all: false });
  assert.deepEqual(mention('@u1 @all'), { uids: ['u1'], all: true });
});

test('only a link that the reader sees gets a preview', () => {
  const first = (text) => firstWebLink(parseMarkdown(text));
  assert.equal(first('[x]: https://a.example\n\n`https://b.example` [c](mailto:c@c.example) **https://d.example**'),
    'https://d.example/');
  assert.equal(first('[https://a.example](https://b.example)'), 'https://b.example/');
});

test('a preview has only short texts, and a picture from the web', () => {
  assert.deepEqual(previewIn({ title: `a\n${'b'.repeat(999)}`, description: {}, image: 'javascript:x', url: 'y' }),
    { title: `a ${'b'.repeat(198)}`, description: '', image: '' });
  assert.deepEqual([undefined, null, 'text', 7, {}, { title: ' ' }].map(previewIn), Array(6).fill(null));
});

test('the hook gets each link once, four at a time, and none that has left the page', async (t) => {
  t.mock.timers.enable({ apis: ['setTimeout'] });
  const [previews, calls, shown] = [new LinkPreviews(), new Map(), []];
  const hook = (url, { signal }) => new Promise((resolve) => calls.set(url, { resolve, signal }));
  const want = (url) => previews.want(url, hook, () => shown.push(url));
  const [leave] = [...'abcdeff'].map(want);
  await turn();
  assert.deepEqual([...calls.keys()], [...'fedc']);
  leave();
  calls.get('f').resolve({ title: 'F' });
  await turn();
  assert.deepEqual([[...calls.keys()], shown, previews.of('f').title], [[...'fedcb'], ['f', 'f'], 'F']);

  t.mock.timers.tick(10_000);
  await turn();
  assert.ok(calls.get('e').signal.aborted && !calls.get('f').signal.aborted);
  calls.clear();
  [...'ef'].forEach(want);
  await turn();
  assert.deepEqual([...calls.keys()], ['e'], 'only the failed one is asked again');
});
