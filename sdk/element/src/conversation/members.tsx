import { type ChatId, type Member, person } from '@jindou/client';
import { useEffect, useLayoutEffect, useState } from 'preact/hooks';

import { InvitesItem } from '../dialogs/invites';
import { AddMembers } from '../dialogs/people';
import { useSession } from '../frame/session';
import { LiveAvatar } from '../parts/avatar';
import { rowsOf } from '../parts/boundary';
import { Icon, IconButton } from '../parts/icon';
import { dotted, handleOf, shownName } from '../text/names';
import { may, maySilence, memberPageRows, ranks } from './rights';

function MemberActions({ id, member }: { id: ChatId; member: Member }) {
  const session = useSession();
  const { chat, t, confirm, attempt } = session;
  const { uid, silenced } = member;
  const name = shownName(session, member);
  const isAdmin = member.role === 'admin';
  const handOver = () =>
    confirm(t('handOver'), t('handOverQuestion', name), () => chat.changeRole(id, uid, 'owner'));
  const remove = () =>
    confirm(t('remove'), t('removeQuestion', name), () => chat.removeMembers(id, [uid]));
  const setsRoles = may(chat, id, 'setRoles');
  const silences = maySilence(chat, id, member.role) && !member.silencedByBackEnd;
  const removes = member.role === 'member' && may(chat, id, 'removeMembers');
  if (!setsRoles && !silences && !removes) return null;
  return (
    <span class="member-actions">
      {setsRoles && (
        <>
          <IconButton
            icon="shield"
            label={t(isAdmin ? 'makeMember' : 'makeAdmin', name)}
            onClick={() => attempt(chat.changeRole(id, uid, isAdmin ? 'member' : 'admin'))}
          />
          <IconButton icon="crown" label={t('makeOwner', name)} onClick={handOver} />
        </>
      )}
      {silences && (
        <IconButton
          icon="mute"
          label={t(silenced ? 'unsilence' : 'silence', name)}
          onClick={() => attempt(chat.silence(id, uid, !silenced))}
        />
      )}
      {removes && <IconButton icon="close" label={t('removeMember', name)} onClick={remove} />}
    </span>
  );
}

export function Members({ id }: { id: ChatId }) {
  const session = useSession();
  const { chat, t, has, openChat, single, dialog, shownGroup } = session;
  const [rows, setRows] = useState(memberPageRows);
  // eslint-disable-next-line react-hooks/exhaustive-deps -- Each chat has its own component, but `id` can be a new object.
  useEffect(() => shownGroup.set(id), []);
  // `useEffect` cleans up after the next paint, when another group can be shown already.
  useLayoutEffect(() => () => shownGroup.set(undefined), [shownGroup]);
  const members = [...chat.members(id)].sort((a, b) => ranks[a.role] - ranks[b.role]);
  return (
    <section>
      <h3 class="caption">{t('members')}</h3>
      {may(chat, id, 'addMembers') && (
        <button class="item accent" onClick={() => dialog.set(() => <AddMembers id={id} />)}>
          <Icon name="plus" />
          {t('addMembers')}
        </button>
      )}
      <InvitesItem id={id} />
      <ul class="members">
        {rowsOf(
          members.slice(0, rows),
          (x) => x.uid,
          (x) => (
            <li>
              <button
                class="member"
                disabled={x.uid === chat.uid || single || !has('new-chat')}
                onClick={() => openChat(person(x.uid))}>
                <LiveAvatar
                  id={x.uid}
                  profile={{ ...x, name: shownName(session, x) }}
                  size="small"
                  online={chat.presence(x.uid)?.online}
                />
                <span class="heading">
                  <bdi class="name">{shownName(session, x)}</bdi>
                  <span class="subtitle">
                    {dotted(
                      handleOf(session, x.uid),
                      x.role !== 'member' && t(x.role),
                      x.silenced && t('silenced'),
                    )}
                  </span>
                </span>
              </button>
              {x.uid !== chat.uid && <MemberActions id={id} member={x} />}
            </li>
          ),
        )}
      </ul>
      {members.length > rows && (
        <button class="link" onClick={() => setRows(rows + memberPageRows)}>
          {t('moreMembers')}
        </button>
      )}
    </section>
  );
}
