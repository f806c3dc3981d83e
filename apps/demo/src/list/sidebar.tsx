import { person } from 'jindou-adapter';
import { useLayoutEffect, useRef } from 'preact/hooks';

import { BlockList } from '../dialogs/blocks';
import { NewChat } from '../dialogs/new_chat';
import { ProfileDialog } from '../dialogs/profile';
import { showUser } from '../frame/route';
import { isComposing, moveFocus } from '../frame/shortcuts';
import { Switches } from '../frame/switches';
import { logOut, useSession } from '../login/session';
import { Avatar } from '../parts/avatar';
import { dialog } from '../parts/dialog';
import { Icon, IconButton } from '../parts/icon';
import { useStore } from '../store';
import { t } from '../text/language';
import { ChatRows } from './chat_rows';
import { search, SearchResults } from './search';

const startChat = () => dialog.set(() => <NewChat />);

function SearchField() {
  const { chat } = useSession();
  const { text, within } = useStore(search);
  const input = useRef<HTMLInputElement>(null);
  useLayoutEffect(() => within && input.current?.focus(), [within]);
  const clear = () => search.set({ text: '' });
  return (
    <div class="search" role="search">
      <Icon name="search" />
      {within && <button class="chip" title={t('searchAll')} onClick={() => search.set({ text })}>
        {t('inChat', chat.summary(within).name)}</button>}
      <input id="search" ref={input} value={text} placeholder={t('search')} autocomplete="off"
        aria-label={t('search')} enterkeyhint="search" maxLength={100}
        onInput={(e) => search.set({ text: e.currentTarget.value, within })}
        onKeyDown={(e) => e.key === 'Escape' && !isComposing(e) && clear()} />
      {(text || within) && <IconButton icon="close" label={t('clearSearch')} onClick={clear} />}
    </div>
  );
}

function AllChats() {
  const { chat } = useSession();
  if (chat.chats().length > 0)
    return <ChatRows chats={chat.chats()} />;
  if (chat.status !== 'online')
    return null;
  return (
    <div class="empty">
      <p>{t('noChats')}</p>
      <button class="button primary" onClick={startChat}>{t('newChat')}</button>
    </div>
  );
}

function Account() {
  const { chat, can } = useSession();
  const profile = chat.profile(chat.uid);
  function leave() {
    logOut();
    showUser();
  }
  return (
    <footer class="account">
      <button class="self" title={t('yourProfile')} disabled={!can.profiles}
        onClick={() => dialog.set(() => <ProfileDialog id={person(chat.uid)} />)}>
        <Avatar id={chat.uid} profile={profile} size="small" />
        <bdi class="name">{profile.name}</bdi>
      </button>
      <Switches />
      <IconButton icon="leave" label={t('logOut')} onClick={leave} />
    </footer>
  );
}

export function Sidebar() {
  const { privacy } = useSession().chat.features();
  const { text, within } = useStore(search);
  useLayoutEffect(() => () => search.set({ text: '' }), []);
  return (
    <nav class={within ? 'sidebar searching' : 'sidebar'} aria-label={t('chats')}
      onKeyDown={(e) => isComposing(e) || moveFocus(e, '#search, .row')}>
      <header>
        <h1>{t('chats')}</h1>
        {privacy && <IconButton icon="block" label={t('blockList')}
          onClick={() => dialog.set(() => <BlockList />)} />}
        <IconButton icon="plus" class="soft" label={t('newChat')} onClick={startChat} />
      </header>
      <SearchField />
      <div class="rows">{text.trim() || within ? <SearchResults /> : <AllChats />}</div>
      <Account />
    </nav>
  );
}
