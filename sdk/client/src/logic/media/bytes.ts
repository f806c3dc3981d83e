// Reads the fields of binary files. A read beyond the end causes no exception.

export type Bytes = Uint8Array<ArrayBuffer>;

/** Returns the bytes at `at` as a text with one character for each. */
export function textAt(bytes: Bytes, at: number, size = 4): string {
  let text = '';
  for (const x of bytes.subarray(at, at + size)) text += String.fromCharCode(x);
  return text;
}

export function numberAt(bytes: Bytes, at: number, size: number, littleEndian = false): number {
  const digits = [...bytes.subarray(at, at + size)];
  return (littleEndian ? digits.reverse() : digits).reduce((sum, x) => sum * 256 + x, 0);
}

export const codesOf = (text: string) => [...text].map((x) => x.charCodeAt(0));
