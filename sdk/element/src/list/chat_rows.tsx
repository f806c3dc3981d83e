import { type ChatId, chatKey, type ChatSummary } from '@jindou/client';

import { writingBarrier } from '../conversation/rights';
import { onlyObserves, ownUnread } from '../conversation/source';
import { LineWords } from '../conversation/system_line';
import { useWaitingRequests } from '../dialogs/invites';
import { Badge, MentionBadge } from '../frame/launcher';
import { useSession } from '../frame/session';
import { LiveAvatar } from '../parts/avatar';
import { Boundary, Broken } from '../parts/boundary';
import { useCustomContent } from '../parts/custom_content';
import { Icon } from '../parts/icon';
import { directed } from '../text/mentions';
import { draftWords, nameOf, typingText } from '../text/names';
import { oneLine } from '../text/plain';
import { previewLine } from '../text/previews';
import { isHiddenLine, isSystemLine } from '../text/system_lines';
import { shortTimeText } from '../text/times';
import { ChatMenu, openRowMenu } from './chat_menu';
import { LongList } from './long_list';
import { previewedIn } from './previewed';

function Preview({ summary, isOpen }: { summary: ChatSummary; isOpen: boolean }) {
  const session = useSession();
  const { chat, t, hostTextOf } = session;
  const { draft } = summary;
  const last = previewedIn(session, summary);
  const typing = typingText(session, summary.chat);
  if (typing) return <span class="preview active">{typing}</span>;
  // A draft that cannot be sent would hide the last message for ever.
  if (draft && !isOpen && !(last && writingBarrier(chat, summary.chat)))
    return (
      <span class="preview">
        <em>{t('draft') + t('colon')}</em>
        <bdi>{directed(oneLine(draft), () => draftWords(session, summary.chat)).line}</bdi>
      </span>
    );
  if (!last) return <span class="preview">{t('noMessages')}</span>;
  if (isSystemLine(chat, last))
    return (
      <span class="preview">
        {!isHiddenLine(session, last) && (hostTextOf(last) ?? <LineWords message={last} />)}
      </span>
    );
  // Two badges leave too little room for both a name and the text.
  const hasName = summary.chat.type !== 1 && !(summary.notes?.unread && ownUnread(summary));
  const sender = last.mine ? t('you') : hasName && nameOf(session, last.from, last.chat);
  return (
    <span class="preview">
      {last.state === 'failed' ? (
        <em>{t('notSent')} </em>
      ) : (
        sender &&
        !last.blocked && (
          <>
            <bdi class="from">{sender}</bdi>
            {t('colon')}
          </>
        )
      )}
      <bdi>{previewLine(session, last)}</bdi>
    </span>
  );
}

function ChatRow({ summary, tabStop }: { summary: ChatSummary; tabStop: boolean }) {
  const { chat, t, has, route, filter, openChat, titleOf, chatStatus } = useSession();
  const status = useCustomContent('row', chatStatus, summary);
  const name = titleOf(summary);
  const { chat: id, notes, mentions, mute, observer, pinned, time } = summary;
  const unread = ownUnread(summary);
  const requests = useWaitingRequests(summary);
  const isOpen = !!route.value.chat && chatKey(route.value.chat) === summary.key;
  return (
    <button
      class={chatStatus && !status?.box && !status?.text ? 'row without-status' : 'row'}
      part="row"
      aria-current={isOpen}
      tabIndex={tabStop ? 0 : -1}
      onContextMenu={openRowMenu}
      onClick={() => openChat(id)}>
      <LiveAvatar
        id={id.id}
        profile={{ ...summary, name }}
        online={id.type === 1 && chat.presence(id.id)?.online}
      />
      <span class="line">
        <bdi class="name">{name}</bdi>
        {observer && <Icon name="eye" label={t('observed')} />}
        {mute && !onlyObserves(summary) && <Icon name="mute" label={t('muted')} />}
        {pinned && <Icon name="pin" label={t('pinned')} />}
        {summary.archived && has('archive') && filter.value !== 'archived' && (
          <Icon name="archive" label={t('archivedChat')} />
        )}
        <time>{time > 0 && shortTimeText(t, time, chat.nodeTime())}</time>
      </span>
      <span class="line">
        <Boundary of={summary} fallback={<span class="preview broken">{t('broken')}</span>}>
          <Preview summary={summary} isOpen={isOpen} />
        </Boundary>
        {mentions.length + (notes?.mentions.length ?? 0) > 0 && <MentionBadge t={t} />}
        {!!notes?.unread && (
          <span
            class={chat.summary(notes.chat).badge ? 'badge of-notes' : 'badge of-notes quiet'}
            part="badge"
            role="img"
            aria-label={t('unreadNotes', notes.unread)}>
            <Icon name="note" />
            {t.number(notes.unread)}
          </span>
        )}
        {requests > 0 && (
          <span
            class="badge of-requests"
            part="badge"
            role="img"
            aria-label={t('joinRequests', requests)}>
            <Icon name="link" />
            {t.number(requests)}
          </span>
        )}
        <Badge count={unread} quiet={mute} t={t} />
        {summary.markedUnread && unread === 0 && (
          <span
            class={mute ? 'badge blank quiet' : 'badge blank'}
            part="badge"
            role="img"
            aria-label={t('markedUnread')}
          />
        )}
      </span>
      {status?.box && <slot class="row-status" name={status.box.slot} />}
      {status?.text && (
        <bdi class="row-status" part="row-status">
          {oneLine(status.text)}
        </bdi>
      )}
    </button>
  );
}

/** It still opens its chat, where the user can make a report. */
export function BrokenRow({ id, at }: { id: ChatId; at?: number }) {
  const { openChat } = useSession();
  return (
    <button class="row" onClick={() => openChat(id, at)}>
      <Broken />
    </button>
  );
}

/** The list is one stop of the Tab key. The arrow keys move within it. */
export const ChatRows = ({ chats }: { chats: readonly ChatSummary[] }) => (
  <LongList
    class="chats"
    items={chats}
    draw={(x, i) => (
      <>
        <ChatRow summary={x} tabStop={i === 0} />
        <ChatMenu summary={x} />
      </>
    )}
    fallback={(x) => <BrokenRow id={x.chat} />}
  />
);
