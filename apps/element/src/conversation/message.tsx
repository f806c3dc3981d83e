import type { ChatMessage, Quote, Reaction } from '@jindou/client';
import { useMemo, useState } from 'preact/hooks';

import { report } from '../dialogs/report';
import { type Session, useSession } from '../frame/session';
import { Avatar, toneOf } from '../parts/avatar';
import { CustomContent } from '../parts/custom_content';
import { Icon, IconButton, type IconName } from '../parts/icon';
import { reasonText } from '../text/failures';
import type { Label, Translate } from '../text/language';
import { isText } from '../text/previews';
import { clockText } from '../text/times';
import { Content } from './content';
import type { Target } from './conversation';
import { focusMessage } from './focus';
import { EmojiPicker, Reactions } from './reactions';
import { type Counts, Ticks } from './receipts';

/** A message is rendered again only if one of these changes. */
interface Props extends Counts {
  message: ChatMessage;
  reactions: readonly Reaction[];
  /** The address of the message's thumbnail or file. */
  url?: string;
  name: string;
  logo: string;
  logoUrl?: string;
  quotedName?: string;
  /** Is true if the message starts a run of its sender. */
  first: boolean;
  marked: boolean;
  tabStop: boolean;
  mayRecall: boolean;
  mayReport: boolean;
  mayRemoveReactions: boolean;
  t: Translate;
  onTarget(x: Target): void;
}

interface Action {
  label: Label;
  icon: IconName;
  keys: string[];
  run(): void;
}

export const isEditable = (x: ChatMessage) =>
  x.mine && x.state === 'sent' && !x.stream && (isText(x) || (!!x.file && x.text !== ''));

/** What the user can do with a message. Each action has a button and keys. */
function actionsOf(session: Session, { message, mayRecall, mayReport, onTarget }: Props,
  pickEmoji: () => void): Action[] {
  const { chat, can, confirm, t } = session;
  const reporting: Action[] = mayReport
    ? [{ label: 'report', icon: 'flag', keys: ['!'], run: () => report(session, message) }] : [];
  // A sender cannot avoid a report by a quick recall.
  if (message.state !== 'sent' || message.recalled)
    return reporting;
  const all: (Action | false)[] = [
    can.profiles && { label: 'react', icon: 'smile', keys: ['+', '='], run: pickEmoji },
    { label: 'reply', icon: 'reply', keys: ['r'], run: () => onTarget({ kind: 'reply', message }) },
    can.edit && isEditable(message) && { label: 'edit', icon: 'edit', keys: ['e'],
      run: () => onTarget({ kind: 'edit', message }) },
    mayRecall && { label: 'recall', icon: 'trash', keys: ['delete', 'backspace'],
      run: () => confirm(t('recall'), t('recallQuestion'), () => chat.recall(message)) },
  ];
  return [...all.filter((x) => x !== false), ...reporting];
}

function Quoted({ quote, name, of }: { quote: Quote; name?: string; of: ChatMessage }) {
  const { t, openChat } = useSession();
  return (
    <button class={`quote ${toneOf(quote.from)}`} onClick={() => openChat(of.chat, quote.seq)}
      disabled={!Number.isInteger(quote.seq) || quote.seq < 1 || quote.seq >= of.seq}>
      <bdi>{name}</bdi>
      <span dir="auto">
        {quote.recalled ? t('recalled') : quote.blocked ? t('folded') : quote.text.slice(0, 200)}
      </span>
    </button>
  );
}

const streamLabels = { open: 'streamOpen', error: 'streamError', cancelled: 'streamCancelled',
  closed: undefined } as const;

/** The state and the time, at the end of a bubble. */
function Marks(props: Props) {
  const { message: x, t } = props;
  const note = x.stream ? streamLabels[x.stream] : x.edited && 'edited';
  return (
    <span class="marks">
      {note && <span>{t(note)}</span>}
      <time>{clockText(t, x.time)}</time>
      {x.state === 'sending' && <Icon name="clock" label={t('sending')} />}
      {x.state === 'sent' && x.mine && !x.recalled && <Ticks {...props} />}
    </span>
  );
}

function Failure({ message }: { message: ChatMessage }) {
  const { chat, t } = useSession();
  return (
    <p class="failure" role="alert">
      <span>
        <Icon name="alert" />{' '}
        {message.reason ? `${t('notSent')} ${reasonText(t, message.reason)}` : t('perhapsNotSent')}
      </span>
      <span class="choices">
        <button class="link" onClick={() => chat.resend(message)}>{t('retry')}</button>
        <button class="link" onClick={() => chat.discard(message)}>{t('discard')}</button>
      </span>
    </p>
  );
}

function render(session: Session, props: Props, picking: boolean, pick: (on: boolean) => void) {
  const { message: x, name, logo, logoUrl, first, t } = props;
  const actions = actionsOf(session, props, () => pick(true));
  const showsSender = first && !x.mine && x.chat.type !== 1;
  const classes = Object.entries({ message: true, mine: x.mine, first, marked: props.marked,
    recalled: x.recalled }).filter(([, on]) => on).map(([kind]) => kind);

  function onKeyDown(event: KeyboardEvent) {
    const action = actions.find(({ keys }) => keys.includes(event.key.toLowerCase()));
    const isOwn = session.root.contains(event.target as Node); // A custom message has its own keys.
    if (action && isOwn && !event.ctrlKey && !event.metaKey && !event.altKey) {
      event.preventDefault();
      action.run();
    }
  }

  return (
    <article class={classes.join(' ')} data-seq={x.seq} data-state={x.state} data-stream={x.stream}
      data-key={x.key} tabIndex={props.tabStop ? 0 : -1} aria-label={name} onKeyDown={onKeyDown}>
      {showsSender && <Avatar id={x.from} profile={{ name, logo, logoUrl }} size="small" />}
      <div class="bubble">
        {showsSender && <bdi class={`sender ${toneOf(x.from)}`} title={x.from}>{name}</bdi>}
        {x.reply && <Quoted quote={x.reply} name={props.quotedName} of={x} />}
        <CustomContent message={x}>
          <Content message={{ ...x, blocked: false }} url={props.url} />
        </CustomContent>
        <Marks {...props} />
        {picking && !x.recalled && <EmojiPicker message={x} onClose={() => pick(false)} />}
        {!picking && actions.length > 0 && <div class="actions">
          {actions.map(({ label, icon, run }) =>
            <IconButton key={label} icon={icon} label={t(label)} onClick={(e) => {
              focusMessage(e.currentTarget); // A dialog returns the focus to it.
              run();
            }} />)}
        </div>}
      </div>
      {props.reactions.length > 0 && !x.recalled
        && <Reactions message={x} mayRemove={props.mayRemoveReactions} />}
      {x.state === 'failed' && <Failure message={x} />}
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
    <article class={first ? 'message folded first' : 'message folded'} data-seq={x.seq}
      data-key={x.key} tabIndex={tabStop ? 0 : -1} aria-label={t('folded')}>
      <div class="bubble">
        <span class="text absent">{t('folded')}</span>
        <button class="link" onClick={show}>{t('show')}</button>
      </div>
    </article>
  );
}

export function Message(props: Props) {
  const session = useSession();
  const [picking, pick] = useState(false);
  const [unfolded, unfold] = useState(false);
  const folded = props.message.blocked && !unfolded;
  return useMemo(() => folded ? renderFolded(props, () => unfold(true))
    : render(session, props, picking, pick), [...Object.values(props), picking, folded]);
}
