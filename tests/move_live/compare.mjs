// Compares what two servers show, and looks for each difference in the report
// of jindou-move.
import { isDeepStrictEqual } from 'node:util';

const short = (x) => JSON.stringify(x ?? null, (_, value) =>
  typeof value === 'string' && value.length > 32
    ? `${value.slice(0, 28)}...` : value);

const notSubscriber = 3;
const memberKey = ({ uid, channel }) => JSON.stringify(
  [uid, channel.channel_type, channel.channel_id.replace(/____cmd$/, '')]);

/**
 * Returns the facts that differ, with the values `old` and `now`. Only v2 lists
 * a group and its commands for a user whom it rejects as not a subscriber.
 */
export function differences(v2, jindou) {
  const outsiders = new Set([...v2.values()]
    .filter((x) => x.kind === 'send' && x.value === notSubscriber).map(memberKey));
  const isRightlyHidden = (x) => ['conversation', 'command'].includes(x.kind)
    && x.now === undefined && outsiders.has(memberKey(x));
  return [...new Map([...jindou, ...v2])]
    .map(([key, fact]) => ({ ...fact, old: v2.get(key)?.value,
      now: jindou.get(key)?.value }))
    .filter((x) => !isDeepStrictEqual(x.old, x.now) && !isRightlyHidden(x));
}

/** A report may shorten a long id, and escapes control characters. */
function mentions(line, id) {
  const [start] = /^[\x20-\u{10ffff}]{0,32}/u.exec(id);
  const escaped = start.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&')
    .replace(/"|\\\\/g, '\\\\?$&');
  const end = start === id ? '(____cmd)?($|[\\s"\':,;@)])' : '';
  return new RegExp(`(^|[\\s"'@(/])${escaped}${end}`).test(line);
}

const isRejected = (id) => id.length > 1_024 || /\p{Cc}|@/u.test(id);

/** Returns the words that a line needs in order to explain the difference. */
function subjectOf(x) {
  if (x.kind === 'send')
    return { 3: /subscriber/, 4: /deny list/, 13: /allow list/ }[x.old]
      ?? (x.now === 3 ? /subscriber/ : /\bban|disband/);
  if (x.kind === 'message')
    return new RegExp(`(message|seq|stream).*\\b${x.detail}\\b`);
  return { conversation: /conversation/, command: /command/ }[x.kind] ?? /$^/;
}

/** v2 counts the deleted messages of a conversation as unread. */
function countsDeletedAsRead({ kind, old, now }) {
  return kind === 'conversation' && old && old.recents === now?.recents
    && now.unread < old.unread && now.unread === now.recents.split(',').length;
}

/**
 * Returns whether a line of the report names the difference. The line must have
 * the id and the subject: a note about the deny list of a group does not excuse
 * a lost member. A line about an id that jindou rejects covers all its data.
 */
function names(line, x) {
  const ids = [x.channel?.channel_id, x.uid].filter(Boolean);
  if (ids.some((id) => isRejected(id) && mentions(line, id)))
    return true;
  if (countsDeletedAsRead(x) && /deleted.*unread|unread.*deleted/.test(line))
    return true;
  return ids.length > 0 && mentions(line, ids[0]) && subjectOf(x).test(line);
}

function describe(x) {
  const changed = (value, other) => value && other && typeof value === 'object'
    ? Object.fromEntries(Object.entries(value)
      .filter(([key, v]) => !isDeepStrictEqual(v, other[key])))
    : value;
  const where = [x.uid && `user ${short(x.uid)}`, x.channel
    && `channel ${short(x.channel.channel_id)} (${x.channel.channel_type})`,
  x.detail].filter(Boolean).join(', ');
  return `${where}: v2 ${short(changed(x.old, x.now))}, `
    + `jindou ${short(changed(x.now, x.old))}`;
}

/**
 * Prints the differences that `report` does not name, at most `shown` for each
 * kind and case. Returns their number.
 */
export function printUnnamed(all, report, shown) {
  const lines = report.split('\n');
  const unnamed = all.filter((x) => !lines.some((line) => names(line, x)));
  const groups = new Map();
  for (const x of unnamed) {
    const [name] = (x.channel?.channel_id ?? x.uid).split('-');
    const title = `${x.kind}, ids "${name}"`;
    groups.set(title, [...groups.get(title) ?? [], x]);
  }
  for (const [title, group] of groups) {
    console.log(`  ${title}: ${group.length} unnamed`);
    for (const x of group.slice(0, shown))
      console.log(`    ${describe(x)}`);
  }
  console.log(`  ${all.length} differences, ${unnamed.length} unnamed`);
  return unnamed.length;
}
