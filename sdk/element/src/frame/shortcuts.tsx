// What the keys mean, and the list of all keys.
import type { Label, Translate } from '../text/language';
import { useSession } from './session';

/** Is true while an input method, such as Pinyin, uses the keys. Safari only sets the code. */
export const isComposing = (event: KeyboardEvent) => event.isComposing || event.keyCode === 229;

/** With Shift, Ctrl or ⌘, an arrow key selects text or moves the caret. */
export function stepOf({ key, shiftKey, ctrlKey, metaKey }: KeyboardEvent): number {
  if (shiftKey || ctrlKey || metaKey) return 0;
  return key === 'ArrowDown' ? 1 : key === 'ArrowUp' ? -1 : 0;
}

/** Returns the key as it would be from left to right, where the right arrow leads to the next. */
export function directedKey({ dir }: Translate, { key }: KeyboardEvent): string {
  if (dir === 'ltr') return key;
  return key === 'ArrowLeft' ? 'ArrowRight' : key === 'ArrowRight' ? 'ArrowLeft' : key;
}

/** Returns the key in lower case. A Russian or an Arabic layout gives the Latin letter's place. */
export function letterOf({ key = '', code }: KeyboardEvent): string {
  const isForeign = /^[^\p{sc=Latin}\P{L}]/u.test(key) && /^Key[A-Z]$/.test(code);
  return (isForeign ? code.slice(3) : key).toLowerCase();
}

/** Keeps the arrow keys of a control from the list around it. */
export function keepArrows(event: KeyboardEvent) {
  if (stepOf(event) && !event.altKey) event.stopPropagation();
}

/** Lets the arrow keys move the focus among the elements of a list that match `selector`. */
export function moveFocus(event: KeyboardEvent, selector: string) {
  const list = event.currentTarget as HTMLElement;
  // The list does not contain what the host page has put into a slot.
  if (event.altKey || !stepOf(event) || !list.contains(event.target as Node)) return;
  event.preventDefault();
  const all = [...list.querySelectorAll<HTMLElement>(selector)];
  const at = all.findIndex((x) => x.contains(event.target as Node));
  all[at + stepOf(event)]?.focus();
}

/**
 * Keeps typing from the shortcuts of the host page. They see the element as the target of a key,
 * so they cannot know that the user is in a text field.
 */
export function keepTyping(event: KeyboardEvent) {
  const target = event.target as HTMLElement;
  const isInner = target.getRootNode() === (event.currentTarget as Node).getRootNode();
  if (
    isInner &&
    target.matches('input, textarea') &&
    event.key?.length === 1 &&
    !event.ctrlKey &&
    !event.metaKey
  )
    event.stopPropagation();
}

/**
 * Returns `search`, the step to another chat, or 0 for any other key. In a text, a Mac moves the
 * caret with Option and an arrow, and deletes the rest of the line with Ctrl+K.
 */
export function shortcutOf(event: KeyboardEvent, isInMacText: boolean): 'search' | number {
  if (isComposing(event)) return 0;
  if (event.altKey) return isInMacText ? 0 : stepOf(event);
  const hasModifier = event.metaKey || (event.ctrlKey && !isInMacText);
  return hasModifier && !event.shiftKey && letterOf(event) === 'k' ? 'search' : 0;
}

const keys: [Label, ...string[]][] = [
  ['search', 'Ctrl', 'K'],
  ['switchChat', 'Alt', '↑', '↓'],
  ['newLine', 'Shift', 'Enter'],
  ['editLast', '↑'],
  ['toMessages', 'Shift', 'Tab'],
  ['messageKeys', '+', 'R', 'E', 'Del'],
];

const keyLabels: Partial<Record<string, Label>> = {
  Ctrl: 'keyCtrl',
  Shift: 'keyShift',
  Enter: 'keyEnter',
  Del: 'keyDelete',
};

export function Shortcuts() {
  const { t, has } = useSession();
  const hidden: Partial<Record<Label, boolean>> = {
    search: !has('search'),
    editLast: !has('edits'),
    messageKeys: !has('edits') || !has('reactions') || !has('replies'),
  };
  return (
    <dl class="shortcuts">
      {keys
        .filter(([label]) => !hidden[label])
        .map(([label, ...names]) => (
          <div key={label}>
            <dt>{t(label)}</dt>
            <dd dir="ltr">
              {names.map((x) => (
                <kbd>{keyLabels[x] ? t(keyLabels[x]) : x}</kbd>
              ))}
            </dd>
          </div>
        ))}
    </dl>
  );
}
