// What a text says outside of its links and its code. Only there is an at sign a mention.
import type { linkFinder } from './links';
import type { parseMarkdown } from './markdown';
import { isLiteral, type Tree, treeOf } from './trees';
import type { typedParts } from './typed';

/** The parts that draw a message. Each is missing until it has arrived. */
interface Parsers {
  links?: { linkFinder: typeof linkFinder };
  typed?: { typedParts: typeof typedParts };
  markdown?: { parseMarkdown: typeof parseMarkdown };
}

export const mayHaveLink = /https?:\/\/|www\./i;

/** These stand in for a missing parser. They take too much, so that nobody is alerted wrongly. */
const roughLinks = /(https?:\/\/|www\.)\S*/gi;
const roughCode = /(`+)[^]*?\1/g;

const piecesOf = (x: Tree): string[] =>
  typeof x === 'string' ? [x] : isLiteral(x) ? [''] : x.children.flatMap(piecesOf);

/** Reads a text with the parsers that draw it. Each piece of the result begins a line. */
export function proseIn(text: string, format: string, { links, typed, markdown }: Parsers): string {
  const findLinks = links?.linkFinder() ?? ((x: string) => [x.replace(roughLinks, '\n')]);
  const lacksParser = format === 'typed' ? !typed : format === 'markdown' && !markdown;
  const trees =
    (format === 'markdown' ? markdown?.parseMarkdown(text) : undefined) ??
    (format === 'typed' ? typed?.typedParts(text, [text], findLinks)[0] : undefined) ??
    findLinks(lacksParser ? text.replace(roughCode, '\n') : text).map(treeOf);
  return trees.flatMap(piecesOf).join('\n');
}
