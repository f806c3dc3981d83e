// Reads a file in parts, so that a large one is never in the memory as a whole.
import { type FileData, hasBytes } from '../file_data.js';
import type { Bytes } from './bytes.js';
import { headBytes } from './formats.js';
import type { Source } from './video.js';

export type Part = Bytes | Blob;

export const partOf = (file: FileData, at: number, end: number): Part =>
  hasBytes(file) ? new Uint8Array(file.bytes).subarray(at, end) : file.slice(at, end);

/** Each read of a `Blob` is slow, so this reads ahead. */
export function sourceOf(file: FileData): Source {
  let [start, known] = [0, new Uint8Array()];
  async function read(at: number, size: number) {
    if (at < start || Math.min(at + size, file.size) > start + known.length) {
      const part = partOf(file, at, at + Math.max(size, headBytes));
      [start, known] = [at, 'buffer' in part ? part : new Uint8Array(await part.arrayBuffer())];
    }
    return known.slice(at - start, at - start + size);
  }
  return { size: file.size, read };
}
