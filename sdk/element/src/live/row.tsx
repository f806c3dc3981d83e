// One message of a live chat. Showing it makes no call, because thousands of viewers show it.
import type { ChatMessage } from '@jindou/client';
import { useMemo, useState } from 'preact/hooks';

import { type Action, ActionButtons, actionsOf, keysOf } from '../conversation/actions';
import { Content } from '../conversation/content';
import { focusMessage } from '../conversation/focus';
import { Sender } from '../conversation/message';
import { rightsIn } from '../conversation/message_rights';
import { Poll } from '../conversation/poll';
import { EmojiPicker, Reactions } from '../conversation/reactions';
import { LineWords } from '../conversation/system_line';
import type { Target } from '../conversation/target';
import { Unsent } from '../conversation/unsent';
import { askToBlock } from '../dialogs/blocks';
import { type Session, useSession } from '../frame/session';
import { useCustomContent } from '../parts/custom_content';
import { fit } from '../parts/fit';
import { nameOf } from '../text/names';
import { previewOf } from '../text/previews';
import { quoteOf } from '../text/quotes';

interface Props {
  message: ChatMessage;
  /** Names the row. A pinned message can have two. */
  place: string;
  /** Only the chosen row has the buttons of its actions. */
  isChosen: boolean;
  isPinned: boolean;
  tabStop: boolean;
  onTarget: (x: Target) => void;
}

const fitBar = (bar: HTMLElement | null) => void (bar && fit(bar));

/** A live page has no other place for a block, or for its end. */
function blockingActionsOf(session: Session, { from, mine, blocked }: ChatMessage): Action[] {
  const { chat, has, attempt } = session;
  if (mine || !from || chat.isGuest || !has('blocks') || !chat.features().blocks) return [];
  const run = () => (blocked ? attempt(chat.unblock(from)) : askToBlock(session, from));
  return [{ label: blocked ? 'unblock' : 'block', icon: 'block', keys: [], inMenu: true, run }];
}

/** The names of mentioned users and the address of a file need calls. A file waits for a click. */
function Body({ message: x }: { message: ChatMessage }) {
  const { chat, t } = useSession();
  const [unfolded, unfold] = useState(false);
  const plain = useMemo(() => ({ ...x, blocked: false, mention: undefined }), [x]);
  if (chat.isLine(x)) return <LineWords message={x} />;
  if (unfolded || !(x.blocked || x.file))
    return <Content message={plain} url={x.file && chat.previewUrl(x)} />;
  function show({ currentTarget }: { currentTarget: HTMLElement }) {
    focusMessage(currentTarget); // The button is about to disappear.
    unfold(true);
  }
  return (
    <span class="text absent">
      {previewOf(t, x)}{' '}
      <button class="link" onClick={show}>
        {t('show')}
      </button>
    </span>
  );
}

function Row({ message: x, place, isChosen, isPinned, tabStop, onTarget }: Props) {
  const session = useSession();
  const { chat, t, has, renderMessage } = session;
  const [picking, pick] = useState(false);
  const custom = useCustomContent(
    place === x.key ? 'message' : 'thread',
    renderMessage,
    x.blocked ? undefined : x,
  );
  const name = x.blocked ? t('blockedUser') : nameOf(session, x.from, x.chat);
  const role = x.from ? (x.senderRole ?? chat.roleOf(x.chat, x.from)) : undefined;
  const hasPoll = !custom?.box && !x.blocked && !!x.payload?.poll;
  // The options of a viewer's poll would push all other messages out of sight.
  const isFolded = hasPoll && role === 'member' && !isPinned && !isChosen;
  const quote = x.reply && !x.blocked && quoteOf(session, x);
  const rights = isChosen && {
    ...rightsIn(session, x.chat)(x),
    ...{ mayReply: false, mayEdit: false, mayDiscard: false },
  };
  const actions = rights
    ? [...actionsOf(session, rights, onTarget, () => pick(true)), ...blockingActionsOf(session, x)]
    : [];
  return (
    <article
      class={x.mentionsMe ? 'message for-me' : 'message'}
      part={x.mine ? 'message own' : 'message'}
      data-seq={x.seq}
      data-state={x.state}
      data-key={place}
      tabIndex={tabStop ? 0 : -1}
      aria-label={name}
      onKeyDown={keysOf(session, actions)}>
      <div class="told">
        {quote && quote.author && (
          <p class="subtitle" dir="auto">
            <bdi>{quote.author.name}</bdi>
            {t('colon') + quote.text}
          </p>
        )}
        <div class="said">
          {role && role !== 'member' && has('admin-badges') && (
            <span class="role-badge" part="role">
              {t(role)}
            </span>
          )}
          {!x.blocked && !chat.isLine(x) && <Sender message={x} name={name} t={t} />}
          {custom?.box ? <slot name={custom.box.slot} /> : <Body message={x} />}
          {isFolded && chat.poll(x) && <span class="link"> ({t('pollOptions')})</span>}
          {x.edited && <span class="hint"> ({t('edited')})</span>}
        </div>
        {hasPoll && !isFolded && <Poll message={x} />}
        {chat.reactions(x).length > 0 && <Reactions message={x} mayRemove={false} />}
        {x.state !== 'sent' && <Unsent message={x} onTarget={onTarget} />}
      </div>
      {picking && <EmojiPicker message={x} onClose={() => pick(false)} />}
      {isChosen && !picking && <ActionButtons message={x} actions={actions} onShown={fitBar} />}
    </article>
  );
}

/** Renders a row again only if it has changed. The chosen one and a file follow every change. */
export function LiveRow(props: Props) {
  const { chat } = useSession();
  const { message: x, isChosen, isPinned, tabStop } = props;
  const { name } = chat.profile(x.from, x.chat);
  const [role, reactions] = [chat.roleOf(x.chat, x.from), chat.reactions(x)];
  return useMemo(
    () => <Row {...props} />,
    // eslint-disable-next-line react-hooks/exhaustive-deps -- These name all that the row shows.
    [x, isPinned, tabStop, name, role, reactions, isChosen || x.file ? {} : undefined],
  );
}
