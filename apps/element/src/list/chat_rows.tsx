import { chatKey, type ChatSummary } from '@jindou/client';

import { useSession } from '../frame/session';
import { LiveAvatar } from '../parts/avatar';
import { Icon } from '../parts/icon';
import { nameOf, previewOf, typingText } from '../text/previews';
import { shortTimeText } from '../text/times';

function Preview({ summary, isOpen }: { summary: ChatSummary; isOpen: boolean }) {
  const { chat, t } = useSession();
  const { last, draft } = summary;
  const typing = typingText(t, chat, summary.chat);
  if (typing)
    return <span class="preview active">{typing}</span>;
  if (draft && !isOpen)
    return <span class="preview"><em>{t('draft')}:</em> <bdi>{draft}</bdi></span>;
  if (!last)
    return <span class="preview">{t('noMessages')}</span>;
  const sender = last.mine ? t('you') : summary.chat.type !== 1 && nameOf(t, chat, last.from);
  return (
    <span class="preview">
      {last.state === 'failed' ? <em>{t('notSent')} </em>
        : sender && !last.recalled && !last.blocked && <><bdi>{sender}</bdi>: </>}
      <bdi>{previewOf(t, last)}</bdi>
    </span>
  );
}

function ChatRow({ summary, tabStop }: { summary: ChatSummary; tabStop: boolean }) {
  const { chat, t, route, openChat } = useSession();
  const { chat: id, name, unread, mentions, mute, pinned, time } = summary;
  const isOpen = !!route.value.chat && chatKey(route.value.chat) === summary.key;
  return (
    <button class="row" aria-current={isOpen} tabIndex={tabStop ? 0 : -1}
      onClick={() => openChat(id)}>
      <LiveAvatar id={id.id} profile={summary}
        online={id.type === 1 && chat.presence(id.id)?.online} />
      <span class="line">
        <bdi class="name">{name}</bdi>
        {mute && <Icon name="mute" label={t('muted')} />}
        {pinned && <Icon name="pin" label={t('pinned')} />}
        <time>{time > 0 && shortTimeText(t, time)}</time>
      </span>
      <span class="line">
        <Preview summary={summary} isOpen={isOpen} />
        {mentions.length > 0 && <span class="badge at" role="img" aria-label={t('mentioned')}>
          <Icon name="at" /></span>}
        {unread > 0 && <span class={mute ? 'badge quiet' : 'badge'} role="img"
          aria-label={t('unreadCount', unread)}>{unread > 99 ? '99+' : unread}</span>}
      </span>
    </button>
  );
}

/** The list is one stop of the Tab key. The arrow keys move within it. */
export const ChatRows = ({ chats }: { chats: readonly ChatSummary[] }) => (
  <ul class="chats">
    {chats.map((x, i) => <li key={x.key}><ChatRow summary={x} tabStop={i === 0} /></li>)}
  </ul>
);
