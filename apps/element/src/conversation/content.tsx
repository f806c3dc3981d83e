// Shows the payload of a message. Its text only ever becomes text nodes.
import type { ChatMessage } from '@jindou/client';
import { useMemo, useState } from 'preact/hooks';

import { useSession } from '../frame/session';
import { useChanges } from '../store';
import { readable } from '../text/links';
import { parseMarkdown } from '../text/markdown';
import { safeLength } from '../text/long_lines';
import { mentionPattern, wordsForAll } from '../text/mentions';
import { isMarkdown, previewOf } from '../text/previews';
import { Attachment } from './attachment';
import { focusMessage } from './focus';
import { drawn, withLinks } from './rich_text';

/** A longer list of mentions stays plain text. */
const mentionsMax = 100;

const rightToLeft = /[\p{sc=Arabic}\p{sc=Hebrew}\p{sc=Syriac}\p{sc=Thaana}\p{sc=Nko}\p{sc=Adlam}]/u;

/** Marks only the names of the users that the payload mentions. It renders when names arrive. */
function WithMentions({ message, text }: { message: ChatMessage; text: string }) {
  const { mention, mine } = message;
  const { chat } = useSession();
  useChanges(chat);
  const wordsOf = (uids: readonly string[] = []) =>
    [...uids.flatMap((x) => [x, chat.profile(x).name]), ...mention?.all ? wordsForAll : []];
  const own = mine ? [] : wordsOf(mention?.uids.filter((x) => x === chat.uid));
  const words = wordsOf(mention?.uids);
  return useMemo(() => {
    const pattern = mentionPattern(words);
    const marked = (x: string) =>
      <span class={own.includes(x.slice(1)) ? 'mention of-me' : 'mention'}>{x}</span>;
    return <>{withLinks(text, (rest) => {
      const parts = rest.split(pattern);
      return parts.length > 2 * mentionsMax + 1 ? rest : parts.map((x, i) => i % 2 ? marked(x) : x);
    })}</>;
  }, [text, JSON.stringify([words, own])]);
}

/** Text from left to right is inline, so that the time can stand in its last line. */
function textOf(message: ChatMessage, length: number) {
  const text = readable(message.text.slice(0, length));
  const trees = isMarkdown(message) ? parseMarkdown(text) : undefined;
  if (trees?.length)
    return <div class="text markdown">{drawn(trees, 'auto')}</div>;
  return (
    <span class={rightToLeft.test(text) ? 'text right-to-left' : 'text'} dir="auto">
      {message.mention ? <WithMentions message={message} text={text} /> : withLinks(text)}
    </span>
  );
}

export function Content({ message: x, url }: { message: ChatMessage; url?: string }) {
  const { t } = useSession();
  const [whole, showWhole] = useState(false);
  const text = useMemo(() => {
    const length = whole ? x.text.length : safeLength(x.text);
    return <>
      {textOf(x, length)}
      {length < x.text.length && <button class="link show-rest" onClick={(e) => {
        focusMessage(e.currentTarget);
        showWhole(true);
      }}>{t('showRest')}</button>}
    </>;
  }, [x.text, x.mention, isMarkdown(x), whole, t]);
  if (x.file)
    return <><Attachment message={x} file={x.file} url={url} />{x.text !== '' && text}</>;
  return x.text !== '' || x.stream ? text : <span class="text absent">{previewOf(t, x)}</span>;
}
