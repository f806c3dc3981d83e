// A guest sees what users can do, and is asked to log in for it.
import type { Chat, ChatId } from '@jindou/client';

import type { Session } from '../frame/session';
import { may } from './rights';

export const offersReacting = (chat: Chat, id: ChatId) => chat.isGuest || may(chat, id, 'react');

/** Returns `run`, or for a guest a function that asks for a login. */
export const forUsers = ({ chat, toast }: Session, run: () => void) =>
  chat.isGuest ? () => toast.set({ icon: 'lock', text: (t) => t('logInFirst') }) : run;
