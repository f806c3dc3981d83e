// Shows the payload of a message. Its text only ever becomes text nodes.
import { type ChatMessage, previewText } from '@jindou/client';
import type { ComponentChildren } from 'preact';
import { useEffect, useMemo, useState } from 'preact/hooks';

import { useSession } from '../frame/session';
import { usePart } from '../lazy';
import { useChanges } from '../store';
import { linkFinder } from '../text/links';
import { partAt, partsOf } from '../text/long_texts';
import type { Tree } from '../text/markdown';
import { isUid, mentionFinder, wordsForAll } from '../text/mentions';
import { hasStacks, readable, rightToLeft } from '../text/plain';
import { isMarkdown, previewOf } from '../text/previews';
import { Attachment, WaitingFile } from './files/attachment';
import { focusMessage } from './focus';
import { drawn, withLinks } from './rich_text';

/** Further mentions stay plain text. */
const mentionsMax = 100;

/** One click unfolds this many characters, in steps between which the page reacts to the user. */
const unfoldLength = 64_000;
const stepLength = 4000;

/** Each of several parts is a block, so that the browser lays it out alone. */
function drawnParts(parts: readonly string[], rest?: (x: string) => ComponentChildren) {
  const findLinks = linkFinder();
  const all = parts.map((x) => withLinks(findLinks(x), rest));
  return all.length === 1 ? all : all.map((x) => <span class="part">{x}</span>);
}

/** Marks only the names of the users that the payload mentions. It renders when names arrive. */
function WithMentions({ message, parts }: { message: ChatMessage; parts: readonly string[] }) {
  const { mention, mine } = message;
  const { chat, t } = useSession();
  useChanges(chat);
  const uids = useMemo(() => mention?.uids.filter(isUid) ?? [], [mention]);
  const wordsOf = (some: readonly string[]) => [
    ...some.flatMap((x) => [x, chat.profile(x, message.chat).name]),
    ...(mention?.all ? wordsForAll(t, true) : []),
  ];
  const own = mine ? [] : wordsOf(uids.filter((x) => x === chat.uid));
  const words = wordsOf(uids);
  return useMemo(() => {
    const findMentions = mentionFinder(words, mentionsMax);
    const marked = (x: string) => (
      <span class={own.includes(x.slice(1)) ? 'mention of-me' : 'mention'}>{x}</span>
    );
    const withMarks = (text: string) => findMentions(text).map((x, i) => (i % 2 ? marked(x) : x));
    return <>{drawnParts(parts, withMarks)}</>;
    // eslint-disable-next-line react-hooks/exhaustive-deps -- The lists are new at each render, so their JSON is compared.
  }, [parts, JSON.stringify([words, own])]);
}

/** Text from left to right is inline, so that the time can stand in its last line. */
function plainText(message: ChatMessage, written: readonly string[]) {
  const parts = written.map(readable);
  const classes = [
    'text',
    parts.some((x) => rightToLeft.test(x)) && 'right-to-left',
    parts.some(hasStacks) && 'stacked',
    parts.length > 1 && 'in-parts',
  ];
  return (
    <span class={classes.filter((x) => x).join(' ')} dir="auto">
      {message.mention && parts.some((x) => x.includes('@')) ? (
        <WithMentions message={message} parts={parts} />
      ) : (
        drawnParts(parts)
      )}
    </span>
  );
}

const markdownText = (trees: Tree[]) => <div class="text markdown">{drawn(trees, 'auto')}</div>;

/** Shows the first part of a text, and more on request. */
function Text({ message: x }: { message: ChatMessage }) {
  const { t } = useSession();
  const [wanted, want] = useState(0);
  const [reached, reach] = useState(0);
  const unfolded = wanted > 0;
  // Until the parser has arrived, the text is shown as it was written.
  const { code } = usePart('markdown', isMarkdown(x));
  const markdown = useMemo(() => {
    const source = unfolded ? x.text : partAt(x.text);
    const trees = code?.parseMarkdown(source);
    return trees?.length ? { length: source.length, view: markdownText(trees) } : undefined;
  }, [x.text, code, unfolded]);
  const { length, view } = useMemo(() => {
    if (markdown) return markdown;
    const parts = partsOf(x.text, reached);
    return { length: parts.reduce((sum, y) => sum + y.length, 0), view: plainText(x, parts) };
    // eslint-disable-next-line react-hooks/exhaustive-deps -- Other changes of the message leave the text as it is.
  }, [markdown, x.text, x.mention, reached]);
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
    </>
  );
}

export function Content({ message: x, url }: { message: ChatMessage; url?: string }) {
  const { t } = useSession();
  // An edit folds the text again, because the new one would be laid out all at once.
  const text = <Text key={x.version} message={x} />;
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
