import type { ChatId } from '@jindou/client';
import { useLayoutEffect, useRef } from 'preact/hooks';

import { askToBlock, LeaveDialog } from '../dialogs/blocks';
import { ProfileDialog } from '../dialogs/profile';
import { report } from '../dialogs/report';
import { SanctionsDialog } from '../dialogs/sanctions';
import { useLayer } from '../frame/layers';
import { useSession } from '../frame/session';
import { askToDelete } from '../list/chat_menu';
import { Avatar } from '../parts/avatar';
import { Boundary, Broken } from '../parts/boundary';
import { onEscape } from '../parts/escape';
import { Icon, IconButton, type IconName } from '../parts/icon';
import { Switch } from '../parts/switch';
import type { Label } from '../text/language';
import { handleOf } from '../text/names';
import { oneLine } from '../text/plain';
import { membersText } from '../text/previews';
import { Members } from './members';
import { Observers } from './observers';
import { may } from './rights';
import { SlowSetting } from './slow_mode';
import { onlyObserves } from './source';

const item = (icon: IconName, text: string, run: () => void, kind = 'danger') => (
  <button class={`item ${kind}`} onClick={run}>
    <Icon name={icon} />
    {text}
  </button>
);

/** What the owner and the administrators can change. */
function GroupSettings({ id }: { id: ChatId }) {
  const { chat, t, dialog, attempt } = useSession();
  const { readOnly, readersReact, open } = chat.summary(id);
  return (
    <>
      {may(chat, id, 'changeProfile') &&
        item('edit', t('editGroup'), () => dialog.set(() => <ProfileDialog id={id} />), '')}
      {may(chat, id, 'setReadOnly') && (
        <Switch
          icon="lock"
          on={readOnly}
          onChange={(on) => attempt(chat.changeGroup(id, { readOnly: on }))}>
          {t('readOnly')}
        </Switch>
      )}
      {may(chat, id, 'setReadOnly') && readOnly && (
        <Switch
          icon="smile"
          on={readersReact}
          onChange={(on) => attempt(chat.changeGroup(id, { readersReact: on }))}>
          {t('readersReact')}
        </Switch>
      )}
      {may(chat, id, 'setOpen') && (
        <Switch
          icon="enter"
          on={open}
          onChange={(on) => attempt(chat.changeGroup(id, { open: on }))}>
          {t('openGroup')}
        </Switch>
      )}
      {may(chat, id, 'setReadOnly') && <SlowSetting id={id} />}
      {id.type === 2 &&
        may(chat, id, 'silence') &&
        item('block', t('sanctions'), () => dialog.set(() => <SanctionsDialog id={id} />), '')}
    </>
  );
}

function LastResorts({ id }: { id: ChatId }) {
  const session = useSession();
  const { chat, t, has, dialog, confirm, attempt } = session;
  const { blocks, reports } = chat.features();
  const isPeer = id.type === 1 && id.id !== chat.uid;
  const asking = (icon: IconName, label: Label, question: Label, run: () => Promise<void>) =>
    item(icon, t(label), () => confirm(t(label), t(question), run));
  return (
    <section>
      {isPeer &&
        blocks &&
        has('blocks') &&
        (chat.isBlocked(id.id)
          ? item('block', t('unblock'), () => attempt(chat.unblock(id.id)), '')
          : item('block', t('block'), () => askToBlock(session, id.id)))}
      {(isPeer || id.type !== 1) &&
        reports &&
        has('reports') &&
        item('flag', t(isPeer ? 'reportUser' : 'reportGroup'), () => report(session, id))}
      {may(chat, id, 'leave') &&
        item('leave', t('leave'), () => dialog.set(() => <LeaveDialog id={id} />))}
      {may(chat, id, 'disband') &&
        asking('close', 'disband', 'disbandQuestion', () => chat.disband(id))}
      {has('delete-chat') && item('trash', t('deleteChat'), () => askToDelete(session, id))}
    </section>
  );
}

/** The side panel with the profile, the settings and the members of a chat. */
export function Details({ id, onClose }: { id: ChatId; onClose: () => void }) {
  const session = useSession();
  const { chat, t, has, titleOf, attempt } = session;
  const panel = useRef<HTMLElement>(null);
  useLayoutEffect(() => panel.current?.focus(), []);
  useLayer(true, onClose);
  const summary = chat.summary(id);
  const isGroup = id.type !== 1;

  const toggle = (name: 'pinned' | 'mute', label: 'pin' | 'mute') => (
    <Switch
      icon={label}
      on={summary[name]}
      onChange={(on) => attempt(chat.changeSettings(id, { [name]: on }))}>
      {t(label)}
    </Switch>
  );

  return (
    <aside
      class="details"
      part="details"
      ref={panel}
      tabIndex={-1}
      aria-label={t('details')}
      onKeyDown={onEscape(onClose)}>
      <header>
        <h2>{t('details')}</h2>
        <IconButton icon="close" label={t('close')} onClick={onClose} />
      </header>
      <section class="identity">
        <Boundary of={summary} fallback={<Broken />}>
          <Avatar id={id.id} profile={{ ...summary, name: titleOf(summary) }} size="large" />
          <h3>
            <bdi>{oneLine(titleOf(summary))}</bdi>
          </h3>
        </Boundary>
        <p class="subtitle">
          {isGroup ? membersText(t, summary.memberCount) : handleOf(session, id.id)}
        </p>
        {summary.open && !summary.disbanded && !summary.frozen && has('uids') && (
          <p class="hint">
            {t('joinHint')} <code>{id.id}</code>
          </p>
        )}
        {summary.finalMessages && <p class="hint">{t('finalMessages')}</p>}
      </section>
      <section>
        {toggle('pinned', 'pin')}
        {!onlyObserves(summary) && toggle('mute', 'mute')}
        <GroupSettings id={id} />
      </section>
      {isGroup && <Members id={id} />}
      {isGroup && <Observers id={id} />}
      <LastResorts id={id} />
    </aside>
  );
}
