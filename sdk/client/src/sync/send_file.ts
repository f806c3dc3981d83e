// All that uploads. It is a separate file of the bundle, which is loaded at the first upload.
import type { ClientApi } from '../api.js';
import { ChatError } from '../chat_error.js';
import type { VideoFacts } from '../file_types.js';
import { isFileKey, isVideoKey, payloadOfFile } from '../logic/attachments.js';
import type { FileData } from '../logic/file_data.js';
import { bytesOf, contentOf } from '../logic/payloads.js';
import type { ChatId, FileOptions, Options } from '../types.js';
import { cleaned, needReadable } from './cleaning.js';
import type { Files } from './files.js';
import { measured } from './pictures.js';
import { upload } from './uploads.js';
import { measuredVideo } from './videos.js';

export { examined, nameAfter, needReadable } from './cleaning.js';
export { measuredVideo } from './videos.js';

/** What an upload needs from the session. */
type Uploader = { api: ClientApi; files: Files; options: Options };

/** The payload of a message with the keys of its file, and the time of the upload. */
export interface Uploaded {
  bytes: Uint8Array;
  time: number;
}

/**
 * Returns the key, and the file and its name as they were uploaded. `onClean` gets that file before
 * its transfer.
 */
export async function uploadFile(
  { api, options: { cleanPictures } }: Uploader,
  chat: ChatId,
  given: FileData,
  options: FileOptions,
  onClean?: (file: FileData) => void,
) {
  // Each key counts toward the daily limit, so a file that cannot be read must not get one.
  await needReadable(given);
  try {
    const { file, name } =
      cleanPictures && !options.original
        ? await cleaned(given, options.name)
        : { file: given, name: options.name };
    onClean?.(file);
    const key = await upload(api, chat, file, options, given);
    return { key, file, name };
  } catch (error) {
    await needReadable(given);
    throw error;
  }
}

/** What a receiver needs to show a file before it has loaded. */
interface Preview {
  facts?: Pick<FileOptions, 'width' | 'height' | 'duration'>;
  picture?: Blob;
  /** The field of the payload that names `picture`. */
  field?: 'thumbnail' | 'cover';
}

async function previewOf(
  key: string,
  file: FileData,
  video?: Promise<VideoFacts>,
): Promise<Preview> {
  if (video && isVideoKey(key)) {
    const { cover, ...facts } = await video;
    return { facts, picture: cover, field: 'cover' };
  }
  // Only the key of a file that a browser may show has an extension.
  if (!file.type.startsWith('image/') || !key.includes('.')) return {};
  const { sides, thumbnail } = await measured(file);
  return { facts: sides, picture: thumbnail, field: 'thumbnail' };
}

/** Uploads the file of a message and its preview. `bytes` is the payload without their keys. */
export async function uploadAttachment(
  session: Uploader,
  chat: ChatId,
  given: FileData,
  bytes: Uint8Array,
  options: FileOptions,
): Promise<Uploaded> {
  const { api } = session;
  const { cleanPictures } = session.options;
  const { signal, tracked } = options;
  let video: Promise<VideoFacts> | undefined;
  // The user can leave the tab during a long upload, and a hidden tab decodes no video.
  function onClean({ type }: FileData) {
    if (cleanPictures && type.startsWith('video/')) video = measuredVideo(given);
  }
  const uploading = uploadFile(session, chat, given, options, onClean);
  const { key, file, name } = await uploading.catch(async (error: unknown) => {
    // If the node does not respond either, the device is offline, and that error counts.
    if (error instanceof ChatError && error.code === 'upload_failed' && error.status === 0)
      await api.call('/file/limits', {}, 1);
    throw error;
  });
  if (!isFileKey(key)) throw new ChatError(400, 'upload_failed', 'the key has an unknown form');
  const { facts, picture, field } = cleanPictures ? await previewOf(key, file, video) : {};
  const payload: Record<string, unknown> = { ...contentOf(bytes).payload };
  const duration = (payload.duration as number | undefined) ?? facts?.duration;
  Object.assign(payload, payloadOfFile(key, file, { ...options, ...facts, name, duration }));
  // The message does not need its preview, so a failure of that upload does not count.
  if (field && picture && (field !== 'cover' || options.cover !== false))
    payload[field] = await upload(api, chat, picture, { signal, tracked }).catch(() => undefined);
  return { bytes: bytesOf(payload), time: Date.now() };
}
