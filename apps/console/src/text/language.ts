// Chooses the language, and looks texts up in it.
import { preference } from '../store';
import { labels } from './labels';
import type { Phrase } from './phrase';

export type Label = keyof typeof labels;

export const language = preference(
  'language',
  ['en', 'zh'],
  navigator.language.startsWith('zh') ? 'zh' : 'en',
);

function apply() {
  document.documentElement.lang = language.value === 'zh' ? 'zh-CN' : 'en';
}

apply();
language.subscribe(apply);

export const say = (phrase: Phrase) => phrase[language.value === 'zh' ? 1 : 0];

/** Returns a text of the console, with `values` in place of `{0}`, `{1}` and so on. */
export const t = (label: Label, ...values: (string | number | undefined)[]) =>
  say(labels[label]).replace(/\{(\d)\}/g, (_, i: string) => String(values[Number(i)] ?? ''));

/** Finds a word that the node has sent. A newer node can send words that are not known here. */
export const lookUp = <T>(dictionary: Record<string, T>, key = ''): T | undefined =>
  Object.prototype.hasOwnProperty.call(dictionary, key) ? dictionary[key] : undefined;

/** Translates a word that the node has sent. An unknown word stays as it is. */
export function translate(dictionary: Record<string, Phrase>, key = ''): string {
  const phrase = lookUp(dictionary, key);
  return phrase ? say(phrase) : key;
}
