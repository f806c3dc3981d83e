// Decides whether a typed text is meant as Markdown. Other texts stay as they are, because the
// renderer would change some of them, such as `2*3*4` or `# of items`.

/** Chinese and Japanese have no spaces, so a mark can stand directly beside their characters. */
const letter = '[\\d\\\\\\p{sc=Latin}\\p{sc=Cyrillic}\\p{sc=Greek}]';

const emphasis = (mark: string) =>
  `(?<!${letter}|${mark})${mark}{1,3}[^\\s${mark}](?:[^\\n]{0,1000}?[^\\s${mark}])??` +
  `${mark}{1,3}(?!${letter}|${mark})`;

const forms = [
  emphasis('\\*'),
  emphasis('_'),
  '`[^`\\n]{1,1000}`',
  '^```',
  // One line that begins with a dash or a number is usually a sentence.
  '^(?:[-*]|\\d{1,3}[.)]) +\\S.*\\n+ *(?:[-*]|\\d{1,3}[.)]) +\\S',
];

const markup = new RegExp(forms.join('|'), 'mu');

/** Is true if `text` has bold, italics, code or a list. */
export const hasMarkup = (text: string): boolean => markup.test(text);
