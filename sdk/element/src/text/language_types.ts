import type en from './languages/en';

export type Label = keyof typeof en;

/** A text, or its plural forms. The first number among the values chooses the form. */
export type Template = string | ({ other: string } & Partial<Record<Intl.LDMLPluralRule, string>>);

export type Language = Record<Label, Template>;
