// The scrolling list of messages, for a chat and for one of its threads.
import type { Chat, ChatId, ChatMessage } from '@jindou/client';
import type { ComponentChildren } from 'preact';
import { useContext } from 'preact/hooks';

import { useSession } from '../frame/session';
import { moveFocus } from '../frame/shortcuts';
import { rowsOf } from '../parts/boundary';
import { nameOf } from '../text/names';
import { isHiddenLine, isSystemLine } from '../text/system_lines';
import { dateText, dayOf, dayText } from '../text/times';
import { useFocusKeeping } from './focus';
import { BrokenMessage, Message } from './message';
import { rightsIn } from './message_rights';
import { usePresses } from './press_lines';
import { PrintContext } from './printing';
import { countsOf } from './receipts';
import { may, useTimeLimits } from './rights';
import type { useScrolling } from './scrolling';
import { HiddenLine } from './system_line';
import { useTaps } from './taps';
import type { Target } from './target';

/** Messages of one sender that are less far apart share a name and a picture. */
const runGapMs = 300_000;

const continues = (chat: Chat, a?: ChatMessage, b?: ChatMessage) =>
  !!a?.from &&
  !chat.isLine(a) &&
  a.from === b?.from &&
  b.time - a.time < runGapMs &&
  dayOf(a.time) === dayOf(b.time);

export interface ListProps {
  id: ChatId;
  onTarget: (x: Target) => void;
  onThread?: (x: ChatMessage) => void;
  /** Is set if the list shows a thread. `count` stands above the first reply. */
  thread?: { rootSeq: number; first?: ChatMessage; count: number };
}

interface Props extends ListProps {
  messages: readonly ChatMessage[];
  /** The messages from `start` to `end` are rendered. */
  place: ReturnType<typeof useScrolling> & { start: number; end: number; lastOnScreen?: string };
  /** The message that has the line for new messages above it. */
  unreadSeq?: number;
  markedSeq?: number;
  /** These scroll with the messages, and the children lie over them. */
  before: ComponentChildren;
  after: ComponentChildren;
  children?: ComponentChildren;
}

export function MessageList({ id, messages, place, unreadSeq, thread, ...props }: Props) {
  const session = useSession();
  const { chat, can, t, has } = session;
  const { box, start, end } = place;
  const prints = useContext(PrintContext);
  const focusHandlers = useFocusKeeping(box);
  const tapHandlers = useTaps();
  const rendered = messages.slice(start, end);
  const [presses, showMorePresses] = usePresses(messages, rendered, props.markedSeq);
  const pressOf = (x?: ChatMessage) => x && presses?.of.get(x.key);
  const isHidden = (x: ChatMessage) => isHiddenLine(session, x) || pressOf(x)?.look === 'folded';
  const visible = rendered.filter((x) => !isHidden(x) && pressOf(x)?.look !== 'onCard');
  const tabStop =
    (!place.atEnd && visible.find((x) => x.key === place.lastOnScreen)) || visible.at(-1);

  useTimeLimits(chat, rendered);
  const isManager = may(chat, id, 'recallAny');
  const rightsFor = rightsIn(session, id);
  const rowOf = (x: ChatMessage, i: number, press = pressOf(x), before = messages[i - 1]) => (
    <>
      {dayOf(x.time) !== dayOf(before?.time ?? 0) && (
        <p class="day" part="day">
          {prints ? dateText(t, x.time) : dayText(t, x.time, chat.nodeTime())}
        </p>
      )}
      {x === thread?.first && (
        <p class="unread-line count">
          {t('replyCount', (before && presses?.counts.get(before.key)) || thread.count)}
        </p>
      )}
      {x.seq === unreadSeq && <p class="unread-line">{t('newMessages')}</p>}
      {press?.more && (
        <button class="link show-rest more-presses" onClick={showMorePresses}>
          {t('showMore')} ({t.number(press.more)})
        </button>
      )}
      {isHidden(x) ? (
        <HiddenLine message={x} />
      ) : (
        <Message
          {...rightsFor(x)}
          onTarget={props.onTarget}
          onThread={props.onThread}
          rootSeq={thread?.rootSeq}
          isLine={isSystemLine(chat, x)}
          isCard={has('cards') && chat.isCard(x)}
          press={press?.look}
          followsCard={press?.follows}
          answer={presses?.answers.get(x.key)}
          replyCount={presses?.counts.get(x.key) ?? x.replyCount}
          day={dayOf(x.time)}
          t={t}
          name={nameOf(session, x.from, id)}
          role={x.from && has('admin-badges') ? chat.roleOf(id, x.from) : 'member'}
          logo={chat.profile(x.from, id).logo}
          logoUrl={chat.profile(x.from, id).logoUrl}
          first={
            !continues(chat, before, x) ||
            !!pressOf(before) ||
            x.seq === unreadSeq ||
            x === thread?.first
          }
          reactions={chat.reactions(x)}
          url={can.profiles ? chat.previewUrl(x) : ''}
          {...countsOf(can.profiles ? chat.receipt(x) : undefined)}
          marked={x.seq === props.markedSeq}
          tabStop={x === tabStop}
          mayDiscard={x.state === 'sending' && chat.status === 'online' && !x.upload}
          mayRemoveReactions={isManager}
          mayStop={has('stop') && chat.canStop(x)}
        />
      )}
    </>
  );

  return (
    <div class="timeline-frame" {...focusHandlers} {...tapHandlers}>
      <div
        class="timeline"
        part="messages"
        ref={box}
        onScroll={place.onScroll}
        onPointerOver={(e) => place.hold((e.target as Element).closest('.stop-answer'))}
        onPointerOut={() => place.hold(null)}
        role="log"
        aria-live="off"
        aria-label={t('messages')}
        onKeyDown={(e) => moveFocus(e, 'article.message')}
        onClickCapture={(e) => (e.target as Element).matches('.show-rest') && place.stay()}>
        <div class={id.type === 1 ? 'messages' : 'messages of-group'}>
          {props.before}
          {rowsOf(
            rendered,
            (x) => x.key,
            (x, i) => rowOf(x, start + i),
            (x) => (
              <BrokenMessage
                {...rightsFor(x)}
                tabStop={x === tabStop}
                mayDiscard={x.state !== 'sent'}
              />
            ),
          )}
          {props.after}
        </div>
      </div>
      {props.children}
    </div>
  );
}
