import type { ChatId, Settings } from 'jindou-adapter';
import { useEffect, useRef } from 'preact/hooks';

import { ProfileDialog } from '../dialogs/profile';
import { useSession } from '../login/session';
import { Avatar } from '../parts/avatar';
import { confirm, dialog } from '../parts/dialog';
import { Icon, IconButton, type IconName } from '../parts/icon';
import { attempt } from '../parts/toast';
import { type Label, t } from '../text/language';
import { membersText } from '../text/previews';
import { Members } from './members';

/** The side panel with the profile, the settings and the members of a chat. */
export function Details({ id, onClose }: { id: ChatId; onClose(): void }) {
  const { chat, can } = useSession();
  const panel = useRef<HTMLElement>(null);
  useEffect(() => panel.current?.focus(), []);
  const summary = chat.summary(id);
  const isGroup = id.type !== 1;
  const members = isGroup ? chat.members(id) : [];
  // Only a group that a user has created has an owner. The back end manages the others.
  const role = can.groups && members.some((x) => x.role === 'owner')
    ? members.find((x) => x.uid === chat.uid)?.role : undefined;

  const toggle = (name: keyof Settings, icon: IconName, label: Label) => (
    <button class="item" role="switch" aria-checked={!!summary[name]}
      onClick={() => attempt(chat.changeSettings(id, { [name]: !summary[name] }))}>
      <Icon name={icon} />{t(label)}<span class="toggle" />
    </button>
  );
  const danger = (icon: IconName, label: Label, question: Label, run: () => Promise<void>) => (
    <button class="item danger" onClick={() => confirm(t(label), t(question), run)}>
      <Icon name={icon} />{t(label)}
    </button>
  );

  return (
    <aside class="details" ref={panel} tabIndex={-1} aria-label={t('details')}
      onKeyDown={(e) => e.key === 'Escape' && onClose()}>
      <header>
        <h2>{t('details')}</h2>
        <IconButton icon="close" label={t('close')} onClick={onClose} />
      </header>
      <section class="identity">
        <Avatar id={id.id} profile={summary} size="large" />
        <h3><bdi>{summary.name}</bdi></h3>
        <p class="subtitle">{isGroup ? membersText(summary.memberCount) : `@${id.id}`}</p>
      </section>
      <section>
        {toggle('pinned', 'pin', 'pin')}
        {toggle('mute', 'mute', 'mute')}
        {role && role !== 'member'
          && <button class="item" onClick={() => dialog.set(() => <ProfileDialog id={id} />)}>
            <Icon name="edit" />{t('editGroup')}</button>}
      </section>
      {isGroup && <Members id={id} role={role} />}
      <section>
        {role && danger('leave', 'leave', 'leaveQuestion', () => chat.leave(id))}
        {danger('trash', 'deleteChat', 'deleteQuestion', () => chat.deleteChat(id))}
      </section>
    </aside>
  );
}
