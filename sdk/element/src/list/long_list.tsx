// A list whose cost does not depend on its length: only the rows near the screen are rendered.
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';

import { rowsOf } from '../parts/boundary';
import { firstSlice, indexesIn, sliceFor } from './row_slice';

/** Follows the scrolling of the `.rows` around the list. */
function useSlice(isEmpty: boolean) {
  const list = useRef<HTMLUListElement>(null);
  const [view, setView] = useState({ ...firstSlice, rowHeight: 0 });
  useLayoutEffect(() => {
    const rows = list.current as HTMLElement;
    const screen = rows.closest('.rows') as HTMLElement;
    function measure() {
      // A broken row has no picture, and is lower.
      const row = rows.querySelector('.avatar')?.closest('li');
      if (!row?.clientHeight) return;
      // Unlike the rectangle, this is not scaled by an animation.
      const rowHeight = parseFloat(getComputedStyle(row).height);
      const above = screen.getBoundingClientRect().top - rows.getBoundingClientRect().top;
      const next = { ...sliceFor(above / rowHeight, screen.clientHeight / rowHeight), rowHeight };
      setView((old) => (JSON.stringify(old) === JSON.stringify(next) ? old : next));
    }
    const sizes = new ResizeObserver(measure);
    sizes.observe(screen);
    screen.addEventListener('scroll', measure);
    return () => {
      sizes.disconnect();
      screen.removeEventListener('scroll', measure);
    };
  }, [isEmpty]);
  return { list, view };
}

interface Props<Item> {
  class: string;
  items: readonly Item[];
  /** Returns the content of a row. */
  draw: (x: Item, index: number) => ComponentChildren;
  fallback: (x: Item) => ComponentChildren;
}

/** The first row is the stop of the Tab key. It stays in the page, like the row with the focus. */
export function LongList<Item extends { key: string }>(props: Props<Item>) {
  const { items, draw, fallback } = props;
  const { list, view } = useSlice(items.length === 0);
  const focused = useRef<string>(undefined);
  const kept = [0, items.findIndex((x) => x.key === focused.current)];
  const indexes = indexesIn(view, items.length, kept);
  const places = new Map(indexes.map((at, i) => [items[at] as Item, { at, next: indexes[i + 1] }]));

  /** Its margin stands for the rows that are left out after it. */
  function row(x: Item, content: ComponentChildren) {
    const { at = 0, next = items.length } = places.get(x) ?? {};
    return (
      <li
        aria-posinset={at + 1}
        aria-setsize={items.length}
        style={{ marginBottom: `${(next - at - 1) * view.rowHeight}px` }}
        onFocusIn={() => {
          focused.current = x.key;
        }}>
        {content}
      </li>
    );
  }

  return (
    <ul class={props.class} ref={list}>
      {rowsOf(
        [...places.keys()],
        (x) => x.key,
        (x, i) => row(x, draw(x, indexes[i] as number)),
        (x) => row(x, fallback(x)),
      )}
    </ul>
  );
}
