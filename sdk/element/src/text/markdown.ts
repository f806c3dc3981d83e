// Turns Markdown into a tree of a few known elements. No part of the text becomes HTML.
import markdownIt, { type Token } from 'markdown-it';

import { address } from './addresses';
import { isCutMark, withWholeEnd } from './cut_marks';
import { linkFinder, linkTo } from './links';
import { runsIn } from './long_texts';
import { readable } from './plain';
import { textOf, type Tree, treeOf } from './trees';

/** Any user can send Markdown. A text beyond these limits is shown as it was written. */
const lengthMax = 32_000;
const tokensMax = 6000;
const depthMax = 16;

/** These limit the time for the layout. See `long_texts.ts`. ASCII is fast at any length. */
const blockRunsMax = 400;
const runsMax = 2000;
const blockNonAsciiMax = 4000;

/** An entity can stand for a line break, which the fold of a long text does not count. */
const hiddenBreaksMax = 20;

/** Many short messages are in the page together, so each gets elements by its length. */
const elementsMaxFor = (text: string) => 100 + text.length / 3;

/** A longer label, or one of several lines, could push the target of its link off the screen. */
const shortLabel = /^.{0,100}$/u;

const tags = new Set([
  'p',
  'ul',
  'ol',
  'li',
  'blockquote',
  'strong',
  'em',
  's',
  'table',
  'thead',
  'tbody',
  'tr',
  'th',
  'td',
]);

const cjk = /[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}]/u;

// The parser drops what is nested deeper than its limit, so ours must come first.
const parser = markdownIt({ html: false, linkify: false, maxNesting: depthMax + 4 });

// A few short lines can describe a table with thousands of empty cells.
parser.block.State = class extends parser.block.State {
  override push(type: string, tag: string, nesting: Token['nesting']) {
    if (this.tokens.length > tokensMax) throw new RangeError('too many blocks');
    return super.push(type, tag, nesting);
  }
};

/** An address after `](` or `<` belongs to a link, and one before `](` is its label. */
const bareAddress = new RegExp(`(?<!\\]\\(|<)${address}`, 'giu');

/** Has a 1 at each position of `text` that belongs to a bare address. */
function addressesIn(text: string): Uint8Array {
  const found = new Uint8Array(text.length);
  for (const x of text.matchAll(bareAddress))
    found.fill(1, x.index, x.index + (x[0].split('](')[0]?.length ?? 0));
  return found;
}

/** The tokens of the last block of a cut text, and the marks in it that must not stay unpaired. */
const cutBlocks = new WeakSet<Token[]>();
const cutMarks = new WeakSet<Token>();

parser.inline.State = class extends parser.inline.State {
  private addresses?: Uint8Array;

  override scanDelims(start: number, canSplitWord: boolean) {
    const run = super.scanDelims(start, canSplitWord);
    this.addresses ??= addressesIn(this.src);
    if (this.addresses[start]) return { ...run, can_open: false, can_close: false };
    // The `__` at the end of `#object.__dict__` must not close an earlier `_`.
    if (!canSplitWord && this.addresses[start - 1])
      run.can_close &&= this.delimiters
        .slice(-20)
        .some((x) => x.open && x.marker === 0x5f && x.length === run.length);
    // CommonMark wants a space after `**注意：**`, which Chinese does not have.
    const [before = ' ', after = ' '] = [this.src[start - 1], this.src[start + run.length]];
    if (canSplitWord) {
      run.can_open ||= cjk.test(before) && /\S/.test(after);
      run.can_close ||= cjk.test(after) && /\S/.test(before);
    }
    return run;
  }

  /** The rules push each mark as a text. Those that find a partner get another type later. */
  override push(type: string, tag: string, nesting: Token['nesting']) {
    const token = super.push(type, tag, nesting);
    if (type === 'text' && cutBlocks.has(this.tokens) && !this.addresses?.[this.pos])
      if (isCutMark(this.src, this.pos)) cutMarks.add(token);
    return token;
  }
};

parser.core.ruler.before('inline', 'cut_end', ({ env, tokens }) => {
  const last = env.isCut ? tokens.filter((x) => x.nesting === 0 && x.content).at(-1) : undefined;
  if (last?.type === 'fence') last.content = last.content.replace(/\n`{1,2}$/, '');
  if (!last?.children) return;
  last.content = withWholeEnd(last.content);
  cutBlocks.add(last.children);
});

parser.inline.ruler2.before('fragments_join', 'cut_marks', ({ tokens }) => {
  for (const x of tokens) if (x.type === 'text' && cutMarks.has(x)) x.content = '';
});

const attribute = (token: Token, name: string) => String(token.attrGet(name) ?? '');

/** A link that is not allowed leaves only its label. */
function anchor(address: string, children: Tree[]): Tree[] {
  const label = children.map(textOf).join('');
  const link = linkTo(address, label);
  if (!link) return children;
  return !link.target || shortLabel.test(label)
    ? [{ tag: 'a', ...link, children }]
    : [...children, { tag: 'a', ...link, children: [] }];
}

/** Returns what stands for the pair of tokens that `open` begins. */
function closed(open: Token, children: Tree[]): Tree[] {
  if (open.type === 'link_open') return anchor(attribute(open, 'href'), children);
  if (open.type === 'heading_open') return [{ tag: 'heading', children }];
  if (open.hidden || !tags.has(open.tag)) return children;
  const start = attribute(open, 'start');
  const align = /left|center|right/.exec(attribute(open, 'style'))?.[0];
  return [
    { tag: open.tag, children, ...(start && { start: Number(start) }), ...(align && { align }) },
  ];
}

class Builder {
  private readonly findLinks = linkFinder();
  private readonly open: { token: Token; before: Tree[] }[] = [];
  private tokens = 0;
  private runs = 0;
  private hiddenBreaks = 0;
  trees: Tree[] = [];

  constructor(private elementsLeft: number) {}

  addBlock(token: Token): void {
    const text = token.children?.map((x) => x.content).join('') ?? token.content;
    const runs = runsIn(text);
    this.runs += runs;
    if (token.children) this.hiddenBreaks += text.split('\n').length - 1;
    if (
      runs > blockRunsMax ||
      this.runs > runsMax ||
      this.hiddenBreaks > hiddenBreaksMax ||
      text.replace(/[\s!-~]/g, '').length > blockNonAsciiMax
    )
      throw new RangeError('too slow to lay out');
    this.add(token);
  }

  private add(token: Token): void {
    this.tokens += 1;
    this.elementsLeft -= Number(token.nesting === 1 && !token.hidden);
    if (this.tokens > tokensMax || this.elementsLeft < 0 || this.open.length > depthMax)
      throw new RangeError('too many elements');
    if (token.type === 'inline') {
      token.children?.forEach((x) => this.add(x));
    } else if (token.nesting === 0) {
      this.trees.push(...this.leaf(token));
    } else if (token.nesting === 1) {
      this.open.push({ token, before: this.trees });
      this.trees = [];
    } else {
      const { token: first, before } = this.open.pop() as Builder['open'][number];
      before.push(...closed(first, this.trees));
      this.trees = before;
    }
  }

  private leaf(token: Token): Tree[] {
    const { type } = token;
    const content = readable(token.content); // An entity can stand for any character.
    if (type === 'fence' || type === 'code_block')
      return [{ tag: 'pre', children: [content.replace(/\n$/, '')] }];
    if (type === 'code_inline') return [{ tag: 'code', children: [content] }];
    if (type === 'hr') return [{ tag: 'hr', children: [] }];
    if (type === 'softbreak' || type === 'hardbreak') return ['\n'];
    if (this.open.some((x) => x.token.type === 'link_open')) return [content];
    // Loading a picture would tell its server who reads the message, and when.
    if (type === 'image') return anchor(attribute(token, 'src'), [content]);
    return this.findLinks(content).map(treeOf);
  }
}

/** `isCut` says that the end of the text is missing. Returns nothing beyond the limits. */
export function parseMarkdown(text: string, isCut = false): Tree[] | undefined {
  if (text.length > lengthMax) return undefined;
  try {
    const builder = new Builder(elementsMaxFor(text));
    parser.parse(readable(text), { isCut }).forEach((x) => builder.addBlock(x));
    return builder.trees;
  } catch {
    return undefined;
  }
}

function wordsOf(x: Tree): string {
  if (typeof x === 'string') return x;
  const number = (i: number) => (x.tag === 'ol' ? `${(x.start ?? 1) + i}.` : '');
  const words = x.children.map((y, i) => number(i) + wordsOf(y)).join('');
  return /^(a|strong|em|s|code)$/.test(x.tag) ? words : ` ${words} `;
}

/** Returns a text as one line without its Markdown. The numbers of a list stay. */
export const withoutMarkdown = (text: string, isCut = false): string =>
  (parseMarkdown(text, isCut)?.map(wordsOf).join('') ?? text).replace(/\s+/g, ' ').trim();

/** The tokens of the constructs that typed texts lack. */
const untyped = /^(heading_open|link_open|image|table_open|blockquote_open|s_open|hr)$/;

/** Typed texts lack these too, but people also type them without meaning Markdown. */
const ambiguous = [/__/, /\\[!-/:-@[-`{-~]/, /&#?\w+;/, /^ *\+ /m, /^~~~/m];

/** Is false if the new text of an edited Markdown message loses nothing as a typed text. */
export function staysMarkdown(before: string, text: string): boolean {
  if (text.length > lengthMax || ambiguous.some((x) => x.test(before) && x.test(text))) return true;
  try {
    const tokens = parser.parse(text, {}).flatMap((x) => x.children ?? x);
    return tokens.some((x) => untyped.test(x.type));
  } catch {
    return true;
  }
}
