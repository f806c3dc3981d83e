// Finds the shape and the length of a video, and makes its cover.
import type { VideoFacts } from '../file_types.js';
import { blobOf, type FileData } from '../logic/file_data.js';
import { measureMp4 } from '../logic/media/mp4.js';
import { sourceOf } from '../logic/media/source.js';
import { coverOf } from './pictures.js';

/** A browser loads no video in a hidden tab, and reports no error. The message must not wait. */
const decodeMs = 10_000;

/** Many videos begin with black frames. */
const coverAtSeconds = 1;

/** The composer of an application asks before the upload does. */
const known = new WeakMap<FileData, Promise<VideoFacts>>();

async function decode(video: HTMLVideoElement): Promise<VideoFacts> {
  const event = (name: string) =>
    new Promise((done, fail) => {
      video.addEventListener(name, done, { once: true });
      video.onerror = fail;
    });
  function seek(seconds: number) {
    video.currentTime = seconds;
    return event('seeked');
  }
  await event('loadedmetadata');
  // A recording of a browser can lack its length, until a player has reached its end.
  if (video.duration === Infinity) await seek(Number.MAX_SAFE_INTEGER);
  const duration = Number.isFinite(video.duration) ? video.duration : undefined;
  await seek(Math.min(coverAtSeconds, (duration ?? 0) / 2));
  // A browser that knows only the codec of the sound plays that, and reports no error.
  const { videoWidth: width, videoHeight: height } = video;
  if (!width || !height) return { duration, playable: false };
  return { width, height, duration, playable: true, cover: await coverOf(video, width, height) };
}

async function askBrowser(file: FileData): Promise<VideoFacts> {
  const video = document.createElement('video');
  const src = URL.createObjectURL(blobOf(file));
  Object.assign(video, { muted: true, playsInline: true, preload: 'auto', src }).load();
  let timer: ReturnType<typeof setTimeout> | undefined;
  const facts = await Promise.race([
    decode(video).catch(() => ({ playable: false })),
    new Promise<VideoFacts>((done) => {
      timer = setTimeout(() => done({}), decodeMs);
    }),
  ]);
  clearTimeout(timer);
  // A page can have only a few decoders.
  video.removeAttribute('src');
  video.load();
  URL.revokeObjectURL(src);
  return facts;
}

async function measure(file: FileData): Promise<VideoFacts> {
  const [header, decoded] = await Promise.all([
    // A receiver can have a codec that the sender lacks, such as the HEVC of an iPhone.
    measureMp4(sourceOf(file)).catch(() => undefined),
    askBrowser(file).catch((): VideoFacts => ({})),
  ]);
  if (decoded.playable === undefined) known.delete(file);
  return { ...header, ...decoded, duration: decoded.duration || header?.duration };
}

/** Does not fail. Outside a browser, it reads only the header of an MP4 or QuickTime file. */
export function measuredVideo(file: FileData): Promise<VideoFacts> {
  const facts = known.get(file) ?? measure(file);
  known.set(file, facts);
  return facts;
}
