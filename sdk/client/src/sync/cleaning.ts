// Removes the location from a picture or a video, before it leaves the device.
import { ChatError } from '../chat_error.js';
import { type FileData, hasBytes } from '../logic/file_data.js';
import type { Bytes } from '../logic/media/bytes.js';
import { formatOf, headBytes } from '../logic/media/formats.js';
import { cleanMatroska } from '../logic/media/matroska.js';
import { withoutMetadata } from '../logic/media/metadata.js';
import { cleanMp4 } from '../logic/media/mp4.js';
import { type Part, partOf, sourceOf } from '../logic/media/source.js';
import { converted } from './pictures.js';

const videoCleaners: Record<string, typeof cleanMp4 | undefined> = {
  'video/mp4': cleanMp4,
  'video/quicktime': cleanMp4,
  'video/3gpp': cleanMp4,
  'video/webm': cleanMatroska,
  'video/x-matroska': cleanMatroska,
};

/** React Native cannot read the bytes of a `Blob`. */
const canRead = (file: FileData) => hasBytes(file) || !!(file as Partial<Blob>).arrayBuffer;

/** Returns a file of the same kind as `like`. */
function joined(like: FileData, parts: Part[], type: string): FileData {
  if (!hasBytes(like)) return new Blob(parts, { type });
  const all = new Uint8Array((parts as Bytes[]).reduce((sum, x) => sum + x.length, 0));
  let size = 0;
  for (const part of parts as Bytes[]) {
    all.set(part, size);
    size += part.length;
  }
  return { bytes: all.buffer, type, size };
}

async function cleanVideo(file: FileData, type: string): Promise<FileData | undefined> {
  const found = await videoCleaners[type]?.(sourceOf(file)).catch(() => undefined);
  if (!found) return undefined;
  const parts: Part[] = [];
  let from = 0;
  for (const { at, end, bytes } of found.edits
    .filter((x) => x.end > x.at)
    .sort((a, b) => a.at - b.at)) {
    if (at < from) return undefined;
    parts.push(partOf(file, from, at), bytes);
    from = end;
  }
  return joined(file, [...parts, partOf(file, from, file.size)], found.hasVideo ? type : file.type);
}

async function cleanPicture(file: FileData, type: string): Promise<FileData | undefined> {
  const parts = await withoutMetadata(type, () => sourceOf(file).read(0, file.size));
  return parts ? joined(file, parts, type) : converted(file);
}

/**
 * Throws if the file cannot be read. A browser rejects a folder, and a file that has changed on
 * the disk since the user chose it. An upload reports these like a lost connection.
 */
export async function needReadable(file: FileData): Promise<void> {
  try {
    if (canRead(file)) await sourceOf(file).read(0, 1);
  } catch {
    throw new ChatError(400, 'file_unreadable', 'the file has changed, is gone, or is a folder');
  }
}

/**
 * `format` is the true media type of a picture or a video. `result` is missing if its location
 * cannot be removed. Any other file is its own result.
 */
export async function examined(file: FileData): Promise<{ format?: string; result?: FileData }> {
  if (!canRead(file))
    return /^(image|video)\//i.test(file.type) ? { format: file.type } : { result: file };
  const format = formatOf(await sourceOf(file).read(0, headBytes), file);
  if (!format) return { result: file };
  const clean = format.startsWith('image/') ? cleanPicture : cleanVideo;
  return { format, result: await clean(file, format) };
}

/**
 * Returns the file without its location, and the name that fits it. Throws for a picture that it
 * cannot clean. Such a video stays as it is, because released apps send any video.
 */
export async function cleaned(file: FileData, name?: string) {
  const { format, result } = await examined(file);
  if (!result && !/^image\//i.test(format ?? '')) return { file, name };
  if (!result)
    throw new ChatError(400, 'unsupported_picture', 'cannot remove the location from this file');
  return { file: result, name: name && nameAfter(name, format, result) };
}

export const nameAfter = (name: string, format: string | undefined, result: FileData): string =>
  format?.startsWith('image/') && format !== result.type ? name.replace(/(\.\w+)?$/, '.jpg') : name;
