// Converts a picture, and makes its thumbnail or the cover of a video.
import { canReadCanvas } from '../canvas.js';
import { unaskedBytesMax } from '../logic/attachments.js';
import { blobOf, type FileData } from '../logic/file_data.js';
import { isAnimated } from '../logic/media/animation.js';
import { sourceOf } from '../logic/media/source.js';

/** A bubble is about 320 CSS pixels wide, and most screens have two pixels for each. */
const thumbnailSide = 640;

/** A thumbnail has about this size, so a smaller file is its own preview. */
const thumbnailFromBytes = 50_000;

/** A canvas on iOS has at most 4,096 by 4,096 pixels. */
const convertedSide = 4096;

const jpeg = 'image/jpeg';

interface Sides {
  width: number;
  height: number;
}

/** Returns nothing if the browser falsifies what a canvas contains. A copy has no metadata. */
async function copyOf(picture: CanvasImageSource, sides: Sides, side: number, type: string) {
  if (!(await canReadCanvas())) return undefined;
  const { width, height } = sides;
  const scaled = (x: number) => Math.ceil((x * side) / Math.max(side, width, height));
  const canvas = new OffscreenCanvas(scaled(width), scaled(height));
  const context = canvas.getContext('2d') as OffscreenCanvasRenderingContext2D;
  context.fillStyle = type === jpeg ? '#fff' : '#0000'; // JPEG has no transparency.
  context.fillRect(0, 0, side, side);
  context.imageSmoothingQuality = 'high';
  context.drawImage(picture, 0, 0, canvas.width, canvas.height);
  return canvas.convertToBlob({ type, quality: 0.85 });
}

/** Returns the frame at which a video stands, or nothing if the browser cannot copy it. */
export const coverOf = (video: HTMLVideoElement, width: number, height: number) =>
  copyOf(video, { width, height }, thumbnailSide, jpeg).catch(() => undefined);

/**
 * Returns the size of a picture as it is shown. With a `type`, it also returns a copy whose longer
 * side is at most `side`. The result is empty without a canvas, or if the format is not known.
 */
async function redraw(
  picture: FileData,
  side: number,
  type?: string,
): Promise<{ width?: number; height?: number; copy?: Blob }> {
  let bitmap: ImageBitmap | undefined;
  try {
    bitmap = await createImageBitmap(blobOf(picture));
    const { width, height } = bitmap;
    return { width, height, copy: type ? await copyOf(bitmap, bitmap, side, type) : undefined };
  } catch {
    return {};
  } finally {
    bitmap?.close();
  }
}

/** Returns a JPEG, which has no metadata, or nothing if the browser cannot make one. */
export const converted = async (picture: FileData): Promise<Blob | undefined> =>
  (await redraw(picture, convertedSide, jpeg)).copy;

/** An animation is its own preview, unless it is too large to load without a click. */
const mustMove = async (picture: FileData) =>
  picture.type === 'image/gif' ||
  (picture.size <= unaskedBytesMax.picture &&
    (await isAnimated(sourceOf(picture)).catch(() => false)));

/** Returns the size of a picture, and a thumbnail if that saves bytes. */
export async function measured(picture: FileData) {
  const { size, type } = picture;
  const wanted = size > thumbnailFromBytes && !(await mustMove(picture));
  const { copy, ...sides } = await redraw(
    picture,
    thumbnailSide,
    wanted ? (type === jpeg ? jpeg : 'image/webp') : undefined,
  );
  return { sides, thumbnail: copy && copy.size < size ? copy : undefined };
}
