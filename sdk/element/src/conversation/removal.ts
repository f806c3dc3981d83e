import { useLayoutEffect } from 'preact/hooks';

import { useSession } from '../frame/session';

/**
 * Says why a group has left the list. The user may be away, so the text stays until the user
 * closes it or is a member again.
 */
export function useRemovalNotice() {
  const { chat, toast, titleOf, isListed } = useSession();
  useLayoutEffect(
    () =>
      chat.on('excluded', ({ chat: id, name, observer }) => {
        const summary = { ...chat.summary(id), name };
        const title = titleOf(summary);
        if (!isListed(summary)) return;
        toast.set({
          icon: 'leave',
          stays: true,
          leftChat: summary.key,
          text: (t) =>
            title === id.id ? t('excludedUnnamed') : t(observer ? 'unobserved' : 'excluded', title),
        });
      }),
    [chat, toast, titleOf, isListed],
  );
  useLayoutEffect(
    () =>
      chat.subscribe(() => {
        const key = toast.value?.leftChat;
        // Unsent messages also keep the group in the list of a former member.
        if (key && chat.chats().some((x) => x.key === key && x.last?.state === 'sent'))
          toast.set(undefined);
      }),
    [chat, toast],
  );
}
