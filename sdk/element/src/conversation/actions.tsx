// What the user can do with a message. Each action has a button, and most have a key.
import type { ChatMessage } from '@jindou/client';

import { ForwardDialog, isForwardable } from '../dialogs/forward';
import { report } from '../dialogs/report';
import { type Session, useSession } from '../frame/session';
import { letterOf } from '../frame/shortcuts';
import { copying } from '../parts/clipboard';
import { hostChoices } from '../parts/host_actions';
import { IconButton } from '../parts/icon';
import { type Choice, MenuButton } from '../parts/menu';
import { nameOf } from '../text/names';
import { readable } from '../text/plain';
import { isText } from '../text/previews';
import { focusMessage } from './focus';
import { forUsers } from './guests';
import { pinChoice } from './pins';
import type { Target } from './target';
import { discard } from './unsent';

export interface Rights {
  message: ChatMessage;
  mayReply: boolean;
  mayReact: boolean;
  mayEdit: boolean;
  mayRecall: boolean;
  mayPin: boolean;
  pinned: boolean;
  mayReport: boolean;
  mayBar: boolean;
  maySilence: boolean;
  /** Is false if the line below the message has that button. */
  mayDiscard: boolean;
  /** Opens the thread of a message. It is absent within a thread, and if threads are off. */
  onThread?: (x: ChatMessage) => void;
}

export interface Action extends Choice {
  keys: string[];
  inMenu?: boolean;
}

export const isEditable = (x: ChatMessage) =>
  x.mine &&
  x.state === 'sent' &&
  !x.stream &&
  x.choice === undefined &&
  !(x.payload?.poll && x.version === 0) &&
  (isText(x) || (!!x.file && x.text !== ''));

const isStanding = (x: ChatMessage) => x.state === 'sent' && !x.recalled;

/** Only the list of members says who is silenced, so both directions are offered. */
function silencingActionsOf(session: Session, { chat: id, from }: ChatMessage): Action[] {
  const { chat, attempt, showSuccess } = session;
  async function silence(on: boolean) {
    await chat.silence(id, from, on);
    // A barred user could still not write.
    if (!on && chat.summary(id).publicRead) await chat.bar(id, from, false);
    showSuccess(on ? 'silenced' : 'unsilenced');
  }
  return [true, false].map((on) => ({
    label: on ? 'silence' : 'unsilence',
    name: nameOf(session, from),
    icon: 'mute',
    keys: [],
    inMenu: true,
    run: () => attempt(silence(on)),
  }));
}

/** An open group remembers a removal even if the user has left before it. */
const bar = ({ chat }: Session, { chat: id, from }: ChatMessage) =>
  chat.summary(id).publicRead ? chat.bar(id, from, true) : chat.removeMembers(id, [from]);

/** The actions that also a message has that cannot be shown. */
export function removingActionsOf(session: Session, rights: Rights): Action[] {
  const { message, mayRecall, mayReport, mayBar, mayDiscard } = rights;
  const { chat, confirm, t, showSuccess } = session;
  const all: (Action | false)[] = [
    mayDiscard && {
      label: 'discard',
      icon: 'trash',
      keys: ['delete'],
      run: () => void discard(session, message),
    },
    mayRecall &&
      isStanding(message) && {
        label: 'recall',
        icon: 'trash',
        keys: ['delete', 'backspace'],
        run: () => confirm(t('recall'), t('recallQuestion'), () => chat.recall(message)),
      },
    // A sender cannot avoid a report by a quick recall.
    mayReport && {
      label: 'report',
      icon: 'flag',
      keys: ['!'],
      run: forUsers(session, () => report(session, message)),
    },
    ...(rights.maySilence ? silencingActionsOf(session, message) : []),
    mayBar && {
      label: 'bar',
      icon: 'block',
      keys: [],
      inMenu: true,
      run: () =>
        confirm(t('bar'), t('barQuestion', nameOf(session, message.from)), () =>
          bar(session, message).then(() => showSuccess('barred')),
        ),
    },
  ];
  return all.filter((x) => x !== false);
}

function sharingActionsOf(session: Session, message: ChatMessage): (Action | false)[] {
  const { chat, has, single, dialog } = session;
  const copy = copying(session, () => readable(message.text));
  return [
    !!copy &&
      message.text !== '' && { label: 'copy', icon: 'copy', keys: ['c'], inMenu: true, run: copy },
    has('forward') &&
      !single &&
      isForwardable(chat, message) && {
        label: 'forward',
        icon: 'forward',
        keys: ['f'],
        inMenu: true,
        run: () => dialog.set(() => <ForwardDialog message={message} />),
      },
  ];
}

export function actionsOf(
  session: Session,
  rights: Rights,
  onTarget: (x: Target) => void,
  pickEmoji: () => void,
): Action[] {
  const { message, mayReply, mayReact, mayEdit, onThread } = rights;
  const { can, has } = session;
  const all: (Action | false)[] = !isStanding(message)
    ? []
    : [
        can.profiles &&
          mayReact &&
          has('reactions') && {
            label: 'react',
            icon: 'smile',
            keys: ['+', '='],
            run: forUsers(session, pickEmoji),
          },
        has('replies') &&
          mayReply && {
            label: 'reply',
            icon: 'reply',
            keys: ['r'],
            run: () => onTarget({ kind: 'reply', message }),
          },
        mayEdit &&
          isEditable(message) && {
            label: 'edit',
            icon: 'edit',
            keys: ['e'],
            run: () => onTarget({ kind: 'edit', message }),
          },
        !!onThread &&
          !!(message.threadRoot ?? message.replyCount) && {
            label: 'openThread',
            icon: 'chat',
            keys: ['t'],
            inMenu: true,
            run: () => onThread(message),
          },
        ...sharingActionsOf(session, message),
        rights.mayPin && {
          ...pinChoice(session, message, rights.pinned),
          keys: ['p'],
          inMenu: true,
        },
      ];
  return [...all.filter((x) => x !== false), ...removingActionsOf(session, rights)];
}

export const keysOf =
  ({ root }: Session, actions: Action[]) =>
  (event: KeyboardEvent) => {
    const action = actions.find(({ keys }) => keys.includes(letterOf(event)));
    const isOwn = root.contains(event.target as Node); // A custom message has its own keys.
    if (action && isOwn && !event.ctrlKey && !event.metaKey && !event.altKey) {
      event.preventDefault();
      focusMessage(event.target as Element); // The action can remove a link that has the focus.
      action.run();
    }
  };

interface ButtonsProps {
  message: ChatMessage;
  actions: Action[];
  /** Is called when the bar appears. */
  onShown?: (bar: HTMLElement | null) => void;
}

export function ActionButtons({ message, actions, onShown }: ButtonsProps) {
  const session = useSession();
  const { chat, t, messageActions } = session;
  const inMenu = [
    ...actions.filter((x) => x.inMenu),
    ...hostChoices(session, () => (isStanding(message) ? messageActions?.(message, chat) : [])),
  ];
  function choose({ run }: Pick<Choice, 'run'>, button: Element) {
    focusMessage(button); // A dialog returns the focus to it.
    run();
  }
  if (actions.length + inMenu.length === 0) return null;
  return (
    <div class="actions" ref={onShown}>
      {actions
        .filter((x) => !x.inMenu)
        .map((x) => (
          <IconButton
            key={x.label}
            icon={x.icon}
            label={t(x.label)}
            onClick={(e) => choose(x, e.currentTarget)}
          />
        ))}
      {inMenu.length > 0 && <MenuButton choices={inMenu} onChoice={choose} />}
    </div>
  );
}
