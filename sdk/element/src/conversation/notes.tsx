// The internal notes of a ticket. They are a group of their own, which a panel shows.
import { type ChatId, chatKey, type ChatSummary } from '@jindou/client';
import { h } from 'preact';
import { useMemo } from 'preact/hooks';

import { useDesk } from '../desk/use_desk';
import type { Feature } from '../frame/host';
import { MentionBadge } from '../frame/launcher';
import { type Route, SessionContext, useSession } from '../frame/session';
import { Icon, IconButton } from '../parts/icon';
import { ComposerOrBarrier } from './composer';
import { Panel } from './panel';
import { onlyObserves, sourceOf } from './source';
import { Timeline } from './timeline';
import { UndoneNotice } from './undone_notice';
import { useTarget } from './use_target';

type Notes = NonNullable<ChatSummary['notes']>;

interface ButtonProps {
  notes: Notes;
  isOpen: boolean;
  onClick: () => void;
}

export function NotesButton({ notes: { unread, mentions }, isOpen, onClick }: ButtonProps) {
  const { t } = useSession();
  useDesk(true); // The panel then opens at once, also if the device is offline by then.
  return (
    <button
      class="notes-button"
      part="notes-button"
      title={t('notes')}
      aria-expanded={isOpen}
      onClick={onClick}>
      <Icon name="note" label={t('notes')} />
      {mentions.length > 0 && <MentionBadge t={t} />}
      {unread > 0 && (
        <span class="badge" role="img" aria-label={t('unreadNotes', unread)}>
          {t.number(unread)}
        </span>
      )}
    </button>
  );
}

interface Props {
  ticket: ChatSummary;
  id: ChatId;
  route: Route;
  onRoute: (x: Route) => void;
  onClose: () => void;
}

function NoteList({ id, route, onRoute }: Props) {
  const session = useSession();
  const [target, setTarget] = useTarget(chatKey(id));
  const inner = useMemo(
    () => ({
      ...session,
      // One wrong click in that dialog would send a note to a customer.
      has: (x: Feature) => x !== 'forward' && x !== 'pins' && session.has(x),
      openChat: (to?: ChatId, at?: number) =>
        to && chatKey(to) === chatKey(id) ? onRoute({ at }) : session.openChat(to, at),
    }),
    // eslint-disable-next-line react-hooks/exhaustive-deps -- Each group of notes has its own component, but `id` can be a new object.
    [session],
  );
  return (
    <SessionContext.Provider value={inner}>
      <UndoneNotice id={id} />
      <Timeline id={id} source={sourceOf(session.chat, id, route)} onTarget={setTarget} />
      <ComposerOrBarrier id={id} target={target} onTarget={setTarget} />
    </SessionContext.Provider>
  );
}

export function NotesPanel(props: Props) {
  const { ticket, id, onClose } = props;
  const { chat, t, titleOf, attempt } = useSession();
  const { code, failed } = useDesk(true);
  const { mute } = chat.summary(id);
  const heading = (
    <>
      {code?.notesHeading({ h, t, Icon, name: titleOf(ticket) }) ?? <div class="heading" />}
      {/* Other users mute the notes together with the ticket. */}
      {onlyObserves(ticket) && (
        <IconButton
          icon={mute ? 'bellOff' : 'bell'}
          label={t(mute ? 'unmute' : 'mute')}
          onClick={() => attempt(chat.changeSettings(id, { mute: !mute }))}
        />
      )}
    </>
  );
  return (
    <Panel kind="notes" heading={heading} failed={failed} onClose={onClose}>
      {code && <NoteList {...props} />}
    </Panel>
  );
}
