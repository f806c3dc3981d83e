// Lists the users who have reacted or voted, one page at a time.
import type { ChatId, UserPage } from '@jindou/client';
import { useEffect, useState } from 'preact/hooks';

import { useSession } from '../frame/session';
import { rowsOf } from '../parts/boundary';
import { Dialog, useFailure } from '../parts/dialog';
import { Identity, PersonRow } from '../parts/person_row';
import { useChanges } from '../store';
import { dotted, handleOf } from '../text/names';
import { oneLine } from '../text/plain';

type Page = UserPage<{ text: string }>;

interface Props {
  title: string;
  via: ChatId;
  load: (next?: string) => Promise<Page>;
  /** With it, each user has the button *Remove*. */
  remove?: (uid: string) => Promise<void>;
}

export function UsersDialog({ title, via, load, remove }: Props) {
  const session = useSession();
  const { chat, t } = session;
  useChanges(chat);
  const { problem, run } = useFailure();
  const [{ users, next }, setPage] = useState<Page>({ users: [] });
  // A second click repeats the same page, and so gives the same list.
  const loadMore = () =>
    run(load(next).then((page) => setPage({ ...page, users: [...users, ...page.users] })));
  const drop = (uid: string) =>
    setPage((old) => ({ ...old, users: old.users.filter((x) => x.uid !== uid) }));
  // eslint-disable-next-line react-hooks/exhaustive-deps -- Only the first page loads by itself.
  useEffect(loadMore, []);
  return (
    <Dialog title={title}>
      <ul class="people">
        {rowsOf(
          users,
          (x) => x.uid,
          ({ uid, text }) => {
            const subtitle = dotted(oneLine(text), handleOf(session, uid));
            const identity = { id: uid, profile: chat.profile(uid, via), subtitle };
            return remove ? (
              <PersonRow
                {...identity}
                action={t('remove')}
                onClick={() => run(remove(uid).then(() => drop(uid)))}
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
