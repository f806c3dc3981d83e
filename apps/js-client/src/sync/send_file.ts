// All that uploads. It is a separate file of the bundle, which is loaded at the first upload.
import { ChatError } from '../chat_error.js';
import { isFileKey, payloadOfFile } from '../logic/attachments.js';
import type { FileData } from '../logic/file_data.js';
import { bytesOf, contentOf } from '../logic/payloads.js';
import type { Session } from '../session.js';
import type { ChatId, FileOptions } from '../types.js';
import { cleaned } from './cleaning.js';
import { measured } from './pictures.js';
import { upload } from './uploads.js';

export { examined, nameAfter } from './cleaning.js';

/** The payload of a message with the keys of its file, and the time of the upload. */
export interface Uploaded {
  bytes: Uint8Array;
  time: number;
}

/** Returns the key, and the file and its name as they were uploaded. */
export async function uploadFile(
  { api, files, options: { cleanPictures } }: Session,
  chat: ChatId,
  given: FileData,
  options: FileOptions,
) {
  const { file, name } =
    cleanPictures && !options.original
      ? await cleaned(given, options.name)
      : { file: given, name: options.name };
  const tracked = options.tracked && (await files.tracks());
  const key = await upload(api, chat, file, { ...options, tracked }, given);
  return { key, file, name, tracked };
}

/** Uploads the file of a message and its thumbnail. `bytes` is the payload without their keys. */
export async function uploadAttachment(
  session: Session,
  chat: ChatId,
  given: FileData,
  bytes: Uint8Array,
  options: FileOptions,
): Promise<Uploaded> {
  const { api } = session;
  const { signal } = options;
  const { key, file, name, tracked } = await uploadFile(session, chat, given, options).catch(
    async (error: unknown) => {
      // If the node does not respond either, the device is offline, and that error counts.
      if (error instanceof ChatError && error.code === 'upload_failed' && error.status === 0)
        await api.call('/file/limits', {}, 1);
      throw error;
    },
  );
  if (!isFileKey(key)) throw new ChatError(400, 'upload_failed', 'the key has an unknown form');
  // Only the key of a file that a browser may show has an extension.
  const small =
    session.options.cleanPictures && file.type.startsWith('image/') && key.includes('.')
      ? await measured(file)
      : undefined;
  // If only the thumbnail fails, the picture is its own preview.
  const thumbnail =
    small?.thumbnail &&
    (await upload(api, chat, small.thumbnail, { signal, tracked }).catch(() => undefined));
  const fields = payloadOfFile(key, file, { ...options, ...small?.sides, name });
  return {
    bytes: bytesOf({ ...contentOf(bytes).payload, ...fields, thumbnail }),
    time: Date.now(),
  };
}
