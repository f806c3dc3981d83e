// The files of the languages, and all logic that depends on a language or on its direction.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { test } from 'node:test';

import { load } from './load.mjs';

const { messageIn } = await load('embed/protocol.ts');
const { directedKey, letterOf } = await load('frame/shortcuts.tsx');
const { languageOf, translator } = await load('text/language.ts');
const { loadedLanguages } = await load('text/language_files.ts');
const { mentionIn, queryBefore, wordFor, wordsForAll } = await load('text/mentions.ts');
const { replyText } = await load('text/names.ts');
const { sizeText, wordsToSave } = await load('text/previews.ts');
const { lineText } = await load('text/system_lines.ts');
const { clockText, localDuration } = await load('text/times.ts');

const filesIn = (folder) => readdirSync(new URL(folder, import.meta.url));

const all = {};
for (const file of filesIn('../src/text/languages'))
  all[file.replace('.ts', '')] = (await load(`text/languages/${file}`)).default;

const speaking = (tag, texts) =>
  translator(tag, texts, loadedLanguages.includes(languageOf(tag)) ? all[languageOf(tag)] : undefined);

const placeholdersIn = (text) => [...new Set(text.match(/\{[^}]*\}/g))].sort();

test('every file of a language is built in or can be loaded', () => {
  assert.deepEqual(Object.keys(all).sort(), ['en', ...loadedLanguages].sort());
});

for (const [name, texts] of Object.entries(all))
  test(`${name} has the keys, the placeholders and the plural forms`, () => {
    assert.deepEqual(Object.keys(texts).sort(), Object.keys(all.en).sort());
    const rules = new Intl.PluralRules(name.replace('_', '-'));
    const counts = Array.from({ length: 1000 }, (_, i) => i);
    const forms = [...new Set(['other', ...counts.map((x) => rules.select(x))])].sort();
    // A form for a single number can say it with a word.
    const isExact = (form) => counts.filter((x) => rules.select(x) === form).length === 1;
    for (const [key, english] of Object.entries(all.en)) {
      const own = typeof texts[key] === 'string' ? { other: texts[key] } : texts[key];
      if (english.other || texts[key].other) assert.deepEqual(Object.keys(own).sort(), forms, key);
      const wanted = placeholdersIn(english.other ?? english);
      for (const [form, text] of Object.entries(own)) {
        const found = placeholdersIn(text);
        const omitted = isExact(form) && found.length < wanted.length ? -1 : undefined;
        assert.deepEqual(found, wanted.slice(0, omitted), `${key} ${form}`);
        assert.notEqual(text.trim(), '', key);
      }
    }
  });

test('a tag names its file', () => {
  assert.deepEqual(['de-AT', 'pt_BR', 'ZH-tw', 'zh-HK', 'zh-Hant', 'zh_Hant_CN', 'zh-Hans-HK', 'zh', '??'].map(languageOf),
    ['de', 'pt', 'zh_hant', 'zh_hant', 'zh_hant', 'zh_hant', 'zh', 'zh', 'en']);
});

test('a tag that Intl rejects, or does not take for Chinese, names its file too', () => {
  const tags = {
    zh: ['zh-cmn-Hans', 'zh-cmn-Hans-CN', 'ZH-CMN', 'cmn-Hans', 'zh-CHS', 'zh_CN.UTF-8', 'zh_CN_#Hans', 'yue-Hans', 'zh-min-nan'],
    zh_hant: ['zh-cmn-Hant', 'zh-cmn-Hant-HK', 'cmn-TW', 'zh-CHT', 'zh-yue', 'yue', 'yue-Hant-HK', 'zh_TW_#Hant'],
    de: ['de_DE@euro', 'de-informal', 'de-', `de${'-?'.repeat(99_999)}`],
    de_formal: ['de-x-formal', 'de-formal', 'de-CH-x-formal', 'de_DE_formal', 'de@formal', 'DE-X-FORMAL'],
    ar: ['ar-arb'],
  };
  for (const [name, some] of Object.entries(tags))
    for (const tag of some) assert.equal(languageOf(tag), name, tag.slice(0, 20));
  assert.deepEqual([translator('zh-cmn-Hans')('send'), translator('zh-cmn-Hans').locale], ['发送', 'zh-Hans']);
  assert.equal(speaking('de-CH-x-formal').number(1.5), '1.5');
});

test('the formal German never says "du"', () => {
  const pronoun = /\b(du|dich|dir|dein\w*|hast|bist|wirst|kannst|darfst)\b/i;
  // Nearly each imperative for "du" ends with "e". So a new word of that form must be judged here.
  const clauseStart = /(?:^|[.:?!,] |(?<=[Bb]itte )|oder |und )(\p{L}+e|[Bb]leib|[Gg]ib|[Nn]imm|[Ll]ies|[Ss]ieh|[Ll]ass) (?=\p{L})/gu;
  const noVerb = new Set(('sie die diese eine keine alle neue weitere bitte ihre letzte angeheftete suche gruppe ' +
    'blockierte sexuelle hände tiere einige mehrere aufnahme name interne ungelesene spätere umfrage').split(' '));
  const saysDu = (text) => pronoun.test(text) || [...text.matchAll(clauseStart)].some((x) => !noVerb.has(x[1].toLowerCase()));
  const keysWithDu = (texts) => Object.keys(texts).filter((x) => (texts[x].other ? Object.values(texts[x]) : [texts[x]]).some(saysDu));
  assert.deepEqual(keysWithDu(all.de_formal), []);
  // This also shows that the test finds each text that needed a formal version.
  assert.deepEqual(Object.keys(all.de).filter((x) => JSON.stringify(all.de[x]) !== JSON.stringify(all.de_formal[x])), keysWithDu(all.de));
});

test('a count chooses its form', () => {
  const members = (tag, ...counts) => counts.map((x) => speaking(tag)('memberCount', x));
  assert.deepEqual(members('en', 1, 1000), ['1 member', '1000 members']);
  assert.deepEqual(members('de', 1, 1000), ['1 Mitglied', '1.000 Mitglieder']);
  assert.deepEqual(members('ru', 21, 3, 11), ['21 участник', '3 участника', '11 участников']);
  assert.deepEqual(members('ar-EG', 2, 3), ['عضوان', '٣ أعضاء']);
});

test('English stands in for a missing text or file, with its own forms and direction', () => {
  assert.equal(translator('ru', undefined, {})('memberCount', 21), '21 members');
  const t = translator('ar');
  assert.deepEqual([t('send'), t.locale, t.dir], ['Send', 'en', 'ltr']);
  assert.deepEqual([speaking('ar').dir, translator('he', { today: 'היום' }).dir], ['rtl', 'rtl']);
});

const naming = (t) => ({ t, has: () => false, foundNames: { of: (x) => x.name },
  chat: { uid: 'ann', isBlocked: () => false, profile: (x) => ({ name: x === 'ben' ? 'Ben' : x }) } });

const line = (t, action, by, ...uids) =>
  lineText(naming(t), { from: '', payload: { type: 1100, action, operator_uid: by, uids } });

test('a sentence about the reader has its own grammar', () => {
  const t = speaking('de');
  assert.deepEqual([['ann', 'ben'], ['ben', 'ann'], ['', 'ann'], ['ann', 'ann'], ['ben', 'ann', 'x'], ['', 'ben', 'ann']]
    .map((x) => line(t, 'members_added', ...x)),
  ['Du hast Ben hinzugefügt', 'Ben hat dich hinzugefügt', 'Du wurdest zur Gruppe hinzugefügt', 'Du bist beigetreten',
    'Ben hat dich und 1 weitere Person hinzugefügt', 'Zur Gruppe hinzugefügt: Ben, du']);
  assert.deepEqual(['ann', 'ben'].map((x) => replyText(naming(t), x)), ['Antwort auf deine Nachricht', 'Antwort an Ben']);
});

test('a replaced text holds where it has been split, or has got plural forms', () => {
  const added = (texts, ...users) => line(speaking('en', texts), 'members_added', ...users);
  assert.equal(added({ lineAddedBy: '{0} invited {1}' }, 'ann', 'ben'), 'You invited Ben');
  assert.equal(added({ lineAddedBy: '{0} invited {1}' }, 'ben', 'ann'), 'Ben invited you');
  assert.equal(added({ lineAddedBy: '{0} invited {1}', lineYouAdded: '{1} is your guest' }, 'ann', 'ben'), 'Ben is your guest');
  assert.equal(added({ youAsSubject: 'I' }, 'ann', 'ben'), 'I added Ben');
  assert.equal(added({ youAsObject: 'me' }, '', 'ann'), 'Added to the group: me');
  assert.equal(added({ andOneMore: '{0} and a friend' }, 'ann', 'ben', 'x'), 'You added Ben and a friend');
  assert.equal(added({ onePerson: 'a friend' }, 'ben', 'x'), 'Ben added a friend');
  assert.equal(replyText(naming(speaking('en', { replyTo: 'To: {0}' })), 'ann'), 'To: You');
  const members = (texts) => [1, 2].map((x) => speaking('en', texts)('memberCount', x));
  assert.deepEqual(members({ memberCount: '{0} pupils' }), ['1 member', '2 pupils']);
  assert.deepEqual(members({ oneMember: 'alone' }), ['alone', '2 members']);
  assert.deepEqual(members({ memberCount: { one: 'a pupil', other: '{0} pupils' } }), ['a pupil', '2 pupils']);
});

test('the link that saves a file has the word order of its language', () => {
  const link = (t, name = 'a.mov') => {
    const [before, after = ''] = wordsToSave(t, name);
    return before + name + after;
  };
  assert.deepEqual(['en', 'de', 'ko'].map((x) => link(speaking(x))), ['Save a.mov', 'a.mov speichern', 'a.mov 저장']);
  assert.equal(link(speaking('de'), ''), 'Speichern');
  assert.equal(link(speaking('it', { save: 'Salva' })), 'Salva a.mov');
  assert.equal(link(speaking('nl', { save: 'Opslaan', saveFile: '{0} opslaan' })), 'a.mov opslaan');
});

test('an app can send plural forms to its WebView', () => {
  const texts = { send: 'Go', memberCount: { one: 'a', other: 'b', few: 1 }, write: 1, chats: { one: 'a' } };
  assert.deepEqual(messageIn(JSON.stringify({ type: 'start', uid: 'ann', texts })).texts,
    { send: 'Go', memberCount: { one: 'a', other: 'b' } });
});

test('times and sizes follow the locale, and plain en and zh keep 24 hours', () => {
  const time = new Date(2025, 0, 1, 14, 5).getTime();
  assert.deepEqual(['en', 'zh', 'zh-CN', 'en-GB', 'de', 'it', 'en-US'].map((x) => clockText(speaking(x), time).replace(/\s/, ' ')),
    ['14:05', '14:05', '14:05', '14:05', '14:05', '14:05', '2:05 PM']);
  assert.equal(localDuration(65, speaking('ar-EG')), '١:٠٥');
  assert.deepEqual(['en', 'de', 'fr'].map((x) => sizeText(speaking(x), 1_500_000)), ['1.5 MB', '1,5 MB', '1,5 Mo']);
});

test('the word for all of each language mentions all, and a reader of any language knows it', () => {
  for (const name of Object.keys(all)) {
    const t = speaking(name.replace('_', '-'));
    const mentionsAll = (text, words = wordsForAll(t)) => mentionIn(text, [], words).all;
    assert.ok(mentionsAll(`@${t('allWord')} 1`) && mentionsAll('@all'), name);
    assert.ok(mentionsAll(`@${t('allWord')}`, wordsForAll(speaking('en'), true)), name);
  }
  assert.ok(mentionIn('@tutti', [], wordsForAll(speaking('it', { allWord: 'tutti' }))).all);
  assert.equal(queryBefore('＠全', 2), '全');
});

test('a longer word, a word of another language and a name do not mention all', () => {
  for (const [tag, text] of [['de', '@allein'], ['ru', '@всегда'], ['ar', '@الجميعة'], ['en', '@todos']])
    assert.equal(mentionIn(text, [], wordsForAll(speaking(tag))).all, false, text);
  assert.equal(wordFor({ uid: 'u1', name: 'alle' }, [], wordsForAll(speaking('de'))), 'u1');
});

test('a value cannot turn the words around it', () => {
  assert.deepEqual([['en', 'Ben'], ['en', 'علي'], ['ar', 'Ben\u2069!']].map(([tag, x]) => speaking(tag)('replyTo', x)),
    ['Reply to Ben', 'Reply to \u2068علي\u2069', 'الرد على \u2068Ben!\u2069']);
});

test('a name in any script from right to left is isolated', () => {
  for (const name of ['דנה', '\u0840\u0841', '\u{10d00}', '\u200f1'])
    assert.equal(speaking('en')('oneTyping', name), `\u2068${name}\u2069 is typing…`);
});

test('the arrow keys follow the direction, and the letter keys work with other scripts', () => {
  assert.deepEqual(['de', 'ar'].map((x) => directedKey(speaking(x), { key: 'ArrowLeft' })), ['ArrowLeft', 'ArrowRight']);
  assert.deepEqual([['к', 'KeyR'], ['R', 'KeyO'], ['é', 'KeyE'], ['Delete', 'Delete']]
    .map(([key, code]) => letterOf({ key, code })), ['r', 'r', 'é', 'delete']);
});

test('no style names the left or the right side', () => {
  const side = /(?<![-\w])((margin-|padding-|border-)?(left|right)(-\w+)?:|border-\w+-(left|right)-|(float|text-align): (left|right))/;
  const unequal = /(?<![-\w])(margin|padding|inset): [-\w.%]+ ([-\w.%]+) [-\w.%]+ (?!\2;)[-\w.%]+;/;
  const isPhysical = (x) => side.test(x) || unequal.test(x);
  assert.ok(['a { left: 0; }', '  margin-right: 1px;', '  padding: 0 1px 0 2px;'].every(isPhysical));
  const lines = filesIn('../styles').flatMap((file) => readFileSync(new URL(`../styles/${file}`, import.meta.url), 'utf8')
    .split('\n').map((x) => `${file} ${x}`));
  // The author of a table chooses the side of a column.
  assert.deepEqual(lines.filter((x) => isPhysical(x) && !x.includes('data-align')), []);
});
