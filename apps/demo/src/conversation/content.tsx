// Shows the payload of a message. Its text only ever becomes text nodes.
import type { ChatMessage } from '@jindou/client';
import { useMemo } from 'preact/hooks';

import { useSession } from '../frame/session';
import { useChanges } from '../store';
import { readable } from '../text/links';
import { parseMarkdown } from '../text/markdown';
import { mentionPattern, wordsForAll } from '../text/mentions';
import { isMarkdown, previewOf } from '../text/previews';
import { Attachment } from './attachment';
import { drawn, withLinks } from './rich_text';

/** A longer list of mentions stays plain text. */
const mentionsMax = 100;

const rightToLeft = /[\p{sc=Arabic}\p{sc=Hebrew}\p{sc=Syriac}\p{sc=Thaana}\p{sc=Nko}\p{sc=Adlam}]/u;

/** Marks only the names of the users that the payload mentions. It renders when names arrive. */
function WithMentions({ message: { mention, mine }, text }: { message: ChatMessage; text: string }) {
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
function textOf(message: ChatMessage) {
  const text = readable(message.text);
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
  const text = useMemo(() => textOf(x), [x.text, x.mention, isMarkdown(x)]);
  if (x.file)
    return <><Attachment message={x} file={x.file} url={url} />{x.text !== '' && text}</>;
  return x.text !== '' || x.stream ? text : <span class="text absent">{previewOf(t, x)}</span>;
}
