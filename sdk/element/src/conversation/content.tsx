// Shows the payload of a message. Its text only ever becomes text nodes.
import { type ChatMessage, previewText } from '@jindou/client';
import { type ComponentChildren, Fragment } from 'preact';
import { useContext, useEffect, useMemo, useState } from 'preact/hooks';

import { useSession } from '../frame/session';
import { usePart } from '../lazy';
import { useChanges } from '../store';
import type { linkFinder, TextPiece } from '../text/links';
import { partAt, partsOf } from '../text/long_texts';
import { hasAtSign, isSpelling, mentionFinder, mentionsMax } from '../text/mentions';
import { mentionWords } from '../text/names';
import { hasStacks, readable, rightToLeft } from '../text/plain';
import { formatOf, isCut, previewOf } from '../text/previews';
import { mayHaveLink } from '../text/prose';
import { stepParts } from '../text/step_parts';
import { firstWebLink, type Tree, treeOf } from '../text/trees';
import type { typedParts } from '../text/typed';
import { Attachment, WaitingFile } from './files/attachment';
import { focusMessage } from './focus';
import { LinkCard } from './link_card';
import { PrintContext } from './printing';
import { drawn, type Marking } from './rich_text';
import { Steps } from './steps';

/** One click unfolds this many characters, in steps between which the page reacts to the user. */
const unfoldLength = 64_000;
const stepLength = 4000;

type Finder = typeof linkFinder;

/** Stands in until the code that finds links has arrived. Most texts never need it. */
const noLinks: Finder =
  () =>
  (text): TextPiece[] => [text];

/** Each of several parts is a block, so that the browser lays it out alone. */
function drawnParts(parts: readonly Tree[][], marked?: Marking) {
  const all = parts.map((x) => drawn(x, marked));
  return all.length === 1 ? all : all.map((x) => <span class="part">{x}</span>);
}

type Drawing = (marked?: Marking) => ComponentChildren;

/** Marks only the names of the users that the payload mentions. It renders when names arrive. */
function WithMentions({ message, draw }: { message: ChatMessage; draw: Drawing }) {
  const session = useSession();
  const { chat } = session;
  useChanges(chat);
  const own = message.mine ? [] : mentionWords(session, message, chat.uid);
  const words = mentionWords(session, message);
  return useMemo(() => {
    const findMentions = mentionFinder(words, mentionsMax);
    const isOwn = (x: string) =>
      words.includes(x) ? own.includes(x) : own.some((y) => isSpelling(x, y));
    const marked = (x: string) => (
      <bdi class={isOwn(x.slice(1)) ? 'mention of-me' : 'mention'}>{x}</bdi>
    );
    const withMarks = (text: string) => findMentions(text).map((x, i) => (i % 2 ? marked(x) : x));
    return <>{draw(withMarks)}</>;
    // eslint-disable-next-line react-hooks/exhaustive-deps -- The lists are new at each render, so their JSON is compared.
  }, [draw, JSON.stringify([words, own])]);
}

const withMentions = (message: ChatMessage, draw: Drawing) =>
  message.mention && hasAtSign(message.text) ? (
    <WithMentions message={message} draw={draw} />
  ) : (
    draw()
  );

/** Shows a plain or a typed text. A plain one is inline, so the time can stand in its last line. */
function writtenText(
  message: ChatMessage,
  parts: readonly string[],
  finder: Finder,
  typed?: typeof typedParts,
) {
  const findLinks = finder();
  const trees = typed
    ? typed(message.text, parts, findLinks)
    : parts.map((x) => findLinks(readable(x)).map(treeOf));
  const classes = [
    'text',
    typed && 'markdown typed',
    parts.some((x) => rightToLeft.test(x)) && 'right-to-left',
    parts.some(hasStacks) && 'stacked',
    parts.length > 1 && 'in-parts',
  ];
  const Tag = typed ? 'div' : 'span';
  const view = (
    <Tag class={classes.filter((x) => x).join(' ')} dir="auto">
      {withMentions(message, (marked) => drawnParts(trees, marked))}
    </Tag>
  );
  return { length: parts.reduce((sum, x) => sum + x.length, 0), view, trees: trees[0] ?? [] };
}

const markdownText = (message: ChatMessage, trees: Tree[]) => (
  <div class="text markdown">{withMentions(message, (marked) => drawn(trees, marked, 'auto'))}</div>
);

/** Shows the first part of a text, and more on request. */
function Text({ message: x }: { message: ChatMessage }) {
  const { t, linkPreview } = useSession();
  const [wanted, want] = useState(0);
  const [laidOut, reach] = useState(0);
  const reached = useContext(PrintContext) ? Math.max(laidOut, unfoldLength) : laidOut;
  const unfolded = reached > 0;
  // Until the parser has arrived, the text is shown as it was written.
  const format = formatOf(x);
  const { code } = usePart('markdown', format === 'markdown');
  const typed = usePart('typed', format === 'typed').code?.typedParts;
  const markdown = useMemo(() => {
    const source = unfolded ? x.text : partAt(x.text);
    const trees = code?.parseMarkdown(source, isCut(x, source));
    return trees?.length
      ? { length: source.length, view: markdownText(x, trees), trees }
      : undefined;
    // eslint-disable-next-line react-hooks/exhaustive-deps -- Other changes of the message leave the text as it is.
  }, [x.text, x.stream, x.mention, code, unfolded]);
  const needsLinks = useMemo(() => mayHaveLink.test(x.text), [x.text]);
  const finder = usePart('links', needsLinks && !markdown).code?.linkFinder ?? noLinks;
  const { length, view, trees } = useMemo(
    () => markdown ?? writtenText(x, partsOf(x.text, reached), finder, typed),
    // eslint-disable-next-line react-hooks/exhaustive-deps -- Other changes of the message leave the text as it is.
    [markdown, x.text, x.mention, reached, finder, typed],
  );
  // The link of a stream can still grow, and code can hide one.
  const hasCard =
    !!linkPreview && x.stream !== 'open' && !x.file && (!!code || !!typed || format === 'plain');
  const href = useMemo(() => hasCard && firstWebLink(trees), [hasCard, trees]);
  const grows = length < Math.min(wanted, x.text.length);
  useEffect(() => {
    const timer = grows ? setTimeout(() => reach(length + stepLength)) : undefined;
    return () => clearTimeout(timer);
  }, [grows, length]);
  const label = x.text.length - length > unfoldLength ? 'showMore' : 'showRest';
  return (
    <>
      {view}
      {length < x.text.length && !grows && (
        <button
          class="link show-rest"
          onClick={(e) => {
            focusMessage(e.currentTarget);
            want(length + unfoldLength);
            reach(length + stepLength);
          }}>
          {t(label)}
        </button>
      )}
      {href && <LinkCard key={href} href={href} />}
    </>
  );
}

/** Shows an answer with each of its steps at its position. */
function TextWithSteps({ message: x }: { message: ChatMessage }) {
  const parts = useMemo(() => stepParts(x.text, x.steps ?? []), [x.text, x.steps]);
  return (
    <>
      {parts.map(({ steps, text }, i) => (
        <Fragment key={i}>
          {steps.length > 0 && <Steps steps={steps} />}
          <Text message={{ ...x, text }} />
        </Fragment>
      ))}
    </>
  );
}

export function Content({ message: x, url }: { message: ChatMessage; url?: string }) {
  const { t } = useSession();
  // An edit folds the text again, because the new one would be laid out all at once.
  const text = x.steps ? <TextWithSteps message={x} /> : <Text key={x.version} message={x} />;
  if (x.file || x.upload)
    return (
      <>
        {x.file && <Attachment message={x} file={x.file} url={url} />}
        {x.upload && <WaitingFile message={x} upload={x.upload} />}
        {x.text !== '' && text}
      </>
    );
  return previewText(x) !== '' || x.stream ? (
    text
  ) : (
    <span class="text absent">{previewOf(t, x)}</span>
  );
}
