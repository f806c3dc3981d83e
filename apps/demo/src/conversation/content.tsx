// Shows the payload of a message. Its text only ever becomes text nodes.
import type { ChatMessage } from 'jindou-adapter';

import { useSession } from '../frame/session';
import { useChanges } from '../store';
import { mentionPattern, wordsForAll } from '../text/mentions';
import { isText, previewOf } from '../text/previews';
import { Attachment } from './attachment';

/** Splits `text` by a pattern with one group, and renders the matches and the rest. */
const pieces = (text: string, pattern: RegExp, match: (x: string) => unknown,
  rest: (x: string) => unknown = (x) => x) =>
  text.split(pattern).map((x, i) => (i % 2 ? match : rest)(x));

const withLinks = (text: string, rest?: (x: string) => unknown) =>
  pieces(text, /(https?:\/\/[\w#$%&()*+,./:;=?@[\]~!-]{0,2000}[\w#/=-])/,
    (x) => <a href={x} target="_blank" rel="noopener noreferrer">{x}</a>, rest);

const withBold = (text: string) =>
  pieces(text, /\*\*([^*\n]+)\*\*/, (x) => <strong>{x}</strong>, withLinks);

const withCode = (text: string) => pieces(text, /`([^`\n]+)`/, (x) => <code>{x}</code>, withBold);

const withHeadings = (text: string) =>
  pieces(text, /^#{1,6} (.+)/m, (x) => <strong>{withCode(x)}</strong>, withCode);

/** Language models write Markdown. A block of code can still be open while it streams. */
const withMarkdown = (text: string) =>
  pieces(text, /\n?^```.*$\n?/m, (x) => <pre>{x}</pre>, withHeadings);

/** Marks only the names of the users that the payload mentions. It renders when names arrive. */
function WithMentions({ message: { text, mention, mine } }: { message: ChatMessage }) {
  const { chat } = useSession();
  useChanges(chat);
  const wordsOf = (uids: readonly string[] = []) =>
    [...uids.flatMap((x) => [x, chat.profile(x).name]), ...mention?.all ? wordsForAll : []];
  const own = mine ? [] : wordsOf(mention?.uids.filter((x) => x === chat.uid));
  const pattern = mentionPattern(wordsOf(mention?.uids));
  const marked = (x: string) =>
    <span class={own.includes(x.slice(1)) ? 'mention of-me' : 'mention'}>{x}</span>;
  return <>{withLinks(text, (x) => pieces(x, pattern, marked))}</>;
}

export function Content({ message: x, url }: { message: ChatMessage; url?: string }) {
  const { t } = useSession();
  if (x.file)
    return <Attachment file={x.file} url={url} />;
  if (x.recalled || !isText(x))
    return <span class="text absent">{previewOf(t, x)}</span>;
  const plain = () => x.mention ? <WithMentions message={x} /> : withLinks(x.text);
  return <span class="text" dir="auto">{x.stream ? withMarkdown(x.text) : plain()}</span>;
}
