import { type ChatId, type Member, person, type Role } from '@jindou/client';
import { useEffect, useState } from 'preact/hooks';

import { AddMembers } from '../dialogs/people';
import { useSession } from '../frame/session';
import { LiveAvatar } from '../parts/avatar';
import { rowsOf } from '../parts/boundary';
import { Icon, IconButton } from '../parts/icon';
import { dotted, handleOf, shownName } from '../text/names';

const pageRows = 100;
const ranks = { owner: 0, admin: 1, member: 2 };

/** `role` is that of the user. It is undefined in a group that users cannot manage. */
interface Props {
  id: ChatId;
  role?: Role;
}

function MemberActions({ id, role, member }: Props & { member: Member }) {
  const session = useSession();
  const { chat, t, confirm, attempt } = session;
  const { uid, silenced } = member;
  const name = shownName(session, member);
  const isAdmin = member.role === 'admin';
  const handOver = () =>
    confirm(t('handOver'), t('handOverQuestion', name), () => chat.changeRole(id, uid, 'owner'));
  const remove = () =>
    confirm(t('remove'), t('removeQuestion', name), () => chat.removeMembers(id, [uid]));
  return (
    <span class="member-actions">
      {role === 'owner' && (
        <>
          <IconButton
            icon="shield"
            label={t(isAdmin ? 'makeMember' : 'makeAdmin', name)}
            onClick={() => attempt(chat.changeRole(id, uid, isAdmin ? 'member' : 'admin'))}
          />
          <IconButton icon="crown" label={t('makeOwner', name)} onClick={handOver} />
        </>
      )}
      {chat.features().groupControls && (role === 'owner' || member.role === 'member') && (
        <IconButton
          icon="mute"
          label={t(silenced ? 'unsilence' : 'silence', name)}
          onClick={() => attempt(chat.silence(id, uid, !silenced))}
        />
      )}
      {member.role === 'member' && (
        <IconButton icon="close" label={t('removeMember', name)} onClick={remove} />
      )}
    </span>
  );
}

export function Members({ id, role }: Props) {
  const session = useSession();
  const { chat, t, has, openChat, single, dialog, shownGroup } = session;
  const [rows, setRows] = useState(pageRows);
  useEffect(() => {
    shownGroup.set(id);
    return () => shownGroup.set(undefined);
    // eslint-disable-next-line react-hooks/exhaustive-deps -- Each chat has its own component, but `id` can be a new object.
  }, []);
  const manages = role === 'owner' || role === 'admin';
  const members = [...chat.members(id)].sort((a, b) => ranks[a.role] - ranks[b.role]);
  return (
    <section>
      <h3 class="caption">{t('members')}</h3>
      {manages && (
        <button class="item accent" onClick={() => dialog.set(() => <AddMembers id={id} />)}>
          <Icon name="plus" />
          {t('addMembers')}
        </button>
      )}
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
              {manages && x.uid !== chat.uid && <MemberActions id={id} role={role} member={x} />}
            </li>
          ),
        )}
      </ul>
      {members.length > rows && (
        <button class="link" onClick={() => setRows(rows + pageRows)}>
          {t('moreMembers')}
        </button>
      )}
    </section>
  );
}
