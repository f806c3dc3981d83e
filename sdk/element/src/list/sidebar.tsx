import { person } from '@jindou/client';
import { useLayoutEffect } from 'preact/hooks';

import { BlockList } from '../dialogs/blocks';
import { NewChat } from '../dialogs/new_chat';
import { ProfileDialog } from '../dialogs/profile';
import { PushSwitch } from '../frame/notifications';
import { offersNewChat, useSession } from '../frame/session';
import { isComposing, moveFocus } from '../frame/shortcuts';
import { Avatar } from '../parts/avatar';
import { IconButton } from '../parts/icon';
import { Spinner } from '../parts/spinner';
import { useChanges, useStore } from '../store';
import { ChatRows } from './chat_rows';
import { Filters } from './filters';
import { useListKeys } from './list_keys';
import { MoreChats } from './more_chats';
import { SearchResults } from './search';
import { SearchField } from './search_field';
import { filterOf, listLabels, shownChats, tabOf } from './shown_chats';
import { Tabs } from './tabs';

function AllChats() {
  const session = useSession();
  const { chat, t, dialog, isListed, hasOwnFilter } = session;
  const labels = listLabels(session);
  const filter = filterOf(session);
  const hasMore = chat.hasMoreChats({ filter, labels });
  const chats = shownChats(session);
  if (chats.length > 0 || hasMore)
    return (
      <>
        <ChatRows chats={chats} />
        {hasMore && <MoreChats filter={filter} labels={labels} />}
      </>
    );
  if (chat.status !== 'online') return null;
  if (hasOwnFilter && chat.chats({ filter, labels }).some((x) => chat.isProfileLoading(x.chat)))
    return <Spinner />;
  if (filter === 'alerting' || filter === 'archived')
    return <p class="empty">{t(filter === 'alerting' ? 'noUnreadChats' : 'noArchivedChats')}</p>;
  const isFiltered = labels.length > 0 || chat.chats().length > 0;
  // A host page that has replaced only `noChats` keeps its text.
  const isOwn = t.isReplaced('noChats') && !t.isReplaced('noMatchingChats');
  const none = isFiltered && !isOwn ? 'noMatchingChats' : 'noChats';
  return (
    <div class="empty">
      <p>{t(chat.chats({ labels }).some(isListed) ? 'allArchived' : none)}</p>
      {offersNewChat(session) && (
        <button class="button primary" onClick={() => dialog.set(() => <NewChat />)}>
          {t('newChat')}
        </button>
      )}
    </div>
  );
}

function Account() {
  const { chat, can, t, dialog, has } = useSession();
  const own = chat.profile(chat.uid);
  const profile = has('uids') || own.name !== chat.uid ? own : { ...own, name: t('you') };
  return (
    <footer class="account">
      <button
        class="self"
        title={t('yourProfile')}
        disabled={!can.profiles}
        onClick={() => dialog.set(() => <ProfileDialog id={person(chat.uid)} />)}>
        <Avatar id={chat.uid} profile={profile} size="small" />
        <bdi class="name">{profile.name}</bdi>
      </button>
      <PushSwitch />
      <slot name="account" />
    </footer>
  );
}

export function Sidebar() {
  const session = useSession();
  const { t, dialog, search, has, tabs } = session;
  const { text, within } = useStore(search);
  const filter = useStore(session.filter);
  const isSearching = !!text.trim() || !!within;
  const hasTabs = tabs.length > 0 && !isSearching;
  const view = [filter, ...listLabels(session)].join(' ');
  useChanges(session.tab);
  useListKeys(view);
  useLayoutEffect(() => () => search.set({ text: '' }), [search]);
  return (
    <nav
      class={within ? 'sidebar searching' : 'sidebar'}
      part="list"
      aria-label={t('chats')}
      onKeyDown={(e) => isComposing(e) || moveFocus(e, '#search, .row')}>
      <header part="list-header">
        <h2>{t('chats')}</h2>
        <slot name="list-header" />
        {has('blocks') && (
          <IconButton
            icon="block"
            label={t('blockList')}
            onClick={() => dialog.set(() => <BlockList />)}
          />
        )}
        {offersNewChat(session) && (
          <IconButton
            icon="plus"
            class="soft"
            label={t('newChat')}
            onClick={() => dialog.set(() => <NewChat />)}
          />
        )}
      </header>
      <slot class="bar" name="list-bar" />
      {has('search') && <SearchField />}
      {hasTabs && <Tabs />}
      {!isSearching && <Filters />}
      <div
        class="rows"
        key={view}
        {...(hasTabs && {
          id: 'rows',
          role: 'tabpanel',
          'aria-labelledby': `tab-${tabOf(session)}`,
        })}>
        {isSearching ? <SearchResults /> : <AllChats />}
      </div>
      {has('account') && <Account />}
    </nav>
  );
}
