// Finds the web addresses in a formatted text, so that their `*` and `_` are not taken for marks.

/** The letters of Thai, Japanese, Chinese and Korean, which can stand directly beside a word. */
export const unspaced =
  '[\\u0e00-\\u0e7f\\u3040-\\u30ff\\u3400-\\u9fff\\uac00-\\ud7a3\\u{20000}-\\u{3ffff}]';

/** No address has Chinese or Arabic punctuation. */
export const punctuation = '、。，；：！？（）【】《》「」『』“”‘…،؛؟';

const inner = `(?!(?<=${unspaced})\\*\\*|\\*{2,3}${unspaced})[^\\s\`${punctuation}]`;

/** Marks and punctuation at its end are left out, because they can close a pair. */
export const address = `(?<![a-z\\d])(?:https?://|www\\.)(?:${inner})*(?<![*_~.,;:!?)\\]"'])`;
