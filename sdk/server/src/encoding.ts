export type Json = Record<string, unknown>;

export const isObject = (x: unknown): x is Json =>
  typeof x === 'object' && x !== null && !Array.isArray(x);

export const utf8 = (text: string) => new TextEncoder().encode(text);

export const textIn = (bytes: Uint8Array) => new TextDecoder().decode(bytes);

/** Keeps a byte order mark at the start, which the offsets of a stream count. */
export const streamTextIn = (bytes: Uint8Array) =>
  new TextDecoder('utf-8', { ignoreBOM: true }).decode(bytes);

export function toBase64(bytes: Uint8Array): string {
  let binary = '';
  for (let at = 0; at < bytes.length; at += 8192)
    binary += String.fromCharCode(...bytes.subarray(at, at + 8192));
  return btoa(binary);
}

export const fromBase64 = (base64 = '') => Uint8Array.from(atob(base64), (x) => x.charCodeAt(0));

export const textInBase64 = (base64?: string) => textIn(fromBase64(base64));

const stringOrNumber = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g;

/** Parses JSON. An integer that a number cannot hold exactly becomes a string. */
export function parseJson(text: string): unknown {
  // This comes first, because the pattern is slow on some texts that are not JSON.
  const value: unknown = JSON.parse(text);
  if (!/\d{16}/.test(text)) return value;
  const quoted = (x: string) => (/^-?\d+$/.test(x) && !Number.isSafeInteger(+x) ? `"${x}"` : x);
  return JSON.parse(text.replace(stringOrNumber, quoted));
}

export function objectIn(text: string): Json | undefined {
  try {
    const value = parseJson(text);
    return isObject(value) ? value : undefined;
  } catch {
    return undefined;
  }
}

/** Equal values give the same text, whatever the order of their fields. */
export const toJson = (value: unknown): string =>
  JSON.stringify(value, (_, x: unknown) => {
    if (typeof x === 'bigint') return String(x);
    return isObject(x)
      ? Object.fromEntries(Object.entries(x).sort(([a], [b]) => (a < b ? -1 : 1)))
      : x;
  });
