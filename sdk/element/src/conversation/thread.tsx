// The panel with a message and its replies. These also stay in the timeline of the chat.
import type { ChatId, ChatMessage } from '@jindou/client';
import type { Thread } from '@jindou/client/threads';
import { useLayoutEffect, useMemo } from 'preact/hooks';

import { type Route, SessionContext, useSession } from '../frame/session';
import { usePart } from '../lazy';
import { Boundary } from '../parts/boundary';
import { useChanges } from '../store';
import { previewLine } from '../text/previews';
import { ComposerOrBarrier } from './composer';
import { Panel } from './panel';
import type { Source } from './source';
import { Timeline } from './timeline';
import { useTarget } from './use_target';

export interface ThreadRoute extends Route {
  rootSeq: number;
  /** The message in the timeline from which the user has come. */
  opener: ChatMessage;
}

interface Props {
  id: ChatId;
  route: ThreadRoute;
  onRoute: (x: ThreadRoute) => void;
  onClose: () => void;
}

function Replies({ id, route, onRoute, thread }: Props & { thread: Thread }) {
  const session = useSession();
  const { chat, t } = session;
  const view = thread.view();
  const { root, replies, hasOlder } = view;
  const messages = root && !hasOlder ? [root, ...replies] : replies;
  const last = replies.at(-1);
  // The root is loaded again after a restore from a backup, and the target can be gone then.
  const [target, setTarget] = useTarget(`${root?.id ?? route.rootSeq} ${chat.summary(id).key}`);
  const source: Source = {
    ...view,
    key: `${route.rootSeq} ${chat.summary(id).key}`,
    messages,
    hasNewer: view.hasMore,
    route,
    thread,
    sent: last?.choice ? undefined : last,
    open: (around) => thread.open(around),
    loadOlder: () => thread.loadOlder(),
    loadNewer: () => thread.loadNewer(),
  };
  // A quote leads to its message within the thread, if that is there.
  const inner = useMemo(
    () => ({
      ...session,
      openChat(to?: ChatId, at = 0) {
        const message = chat.message(id, at);
        if (message?.threadRoot === route.rootSeq && !message.recalled) onRoute({ ...route, at });
        else session.openChat(to, at || undefined);
      },
    }),
    // eslint-disable-next-line react-hooks/exhaustive-deps -- Each thread has its own component, but `id` can be a new object.
    [session, route],
  );
  return (
    <>
      <SessionContext.Provider value={inner}>
        <Timeline
          id={id}
          source={source}
          thread={{ ...view, first: hasOlder ? undefined : replies[0] }}
          onTarget={setTarget}>
          {root === null && <p class="hint">{t('rootMissing')}</p>}
        </Timeline>
      </SessionContext.Provider>
      {root !== undefined && (
        <ComposerOrBarrier id={id} thread={thread} target={target} onTarget={setTarget} />
      )}
    </>
  );
}

function RootText({ root }: { root: ChatMessage }) {
  return <bdi>{previewLine(useSession(), root)}</bdi>;
}

export function ThreadPanel(props: Props) {
  const { id, route, onRoute, onClose } = props;
  const { chat, t, titleOf } = useSession();
  const { code, failed } = usePart('threads2');
  // eslint-disable-next-line react-hooks/exhaustive-deps -- Each thread has its own component, but `id` can be a new object.
  const thread = useMemo(() => code?.openThread(chat, id, route.rootSeq), [code]);
  useLayoutEffect(() => () => thread?.close(), [thread]);
  useChanges(chat);
  const { root, hasOlder } = thread?.view() ?? {};
  // After a restore from a backup, another message can have the same number.
  const opener = chat.message(id, route.opener.seq);
  useLayoutEffect(() => {
    if (opener && opener.id !== route.opener.id) onClose();
  });
  const heading = (
    <div class="heading">
      <h2>{t('thread')}</h2>
      {root && hasOlder ? (
        <button class="subtitle link" onClick={() => onRoute({ ...route, at: root.seq })}>
          <Boundary of={root}>
            <RootText root={root} />
          </Boundary>
        </button>
      ) : (
        <bdi class="subtitle">{titleOf(chat.summary(id))}</bdi>
      )}
    </div>
  );
  return (
    <Panel kind="thread" heading={heading} failed={failed} onClose={onClose}>
      {thread && <Replies {...props} thread={thread} />}
    </Panel>
  );
}
