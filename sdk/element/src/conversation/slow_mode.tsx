// Slow mode: the wait above the text field, and the setting of a group.
import type { ChatId } from '@jindou/client';
import { useEffect, useReducer } from 'preact/hooks';

import { useSession } from '../frame/session';
import { Icon } from '../parts/icon';
import { kept, type Translate } from '../text/language';

const choices = [0, 5, 10, 30, 60, 300, 900, 3600];

/** A wait of more than two minutes is rounded up to minutes, so that it is never too short. */
function waitText({ locale }: Translate, seconds: number): string {
  const [unit, size] = seconds > 120 || seconds % 60 === 0 ? ['minute', 60] : ['second', 1];
  const make = () => new Intl.NumberFormat(locale, { style: 'unit', unit });
  return kept(`${unit} ${locale}`, make).format(Math.ceil(seconds / size));
}

/** Returns the seconds until the user can send, and renders again when they change. */
export function useSlowWait(id: ChatId): number {
  const { chat } = useSession();
  const [renders, render] = useReducer((x: number) => x + 1, 0);
  const end = chat.sendableAt(id);
  const seconds = Math.max(0, Math.ceil((end - Date.now()) / 1000));
  useEffect(() => {
    const next = end - (seconds - 1) * 1000;
    const timer = seconds > 0 ? setTimeout(render, next - Date.now()) : undefined;
    return () => clearTimeout(timer);
  }, [end, seconds, renders]);
  return seconds;
}

export function SlowNote({ seconds }: { seconds: number }) {
  const { t } = useSession();
  return seconds > 0 ? (
    <p class="slow-note" part="slow-note" role="timer">
      <Icon name="clock" />
      {t('slowWait', waitText(t, seconds))}
    </p>
  ) : null;
}

export function SlowSetting({ id }: { id: ChatId }) {
  const { chat, t, attempt } = useSession();
  const { slowSeconds } = chat.summary(id);
  // The back end can have set another time.
  const all = [...new Set([...choices, slowSeconds])].sort((a, b) => a - b);
  return (
    <label class="item slow-mode">
      <Icon name="clock" />
      {t('slowMode')}
      <select
        value={slowSeconds}
        onChange={(e) => attempt(chat.changeGroup(id, { slowSeconds: +e.currentTarget.value }))}>
        {all.map((x) => (
          <option key={x} value={x}>
            {x ? waitText(t, x) : t('slowOff')}
          </option>
        ))}
      </select>
    </label>
  );
}
