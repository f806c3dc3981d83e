// Finds the links in a text, and decides what a reader must see of their targets.
import { LinkifyIt } from 'linkify-it';

import { punctuation } from './addresses';

export interface Link {
  href: string;
  /** Where the link leads. It is shown beside a label that does not say that. */
  target?: string;
}

export type TextPiece = string | (Link & { label: string });

/** These limits bound the work that one message causes. Further addresses stay text. */
const linksMax = 100;
const linkLengthMax = 2000;

const linkify = new LinkifyIt();

const cjk = '\\p{sc=Han}\\p{sc=Hiragana}\\p{sc=Katakana}\\p{sc=Hangul}';

/** An address has no space, no invisible character, and no Chinese or Arabic punctuation. */
const candidate = new RegExp(
  `(?<![\\w@./-])(?:https?://|www\\.)[^\\s\\p{C}\\p{DI}${punctuation}]+`,
  'giu',
);

/** These scripts use no spaces, so a sentence can go on directly after an address. */
const sentenceStart = new RegExp(`(?<=[a-z\\d])[,.;!?]*[${cjk}]`, 'iu');
const clauseStart = new RegExp(`[,;!][${cjk}]`, 'u');
const mixedName = new RegExp(`/wiki/|[/=#.][${cjk}]`, 'u');

/** Keeps `/wiki/2008年` and `/item/北京2号线` whole, and cuts `/issues/62这个问题`. */
function withoutSentence(text: string): string {
  const [address = ''] = text.split(clauseStart);
  const end = address.search(sentenceStart);
  return end < 0 || mixedName.test(address.slice(0, end)) ? address : address.slice(0, end);
}

function parsed(address: string): URL | undefined {
  try {
    return new URL(address);
  } catch {
    return undefined;
  }
}

/** Returns nothing for a relative address, one with a user name, and an unsafe scheme. */
export function linkTo(address: string, label: string): Link | undefined {
  const url = address.length <= linkLengthMax ? parsed(address) : undefined;
  if (!url || !/^(https?|mailto):$/.test(url.protocol) || url.username || url.password)
    return undefined;
  if (url.protocol === 'mailto:') {
    // The query could name further receivers.
    return {
      href: `mailto:${url.pathname}`,
      target: label === url.pathname ? undefined : url.pathname,
    };
  }
  // `host` has only ASCII, so a letter of another script cannot pose as a Latin one.
  const [, host] = /^(?:https?:\/\/)?([^/?#]*)/.exec(label.toLowerCase()) ?? [];
  const isPlain =
    host === url.host && [label, `https://${label}`].some((x) => parsed(x)?.href === url.href);
  return { href: url.href, target: isPlain ? undefined : url.host };
}

/** Returns a function that splits the texts of one message into text and links. */
export function linkFinder(): (text: string) => TextPiece[] {
  let left = linksMax;
  return (text) => {
    const pieces: TextPiece[] = [];
    const search = new RegExp(candidate);
    let done = 0;
    for (let found; left > 0 && (found = search.exec(text)); left -= 1) {
      const scheme = /^w/i.test(found[0]) ? 'https://' : '';
      const address = withoutSentence(found[0].slice(0, linkLengthMax + 1));
      const label = linkify.matchAtStart(scheme + address)?.raw.slice(scheme.length);
      const link = label && linkTo(scheme + label, label);
      if (link) {
        pieces.push(text.slice(done, found.index), { ...link, label });
        search.lastIndex = done = found.index + label.length;
      }
    }
    return [...pieces, text.slice(done)].filter((x) => x !== '');
  };
}
