/** The sender states the size of a picture or a video, so its frame has limits. */
const sideMin = 96;
const sideMax = 320;

export interface Sides {
  width: number;
  height: number;
}

function styleOf(width: number, height: number, scaleMax: number) {
  const scale = Math.min(scaleMax, sideMax / width, sideMax / height);
  const [across, down] = [width, height].map((x) => Math.max(sideMin, Math.round(x * scale)));
  return { width: `${across}px`, aspectRatio: `${across} / ${down}` };
}

/**
 * Returns the style of a frame that has its size before the picture has loaded, so the messages do
 * not jump.
 */
export const frameOf = ({ width, height }: Sides) =>
  width && height ? styleOf(width, height, 1) : styleOf(4, 3, sideMax);

/** The same for a video. A small one is enlarged, because the controls need the space. */
export const videoFrameOf = ({ width, height }: Sides) =>
  width && height ? styleOf(width, height, sideMax) : styleOf(16, 9, sideMax);
