import assert from 'node:assert/strict';
import { test } from 'node:test';

import { load } from './load.mjs';

const { fitting } = await load('text/keywords.ts');
const { excerptOf } = await load('text/excerpts.ts');

test('a word without accents finds a name with them, but not the reverse', () => {
  for (const [plain, accented] of [['resume', 'Résumé'], ['resume', 're\u0301sume\u0301'],
    ['duong', 'Đường'], ['lodz', 'ŁÓDŹ'], ['coeur', 'Cœur'], ['замок', 'за\u0301мок'], ['שלום', 'שָׁלוֹם']]) {
    assert.deepEqual([fitting(plain)(accented), fitting(accented)(accented), fitting(accented)(plain)],
      [true, true, false], plain);
  }
});

test('the spellings that the node treats as equal are equal, and words have any order', () => {
  for (const [one, other] of [['straße', 'STRASSE'], ['ёлка', 'ЕЛКА'], ['οδός', 'ΟΔΟΣ'], ["o'neil", 'O’Neil'],
    ['İpek', 'ipek'], ['ガイド', 'ｶﾞｲﾄﾞ'], ['أحمد', 'احمد'], ['کتابی', 'كتابي'], ['۴٢', '42'], ['ann lee', 'Lee, Ann']])
    assert.ok(fitting(one)(other) && fitting(other.replace(',', ''))(one), one);
});

test('a mark that makes another letter is no accent', () => {
  for (const [keyword, name] of [['мои', 'мой'], ['はん', 'ぱん'], ['하', '한'], ['ปา', 'ป่า'], ['कम', 'काम']])
    assert.equal(fitting(keyword)(`${name} é`), false, keyword);
});

test('an excerpt marks the word as it was written', () => {
  assert.deepEqual(excerptOf('My Résumé, re\u0301sume\u0301', 'resume'), ['My ', 'Résumé', ', ', 're\u0301sume\u0301', '']);
  assert.deepEqual(excerptOf('resume résumé', 'RÉSUMÉ'), ['resume ', 'résumé', '']);
  assert.deepEqual(excerptOf('in Łódź (a+b)', 'lodz (a+b)'), ['in ', 'Łódź', ' ', '(a+b)', '']);
});
