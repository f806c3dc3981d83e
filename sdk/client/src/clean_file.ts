import type { CleanedFile, VideoFacts } from './file_types.js';
import { loadFileCode } from './sync/file_code.js';

/**
 * Removes the location from a picture or a video, as an upload does. Call it before you send a
 * file, so that you can ask the user if that is not possible. It throws `file_unreadable` for a
 * folder, or for a file that has changed on the disk.
 */
export async function cleanFile(given: File): Promise<CleanedFile> {
  const { examined, nameAfter, needReadable } = await loadFileCode();
  await needReadable(given);
  const { format, result } = await examined(given);
  if (!result) return { file: new File([given], given.name, { type: format }), clean: false };
  if (!format) return { file: given, clean: true };
  const name = nameAfter(given.name, format, result);
  return { file: new File([result as Blob], name, { type: result.type }), clean: true };
}

/** Finds what `queueFile` adds to the message of a video, so that you can show it before. */
export async function measureVideo(file: Blob): Promise<VideoFacts> {
  return (await loadFileCode()).measuredVideo(file);
}
