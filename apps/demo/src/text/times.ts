// Formats times, which are milliseconds since 1970.
import type { Presence } from 'jindou-adapter';

import { language, t } from './language';

const styles = {
  clock: { hour: '2-digit', minute: '2-digit', hourCycle: 'h23' },
  weekday: { weekday: 'short' },
  day: { month: 'short', day: 'numeric' },
  date: { year: 'numeric', month: 'short', day: 'numeric' },
} satisfies Record<string, Intl.DateTimeFormatOptions>;

/** It is slow to make a formatter. */
const formatters = new Map<string, Intl.DateTimeFormat>();

function format(time: number, style: keyof typeof styles): string {
  const key = `${language.value} ${style}`;
  const formatter = formatters.get(key) ?? new Intl.DateTimeFormat(language.value, styles[style]);
  formatters.set(key, formatter);
  return formatter.format(time);
}

export const dayOf = (time: number) => new Date(time).setHours(0, 0, 0, 0);

const daysAgo = (time: number) => Math.round((dayOf(Date.now()) - dayOf(time)) / 86_400_000);

export const clockText = (time: number) => format(time, 'clock');

export function dayText(time: number): string {
  const days = daysAgo(time);
  if (days === 0 || days === 1)
    return t(days === 0 ? 'today' : 'yesterday');
  return format(time, new Date(time).getFullYear() === new Date().getFullYear() ? 'day' : 'date');
}

/** Returns the time of today, the weekday of this week, or else the date. */
export function shortTimeText(time: number): string {
  const days = daysAgo(time);
  if (days === 0)
    return clockText(time);
  return days > 1 && days < 7 ? format(time, 'weekday') : dayText(time);
}

export function presenceText({ online, lastSeen }: Presence): string {
  if (online || !lastSeen)
    return t(online ? 'online' : 'away');
  const days = daysAgo(lastSeen);
  return days > 1 ? t('lastSeenOn', dayText(lastSeen))
    : t(days === 1 ? 'lastSeenYesterday' : 'lastSeenToday', clockText(lastSeen));
}
