// Converts a picture, and makes its thumbnail.
import { canReadCanvas } from '../canvas.js';
import { blobOf, type FileData } from '../logic/file_data.js';

/** A bubble is about 320 CSS pixels wide, and most screens have two pixels for each. */
const thumbnailSide = 640;

/** A thumbnail has about this size, so a smaller file is its own preview. */
const thumbnailFromBytes = 50_000;

/** A canvas on iOS has at most 4,096 by 4,096 pixels. */
const convertedSide = 4096;

const jpeg = 'image/jpeg';

/**
 * Returns the size of a picture as it is shown. With a `type`, it also returns a copy whose longer
 * side is at most `side`. The result is empty without a canvas, or if the format is not known.
 * It has no copy if the browser falsifies what a canvas contains.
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
    if (!type || !(await canReadCanvas())) return { width, height };
    const scaled = (x: number) => Math.ceil((x * side) / Math.max(side, width, height));
    const canvas = new OffscreenCanvas(scaled(width), scaled(height));
    const context = canvas.getContext('2d') as OffscreenCanvasRenderingContext2D;
    context.fillStyle = type === jpeg ? '#fff' : '#0000'; // JPEG has no transparency.
    context.fillRect(0, 0, side, side);
    context.imageSmoothingQuality = 'high';
    context.drawImage(bitmap, 0, 0, canvas.width, canvas.height);
    return { width, height, copy: await canvas.convertToBlob({ type, quality: 0.85 }) };
  } catch {
    return {};
  } finally {
    bitmap?.close();
  }
}

/** Returns a JPEG, which has no metadata, or nothing if the browser cannot make one. */
export const converted = async (picture: FileData): Promise<Blob | undefined> =>
  (await redraw(picture, convertedSide, jpeg)).copy;

/** Returns the size of a picture, and a thumbnail if that saves bytes. A GIF keeps moving. */
export async function measured(picture: FileData) {
  const { size, type } = picture;
  const wanted = size > thumbnailFromBytes && type !== 'image/gif';
  const { copy, ...sides } = await redraw(
    picture,
    thumbnailSide,
    wanted ? (type === jpeg ? jpeg : 'image/webp') : undefined,
  );
  return { sides, thumbnail: copy && copy.size < size ? copy : undefined };
}
