// Finds messages, and keeps the results current.
import { type ChatId, chatKey, type ChatMessage, type SearchPage } from '@jindou/client';
import { useEffect, useLayoutEffect, useState } from 'preact/hooks';

import { rowOf } from '../conversation/source';
import { useSession } from '../frame/session';
import { fitting } from '../text/keywords';
import { isSystemLine } from '../text/system_lines';
import { typingPauseMs } from './found_chats';

interface Pages {
  from: number;
  to: number;
  waitMs: number;
}

interface Found extends SearchPage {
  pages: Pages;
  failure?: unknown;
}

/** Gets what becomes of each hit until the node has searched again. */
type OnChange = (change: (hit: ChatMessage) => ChatMessage | []) => void;

/** The changes of this time share one further search. */
const repeatPauseMs = 2000;

/** Pages whose hits are hidden load by themselves, until this many hits are new. */
const newHitsMin = 10;

/** After this many pages, the user must ask for more. */
const pagesAtOnce = 15;

export const keyOf = (x: ChatMessage) => `${chatKey(x.chat)} ${x.seq}`;

/** Only the search names the system account. Everywhere else, its messages have no sender. */
const asInChat = (x: ChatMessage) => (x.from === '____system' ? { ...x, from: '' } : x);

/** Returns the pages from `from` to `to` as one. */
async function searchPages(search: (page: number) => Promise<SearchPage>, { from, to }: Pages) {
  let found = await search(from);
  for (let page = from + 1; page <= to && found.more; page += 1) {
    const next = await search(page);
    found = { ...next, messages: [...found.messages, ...next.messages] };
  }
  return found;
}

/** Calls `onChange` if a search for `text` can have other results than `hits`. */
function useChangeOfHits(text: string, hits: readonly ChatMessage[], onChange: OnChange) {
  const { chat } = useSession();
  useLayoutEffect(() => {
    const fits = fitting(text);
    function onMessage(x: ChatMessage) {
      const isHit = (hit: ChatMessage) => keyOf(hit) === keyOf(x);
      const isNew = x.stream !== 'open' && fits(`${x.text} ${x.file?.name ?? ''}`);
      if (isNew || hits.some(isHit)) onChange((hit) => (!isHit(hit) ? hit : x.recalled ? [] : x));
    }
    const ends = [
      chat.on('message', onMessage),
      chat.on('update', onMessage),
      chat.on('removed', (id) => onChange((hit) => (chatKey(hit.chat) === chatKey(id) ? [] : hit))),
      chat.on('status', (x) => x === 'online' && onChange((hit) => hit)),
    ];
    return () => ends.forEach((end) => end());
  });
}

/** Searches after a pause in typing, and again after a change of the results. */
function useSearch(text: string, within?: ChatId) {
  const { chat, labels } = useSession();
  const [found, setFound] = useState<Found>();
  const [wanted, want] = useState<Pages>({ from: 1, to: 1, waitMs: typingPauseMs });
  const [isStale, setStale] = useState(false);
  const isLoading = found?.pages !== wanted;
  useEffect(() => {
    let current = true;
    const search = (page: number) =>
      chat.search(text, { chat: within, page, labels: within ? [] : labels });
    const timer = setTimeout(async () => {
      const next: Omit<Found, 'pages'> = await searchPages(search, wanted).catch(
        (failure: unknown) => ({ messages: [], total: 0, more: false, failure }),
      );
      if (!current) return;
      setFound((before) => {
        const kept = wanted.from > 1 || next.failure ? (before?.messages ?? []) : [];
        const all = new Map([...kept, ...next.messages.map(asInChat)].map((x) => [keyOf(x), x]));
        return { ...next, pages: wanted, messages: [...all.values()] };
      });
    }, wanted.waitMs);
    return () => {
      current = false;
      clearTimeout(timer);
    };
    // eslint-disable-next-line react-hooks/exhaustive-deps -- Each query has its own component, but `within` can be a new object.
  }, [wanted]);
  useChangeOfHits(text, found?.messages ?? [], (change) => {
    setFound((x) => x && { ...x, messages: x.messages.flatMap(change) });
    setStale(true);
  });
  // It waits for the running search, which a busy chat would otherwise delay for ever.
  useLayoutEffect(() => {
    if (!isStale || isLoading) return;
    setStale(false);
    want(({ to }) => ({ from: 1, to, waitMs: repeatPauseMs }));
  }, [isStale, isLoading]);
  const next = (found?.pages.to ?? 0) + 1;
  return {
    found,
    isLoading: found?.pages.to !== wanted.to,
    loadMore: () => want({ from: isLoading ? wanted.from : next, to: next, waitMs: 0 }),
  };
}

/** The node knows nothing of `chatFilter`, so its pages and its total include hidden hits. */
export function useHits(words: string, within?: ChatId) {
  const { chat, isListed, hasOwnFilter } = useSession();
  const { found, isLoading, loadMore } = useSearch(words, within);
  const [goal, setGoal] = useState({ hits: newHitsMin, page: pagesAtOnce });
  const { messages = [], total = 0, more = false } = found ?? {};
  const page = found?.pages.to ?? 0;
  const filters = hasOwnFilter && !within;
  const hits = messages
    .filter((x) => !isSystemLine(chat, x) && (!filters || isListed(rowOf(chat, x.chat))))
    // A result has no verdict, and an edit of the card can change that of a press.
    .flatMap((x) => (x.choice ? (chat.message(x.chat, x.seq) ?? []) : x));
  const isWaiting = isLoading || (filters && messages.some((x) => chat.isProfileLoading(x.chat)));
  const goesOn = !isWaiting && more && hits.length < goal.hits && page < goal.page;
  useLayoutEffect(() => {
    if (goesOn) loadMore();
  });
  return {
    found,
    hits,
    count: filters || !more ? hits.length : total - (messages.length - hits.length),
    isCountOpen: filters && more,
    isBusy: isWaiting || goesOn,
    showMore: () => {
      setGoal({ hits: hits.length + newHitsMin, page: page + pagesAtOnce });
      loadMore();
    },
  };
}
