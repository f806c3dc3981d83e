// Chooses the language, and looks texts up in it.
import { preference } from '../store';
import { labels } from './labels';

export type Label = keyof typeof labels;

export const language
  = preference('language', ['en', 'zh'], navigator.language.startsWith('zh') ? 'zh' : 'en');

function apply() {
  document.documentElement.lang = language.value === 'zh' ? 'zh-CN' : 'en';
}

apply();
language.subscribe(apply);

/** Returns a text, with `values` in place of `{0}`, `{1}` and so on. */
export const t = (label: Label, ...values: (string | number)[]) =>
  labels[label][language.value === 'zh' ? 1 : 0]
    .replace(/\{(\d)\}/g, (_, i: string) => String(values[Number(i)] ?? ''));
