// Blocks users, and lists the blocked users and groups.
import type { ChatId } from '@jindou/client';
import { useEffect, useState } from 'preact/hooks';

import { type Session, useSession } from '../frame/session';
import { rowsOf } from '../parts/boundary';
import { Dialog, useFailure } from '../parts/dialog';
import { PersonRow } from '../parts/person_row';
import { Switch } from '../parts/switch';
import { explained } from '../text/failures';
import { handleOf, nameOf, shownName } from '../text/names';

export function askToBlock(session: Session, uid: string) {
  const { chat, confirm, t } = session;
  confirm(t('block'), t('blockQuestion', nameOf(session, uid)), () =>
    explained(chat.block(uid), { limit_reached: 'tooManyBlocks' }),
  );
}

export function BlockList() {
  const session = useSession();
  const { chat, t, has } = session;
  const [groups, setGroups] = useState<readonly ChatId[]>([]);
  const { problem, run } = useFailure();
  const loadGroups = () => chat.loadBlockedGroups().then(setGroups);
  // eslint-disable-next-line react-hooks/exhaustive-deps -- The list is loaded when the dialog opens.
  useEffect(() => run(loadGroups()), []);
  return (
    <Dialog title={t('blockList')}>
      {chat.blocks().length + groups.length === 0 && <p class="hint">{t('noBlocks')}</p>}
      <ul class="people">
        {rowsOf(
          chat.blocks(),
          (x) => x.uid,
          (x) => (
            <PersonRow
              id={x.uid}
              profile={{ ...x, name: shownName(session, x) }}
              subtitle={handleOf(session, x.uid)}
              action={t('unblock')}
              onClick={() => run(chat.unblock(x.uid))}
            />
          ),
        )}
        {groups.map((x) => (
          <PersonRow
            key={`group ${x.id}`}
            id={x.id}
            profile={{ name: t('group'), logo: '' }}
            subtitle={has('uids') ? x.id : ''}
            action={t('unblock')}
            onClick={() => run(chat.blockGroup(x, false).then(loadGroups))}
          />
        ))}
      </ul>
      {problem}
    </Dialog>
  );
}

export function LeaveDialog({ id }: { id: ChatId }) {
  const { chat, t } = useSession();
  const [forbidAdding, forbid] = useState(false);
  return (
    <Dialog
      title={t('leave')}
      action={t('leave')}
      danger
      onSubmit={() => chat.leave(id, { forbidAdding })}>
      <p>{t('leaveQuestion')}</p>
      <Switch on={forbidAdding} onChange={forbid}>
        {t('forbidAdding')}
      </Switch>
    </Dialog>
  );
}
