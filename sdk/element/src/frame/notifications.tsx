// The switch for Web Push, and what a click on a notification opens.
import type { Chat, ChatId } from '@jindou/client';
import { type PushOptions, WebPush } from '@jindou/client/push';
import { useEffect, useLayoutEffect, useState } from 'preact/hooks';

import { IconButton } from '../parts/icon';
import { useStore } from '../store';
import { useSession } from './session';

export { notifiedChat } from '@jindou/client/push';

/** Calls `open` for the click that has opened this page, and for later ones. */
export function startPush(chat: Chat, options: PushOptions, open: (chat: ChatId) => void) {
  return options.worker ? new WebPush(chat, { ...options, open }) : undefined;
}

export function PushSwitch() {
  const { push, route, active, t, toast, showFailure, showSuccess } = useSession();
  const [state, setState] = useState(push?.state);
  useLayoutEffect(() => {
    setState(push?.state);
    return push?.subscribe(() => setState(push.state));
  }, [push]);
  // Reading closes the notification of a message, but not that of a reaction.
  const { chat } = useStore(route);
  useEffect(() => {
    if (chat && state === 'on' && (active ?? document.hasFocus()))
      void push?.closeNotifications(chat);
  }, [push, chat, active, state]);
  if (!push || state === 'unavailable') return null;
  const on = state === 'on';
  const failed = (error: unknown) =>
    push.state === 'denied'
      ? toast.set({ icon: 'alert', text: (words) => words('pushDenied') })
      : showFailure(error);
  const toggle = () =>
    (on ? push.disablePush() : push.enablePush().then(() => showSuccess('pushOn'))).catch(failed);
  return (
    <IconButton
      icon={on ? 'bell' : 'bellOff'}
      role="switch"
      aria-checked={on}
      label={t('notifications')}
      onClick={() => void toggle()}
    />
  );
}
