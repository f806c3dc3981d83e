// Looks texts up in a language.
import en from './languages/en';
import zh from './languages/zh';
import { oneLine } from './plain';

export type Label = keyof typeof en;

/** A text, or its plural forms. The first number among the values chooses the form. */
export type Template = string | ({ other: string } & Partial<Record<Intl.LDMLPluralRule, string>>);

export type Language = Record<Label, Template>;

/** The keys with which a host page replaces a text only for the count 1. */
const singulars = {
  andMore: 'andOneMore',
  somePeople: 'onePerson',
  memberCount: 'oneMember',
} as const;

type Singular = (typeof singulars)[keyof typeof singulars];

/** The texts that a host page has replaced. */
export type Texts = Partial<Language & Record<Singular, string>>;

export interface Translate {
  /** Returns a text, with `values` in place of `{0}`, `{1}` and so on. Long ones are cut. */
  (label: Label, ...values: (string | number)[]): string;
  /** Formats a number. */
  readonly number: (value: number) => string;
  /** Is true if the host page has replaced this text. */
  readonly isReplaced: (label: Label) => boolean;
  /** The language of times, dates and numbers. */
  readonly locale: string;
  readonly dir: 'ltr' | 'rtl';
  /** Is the same for two functions that return the same texts. */
  readonly key: string;
}

function localeOf(language: string): string {
  try {
    return Intl.getCanonicalLocales(language.replace('_', '-'))[0] ?? 'en';
  } catch {
    return 'en';
  }
}

/** A host page can give anything as a template. */
function formOf(template: Template, locale: string, count = 0): string {
  if (typeof template !== 'object') return String(template);
  return String(template[new Intl.PluralRules(locale).select(count)] ?? template.other);
}

function replacement(texts: Texts, label: Label, count?: number): Template | undefined {
  const singular = (singulars as Partial<Record<Label, Singular>>)[label];
  const text = texts[label] ?? undefined;
  if (count !== 1 || !singular) return text;
  return texts[singular] ?? (typeof text === 'object' ? text : undefined);
}

/** A language without texts of its own gets the English ones, and then also English dates. */
export function translator(language: string, texts?: Texts): Translate {
  const wanted = localeOf(language);
  const isChinese = /^zh\b/.test(wanted);
  const locale = isChinese || /^en\b/.test(wanted) || texts?.today ? wanted : 'en';
  const replaced = { ...texts };
  const number = (value: number) => value.toLocaleString(locale, { useGrouping: false });
  function t(label: Label, ...values: (string | number)[]) {
    const count = values.find((x) => typeof x === 'number');
    const own = replacement(replaced, label, count);
    const form =
      own === undefined
        ? formOf((isChinese ? zh : en)[label], 'en', count)
        : formOf(own, wanted, count);
    return form.replace(/\{(\d)\}/g, (_, i: string) => {
      const value = values[Number(i)] ?? '';
      return typeof value === 'number' ? number(value) : oneLine(value);
    });
  }
  return Object.assign(t, {
    number,
    isReplaced: (label: Label) => (replaced[label] ?? undefined) !== undefined,
    locale,
    dir: 'ltr' as const,
    key: JSON.stringify([wanted, replaced]),
  });
}
