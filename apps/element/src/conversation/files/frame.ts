import type { Attachment } from '@jindou/client';

/** The sender states the size of a picture or a video, so its frame has limits. */
const sideMin = 96;
const sideMax = 320;

/**
 * Returns the style of a frame that has its size before the file has loaded, so the messages do
 * not jump. `usualShape` is the height per width, for a file without a size.
 */
export function frameOf({ width, height }: Attachment, usualShape: number) {
  const [x, y] = width && height ? [width, height] : [sideMax, sideMax * usualShape];
  const scale = Math.min(1, sideMax / x, sideMax / y);
  const [across, down] = [x, y].map((side) => Math.max(sideMin, Math.round(side * scale)));
  return { width: `${across}px`, aspectRatio: `${across} / ${down}` };
}
