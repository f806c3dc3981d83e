import { useEffect } from 'preact/hooks';

import { useSession } from '../frame/session';

/** Says why a group has left the list. The user may be away, so the text stays. */
export function useRemovalNotice() {
  const { chat, toast, titleOf, isListed } = useSession();
  useEffect(
    () =>
      chat.on('excluded', ({ chat: id, name }) => {
        const summary = { ...chat.summary(id), name };
        const title = titleOf(summary);
        if (!isListed(summary)) return;
        toast.set({
          icon: 'leave',
          stays: true,
          text: (t) => (title === id.id ? t('excludedUnnamed') : t('excluded', title)),
        });
      }),
    [chat, toast, titleOf, isListed],
  );
}
