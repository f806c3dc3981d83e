import { type ChatId, chatKey, type ChatMessage } from '@jindou/client';
import { useMemo } from 'preact/hooks';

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
import { formatOf, previewOf, verdictText } from '../text/previews';
import { shortTimeText } from '../text/times';
import { BrokenRow, ChatRows } from './chat_rows';
import { useFoundChats } from './found_chats';
import { keyOf, useHits } from './hits';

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
        <time>{shortTimeText(t, message.time, chat.nodeTime())}</time>
      </span>
      <span class="preview">
        {!blocked && (
          <>
            <bdi class="from">
              {message.mine ? t('you') : nameOf(session, message.from, message.chat)}
            </bdi>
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
            <>
              {verdictText(t, message)}
              <Excerpt text={text} words={words} />
            </>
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
