// The fields and lists in which the user chooses people.
import { ChatError, type ChatId } from '@jindou/client';
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';

import { useSession } from '../frame/session';
import { rowsOf } from '../parts/boundary';
import { Dialog } from '../parts/dialog';
import { Icon } from '../parts/icon';
import { Identity } from '../parts/person_row';
import { Explained, explained } from '../text/failures';
import { dotted, handleOf, shownName } from '../text/names';
import { distinct, type Person } from '../text/people';
import { isolated, oneLine } from '../text/plain';
import { usePeopleSearch, useTypedPeople } from './finding';

export const addingFailures = { not_allowed: 'cannotAdd', limit_reached: 'addingLimit' } as const;

/** The user types more letters to find the others. */
const rowsMax = 50;

export function UnknownWarning({ unknown }: { unknown: string[] }) {
  const { t } = useSession();
  const names = unknown.map((x) => isolated(oneLine(x), t.dir)).join(t('comma'));
  return unknown.length > 0 ? (
    <p class="warning" role="alert">
      <Icon name="alert" />
      {t('unknownPerson', '{0}').split('{0}').join(names)}
    </p>
  ) : null;
}

interface ListProps {
  text: string;
  /** Changes the people that fit `text` into those to show. */
  arrange?: (people: Person[]) => Person[];
  /** Puts a control around the picture and the name of a person. */
  wrap: (person: Person, identity: ComponentChildren) => ComponentChildren;
}

export function PeopleList({ text, arrange = (x) => x, wrap }: ListProps) {
  const session = useSession();
  const { t, findPeople } = session;
  const { people, isOffered, isSearching, failed } = usePeopleSearch(text);
  const shown = arrange(people).slice(0, rowsMax);
  if (!isOffered) return null;
  return (
    <fieldset>
      <legend>{t(findPeople && text.trim() ? 'people' : 'contacts')}</legend>
      <div class="contacts">
        <ul>
          {rowsOf(
            shown,
            (x) => x.uid,
            (x) => (
              <li>
                {wrap(
                  x,
                  <Identity
                    id={x.uid}
                    profile={{ ...x, name: shownName(session, x) }}
                    subtitle={dotted(x.title && isolated(x.title, t.dir), handleOf(session, x.uid))}
                  />,
                )}
              </li>
            ),
          )}
        </ul>
        <p class="hint" role="status">
          {isSearching && `${t('loading')}…`}
          {failed && t('peopleSearchFailed')}
          {!isSearching && !failed && shown.length === 0 && text.trim() && t('nobodyFits')}
        </p>
      </div>
    </fieldset>
  );
}

/** Chooses several users. `uids` returns nothing after a warning, and throws without a user. */
export function usePeople(except: readonly string[] = []) {
  const { t, has } = useSession();
  const [ticked, setTicked] = useState<Person[]>([]);
  const [typed, setTyped] = useState('');
  const texts = typed.split(/[,，、،]/);
  const { uidsOf, unknown } = useTypedPeople(texts);
  const isTicked = (x: Person) => ticked.some((y) => y.uid === x.uid);

  function toggle(x: Person) {
    setTicked(isTicked(x) ? ticked.filter((y) => y.uid !== x.uid) : [...ticked, x]);
    // The last text has served to find this person.
    if (!isTicked(x)) setTyped(typed.replace(/[^,，、،]*$/, ''));
  }

  /** A ticked person stays in the list when the text changes. */
  function arrange(people: Person[]) {
    const first = people.filter((x) => !except.includes(x.uid)).slice(0, rowsMax - ticked.length);
    const others = ticked.filter((x) => !first.some((y) => y.uid === x.uid));
    return distinct(texts.at(-1)?.trim() ? [...first, ...others] : [...others, ...first]);
  }

  async function uids(): Promise<string[] | undefined> {
    const named = await uidsOf();
    const all = named && [...new Set([...ticked.map((x) => x.uid), ...named])];
    if (all?.length === 0) throw new ChatError(400, 'no_members', 'no members');
    return all;
  }

  const fields = (
    <>
      <label class="field">
        {t(has('uids') ? 'otherUids' : 'otherNames')}
        <input
          value={typed}
          autocomplete="off"
          autocapitalize="none"
          spellcheck={false}
          onInput={(e) => setTyped(e.currentTarget.value)}
        />
      </label>
      <UnknownWarning unknown={unknown} />
      <PeopleList
        text={texts.at(-1) ?? ''}
        arrange={arrange}
        wrap={(x, identity) => (
          <label class="member">
            {identity}
            <input type="checkbox" checked={isTicked(x)} onChange={() => toggle(x)} />
          </label>
        )}
      />
    </>
  );
  return { fields, uids, isWarned: unknown.length > 0 };
}

export function AddMembers({ id }: { id: ChatId }) {
  const { chat, t } = useSession();
  const { fields, uids, isWarned } = usePeople(chat.members(id).map((x) => x.uid));

  async function submit() {
    const chosen = await uids();
    if (!chosen) return false;
    const skipped = await explained(chat.addMembers(id, chosen), addingFailures);
    if (skipped.length > 0) throw new Explained('barredSkipped');
    return true;
  }

  return (
    <Dialog
      title={t('addMembers')}
      action={t(isWarned ? 'anyway' : 'addMembers')}
      onSubmit={submit}>
      {fields}
    </Dialog>
  );
}
