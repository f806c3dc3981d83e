// Compares what the user has typed with a text, by the main rules of the node's search.

const pairsIn = (text: string) => new Map(text.split(' ').map((x) => [x.charAt(0), x.slice(1)]));

/** Each pair is a character and what it counts as. See messages/chat/search/text_folder.cpp. */
const sameLetters = pairsIn(
  `ßss ςσ ıi ‘' ’' ʻ' ʼ' “" ”" ` +
    '\u0629\u0647 \u06d5\u0647 \u0649\u064a \u06cc\u064a \u0671\u0627 \u06a9\u0643',
);

/** What people type for the letters with a stroke, and for the ligatures. */
const typedLetters = pairsIn('æae ðd øo þth đd ħh łl œoe ŧt');

const isAscii = (text: string) => /^[ -~]*$/.test(text);

const respelled = (text: string, by: Map<string, string>) =>
  text.replace(/[^ -~]/g, (x) => by.get(x) ?? x);

/** Keeps the accents, except those that even careful writers leave out. */
function exactForm(text: string): string {
  if (isAscii(text)) return text.toLowerCase().replace(/ /g, '');
  return respelled(text.normalize('NFKD').toLowerCase(), sameLetters)
    .replace(/[\p{DI}\s\u0640]|[\u064b-\u065f\u0670]/gu, '')
    .replace(/[\u0660-\u0669\u06f0-\u06f9]/g, (x) => String(x.charCodeAt(0) % 16))
    .replace(/([α-ω])[\u0300-\u036f]+|(е)\u0308|(i)\u0307/g, '$1$2$3')
    .normalize('NFC');
}

/** In Japanese, Thai or the Cyrillic short i, a mark makes another letter, and so it stays. */
function withoutAccents(exact: string): string {
  if (isAscii(exact)) return exact;
  const letters = exact.replace(/[\xc0-\u024f\u1e00-\u1eff]/g, (x) => x.normalize('NFD'));
  return respelled(letters.replace(/[\u0300-\u036f\u0591-\u05bd\u05bf-\u05c7]/g, ''), typedLetters);
}

const wordsOf = (keyword: string) => keyword.split(/\s+/).filter((x) => x);

/** Returns a name without its case, accents and spaces. */
export const looseForm = (name: string): string => withoutAccents(exactForm(name));

function formsOf(name: string): string[] {
  const exact = exactForm(name);
  return [exact, withoutAccents(exact)];
}

/** Returns a test for the names that have all words of `keyword`. A word with accents is exact. */
export function fitting(keyword: string): (name: string) => boolean {
  const words = wordsOf(keyword).map(exactForm);
  return (name) => {
    const both = formsOf(name).join(' ');
    return words.every((x) => both.includes(x));
  };
}

/**
 * Returns the items with a name that fits `keyword`, best first: the whole name, its start, the
 * starts of its words, and any other part. Equal ones keep their order.
 */
export function ranked<T>(
  items: readonly T[],
  keyword: string,
  namesOf: (item: T) => (string | false | undefined)[],
): T[] {
  const [whole, words, fits] = [
    exactForm(keyword),
    wordsOf(keyword).map(exactForm),
    fitting(keyword),
  ];
  if (!whole) return [...items];
  function rankOf(name: string): number {
    const forms = formsOf(name);
    if (forms.includes(whole)) return 0;
    if (forms.some((x) => x.startsWith(whole))) return 1;
    const starts = name.split(/[\s\p{P}]/u).flatMap(formsOf);
    return words.every((word) => starts.some((x) => x.startsWith(word))) ? 2 : 3;
  }
  return items
    .map((item) => ({
      item,
      rank: Math.min(...namesOf(item).map((x) => (x && fits(x) ? rankOf(x) : Infinity))),
    }))
    .filter((x) => x.rank < Infinity)
    .sort((a, b) => a.rank - b.rank)
    .map((x) => x.item);
}

const escaped = (text: string) => text.replace(/[\\^$.*+?()[\]{}|/]/g, '\\$&');

let accented: Map<string, string> | undefined;

/** Maps each ASCII letter to its forms with accents. */
function accentedLetters(): Map<string, string> {
  const all = new Map<string, string>();
  for (let code = 0xc0; code <= 0x1eff; code = code === 0x24f ? 0x1e00 : code + 1) {
    const letter = String.fromCharCode(code);
    const plain = withoutAccents(letter);
    all.set(plain, (all.get(plain) ?? '') + letter);
  }
  return all;
}

/** Returns a pattern with one group, for the words of `keyword` in a text that is not folded. */
export function patternOf(keyword: string): RegExp | undefined {
  const forms = (accented ??= accentedLetters());
  const all = wordsOf(keyword.normalize('NFC').toLowerCase()).map((word) =>
    withoutAccents(word) === word
      ? escaped(word).replace(/[a-z]/g, (x) => `[${x}${forms.get(x) ?? ''}][\u0300-\u036f]{0,8}`)
      : `${escaped(word)}|${escaped(word.normalize('NFD'))}`,
  );
  // A word with the Turkish capital I has another length in lower case.
  const typed = wordsOf(keyword).map(escaped);
  return all.length > 0 ? new RegExp(`(${[...all, ...typed].join('|')})`, 'iu') : undefined;
}
