import { type ChatId, chatKey, type ChatMessage } from '@jindou/client';
import { useEffect, useLayoutEffect, useMemo, useState } from 'preact/hooks';

import { rowOf } from '../conversation/source';
import { useSession } from '../frame/session';
import { usePart } from '../lazy';
import { Avatar } from '../parts/avatar';
import { rowsOf } from '../parts/boundary';
import { Icon } from '../parts/icon';
import { Spinner } from '../parts/spinner';
import { excerptOf } from '../text/excerpts';
import { failureText } from '../text/failures';
import { fitting } from '../text/keywords';
import { directed } from '../text/mentions';
import { mentionWords, nameOf } from '../text/names';
import { oneLine } from '../text/plain';
import { formatOf, previewOf } from '../text/previews';
import { isSystemLine } from '../text/system_lines';
import { shortTimeText } from '../text/times';
import { BrokenRow, ChatRows } from './chat_rows';
import { typingPauseMs, useFoundChats } from './found_chats';

interface Found {
  messages: readonly ChatMessage[];
  total: number;
  more: boolean;
  page: number;
  incomplete?: boolean;
  failure?: unknown;
}

/** Pages whose hits are hidden load by themselves, until this many hits are new. */
const newHitsMin = 10;

/** After this many pages, the user must ask for more. */
const pagesAtOnce = 15;

const keyOf = (x: ChatMessage) => `${chatKey(x.chat)} ${x.seq}`;

/** Only the search names the system account. Everywhere else, its messages have no sender. */
const asInChat = (x: ChatMessage) => (x.from === '____system' ? { ...x, from: '' } : x);

/** Searches after a pause in typing. The results follow later edits and recalls. */
function useSearch(text: string, within?: ChatId) {
  const { chat, labels } = useSession();
  const [found, setFound] = useState<Found>();
  const [page, setPage] = useState(1);
  useEffect(() => {
    let current = true;
    const timer = setTimeout(
      async () => {
        const next = await chat
          .search(text, { chat: within, page, labels: within ? [] : labels })
          .catch((failure: unknown) => ({ messages: [], total: 0, more: false, failure }));
        if (current) {
          setFound((before) => ({
            ...next,
            page,
            messages: [
              ...new Map(
                [...(before?.messages ?? []), ...next.messages.map(asInChat)].map((x) => [
                  keyOf(x),
                  x,
                ]),
              ).values(),
            ],
          }));
        }
      },
      page === 1 ? typingPauseMs : 0,
    );
    return () => {
      current = false;
      clearTimeout(timer);
    };
    // eslint-disable-next-line react-hooks/exhaustive-deps -- Each query has its own component, but `within` can be a new object.
  }, [page]);
  useLayoutEffect(
    () =>
      chat.on('update', (changed) =>
        setFound(
          (x) =>
            x && {
              ...x,
              messages: x.messages.map((old) => (keyOf(old) === keyOf(changed) ? changed : old)),
            },
        ),
      ),
    [chat],
  );
  return {
    found,
    isLoading: found?.page !== page,
    loadMore: () => found && setPage(found.page + 1),
  };
}

/** The node knows nothing of `chatFilter`, so its pages and its total include hidden hits. */
function useHits(words: string, within?: ChatId) {
  const { chat, isListed, hasOwnFilter } = useSession();
  const { found, isLoading, loadMore } = useSearch(words, within);
  const [goal, setGoal] = useState({ hits: newHitsMin, page: pagesAtOnce });
  const { messages = [], total = 0, more = false, page = 0 } = found ?? {};
  const filters = hasOwnFilter && !within;
  const hits = messages.filter(
    (x) => !isSystemLine(chat, x) && (!filters || isListed(rowOf(chat, x.chat))),
  );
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

/** Shows the part of `text` around the first of `words`, and marks them. */
function Excerpt({ text, words }: { text: string; words: string }) {
  const pieces = useMemo(() => excerptOf(text, words), [text, words]);
  return <>{pieces.map((x, i) => (i % 2 ? <mark>{x}</mark> : x))}</>;
}

/** A file shows its name, unless only its caption has the words. */
function useTextOfHit(message: ChatMessage, words: string): string {
  const { text, file } = message;
  const { code } = usePart('typed', formatOf(message) === 'typed');
  const shown = useMemo(() => code?.withoutMarks(text) ?? text, [code, text]);
  return file?.name && (!text || fitting(words)(file.name)) ? file.name : shown;
}

function Hit({ message, words }: { message: ChatMessage; words: string }) {
  const session = useSession();
  const { chat, t, openChat, search, titleOf } = session;
  const found = rowOf(chat, message.chat);
  const summary = { ...found, name: titleOf(found) };
  const blocked = chat.isBlocked(message.from);
  const text = useTextOfHit(message, words);
  function open() {
    search.set({ text: search.value.text });
    openChat(message.chat, message.seq);
  }
  return (
    <button class="row hit" onClick={open}>
      <Avatar id={found.chat.id} profile={summary} />
      <span class="line">
        <bdi class="name">{summary.name}</bdi>
        {chat.summary(message.chat).notesOf && (
          <span class="badge of-notes">
            <Icon name="note" label={t('note')} />
          </span>
        )}
        <time>{shortTimeText(t, message.time)}</time>
      </span>
      <span class="preview">
        {!blocked && (
          <>
            <bdi class="from">{message.mine ? t('you') : nameOf(session, message.from)}</bdi>
            {t('colon')}
          </>
        )}
        <bdi
          dir={
            blocked ? undefined : directed(oneLine(text), () => mentionWords(session, message)).dir
          }>
          {message.recalled || blocked || !text ? (
            previewOf(t, { ...message, blocked })
          ) : (
            <Excerpt text={text} words={words} />
          )}
        </bdi>
      </span>
    </button>
  );
}

function MessageHits({ words, within }: { words: string; within?: ChatId }) {
  const { t } = useSession();
  const { found, hits, count, isCountOpen, isBusy, showMore } = useHits(words, within);
  if (!found) return <Spinner />;
  return (
    <>
      {count > 0 && (
        <h2 class="caption">
          <span role="status">
            {t('messages')} · {t.number(count)}
            {isCountOpen && '+'}
          </span>
        </h2>
      )}
      <ul class="hits">
        {rowsOf(
          hits,
          keyOf,
          (x) => (
            <li>
              <Hit message={x} words={words} />
            </li>
          ),
          (x) => (
            <li>
              <BrokenRow id={x.chat} at={x.seq} />
            </li>
          ),
        )}
      </ul>
      {isBusy && <Spinner />}
      {found.more && (hits.length > 0 || !isBusy) && (
        <button class="link" onClick={showMore}>
          {t('moreResults')}
        </button>
      )}
      {found.incomplete && (
        <p class="hint caption" role="status">
          {t('searchIncomplete')}
        </p>
      )}
      {!isBusy && (!!found.failure || (count === 0 && !found.more)) && (
        <p class="empty" role="status">
          {found.failure ? failureText(t, found.failure) : t('noResults')}
        </p>
      )}
    </>
  );
}

function ChatHits({ words }: { words: string }) {
  const { chat, t, labels } = useSession();
  const { foundIn, end } = useFoundChats(words);
  const chats = foundIn(chat.chats({ labels }));
  return (
    <>
      {chats.length > 0 && (
        <>
          <h2 class="caption">{t('chats')}</h2>
          <ChatRows chats={chats} />
        </>
      )}
      {end}
    </>
  );
}

export function SearchResults() {
  const { can, t, search } = useSession();
  const { within } = search.value;
  const words = search.value.text.trim();
  if (!words) return null;
  return (
    <>
      {!within && <ChatHits words={words} />}
      {can.search ? (
        <MessageHits key={`${within && chatKey(within)} ${words}`} {...{ words, within }} />
      ) : (
        <p class="empty">{t('searchOff')}</p>
      )}
    </>
  );
}
