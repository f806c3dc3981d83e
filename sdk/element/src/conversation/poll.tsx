// The options of a poll, below its question.
import type { ChatMessage, Poll as PollState } from '@jindou/client';
import { useRef, useState } from 'preact/hooks';

import { UsersDialog } from '../dialogs/users';
import { useSession } from '../frame/session';
import { Icon } from '../parts/icon';
import { useChanges } from '../store';
import { dotted } from '../text/names';
import { oneLine } from '../text/plain';
import { clockText, dateText } from '../text/times';
import { forUsers, offersReacting } from './guests';
import { may } from './rights';

interface Props {
  message: ChatMessage;
}

function PollFooter({ message, poll }: Props & { poll: PollState }) {
  const { chat, t, dialog, confirm } = useSession();
  const { options, voters, anonymous, closed, closesAt } = poll;
  const end = closesAt && t('pollEnds', `${dateText(t, closesAt)} ${clockText(t, closesAt)}`);
  const mayClose = may(chat, message.chat, message.mine ? 'react' : 'recallAny');
  const load = async (next?: string) => {
    const page = await chat.loadVoters(message, next);
    const textOf = (all: readonly number[]) => all.map((x) => options[x]?.text).join(t('comma'));
    return { ...page, users: page.users.map((x) => ({ ...x, text: textOf(x.options) })) };
  };
  const showVoters = () =>
    dialog.set(() => <UsersDialog title={t('voteCount', voters)} via={message.chat} load={load} />);
  return (
    <p class="poll-footer">
      {anonymous || voters === 0 ? (
        <span>{t('voteCount', voters)}</span>
      ) : (
        <button class="link" onClick={showVoters}>
          {t('voteCount', voters)}
        </button>
      )}
      {(closed || end) && <span>{closed ? t('pollClosed') : end}</span>}
      {!closed && mayClose && message.state === 'sent' && (
        <button
          class="link"
          onClick={() =>
            confirm(t('closePoll'), t('closePollQuestion'), () => chat.closePoll(message))
          }>
          {t('closePoll')}
        </button>
      )}
    </p>
  );
}

export function Poll({ message }: Props) {
  const session = useSession();
  const { chat, t, attempt } = session;
  useChanges(chat);
  // The choice that is on its way. A second tap builds on it.
  const [sent, setSent] = useState<readonly number[]>();
  const taps = useRef(0);
  const poll = chat.poll(message);
  if (!poll) return null;
  const { options, voters, multiple, anonymous, closed, votesHidden } = poll;
  const own = sent ?? options.flatMap((x, i) => (x.chosen ? i : []));
  const isOpen = !closed && message.state === 'sent' && offersReacting(chat, message.chat);

  function toggle(option: number) {
    const others = multiple ? own.filter((x) => x !== option) : [];
    const choice = own.includes(option) ? others : [...others, option];
    const tap = ++taps.current;
    setSent(choice);
    attempt(
      chat
        .choose(message, option, !own.includes(option))
        .finally(() => tap === taps.current && setSent(undefined)),
    );
  }

  return (
    <div class="poll" part="poll" role="group" aria-label={oneLine(message.text)}>
      <p class="poll-terms">
        {dotted(t(anonymous ? 'pollAnonymous' : 'pollNamed'), multiple ? t('pollMultiple') : '')}
      </p>
      {options.map(({ text, votes }, i) => (
        <button
          key={i}
          class="poll-option"
          part="poll-option"
          // With `disabled`, the button would lose the focus when the poll closes.
          aria-disabled={!isOpen}
          aria-pressed={own.includes(i)}
          onClick={(e) => isOpen && e.detail < 2 && forUsers(session, () => toggle(i))()}>
          <span class={multiple ? 'poll-mark square' : 'poll-mark'}>
            {own.includes(i) && <Icon name="check" />}
          </span>
          <bdi>{oneLine(text)}</bdi>
          {!votesHidden && (
            <>
              <b>{t.number(votes)}</b>
              <span class="poll-bar" style={{ width: `${(100 * votes) / (voters || 1)}%` }} />
            </>
          )}
        </button>
      ))}
      {votesHidden && <p class="poll-terms">{t('pollHidden')}</p>}
      <PollFooter message={message} poll={poll} />
    </div>
  );
}
