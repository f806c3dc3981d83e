// Finds the part of a text that a browser can lay out quickly.

/** Chromium needs a second for one line of 30,000 Arabic letters, and much less for short lines. */
const lineLengthMax = 3000;

/** Returns the length of the start of `text` in which no line is too long. */
export function safeLength(text: string): number {
  for (let start = 0; start < text.length;) {
    const end = text.indexOf('\n', start) + 1 || text.length;
    if (end - start > lineLengthMax)
      return start + lineLengthMax;
    start = end;
  }
  return text.length;
}
