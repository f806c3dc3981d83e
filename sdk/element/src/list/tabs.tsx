// The tabs above the list of chats.
import { h } from 'preact';
import { useLayoutEffect } from 'preact/hooks';

import { useDesk } from '../desk/use_desk';
import { useSession } from '../frame/session';
import { tabOf } from './shown_chats';

export function Tabs() {
  const session = useSession();
  const { chat, t, tabs, tab, hasOwnFilter } = session;
  const { code, failed } = useDesk(true);
  const owner = JSON.stringify([chat.uid, tabs.map((x) => x.labels)]);
  useLayoutEffect(() => tab.set(code?.storedTab(owner) ?? tab.value), [code, owner, tab]);
  // The node knows nothing of `chatFilter`, so its numbers would be too high.
  const counts = hasOwnFilter ? undefined : chat.counts(tabs.map((x) => x.labels));
  if (!code) return failed ? <p class="hint caption">{t('partFailed')}</p> : null;
  const titles = tabs.map((x) => x.title);
  return code.tabBar({
    h,
    t,
    titles,
    counts,
    current: tabOf(session),
    onChoice(index) {
      code.storeTab(owner, index);
      tab.set(index);
    },
  });
}
