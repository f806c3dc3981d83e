// A short message that disappears by itself.
import type { ComponentChildren } from 'preact';

import { Icon } from '../parts/icon';
import { Store, useStore } from '../store';

type Tone = 'good' | 'warn' | 'bad';

const shown = new Store<{ tone: Tone; text: ComponentChildren } | undefined>(undefined);
let timer: number | undefined;

export function toast(tone: Tone, text: ComponentChildren) {
  shown.set({ tone, text });
  clearTimeout(timer);
  timer = setTimeout(() => shown.set(undefined), 5_000);
}

export function Toast() {
  const x = useStore(shown);
  return (
    <div role="status">
      {x && (
        <p class={`toast ${x.tone}`}>
          <Icon name={x.tone} />
          <span>{x.text}</span>
        </p>
      )}
    </div>
  );
}
