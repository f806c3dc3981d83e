// Shows a picture before it is sent. A canvas needs no `blob:` in the Content-Security-Policy.
import { useEffect, useRef, useState } from 'preact/hooks';

import { Icon } from '../../parts/icon';

/** Twice the size on the screen, for dense displays. */
const pixelsMax = 320;

async function draw(file: Blob, canvas: HTMLCanvasElement) {
  const bitmap = await createImageBitmap(file);
  const scale = Math.min(1, pixelsMax / Math.max(bitmap.width, bitmap.height));
  canvas.width = Math.ceil(bitmap.width * scale);
  canvas.height = Math.ceil(bitmap.height * scale);
  const pen = canvas.getContext('2d') as CanvasRenderingContext2D;
  pen.imageSmoothingQuality = 'high';
  pen.drawImage(bitmap, 0, 0, canvas.width, canvas.height);
  bitmap.close();
}

export function PicturePreview({ file, name }: { file: Blob; name: string }) {
  const canvas = useRef<HTMLCanvasElement>(null);
  const [broken, setBroken] = useState(false);
  useEffect(() => {
    draw(file, canvas.current as HTMLCanvasElement).catch(() => setBroken(true));
  }, [file]);
  return broken ? (
    <Icon name="photo" />
  ) : (
    <canvas ref={canvas} class="picture-preview" role="img" aria-label={name} />
  );
}
