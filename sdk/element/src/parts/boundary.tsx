// Keeps an exception inside the row or the pane that has caused it.
import { Component, type ComponentChildren } from 'preact';

import { useSession } from '../frame/session';

interface Props {
  /** What the children show. After a failure, they are tried again when this changes. */
  of?: unknown;
  /** Takes the place of the children. It must use nothing that another user has chosen. */
  fallback?: ComponentChildren;
  children: ComponentChildren;
}

/** Without a boundary, Preact abandons the render, and no later one repairs the element. */
export class Boundary extends Component<Props> {
  private failure?: { of: unknown };

  override componentDidCatch(error: unknown): void {
    console.error('jindou-chat: a part of the chat cannot be shown', error);
    this.failure = { of: this.props.of };
    this.setState({});
  }

  override render(): ComponentChildren {
    const { of, fallback, children } = this.props;
    return this.failure && this.failure.of === of ? fallback : children;
  }
}

/** Stands for a row or a pane that cannot be shown. */
export function Broken() {
  const { t } = useSession();
  return <span class="hint broken">{t('broken')}</span>;
}

const Drawn = ({ draw }: { draw: () => ComponentChildren }) => <>{draw()}</>;

/** Draws a row for each of `items`. A row that fails leaves the others as they are. */
export function rowsOf<Item>(
  items: readonly Item[],
  keyOf: (x: Item) => string,
  draw: (x: Item, index: number) => ComponentChildren,
  fallback: (x: Item) => ComponentChildren = () => (
    <li>
      <Broken />
    </li>
  ),
): ComponentChildren {
  return items.map((x, i) => (
    <Boundary key={keyOf(x)} of={x} fallback={fallback(x)}>
      <Drawn draw={() => draw(x, i)} />
    </Boundary>
  ));
}
