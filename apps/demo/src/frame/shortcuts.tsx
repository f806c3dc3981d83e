// The keys that work everywhere, and the list of all keys.
import { type Chat, chatKey } from 'jindou-adapter';
import { useEffect } from 'preact/hooks';

import { dialog } from '../parts/dialog';
import { type Label, t } from '../text/language';
import { openChat, route } from './route';

/** Is true while an input method, such as Pinyin, uses the keys. Safari only sets the code. */
export const isComposing = (event: KeyboardEvent) => event.isComposing || event.keyCode === 229;

export const stepOf = ({ key }: KeyboardEvent) =>
  key === 'ArrowDown' ? 1 : key === 'ArrowUp' ? -1 : 0;

/** Lets the arrow keys move the focus among the elements of a list that match `selector`. */
export function moveFocus(event: KeyboardEvent, selector: string) {
  if (event.altKey || !stepOf(event))
    return;
  event.preventDefault();
  const all = [...(event.currentTarget as HTMLElement).querySelectorAll<HTMLElement>(selector)];
  const at = all.findIndex((x) => x.contains(document.activeElement));
  all[at + stepOf(event)]?.focus();
}

function openNeighbour(chat: Chat, step: number) {
  const all = chat.chats();
  const open = route.value.chat;
  const next = all[open ? all.findIndex((x) => x.key === chatKey(open)) + step : 0];
  if (next)
    openChat(next.chat);
}

export function useShortcuts(chat: Chat) {
  useEffect(() => {
    function onKey(event: KeyboardEvent) {
      if (dialog.value)
        return;
      if (event.key === 'k' && (event.ctrlKey || event.metaKey)) {
        event.preventDefault();
        document.querySelector<HTMLInputElement>('#search')?.select();
      } else if (event.altKey && stepOf(event)) {
        event.preventDefault();
        openNeighbour(chat, stepOf(event));
      }
    }
    addEventListener('keydown', onKey);
    return () => removeEventListener('keydown', onKey);
  }, [chat]);
}

const keys: [Label, ...string[]][] = [['search', 'Ctrl', 'K'], ['switchChat', 'Alt', '↑', '↓'],
  ['newLine', 'Shift', 'Enter'], ['editLast', '↑'], ['toMessages', 'Shift', 'Tab'],
  ['messageKeys', '+', 'R', 'E', 'Del']];

export const Shortcuts = () => (
  <dl class="shortcuts">
    {keys.map(([label, ...names]) =>
      <div key={label}><dt>{t(label)}</dt><dd>{names.map((x) => <kbd>{x}</kbd>)}</dd></div>)}
  </dl>
);
