// A formatted text, as the parsers return it and `conversation/rich_text.tsx` draws it.
import type { Link, TextPiece } from './links';

export interface Branch extends Partial<Link> {
  /** The name of an HTML element, or `heading`. */
  tag: string;
  children: Tree[];
  /** The first number of a list. */
  start?: number;
  /** The number of a list item. */
  value?: number;
  /** The alignment of a cell: `left`, `center` or `right`. */
  align?: string;
}

export type Tree = string | Branch;

export const textOf = (x: Tree): string =>
  typeof x === 'string' ? x : x.children.map(textOf).join('');

/** A link and code have no mentions. */
export const isLiteral = ({ tag }: Branch): boolean => /^(a|code|pre)$/.test(tag);

export const treeOf = (x: TextPiece): Tree =>
  typeof x === 'string' ? x : { tag: 'a', href: x.href, target: x.target, children: [x.label] };

type Piece = string | { href?: string; children?: readonly Piece[] };

/** Returns the first link to a web page in the pieces of a text, or in the trees of Markdown. */
export function firstWebLink(pieces: readonly Piece[]): string | undefined {
  for (const x of pieces.filter((y) => typeof y !== 'string')) {
    const href = x.href?.startsWith('http') ? x.href : firstWebLink(x.children ?? []);
    if (href) return href;
  }
  return undefined;
}
