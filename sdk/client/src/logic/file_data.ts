// The content of a file. React Native and mini-programs cannot make a `Blob` from bytes.
import type { FileBytes } from '../file_types.js';

interface Bytes {
  readonly bytes: ArrayBuffer;
  readonly type: string;
  readonly size: number;
}

export type FileData = Blob | Bytes;

/** A `Blob` can have a method with the name `bytes`. */
export const hasBytes = <Other extends { bytes: object }>(x: Blob | Other): x is Other =>
  typeof x.bytes === 'object';

export function dataOf(file: Blob | FileBytes): FileData {
  if (!hasBytes(file)) return file;
  // A view can cover only a part of its buffer, so this copies it.
  const { buffer } = new Uint8Array(file.bytes);
  return { bytes: buffer, type: file.type, size: buffer.byteLength };
}

/** Throws on a platform that cannot make one. */
export const blobOf = (x: FileData): Blob =>
  hasBytes(x) ? new Blob([x.bytes], { type: x.type }) : x;
