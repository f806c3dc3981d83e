// One chart of the history, with a legend that follows the pointer.
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import uPlot from 'uplot';

import type { Kind, Table } from '../api/table';
import { go } from '../frame/routes';
import { theme } from '../frame/theme';
import { format, formatClock, formatShort } from '../text/format';
import { language, say } from '../text/language';
import { type Name, names } from '../text/names';

const height = 140;

const timeSteps = [1, 2, 5, 10, 15, 30, 60, 120, 240, 360, 720].map((minutes) => 60 * minutes);

/** Steps of an axis that give round numbers of KiB, MiB and so on. */
const powersOfTwo = Array.from({ length: 50 }, (_, i) => 2 ** i);

/** A gap breaks the line, so a value between two gaps needs a dot. */
function lonePoints(plot: uPlot, series: number) {
  const values = Array.from(plot.data[series] ?? []);
  const has = (i: number) => typeof values[i] === 'number';
  return values.flatMap((_, i) => (has(i) && !has(i - 1) && !has(i + 1) ? [i] : []));
}

function fading({ ctx }: uPlot, colour: string) {
  const gradient = ctx.createLinearGradient(0, 0, 0, ctx.canvas.height);
  gradient.addColorStop(0, `${colour}38`);
  gradient.addColorStop(0.85, `${colour}00`);
  return gradient;
}

function axesOf(kind: Kind, colour: (name: string) => string): uPlot.Axis[] {
  const common = {
    stroke: colour('muted'),
    font: `11px ${getComputedStyle(document.body).fontFamily}`,
    ticks: { show: false },
  };
  return [
    {
      ...common,
      size: 24,
      space: 46,
      incrs: timeSteps,
      grid: { show: false },
      values: (_, ticks) => ticks.map((x) => formatClock(x * 1_000, 'min')),
    },
    {
      ...common,
      size: kind === 'number' ? 46 : 62,
      space: 28,
      grid: { stroke: colour('line'), width: 1 },
      ...(kind === 'bytes' && { incrs: powersOfTwo }),
      values: (_, ticks) =>
        ticks.map((x) => (kind === 'number' ? formatShort(x) : format(x, kind))),
    },
  ];
}

function optionsOf(count: number, kind: Kind, point: (index?: number) => void): uPlot.Options {
  const style = getComputedStyle(document.documentElement);
  const colour = (name: string) => style.getPropertyValue(`--${name}`).trim();
  const lines = Array.from({ length: count }, (_, i): uPlot.Series => ({
    stroke: colour(`series-${i}`),
    fill: (plot) => fading(plot, colour(`series-${i}`)),
    width: 1.75,
    points: { show: false, filter: lonePoints, size: 5, fill: colour(`series-${i}`) },
  }));
  const emptyTop = kind === 'duration' ? 1e6 : 1;
  return {
    width: 300,
    height,
    padding: [8, 16, 0, 0],
    legend: { show: false },
    cursor: { y: false, drag: { x: false }, sync: { key: 'history' } },
    scales: { y: { range: (_, _min, max) => [0, max > 0 ? max * 1.15 : emptyTop] } },
    axes: axesOf(kind, colour),
    series: [{}, ...lines],
    hooks: { setCursor: [(plot) => point(plot.cursor.idx ?? undefined)] },
  };
}

interface Props {
  title: string;
  table: Table;
  /** They must all have the same kind. */
  series: Name[];
  /** The page that a click on the chart opens. */
  details?: { address: string; label: string };
}

export function Chart({ title, table, series, details }: Props) {
  const box = useRef<HTMLDivElement>(null);
  const plot = useRef<uPlot>(undefined);
  const [pointed, setPointed] = useState<number>();
  const kind = table.columns[series[0] ?? ''] ?? 'number';
  const looks = [theme.value, language.value];

  useLayoutEffect(() => {
    const element = box.current as HTMLElement;
    const chart = new uPlot(optionsOf(series.length, kind, setPointed), [[]], element);
    const sizes = new ResizeObserver(() => chart.setSize({ width: element.clientWidth, height }));
    sizes.observe(element);
    plot.current = chart;
    return () => {
      sizes.disconnect();
      chart.destroy();
    };
    // eslint-disable-next-line react-hooks/exhaustive-deps -- A new theme or language needs a new chart. Its columns stay.
  }, looks);

  useLayoutEffect(
    () =>
      plot.current?.setData([
        table.rows.map((row) => Number(row.at) / 1_000),
        ...series.map((name) => table.rows.map((row) => (row[name] ? Number(row[name]) : null))),
      ]),
    // eslint-disable-next-line react-hooks/exhaustive-deps -- A new chart needs the data again. Its series stay.
    [table, ...looks],
  );

  // The running interval can still be empty.
  const newest = table.rows
    .slice(-2)
    .filter((x) => Number(x.nodes) > 0)
    .pop();
  const row = pointed === undefined ? newest : table.rows[pointed];
  return (
    <figure class={details ? 'card chart linked' : 'card chart'}>
      <figcaption>
        <h3>{title}</h3>
        {pointed !== undefined && row && <span class="hint">{formatClock(Number(row.at))}</span>}
        {details && <a href={details.address}>{details.label}</a>}
      </figcaption>
      <ul class="legend">
        {series.map((name, i) => (
          <li key={name} class={`series-${i}`}>
            {say(names[name])}
            <b>{format(row?.[name], kind)}</b>
          </li>
        ))}
      </ul>
      <div
        ref={box}
        class="plot"
        role="img"
        aria-label={title}
        onClickCapture={details && (() => go(details.address))}
      />
    </figure>
  );
}
