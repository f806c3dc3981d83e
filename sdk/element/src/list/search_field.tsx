import { useLayoutEffect, useRef } from 'preact/hooks';

import { useSession } from '../frame/session';
import { isComposing, moveFocus } from '../frame/shortcuts';
import { onEscape } from '../parts/escape';
import { Icon, IconButton } from '../parts/icon';
import { useStore } from '../store';
import { SearchResults } from './search';

export function SearchField() {
  const { chat, t, root, search, single, titleOf } = useSession();
  const { text, within } = useStore(search);
  const input = useRef<HTMLInputElement>(null);
  useLayoutEffect(() => within && input.current?.focus(), [within]);
  const label = t(single ? 'searchChat' : 'search');
  function clear() {
    search.set({ text: '' });
    if (single) queueMicrotask(() => root.querySelector<HTMLElement>('.search-chat')?.focus());
  }
  return (
    <div class="search" role="search">
      <Icon name="search" />
      {within && !single && (
        <button class="chip" title={t('searchAll')} onClick={() => search.set({ text })}>
          {t('inChat', titleOf(chat.summary(within)))}
        </button>
      )}
      <input
        id="search"
        ref={input}
        value={text}
        placeholder={label}
        autocomplete="off"
        aria-label={label}
        enterkeyhint="search"
        maxLength={100}
        onInput={(e) => search.set({ text: e.currentTarget.value, within })}
        onKeyDown={onEscape(text || within ? clear : undefined)}
      />
      {(text || within) && <IconButton icon="close" label={t('clearSearch')} onClick={clear} />}
    </div>
  );
}

/** Takes the place of the list while the user searches in an element that has only one chat. */
export function SingleSearch() {
  const { t, search, has } = useSession();
  const { within } = useStore(search);
  const isOffered = has('search');
  useLayoutEffect(() => () => search.set({ text: '' }), [search, isOffered]);
  return within ? (
    <section
      class="sidebar searching"
      aria-label={t('searchChat')}
      onKeyDown={(e) => isComposing(e) || moveFocus(e, '#search, .row')}>
      <SearchField />
      <div class="rows">
        <SearchResults />
      </div>
    </section>
  ) : null;
}
