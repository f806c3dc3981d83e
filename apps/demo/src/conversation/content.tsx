// Shows the payload of a message. Its text only ever becomes text nodes.
import type { ChatMessage } from 'jindou-adapter';

import { isText, previewOf } from '../text/previews';

/** Splits `text` by a pattern with one group, and renders the matches and the rest. */
const pieces = (text: string, pattern: RegExp, match: (x: string) => unknown,
  rest: (x: string) => unknown = (x) => x) =>
  text.split(pattern).map((x, i) => (i % 2 ? match : rest)(x));

const withLinks = (text: string) =>
  pieces(text, /(https?:\/\/[\w#$%&()*+,./:;=?@[\]~!-]{0,2000}[\w#/=-])/,
    (x) => <a href={x} target="_blank" rel="noopener noreferrer">{x}</a>);

const withBold = (text: string) =>
  pieces(text, /\*\*([^*\n]+)\*\*/, (x) => <strong>{x}</strong>, withLinks);

const withCode = (text: string) => pieces(text, /`([^`\n]+)`/, (x) => <code>{x}</code>, withBold);

const withHeadings = (text: string) =>
  pieces(text, /^#{1,6} (.+)/m, (x) => <strong>{withCode(x)}</strong>, withCode);

/** Language models write Markdown. A block of code can still be open while it streams. */
const withMarkdown = (text: string) =>
  pieces(text, /\n?^```.*$\n?/m, (x) => <pre>{x}</pre>, withHeadings);

export function Content({ message: x }: { message: ChatMessage }) {
  if (x.recalled || !isText(x))
    return <span class="text absent">{previewOf(x)}</span>;
  return <span class="text" dir="auto">{x.stream ? withMarkdown(x.text) : withLinks(x.text)}</span>;
}
