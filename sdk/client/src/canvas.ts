const side = 16;

/** Brave and the private windows of Firefox change a few values by less than this. */
const tolerance = 16;

/** Opaque pixels that no browser invents. */
const valueAt = (i: number): number => (i % 4 === 3 ? 255 : (i * 37) % 251);

function newContext() {
  const canvas = globalThis.OffscreenCanvas
    ? new OffscreenCanvas(side, side)
    : Object.assign(document.createElement('canvas'), { width: side, height: side });
  return canvas.getContext('2d') as OffscreenCanvasRenderingContext2D | CanvasRenderingContext2D;
}

/**
 * Returns false if a picture from a canvas is not what was drawn. Firefox with
 * `privacy.resistFingerprinting` and Tor Browser return noise or white, and report no error.
 */
export async function canReadCanvas(): Promise<boolean> {
  try {
    const [source, copy] = [newContext(), newContext()];
    const pixels = source.createImageData(side, side);
    pixels.data.set(pixels.data.map((_, i) => valueAt(i)));
    source.putImageData(pixels, 0, 0);
    const { canvas } = source;
    const file =
      'convertToBlob' in canvas
        ? await canvas.convertToBlob()
        : await new Promise<Blob | null>((x) => canvas.toBlob(x));
    const bitmap = await createImageBitmap(file as Blob);
    copy.drawImage(bitmap, 0, 0);
    bitmap.close();
    return copy
      .getImageData(0, 0, side, side)
      .data.every((x, i) => Math.abs(x - valueAt(i)) < tolerance);
  } catch {
    return false;
  }
}
