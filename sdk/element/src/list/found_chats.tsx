// Finds the user's chats by their names, for the search, Forward and New chat.
import { ChatError, type ChatId, type ChatSummary } from '@jindou/client';
import { useEffect, useState } from 'preact/hooks';

import { useSession } from '../frame/session';
import { Spinner } from '../parts/spinner';
import { failureText } from '../text/failures';
import { ranked } from '../text/keywords';
import { MoreChats } from './more_chats';

export const typingPauseMs = 250;

interface Found {
  /** The words and the place that were asked. */
  words: string;
  after?: string;
  next?: string;
  /** All results so far. */
  chats?: readonly ChatSummary[];
  failure?: unknown;
}

/** A proxy in front of the node can hold the call back. */
const lacksCall = (x: unknown) => x instanceof ChatError && [403, 404, 405].includes(x.status);

/**
 * After a pause in typing, the node adds the chats that fit `text` to the loaded ones. If all are
 * loaded, it is asked only `forDeleted` groups, and the user does not wait for that.
 */
export function useChatSearch(text: string, labels?: readonly string[], forDeleted = false) {
  const { chat } = useSession();
  const isNeeded = chat.hasMoreChats({ labels });
  const words = (isNeeded || forDeleted) && chat.status === 'online' ? text.trim() : '';
  const [last, setLast] = useState<Found>();
  const [more, setMore] = useState<{ words: string; after?: string }>();
  const found = last?.words === words ? last : undefined;
  const after = found && more?.words === words ? more.after : undefined;
  useEffect(() => {
    if (!words) return undefined;
    const control = new AbortController();
    const { signal } = control;
    const take = (x: Partial<Found>) => signal.aborted || setLast({ words, after, ...x });
    const ask = () =>
      void chat.findChats(words, { after, signal, labels }).then(
        ({ chats, next }) => take({ chats: [...(found?.chats ?? []), ...chats], next }),
        (failure: unknown) => take({ failure }),
      );
    const timer = setTimeout(ask, after ? 0 : typingPauseMs);
    if (!after) setMore(undefined);
    return () => {
      clearTimeout(timer);
      control.abort();
    };
    // eslint-disable-next-line react-hooks/exhaustive-deps -- Other labels get another component.
  }, [chat, words, after]);
  const isSearching = isNeeded && !!words && (!found || found.after !== after);
  return {
    chats: found?.chats ?? [],
    isSearching,
    isMissing: lacksCall(found?.failure),
    failure: !isNeeded || lacksCall(found?.failure) ? undefined : found?.failure,
    findMore: found?.next && !isSearching ? () => setMore({ words, after: found.next }) : undefined,
  };
}

/** `foundIn` returns the chats that fit `text`, best first. The list shows `end` after them. */
export function useFoundChats(text: string) {
  const { chat, t, has, labels, titleOf, isListed, hasOwnTitles } = useSession();
  const {
    chats: results,
    isSearching,
    isMissing,
    failure,
    findMore,
  } = useChatSearch(text, labels, true);
  const uid = has('uids') && text.trim().toLowerCase();
  const hasUid = ({ id, type }: ChatId) => uid && type === 1 && id.toLowerCase().startsWith(uid);
  // The node also finds the names and uids that the host page hides.
  function foundIn(listed: readonly ChatSummary[]) {
    const deleted = results.filter(
      (x) => x.chat.type === 2 && !listed.some((y) => y.key === x.key),
    );
    const chats = [...listed, ...deleted.map((x) => chat.summary(x.chat))];
    return ranked(chats, text, (x) => [titleOf(x), hasUid(x.chat) && x.chat.id]).filter(isListed);
  }
  // Only loaded chats can be compared if the node cannot search, or does not know their titles.
  const mustLoad = (isMissing || hasOwnTitles) && chat.hasMoreChats({ labels });
  const end = (isSearching || !!failure || !!findMore || mustLoad) && (
    <>
      {failure && (
        <p class="hint caption" role="status">
          {failureText(t, failure)}
        </p>
      )}
      {findMore && (
        <button type="button" class="link" onClick={findMore}>
          {t('moreResults')}
        </button>
      )}
      {isSearching ? <Spinner /> : mustLoad && <MoreChats labels={labels} />}
    </>
  );
  return { foundIn, end };
}
