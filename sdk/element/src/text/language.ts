// Looks texts up in a language.
import type { Label, Language, Template } from './language_types';
import en from './languages/en';
import zh from './languages/zh';
import { isolated, oneLine } from './plain';

export type { Label, Language, Template };

declare const PARTS_FOLDER: string | undefined;

/** The scripts that the node serves load Chinese like a further language. All others include it. */
export const includedChinese: Language | undefined =
  typeof PARTS_FOLDER === 'string' ? undefined : zh;

/** The keys with which a host page replaces a text only for the count 1. */
const singulars = {
  andMore: 'andOneMore',
  somePeople: 'onePerson',
  memberCount: 'oneMember',
} as const;

type Singular = (typeof singulars)[keyof typeof singulars];

/** The texts that a host page has replaced. */
export type Texts = { [T in Label]?: (typeof en)[T] extends string ? string : Template } & Partial<
  Record<Singular, string>
>;

export interface Translate {
  /** Returns a text, with `values` in place of `{0}`, `{1}` and so on. Long ones are cut. */
  (label: Label, ...values: (string | number)[]): string;
  /** Formats a number. Without `decimals`, it has those that it needs, up to two. */
  readonly number: (value: number, decimals?: number) => string;
  /** Is true if the host page has replaced this text. */
  readonly isReplaced: (label: Label) => boolean;
  /** The language of times, dates and numbers. */
  readonly locale: string;
  readonly dir: 'ltr' | 'rtl';
  /** Is the same for two functions that return the same texts. */
  readonly key: string;
}

const tagLengthMax = 64;

/** `Intl` rejects `zh-cmn-Hans` and `de_DE.UTF-8`, and does not take Cantonese for Chinese. */
function localeOf(language: string): string {
  const tag = language
    .replace(/\.[\w-]*/, '')
    .replace(/[_@]#?/g, '-')
    .replace(/^zh-cht|^(zh-)?yue\b(?!-Hans|-CN)(-Hant)?/i, 'zh-Hant')
    .replace(/^yue\b|^zh(-[a-z]{3}\b)+/i, 'zh');
  try {
    return Intl.getCanonicalLocales(tag)[0] ?? 'en';
  } catch {
    return tag.includes('-')
      ? localeOf(tag.slice(0, Math.min(tag.lastIndexOf('-'), tagLengthMax)))
      : 'en';
  }
}

const formatters = new Map<string, unknown>();

/** It is slow to make a formatter of `Intl`, so each is made once. */
export function kept<T>(key: string, make: () => T): T {
  if (!formatters.has(key)) formatters.set(key, make());
  return formatters.get(key) as T;
}

/** A host page can give anything as a template. */
function formOf(template: Template, locale: string, count = 0): string {
  if (typeof template !== 'object') return String(template);
  const rules = kept(`plural ${locale}`, () => new Intl.PluralRules(locale));
  return String(template[rules.select(count)] ?? template.other ?? '');
}

function replacement(texts: Texts, label: Label, count?: number): Template | undefined {
  const singular = (singulars as Partial<Record<Label, Singular>>)[label];
  const text = texts[label] ?? undefined;
  if (count !== 1 || !singular) return text;
  return texts[singular] ?? (typeof text === 'object' ? text : undefined);
}

/** Returns the name of the file in `languages` that a language tag asks for. */
export function languageOf(tag: string): string {
  return kept(`language ${tag}`, () => {
    const locale = new Intl.Locale(localeOf(tag));
    if (/^de-(.*-)?formal\b/.test(locale.toString())) return 'de_formal';
    const isTraditional = locale.language === 'zh' && locale.maximize().script === 'Hant';
    return isTraditional ? 'zh_hant' : locale.language;
  });
}

/** English and Chinese write 1000 without a separator. */
function numberText(locale: string, value: number, decimals?: number): string {
  const make = () =>
    new Intl.NumberFormat(locale, {
      minimumFractionDigits: decimals ?? 0,
      maximumFractionDigits: decimals ?? 2,
      ...(/^(en|zh)\b/.test(locale) && { useGrouping: false }),
    });
  return kept(`number ${locale} ${decimals}`, make).format(value);
}

/** A placeholder that is given as a value stays, so that the caller can put markup there. */
const valueText = (value: string, dir: Translate['dir']) =>
  /^\{\d\}$/.test(value) ? value : isolated(oneLine(value), dir);

/**
 * `loaded` are the texts of the language, unless they are built in. A language without texts gets
 * the English ones, and then also English dates.
 */
export function translator(language: string, texts?: Texts, loaded?: Partial<Language>): Translate {
  const wanted = localeOf(language);
  const included = /^en\b/.test(wanted) ? en : /^zh\b/.test(wanted) ? includedChinese : undefined;
  const shipped = loaded ?? included;
  const locale = shipped || texts?.today ? wanted : 'en';
  const dir: Translate['dir'] = /^(ar|ckb|dv|fa|he|ps|ur|yi)\b/.test(locale) ? 'rtl' : 'ltr';
  const replaced = { ...texts };
  const number = (value: number, decimals?: number) => numberText(locale, value, decimals);
  function t(label: Label, ...values: (string | number)[]) {
    const count = values.find((x) => typeof x === 'number');
    const own = replacement(replaced, label, count) ?? shipped?.[label];
    const form = own === undefined ? formOf(en[label], 'en', count) : formOf(own, wanted, count);
    return form.replace(/\{(\d)\}/g, (_, i: string) => {
      const value = values[Number(i)] ?? '';
      return typeof value === 'number' ? number(value) : valueText(value, dir);
    });
  }
  return Object.assign(t, {
    number,
    isReplaced: (label: Label) => (replaced[label] ?? undefined) !== undefined,
    locale,
    dir,
    key: JSON.stringify([wanted, !!loaded, replaced]),
  });
}
