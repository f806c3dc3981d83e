import type { ChatId } from '@jindou/client';
import { useEffect, useState } from 'preact/hooks';

import { useSession } from '../frame/session';
import { rowsOf } from '../parts/boundary';
import { Identity } from '../parts/person_row';
import { handleOf, nameOf } from '../text/names';

/** Plain members must not learn of observers, so the node would reject their call. */
export function Observers({ id }: { id: ChatId }) {
  const session = useSession();
  const { chat, t } = session;
  const [uids, setUids] = useState<readonly string[]>([]);
  const maySee = chat.summary(id).observer || chat.roleOf(id, chat.uid) !== 'member';
  const members = chat.members(id);
  // No notice announces a change of this list, but a move to or from the members changes those.
  useEffect(() => {
    let current = true;
    const show = (all: readonly string[]) => current && setUids(all);
    // After a failure, the last list stays.
    if (maySee && chat.status === 'online') chat.loadObservers(id).then(show, () => undefined);
    return () => {
      current = false;
    };
    // eslint-disable-next-line react-hooks/exhaustive-deps -- Each chat has its own component, but `id` can be a new object.
  }, [maySee, members, chat.status]);
  if (!maySee || uids.length === 0) return null;
  return (
    <section>
      <h3 class="caption">{t('observers')}</h3>
      <ul class="observers">
        {rowsOf(
          uids,
          (x) => x,
          (x) => (
            <li class="member">
              <Identity
                id={x}
                profile={{ ...chat.profile(x), name: nameOf(session, x) }}
                subtitle={handleOf(session, x)}
              />
            </li>
          ),
        )}
      </ul>
    </section>
  );
}
