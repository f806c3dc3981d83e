// UTF-8 and Base64 with only the language itself, because React Native has no `TextDecoder`.

const alphabet = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/';

const sextets = new Uint8Array(128);
[...alphabet].forEach((x, i) => {
  sextets[x.charCodeAt(0)] = i;
});

/** Each byte becomes an argument of a function, and too many of them overflow the stack. */
const chunkBytes = 8192;

/** Half of a surrogate pair becomes U+FFFD. */
export function utf8(text: string): Uint8Array {
  const binary = unescape(encodeURIComponent(text.replace(/[\ud800-\udfff]/gu, '\ufffd')));
  return new Uint8Array(binary.length).map((_, i) => binary.charCodeAt(i));
}

/** Returns the text in `bytes`, or an empty text if they are not UTF-8. */
export function textIn(bytes: Uint8Array): string {
  let binary = '';
  for (let at = 0; at < bytes.length; at += chunkBytes)
    binary += Reflect.apply(String.fromCharCode, undefined, bytes.subarray(at, at + chunkBytes));
  try {
    return decodeURIComponent(escape(binary));
  } catch {
    return '';
  }
}

export function toBase64(bytes: Uint8Array): string {
  let text = '';
  for (let at = 0; at < bytes.length; at += 3) {
    const bits = ((bytes[at] ?? 0) << 16) | ((bytes[at + 1] ?? 0) << 8) | (bytes[at + 2] ?? 0);
    for (let i = 0; i < 4; i += 1)
      text += at + i > bytes.length ? '=' : alphabet[(bits >> (18 - 6 * i)) & 63];
  }
  return text;
}

/** Returns no bytes for a value that is not Base64. The padding is optional. */
export function fromBase64(text: unknown): Uint8Array {
  const digits = typeof text === 'string' ? text.replace(/==?$/, '') : '';
  if (/[^A-Za-z\d+/]/.test(digits)) return new Uint8Array();
  const sextet = (at: number) => sextets[digits.charCodeAt(at)] ?? 0;
  return new Uint8Array(Math.floor((digits.length * 3) / 4)).map((_, i) => {
    const at = Math.floor((i * 4) / 3);
    return ((sextet(at) << 6) | sextet(at + 1)) >> (4 - 2 * (i % 3));
  });
}
