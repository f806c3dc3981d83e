// Decides which actions a message offers to this user.
import type { ChatId, ChatMessage } from '@jindou/client';

import type { Session } from '../frame/session';
import { offersReacting } from './guests';
import { mayPin, pinsOf } from './pins';
import { may, mayBar, mayChange, maySilenceSender, writingBarrier } from './rights';

/** Returns a function for the messages of one chat. It is valid for one render. */
export function rightsIn(session: Session, id: ChatId) {
  const { chat, can, has } = session;
  const isManager = may(chat, id, 'recallAny');
  const { reports } = chat.features();
  const hasEdits = can.edit && has('edits');
  const pins = pinsOf(session, id);
  const rightsInChat = { mayReply: !writingBarrier(chat, id), mayReact: offersReacting(chat, id) };
  const isPinned = (x: ChatMessage) => pins.some((pin) => pin.message.seq === x.seq);
  return (x: ChatMessage) => ({
    ...rightsInChat,
    message: x,
    mayEdit: hasEdits && mayChange(chat, x, 'edit'),
    // A recalled press still counts as the user's answer, but the back end may never get it.
    mayRecall: hasEdits && !(x.mine && x.choice) && (isManager || mayChange(chat, x, 'recall')),
    mayPin: mayPin(session, x, isPinned(x)),
    pinned: isPinned(x),
    mayReport: reports && has('reports') && !x.mine && !!x.from,
    mayBar: mayBar(chat, x),
    maySilence: maySilenceSender(chat, x),
  });
}
