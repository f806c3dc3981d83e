// Finds names, mentions them, and shows them.
import assert from 'node:assert/strict';
import { test } from 'node:test';

import { load } from './load.mjs';

const { barrierText } = await load('conversation/rights.ts');
const { initialsOf } = await load('text/initials.ts');
const { ranked } = await load('text/keywords.ts');
const { translator } = await load('text/language.ts');
const { directed, mentionFinder, mentionIn } = await load('text/mentions.ts');
const { matching } = await load('text/people.ts');

test('the whole name comes first, then its start, the start of a word, and any other part', () => {
  const found = (keyword, names) => ranked(names, keyword, (x) => [x]);
  assert.deepEqual(found('ann', ['Joanna', 'Ben', 'Lee-Ann', 'Hanna', 'Anna', 'Ánn']), ['Ánn', 'Anna', 'Lee-Ann', 'Joanna', 'Hanna']);
  assert.deepEqual(found('ｅｌｏ', ['Melodie', 'Élodie']), ['Élodie', 'Melodie']);
  assert.deepEqual(found('lee a', ['Ashlee Ma', 'Ann Lee', 'Lee Ann']), ['Lee Ann', 'Ann Lee', 'Ashlee Ma']);
  assert.deepEqual(found('明', ['王小明', '明明']), ['明明', '王小明']);
  assert.deepEqual(found(' ', ['b', 'a']), ['b', 'a']);
  const people = [{ uid: 'u1', name: 'Ruben' }, { uid: 'u2', name: 'X', title: 'Bench' }, { uid: 'ben', name: 'Y' }];
  assert.deepEqual(matching(people, '＠ben').map((x) => x.uid), ['ben', 'u2', 'u1']);
});

test('a mention can begin with a wide @, and lack accents or capitals if only one name fits', () => {
  const people = ['Élodie', '田中', 'Max', 'Max Will', 'René', 'Rene'].map((name, i) => ({ uid: `u${i}`, name }));
  for (const [text, ...uids] of [['＠田中さん', 'u1'], ['はい＠Élodie', 'u0'], ['@elodie hi', 'u0'], ['@Max will come', 'u2'],
    ['@René', 'u4'], ['@rene'], ['@elodies'], ['a＠elodie.example']])
    assert.deepEqual(mentionIn(text, people).uids, uids, text);
  assert.deepEqual(['＠all', '@All'].map((x) => mentionIn(x, people).all), [true, false]);
  assert.deepEqual(mentionFinder(['Élodie'])('a ＠ELODIE!'), ['a ', '＠ELODIE', '!']);
});

test('the spelling of a mention can be longer or shorter than the name, but has its words', () => {
  const people = ['Strauß', 'Æsa', 'Zoe\u0308', 'Anna', 'Weiss Lee', 'Rene\u0301', 'Rene'].map((name, i) => ({ uid: `u${i}`, name }));
  for (const [text, ...uids] of [['@strauss hi', 'u0'], ['@aesa, @STRAUSS', 'u1', 'u0'], ['@Zoë', 'u2'], ['@zoe hi', 'u2'],
    ['@weiß lee!', 'u4'], ['@René', 'u5'], ['@straus'], ['@strausse'], ['@an na'], ['@ anna'], ['@U2']])
    assert.deepEqual(mentionIn(text, people).uids, uids, text);
  assert.deepEqual(mentionFinder(['Strauß', 'Zoë'])('@strauss @zoe\u0308 !'), ['', '@strauss', ' ', '@zoe\u0308', ' !']);
});

test('a mention does not set the direction of its line', () => {
  const words = () => ['علي حسن', 'Ben'];
  assert.deepEqual(directed('@علي حسن 3 apples', words), { dir: 'ltr', line: '\u200e\u2068@علي حسن\u2069 3 apples' });
  assert.deepEqual(directed('@Ben مرحبا', words), { dir: 'rtl', line: '\u200f\u2068@Ben\u2069 مرحبا' });
  assert.equal(directed('@احمد please call me!', () => ['أحمد']).dir, 'ltr');
  assert.equal(directed('@bob smith jr. اتصل بي!', () => ['Bob Smith Jr.']).dir, 'rtl');
  for (const line of ['@علي حسن', '@x مرحبا']) assert.deepEqual(directed(line, words), { line });
  assert.deepEqual(directed('@Ben hello', assert.fail), { line: '@Ben hello' });
});

test('initials are letters or digits', () => {
  for (const [name, initials] of [['ann lee ma', 'AL'], ['🎉 Party 2027', 'P2'], ['Ann & Ben', 'AB'], ['#general', 'G'],
    ['"Ann" 👩‍💻', 'A'], ['Ann (Sales)', 'A'], ['[EXT] Ann Lee', 'AL'], ['(Ann)', 'A'], ['e\u0301lodie', 'É'], ['ßa ǆ', 'SǄ'],
    ['【公式】田中', '田'], ['\u200f\u3164 ⭐ الحسن علي', 'ح'], ['𠮷田', '𠮷'], ['🎉 …', ''], ['', ''],
    ['ℹ️ Info', 'I'], ['½ ²x', 'X'], ['1️⃣ Team', 'T'], ['① Ⓜ️ Shop', 'S'], ['ʻOhana ٣', 'O٣']])
    assert.equal(initialsOf(name), initials, name);
});

test('only a group with an owner speaks of one, unless the host page has replaced that text', () => {
  const note = (owner, texts) => barrierText({ ownerOf: () => owner }, translator('en', texts), { type: 2 }, 'readOnlyNote');
  assert.deepEqual([note('ann'), note(''), note('', { readOnlyNote: 'News only' })],
    ['Only the owner and the admins can write in this group.', 'This group is read-only.', 'News only']);
});
