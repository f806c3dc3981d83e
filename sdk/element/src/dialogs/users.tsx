// Lists users, such as those who have reacted or voted, one page at a time.
import type { ChatId, UserPage } from '@jindou/client';
import { useEffect, useState } from 'preact/hooks';

import { useSession } from '../frame/session';
import { rowsOf } from '../parts/boundary';
import { Dialog, useFailure } from '../parts/dialog';
import { Identity, PersonRow } from '../parts/person_row';
import { useChanges } from '../store';
import type { Label } from '../text/language';
import { dotted, handleOf } from '../text/names';
import { oneLine } from '../text/plain';

/** A row that `isFixed` has no button. */
type Page = UserPage<{ text: string; isFixed?: boolean }>;
type Row = Page['users'][number];

interface Props {
  title: string;
  via?: ChatId;
  load: (next?: string) => Promise<Page>;
  /** With it, each user has the button *Remove*. It returns the row, if that stays. */
  remove?: (uid: string) => Promise<Row | undefined>;
  /** Another text for that button. */
  removal?: Label;
  /** The text of an empty list. */
  none?: Label;
}

export function UsersDialog({ title, via, load, remove, removal = 'remove', none }: Props) {
  const session = useSession();
  const { chat, t } = session;
  useChanges(chat);
  const { problem, run } = useFailure();
  const [shown, setPage] = useState<Page>();
  const { users = [], next } = shown ?? {};
  // A second click repeats the same page, and so gives the same list.
  const loadMore = () =>
    run(load(next).then((page) => setPage({ ...page, users: [...users, ...page.users] })));
  const replace = (uid: string, rest?: Row) =>
    setPage(
      (old) =>
        old && { ...old, users: old.users.flatMap((x) => (x.uid === uid ? (rest ?? []) : x)) },
    );
  // eslint-disable-next-line react-hooks/exhaustive-deps -- Only the first page loads by itself.
  useEffect(loadMore, []);
  return (
    <Dialog title={title}>
      {none && shown && !next && users.length === 0 && <p class="hint">{t(none)}</p>}
      <ul class="people">
        {rowsOf(
          users,
          (x) => x.uid,
          ({ uid, text, isFixed }) => {
            const subtitle = dotted(oneLine(text), handleOf(session, uid));
            const identity = { id: uid, profile: chat.profile(uid, via), subtitle };
            return remove && !isFixed ? (
              <PersonRow
                {...identity}
                action={t(removal)}
                onClick={() => run(remove(uid).then((rest) => replace(uid, rest)))}
              />
            ) : (
              <li class="member">
                <Identity {...identity} />
              </li>
            );
          },
        )}
      </ul>
      {next && (
        <button type="button" class="link" onClick={loadMore}>
          {t('showMore')}
        </button>
      )}
      {problem}
    </Dialog>
  );
}
