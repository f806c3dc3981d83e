import type { ChatMessage, Reaction, Role } from '@jindou/client';
import { useMemo, useState } from 'preact/hooks';

import { type Session, useSession } from '../frame/session';
import { Avatar, toneOf } from '../parts/avatar';
import { Boundary } from '../parts/boundary';
import { type CustomContent, useCustomContent } from '../parts/custom_content';
import { Icon } from '../parts/icon';
import type { Translate } from '../text/language';
import { streamLabels, verdictText } from '../text/previews';
import { clockText } from '../text/times';
import { ActionButtons, actionsOf, keysOf, removingActionsOf, type Rights } from './actions';
import { Card } from './card';
import { Content } from './content';
import { focusMessage } from './focus';
import { Poll } from './poll';
import type { Press } from './presses';
import { Quote } from './quote';
import { EmojiPicker, Reactions } from './reactions';
import { type Counts, Ticks } from './receipts';
import { useStreamState } from './streams';
import { HiddenLine, SystemLine } from './system_line';
import type { Target } from './target';
import { Unsent } from './unsent';

/** A message is rendered again only if one of these changes. */
interface Props extends Counts, Rights {
  reactions: readonly Reaction[];
  /** The address of the message's thumbnail or file. */
  url?: string;
  name: string;
  role: Role;
  logo: string;
  logoUrl?: string;
  /** Is true if the message starts a run of its sender. */
  first: boolean;
  marked: boolean;
  tabStop: boolean;
  mayRemoveReactions: boolean;
  mayStop: boolean;
  isLine: boolean;
  isCard: boolean;
  press?: Press['look'];
  followsCard?: boolean;
  /** The user's own answer to a closed card. */
  answer?: string;
  /** Presses do not count. */
  replyCount?: number;
  /** Is set in the panel of a thread. */
  rootSeq?: number;
  /** The start of the message's day. It changes with the time zone, like the time that is shown. */
  day: number;
  t: Translate;
  onTarget: (x: Target) => void;
}

/** The state and the time, at the end of a bubble. */
function Marks(props: Props & Pick<Extras, 'stream'>) {
  const { message: x, stream, t } = props;
  const note = stream ? streamLabels[stream] : x.edited && 'edited';
  return (
    <span class="marks">
      {props.pinned && <Icon name="pin" label={t('pinnedMessage')} />}
      {note && <span>{t(note)}</span>}
      <time>{clockText(t, x.time)}</time>
      {x.state === 'sending' && <Icon name="clock" label={t('sending')} />}
      {/* A tick beside a press would read as "yes". */}
      {x.state === 'sent' && x.mine && !x.recalled && !props.press && <Ticks {...props} />}
    </span>
  );
}

/** A user can copy a name and a picture, so the system account has a badge in place of both. */
export function Sender({ message: x, name, t }: Pick<Props, 'message' | 'name' | 't'>) {
  const { has } = useSession();
  if (x.from)
    return (
      <bdi
        class={`sender ${toneOf(x.from)}`}
        part="sender"
        title={has('uids') ? x.from : undefined}>
        {name}
      </bdi>
    );
  // An erasure also leaves no sender.
  return x.recalled ? null : (
    <span class="sender system-badge" part="sender">
      <Icon name="shield" />
      {t('system')}
    </span>
  );
}

interface Extras {
  custom?: CustomContent;
  stream: ChatMessage['stream'];
  picking: boolean;
  pick: (on: boolean) => void;
}

function render(session: Session, props: Props, { custom, stream, picking, pick }: Extras) {
  const { message: x, name, logo, logoUrl, first, t, onThread } = props;
  const slot = custom?.box?.slot;
  if (props.isLine && !slot) return <SystemLine message={x} tabStop={props.tabStop} />;
  const press = slot ? undefined : props.press;
  if (press === 'onCard') return <HiddenLine message={x} />;
  const actions = actionsOf(session, props, props.onTarget, () => pick(true));
  const showsSender = first && !press && !x.mine && x.chat.type !== 1;
  const classes = Object.entries({
    message: true,
    mine: x.mine,
    first: first && !press,
    press,
    void: press === 'void',
    marked: props.marked,
    recalled: x.recalled,
    bare: custom?.bare,
  })
    .filter(([, on]) => on)
    .map(([kind]) => kind);
  const verdict = verdictText(t, x);
  const body = (
    <>
      {/* It comes first, so that nobody reads or hears only the answer. */}
      {verdict && <span class="verdict">{verdict}</span>}
      {slot ? <slot name={slot} /> : <Content message={{ ...x, blocked: false }} url={props.url} />}
      {!slot && !!x.payload?.poll && <Poll message={x} />}
      <Marks {...props} stream={stream} />
    </>
  );

  return (
    <article
      class={classes.join(' ')}
      data-seq={x.seq}
      data-state={x.state}
      data-stream={stream}
      data-key={x.key}
      tabIndex={props.tabStop ? 0 : -1}
      aria-label={x.from || !x.recalled ? name : t('recalled')}
      onKeyDown={keysOf(session, actions)}>
      {showsSender && x.from && (
        <Avatar id={x.from} profile={{ name, logo, logoUrl }} size="small" />
      )}
      <div
        class="bubble"
        part={press ? 'press' : custom?.bare ? undefined : x.mine ? 'message own' : 'message'}>
        {showsSender && props.role !== 'member' && (
          <span class="role-badge" part="role">
            {t(props.role)}
          </span>
        )}
        {press && (
          <Icon name={press === 'chosen' ? 'chosen' : press === 'void' ? 'block' : 'reply'} />
        )}
        {(showsSender || press) && <Sender {...props} name={x.mine ? t('you') : name} />}
        {x.reply && x.reply.seq !== props.rootSeq && !(press && props.followsCard) && (
          <Boundary of={x}>
            <Quote of={x} />
          </Boundary>
        )}
        {props.isCard && !slot ? (
          <Boundary of={x} fallback={body}>
            <Card message={x} answer={props.answer}>
              {body}
            </Card>
          </Boundary>
        ) : (
          body
        )}
        {picking && !x.recalled && <EmojiPicker message={x} onClose={() => pick(false)} />}
        {!picking && <ActionButtons message={x} actions={actions} />}
      </div>
      {props.reactions.length > 0 && !x.recalled && (
        <Boundary of={props.reactions}>
          <Reactions message={x} mayRemove={props.mayRemoveReactions} />
        </Boundary>
      )}
      {onThread && !!props.replyCount && (
        <button
          class="link reply-count"
          part="reply-count"
          title={t('openThread')}
          onClick={() => onThread(x)}>
          <Icon name="chat" />
          {t('replyCount', props.replyCount)}
        </button>
      )}
      {props.mayStop && (
        <button
          class="stop-answer"
          part="stop"
          onClick={() => session.attempt(session.chat.stop(x))}>
          <Icon name="stop" />
          {t('stopAnswer')}
        </button>
      )}
      {x.state !== 'sent' && <Unsent message={x} onTarget={props.onTarget} />}
    </article>
  );
}

/** A message of a blocked user. It shows nothing that its sender has chosen. */
function renderFolded({ message: x, first, tabStop, t }: Props, onShow: () => void) {
  function show({ currentTarget: button }: { currentTarget: HTMLElement }) {
    focusMessage(button); // The button is about to disappear.
    onShow();
  }
  return (
    <article
      class={first ? 'message folded first' : 'message folded'}
      data-seq={x.seq}
      data-key={x.key}
      tabIndex={tabStop ? 0 : -1}
      aria-label={t('folded')}>
      <div class="bubble">
        <span class="text absent">{t('folded')}</span>
        <button class="link" onClick={show}>
          {t('show')}
        </button>
      </div>
    </article>
  );
}

/** Takes the place of a message that has failed to render. */
export function BrokenMessage(props: Rights & Pick<Props, 'tabStop'>) {
  const session = useSession();
  const { message: x, tabStop } = props;
  const { t } = session;
  const actions = removingActionsOf(session, props);
  return (
    <article
      class={x.mine ? 'message broken first mine' : 'message broken first'}
      data-seq={x.seq}
      data-key={x.key}
      tabIndex={tabStop ? 0 : -1}
      aria-label={t('unsupported')}
      onKeyDown={keysOf(session, actions)}>
      <div class="bubble">
        <span class="text absent">{t('unsupported')}</span>
        <ActionButtons message={x} actions={actions} />
      </div>
    </article>
  );
}

export function Message(props: Props) {
  const session = useSession();
  const [picking, pick] = useState(false);
  const [unfolded, unfold] = useState(false);
  const { message } = props;
  const { chat, has, single } = session;
  const stream = useStreamState(chat, message);
  const folded = message.blocked && !props.isLine && !unfolded;
  const custom = useCustomContent(
    props.rootSeq ? 'thread' : chat.summary(message.chat).notesOf ? 'note' : 'message',
    session.renderMessage,
    folded || message.recalled ? undefined : message,
  );
  return useMemo(
    () =>
      folded
        ? renderFolded(props, () => unfold(true))
        : render(session, props, { custom, stream, picking, pick }),
    // eslint-disable-next-line react-hooks/exhaustive-deps -- The props name all that the row shows.
    [...(Object.values(props) as unknown[]), picking, folded, custom, stream, has, single],
  );
}
