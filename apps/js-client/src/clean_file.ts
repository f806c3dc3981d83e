import type { CleanedFile } from './file_types.js';

/**
 * Removes the location from a picture or a video, as an upload does. Call it before you send a
 * file, so that you can ask the user if that is not possible.
 */
export async function cleanFile(given: File): Promise<CleanedFile> {
  const { examined, nameAfter } = await import('./sync/send_file.js');
  const { format, result } = await examined(given);
  if (!result) return { file: new File([given], given.name, { type: format }), clean: false };
  if (!format) return { file: given, clean: true };
  const name = nameAfter(given.name, format, result);
  return { file: new File([result as Blob], name, { type: result.type }), clean: true };
}
