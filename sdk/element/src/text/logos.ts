// Decides which profile pictures are loaded. Any user can set a `logo`.

/** The node takes no longer `logo`. */
const logoLengthMax = 1024;

// With references, entities or filters, an SVG of 1 KiB can keep a browser busy for minutes.
const shapes = new Set([
  'svg',
  'g',
  'path',
  'circle',
  'ellipse',
  'rect',
  'line',
  'polyline',
  'polygon',
  'text',
  'tspan',
  'title',
  'desc',
  'defs',
  'linearGradient',
  'radialGradient',
  'stop',
]);
const effects = /filter|dasharray|shadow|mask|[\\&\0]|encoding\s*=\s*(?!.utf-8)/i;

export const isPicture = (logo: string): boolean => /^(https:\/\/|data:image\/)/i.test(logo);

function hasOnlyShapes(address: string): boolean {
  const [, base64, content = ''] =
    /^data:image\/svg\+xml(?:;(?:charset=)?utf-?8)?(;base64)?,(.*)$/i.exec(address) ?? [];
  try {
    const svg = base64 ? atob(content) : decodeURIComponent(content);
    const tags = [...svg.replace(/^<\?xml /, '').matchAll(/<\/?([^\s/>]*)/g)];
    return tags.length > 0 && tags.every(([, name = '']) => shapes.has(name)) && !effects.test(svg);
  } catch {
    return false;
  }
}

/** Returns the address that an `img` may load for `logo`, or an empty text. */
export function addressOfLogo(logo: string): string {
  const isSafe =
    /^(https:\/\/|data:image\/(png|jpe?g|gif|webp|avif|bmp|x-icon)[;,])/i.test(logo) ||
    (logo.length <= logoLengthMax && hasOnlyShapes(logo));
  return isSafe ? logo : '';
}
