// Computes how a picture is zoomed and moved. All points count from the centre of the stage.

export interface Point {
  x: number;
  y: number;
}

/** The point is the centre of the picture. With the scale 1, the whole picture is visible. */
export interface View extends Point {
  scale: number;
}

/** The widths and heights of the picture at the scale 1, and of the stage. */
export interface Sizes {
  picture: Point;
  stage: Point;
}

export const wholeView: View = { scale: 1, x: 0, y: 0 };

const scaleMax = 8;

const within = (x: number, min: number, max: number) => Math.min(max, Math.max(min, x));

/** Scales by `factor`, and brings what was at `from` to `to`. No edge leaves that of the stage. */
export function zoomed(view: View, sizes: Sizes, factor: number, from: Point, to = from): View {
  const scale = within(view.scale * factor, 1, scaleMax);
  function along(axis: keyof Point) {
    const reach = Math.max(0, sizes.picture[axis] * scale - sizes.stage[axis]) / 2;
    const wanted = to[axis] + ((view[axis] - from[axis]) * scale) / view.scale;
    return reach && within(wanted, -reach, reach);
  }
  return { scale, x: along('x'), y: along('y') };
}

/** Follows a drag with one finger, or a pinch with two. */
export function followed(view: View, sizes: Sizes, before: Point[], after: Point[]): View {
  const [from, to] = [before, after].map(([a = wholeView, b = a]) => ({
    x: (a.x + b.x) / 2,
    y: (a.y + b.y) / 2,
    spread: Math.hypot(a.x - b.x, a.y - b.y),
  })) as [Point & { spread: number }, Point & { spread: number }];
  return zoomed(view, sizes, from.spread > 0 ? to.spread / from.spread : 1, from, to);
}
