// The list of members that opens when the user types @ in a group.
import type { ChatId } from '@jindou/client';
import { useLayoutEffect, useState } from 'preact/hooks';

import { useSession } from '../frame/session';
import { stepOf } from '../frame/shortcuts';
import { Avatar } from '../parts/avatar';
import { rowsOf } from '../parts/boundary';
import { Icon } from '../parts/icon';
import { ranked } from '../text/keywords';
import type { Translate } from '../text/language';
import { mayBeName, queryBefore, wordFor, wordsForAll } from '../text/mentions';
import { handleOf, mentionable } from '../text/names';
import { may } from './rights';

const rowsMax = 6;

const rowForAll = (t: Translate) => ({
  uid: '',
  word: t('allWord'),
  name: t('everyone'),
  hint: `@${t('allWord')}`,
  picture: (
    <span class="avatar small tone-0">
      <Icon name="at" />
    </span>
  ),
});

/** `onText` gets the text with the chosen name, and the uid of that user. */
export function useSuggestions(
  id: ChatId,
  field: { current: HTMLTextAreaElement | null },
  { text, proseOf }: { text: string; proseOf: (text: string) => string },
  onText: (text: string, uid: string) => void,
) {
  const session = useSession();
  const { chat, can, t, has } = session;
  const [caret, setCaret] = useState<number>();
  const [position, setPosition] = useState(0);
  const [closedAt, closeAt] = useState<string>();
  const isOn = can.profiles && id.type !== 1 && caret !== undefined && closedAt !== text;
  const typed = isOn ? queryBefore(text, caret) : undefined;
  const isInProse = typed !== undefined && queryBefore(proseOf(text.slice(0, caret))) !== undefined;
  const query = isInProse ? typed : undefined;
  const members = query === undefined ? [] : mentionable(session, chat.members(id));
  const others = members.filter((x) => x.uid !== chat.uid && mayBeName(query ?? '', x.name));
  const offersAll =
    query !== undefined &&
    mayBeName(query, t('allWord')) &&
    chat.summary(id).memberCount > 0 &&
    may(chat, id, 'mentionAll');
  const rows = ranked([...others, ...(offersAll ? [undefined] : [])], query ?? '', (x) =>
    x ? [x.name, has('uids') && x.uid] : ['all', t('allWord')],
  )
    .filter((x, i) => i < rowsMax || !x)
    .map((x) =>
      x
        ? {
            uid: x.uid,
            word: has('uids') ? wordFor(x, members, wordsForAll(t, true)) : x.name,
            name: x.name,
            hint: handleOf(session, x.uid),
            picture: <Avatar id={x.uid} profile={x} size="small" />,
          }
        : rowForAll(t),
    );
  const active = Math.min(position, rows.length - 1);
  useLayoutEffect(() => setPosition(0), [query]);
  useLayoutEffect(() => closeAt(undefined), [text]);
  // In a low window, the list scrolls.
  useLayoutEffect(() => {
    field.current?.form
      ?.querySelector(`#suggestion-${active}`)
      ?.scrollIntoView({ block: 'nearest' });
  }, [active, field]);

  const followCaret = () => setCaret(field.current?.selectionStart);

  function choose({ word, uid }: { word: string; uid: string }) {
    const x = field.current as HTMLTextAreaElement;
    x.setRangeText(`@${word} `, (caret ?? 0) - (query?.length ?? 0) - 1, caret ?? 0, 'end');
    onText(x.value, uid);
    followCaret();
  }

  /** Returns true if the list has used the key. */
  function takesKey(event: KeyboardEvent): boolean {
    const row = rows[active];
    if (!row) return false;
    if (stepOf(event)) setPosition((active + stepOf(event) + rows.length) % rows.length);
    else if (event.key === 'Enter' || event.key === 'Tab') choose(row);
    else if (event.key === 'Escape') closeAt(text);
    else return false;
    event.preventDefault();
    event.stopPropagation();
    return true;
  }

  const list = rows.length > 0 && (
    <ul
      class="suggestions"
      id="suggestions"
      role="listbox"
      aria-label={t('mention')}
      onMouseDown={(e) => e.preventDefault() /* keeps the focus in the field */}>
      {rowsOf(
        rows,
        (x) => x.uid,
        (x, i) => (
          <li
            id={`suggestion-${i}`}
            class="member"
            role="option"
            aria-selected={i === active}
            onClick={() => choose(x)}>
            {x.picture}
            <bdi class="name">{x.name}</bdi>
            <bdi class="subtitle">{x.hint}</bdi>
          </li>
        ),
      )}
    </ul>
  );
  const fieldProps = {
    'onKeyUp': followCaret,
    'onClick': followCaret,
    'onBlur': () => setCaret(undefined),
    'aria-controls': list ? 'suggestions' : undefined,
    'aria-activedescendant': list ? `suggestion-${active}` : undefined,
  };
  return { list, fieldProps, takesKey, followCaret };
}
