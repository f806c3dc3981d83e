// Sends copies of a message to other chats.
import {
  type Chat,
  type ChatId,
  chatKey,
  type ChatMessage,
  type ChatSummary,
} from '@jindou/client';
import { useLayoutEffect, useState } from 'preact/hooks';

import { writingBarrier } from '../conversation/rights';
import { noteOf } from '../conversation/unsent';
import { useSession } from '../frame/session';
import { useFoundChats } from '../list/found_chats';
import { rowsOf } from '../parts/boundary';
import { Dialog, useFailure } from '../parts/dialog';
import { PersonRow } from '../parts/person_row';
import { handleOf } from '../text/names';
import { formatOf, isText, membersText, previewLine } from '../text/previews';

/** The dialog shows this many chats at first, and as many more at each request. */
const rowsStep = 50;

/** Other payloads belong to the product, and the user cannot see all that they say. */
export const isForwardable = (chat: Chat, x: ChatMessage) =>
  !!x.file || chat.isCard(x) || (isText(x) && x.stream !== 'open');

/** A text goes out as the user has seen it, without further fields of its payload. */
const forward = async (chat: Chat, x: ChatMessage, to: ChatId) =>
  x.file || chat.poll(x)
    ? chat.forward(x, to)
    : chat.send(to, x.text, { format: formatOf(x), keepUnread: true });

const stateLabels = { sending: 'sending', sent: 'sent', failed: 'retry' } as const;

/** Follows the copies, by the keys of their chats. `null` stands for one that is being made. */
function useCopies(message: ChatMessage) {
  const { chat } = useSession();
  const [copies] = useState(new Map<string, ChatMessage | null>());
  const [, render] = useState({});
  // A stored message leaves the timeline of a chat that is not open.
  useLayoutEffect(
    () =>
      chat.on('message', (x) => {
        if (copies.get(chatKey(x.chat))?.key === x.key) copies.set(chatKey(x.chat), x);
      }),
    [chat, copies],
  );
  for (const [key, x] of copies) {
    const now = x && chat.timeline(x.chat).messages.find((y) => y.key === x.key);
    if (now) copies.set(key, now);
  }

  async function send({ key, chat: to }: ChatSummary) {
    const failed = copies.get(key);
    if (failed) return chat.resend(failed);
    copies.set(key, null);
    render({});
    await forward(chat, message, to)
      .then((x) => copies.set(key, x))
      .finally(() => {
        if (!copies.get(key)) copies.delete(key);
        render({});
      });
  }

  const stateOf = ({ key }: ChatSummary) =>
    copies.has(key) ? (copies.get(key)?.state ?? 'sending') : undefined;
  const failed = [...copies.values()].flatMap((x) => (x?.state === 'failed' ? x : []));
  return { send, stateOf, failed };
}

export function ForwardDialog({ message: chosen }: { message: ChatMessage }) {
  const session = useSession();
  const { chat, t, labels, titleOf } = session;
  const message = chat.message(chosen.chat, chosen.seq) ?? chosen;
  const [text, setText] = useState('');
  const [rowsMax, setRowsMax] = useState(rowsStep);
  const { foundIn, end } = useFoundChats(text);
  const { send, stateOf, failed } = useCopies(message);
  const { problem, run } = useFailure();
  // A sent copy moves its chat to the top, but the rows must stay under the pointer.
  const [order] = useState(new Map<string, ChatId>());
  for (const x of chat.chats({ labels })) order.set(x.key, x.chat);
  const targets = foundIn([...order.values()].map((x) => chat.summary(x))).filter(
    (x) => !writingBarrier(chat, x.chat),
  );

  const isCut = targets.length > rowsMax;

  function onInput(value: string) {
    setText(value);
    setRowsMax(rowsStep);
  }

  function showMore() {
    setRowsMax(rowsMax + rowsStep);
    if (!isCut) run(chat.loadMoreChats({ labels }));
  }

  function rowOf(x: ChatSummary) {
    const state = stateOf(x);
    const maySend = !message.recalled && (state ?? 'failed') === 'failed';
    return (
      <PersonRow
        id={x.chat.id}
        profile={{ ...x, name: titleOf(x) }}
        subtitle={x.chat.type === 1 ? handleOf(session, x.chat.id) : membersText(t, x.memberCount)}
        action={t(state ? stateLabels[state] : 'send')}
        onClick={maySend ? () => run(send(x)) : undefined}
      />
    );
  }

  return (
    <Dialog title={t('forward')}>
      <p class="forwarded" dir="auto">
        {previewLine(session, message)}
      </p>
      <label class="field">
        {t('search')}
        <input value={text} autocomplete="off" onInput={(e) => onInput(e.currentTarget.value)} />
      </label>
      <ul class="people targets">
        {rowsOf(targets.slice(0, rowsMax), (x) => x.key, rowOf)}
        {isCut || (!text.trim() && chat.hasMoreChats({ labels })) ? (
          <li class="member">
            <button type="button" class="link" onClick={showMore}>
              {t('showMore')}
            </button>
          </li>
        ) : (
          text.trim() && end && <li class="end">{end}</li>
        )}
      </ul>
      {failed.map((x) => (
        <p key={x.key} class="problem" role="alert">
          <bdi>{titleOf(chat.summary(x.chat))}</bdi>
          {t('colon') + noteOf(session, x)}
        </p>
      ))}
      {problem}
    </Dialog>
  );
}
