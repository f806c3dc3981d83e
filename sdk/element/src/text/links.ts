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

/** These scripts use no spaces, so a sentence can go on directly after an address. */
const unspaced =
  '[\\p{sc=Han}\\p{sc=Hiragana}\\p{sc=Katakana}\\p{sc=Hangul}' +
  '\\p{sc=Thai}\\p{sc=Lao}\\p{sc=Khmer}\\p{sc=Myanmar}]';

/** An address has no space, no invisible character, no emoji, and no punctuation of a sentence. */
const plain = `(?!(?<!_)—)[^\\s\\p{C}\\p{DI}\\p{ExtPict}\\p{RI}«»„।॥${punctuation}]`;

/** A name in an address can have a Persian half-space, and a pair of Russian quotes. */
const ofNames = `(?<=\\p{sc=Arabic})\\u200c(?=\\p{sc=Arabic})|(?<=[_/])«(?:${plain})+»`;

/** The title of a wiki's page can also have wide brackets and a Japanese comma. */
const ofTitles = `(?<=${unspaced})(?:、(?=${unspaced})|（[\\p{L}\\p{N}]+）)`;

/** An address in the middle of a sentence without spaces must leave those to the sentence. */
const candidate = new RegExp(
  `(?<!\\S)https?://[\\w.-]+/wiki/(?:${plain}|${ofNames}|${ofTitles})+|` +
    `(?<![\\w@./-])(?:https?://|www\\.)(?:${plain}|${ofNames})+`,
  'giu',
);

const sentenceStart = new RegExp(`(?<=[a-z\\d])[,.;!?]*${unspaced}`, 'iu');
const clauseStart = new RegExp(`[,;!]${unspaced}`, 'u');
const mixedName = new RegExp(`/wiki/|[/=#.]${unspaced}`, 'u');

/** Words that are followed by an extension, a further name or a parameter are no sentence. */
const restOfPath =
  /^(?:(?!www\.)[\p{L}\p{N}\p{M}])+(?:[.%][a-z\d]|[-_/+][\p{L}\p{N}]|[?&][\w-]+=)/iu;

/** Keeps `/wiki/2008年`, `/item/北京2号线` and `/2026年度.pdf` whole, and cuts `/62这个问题`. */
function withoutSentence(text: string): string {
  const [address = ''] = text.split(clauseStart);
  const end = address.search(sentenceStart);
  if (end < 0) return address;
  const [start, rest] = [address.slice(0, end), address.slice(end)];
  if (mixedName.test(start)) return address;
  const name = /[^/]\/[^/]/.test(start) && restOfPath.exec(rest)?.[0].slice(0, -1);
  return name ? start + name + withoutSentence(rest.slice(name.length)) : start;
}

/** The library would end an address at these, so it gets a letter in their place. */
const innerSigns = /[、（）«»—\u200c]|\.(?=\.{0,9}\?[\w-]+=)/g;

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
      const length = linkify.matchAtStart(scheme + address.replace(innerSigns, 'a'))?.raw.length;
      const label = length && (scheme + address).slice(scheme.length, length);
      const link = label && linkTo(scheme + label, label);
      if (label && link) {
        pieces.push(text.slice(done, found.index), { ...link, label });
        search.lastIndex = done = found.index + label.length;
      }
    }
    return [...pieces, text.slice(done)].filter((x) => x !== '');
  };
}
