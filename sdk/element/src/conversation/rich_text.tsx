// Draws links and Markdown. The user's text only ever becomes text nodes.
import { type ComponentChildren, h } from 'preact';

import { useSession } from '../frame/session';
import type { Link } from '../text/links';
import { isLiteral, type Tree } from '../text/trees';

type AnchorProps = Link & { part?: string; children: ComponentChildren };

export const Anchor = ({ href, target, part, children }: AnchorProps) => (
  <a
    part={part}
    href={href}
    title={href}
    target="_blank"
    rel="noopener noreferrer"
    dir={target ? 'auto' : 'ltr'}>
    {children}
    {target && (
      <>
        {' '}
        <span class="link-target" dir="ltr">
          ({target})
        </span>
      </>
    )}
  </a>
);

/** Draws the text between links and code. */
export type Marking = (text: string) => ComponentChildren;

/** A wide table scrolls, so the keyboard must be able to reach it. */
function Table({ children }: { children: ComponentChildren }) {
  const { t } = useSession();
  return (
    <div class="table" role="group" aria-label={t('table')} tabIndex={0} dir="auto">
      <table>{children}</table>
    </div>
  );
}

/** Only the outer blocks get a direction, because `auto` skips elements that have their own. */
export const drawn = (trees: Tree[], marked?: Marking, dir?: 'auto'): ComponentChildren =>
  trees.map((x) => {
    if (typeof x === 'string') return marked ? marked(x) : x;
    const { tag, href, start, value, align } = x;
    const children = drawn(x.children, isLiteral(x) ? undefined : marked);
    if (href)
      return (
        <Anchor href={href} target={x.target}>
          {children}
        </Anchor>
      );
    if (tag === 'table') return <Table>{children}</Table>;
    // A sender must not add to the headings by which a screen reader moves through the page.
    if (tag === 'heading')
      return (
        <p class="title" dir={dir}>
          <strong>{children}</strong>
        </p>
      );
    return h(
      tag === 'th' && x.children.length === 0 ? 'td' : tag,
      { start, value, 'data-align': align, 'dir': tag === 'pre' || tag === 'code' ? 'ltr' : dir },
      children,
    );
  });
