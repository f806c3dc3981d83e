// Formats times, which are milliseconds since 1970. They are the node's, so `now` must be too.
import type { Presence } from '@jindou/client';

import { kept, type Translate } from './language';

const styles = {
  clock: { timeStyle: 'short' },
  plainClock: { hour: '2-digit', minute: '2-digit', hourCycle: 'h23' },
  weekday: { weekday: 'short' },
  day: { month: 'short', day: 'numeric' },
  date: { year: 'numeric', month: 'short', day: 'numeric' },
} satisfies Record<string, Intl.DateTimeFormatOptions>;

/** A formatter keeps the time zone of its creation. `Date` always has the current one. */
function format(t: Translate, time: number, style: keyof typeof styles): string {
  const make = () => new Intl.DateTimeFormat(t.locale, { ...styles[style], timeZone: 'UTC' });
  const local = time - new Date(time).getTimezoneOffset() * 60_000;
  return kept(`${style} ${t.locale}`, make).format(local);
}

export const dateText = (t: Translate, time: number) => format(t, time, 'date');

export const dayOf = (time: number) => new Date(time).setHours(0, 0, 0, 0);

const daysAgo = (time: number, now: number) => Math.round((dayOf(now) - dayOf(time)) / 86_400_000);

/** English and Chinese without a region have 24 hours. All others have the clock of the locale. */
export const clockText = (t: Translate, time: number) =>
  format(t, time, t.locale === 'en' || t.locale === 'zh' ? 'plainClock' : 'clock');

export function dayText(t: Translate, time: number, now: number): string {
  const days = daysAgo(time, now);
  if (days === 0 || days === 1) return t(days === 0 ? 'today' : 'yesterday');
  const isThisYear = new Date(time).getFullYear() === new Date(now).getFullYear();
  return format(t, time, isThisYear ? 'day' : 'date');
}

/** Returns the time of today, the weekday of this week, or else the date. */
export function shortTimeText(t: Translate, time: number, now: number): string {
  const days = daysAgo(time, now);
  if (days === 0) return clockText(t, time);
  return days > 1 && days < 7 ? format(t, time, 'weekday') : dayText(t, time, now);
}

/** The sender states the length of a sound, so it has a limit. */
export function durationText(seconds: number): string {
  const all = Math.min(359_999, Math.floor(seconds));
  const [hours, minutes] = [Math.floor(all / 3600), Math.floor(all / 60) % 60];
  const padded = (x: number) => String(x).padStart(2, '0');
  return `${hours ? `${hours}:${padded(minutes)}` : minutes}:${padded(all % 60)}`;
}

/** The same with the digits of the locale. */
export const localDuration = (seconds: number, t: Translate) =>
  durationText(seconds).replace(/\d/g, (x) => t.number(Number(x)));

export function presenceText(t: Translate, { online, lastSeen }: Presence, now: number): string {
  if (online || !lastSeen) return t(online ? 'online' : 'away');
  const days = daysAgo(lastSeen, now);
  return days > 1
    ? t('lastSeenOn', dayText(t, lastSeen, now))
    : t(days === 1 ? 'lastSeenYesterday' : 'lastSeenToday', clockText(t, lastSeen));
}
