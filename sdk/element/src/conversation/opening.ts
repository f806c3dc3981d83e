// Loads the part of a chat that the user wants to see.
import type { Chat, ChatId } from '@jindou/client';
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';

import { type Route, useSession } from '../frame/session';
import type { Spot } from './scrolling';
import type { Source } from './source';

/** Returns the wait after `failures` failures in a row. */
const retryMs = (failures: number) => Math.min(1500 * 2 ** failures, 60_000);

/** Without `at` and `leaves`, the goal is the first unread message. */
interface Goal {
  at?: number;
  /** Is set if the user returns to `at`, which then was this far below the top. */
  offset?: number;
  /** The route that the user has left for the newest message. */
  leaves?: Route;
}

const spotsOf = new WeakMap<Chat, Map<string, Spot>>();

/** Notes where the user has left a list. Without `spot`, that was its end. */
export function noteSpot(chat: Chat, key: string, spot?: Spot) {
  const all = spotsOf.get(chat) ?? new Map<string, Spot>();
  spotsOf.set(chat, all);
  if (spot) all.set(key, spot);
  else all.delete(key);
}

/** The message can be gone, for example with a deleted chat. A thread is loaded again. */
function spotIn(chat: Chat, { key, messages, thread }: Source): Spot | undefined {
  const spot = spotsOf.get(chat)?.get(key);
  return thread || messages.some((x) => x.seq === spot?.at) ? spot : undefined;
}

/** `shown` is a new object whenever the messages for a new goal are loaded. */
export function useOpening(id: ChatId, source: Source) {
  const { chat, can, active } = useSession();
  const { route, loaded, hasNewer, thread } = source;
  const [newest, setNewest] = useState<Goal>();
  const [entry] = useState(() => ({ route, spot: spotIn(chat, source) }));
  const spot = entry.route === route && !route.at ? entry.spot : undefined;
  const goal: Goal = newest?.leaves === route ? newest : (spot ?? route);
  const [state, setState] = useState<{ shown?: Goal; failure?: unknown }>({});
  const [attempts, setAttempts] = useState(0);
  const retries = state.failure !== undefined && chat.status === 'online';
  const failures = useRef(0);
  // This changes when the user has become a member, or has got a message.
  const { memberCount, time } = chat.summary(id);
  const news = `${memberCount} ${time} ${chat.status}`;
  useLayoutEffect(() => {
    failures.current = 0;
    if (retries) setAttempts((x) => x + 1);
    // eslint-disable-next-line react-hooks/exhaustive-deps -- Only the news end the wait.
  }, [news]);

  useLayoutEffect(() => {
    let current = true;
    // Without the client API, the node has no read position that is worth going back to.
    const skips = !!goal.leaves || (!can.profiles && !loaded && !goal.at);
    const loading =
      skips && loaded && !hasNewer && !thread
        ? Promise.resolve()
        : source.open(skips ? undefined : (goal.at ?? 'unread'));
    loading.then(
      () => {
        if (!current) return;
        failures.current = 0;
        if (skips && !thread && active !== false) chat.markRead(id);
        setState({ shown: goal });
      },
      (failure: unknown) => current && setState(({ shown }) => ({ shown, failure })),
    );
    return () => {
      current = false;
    };
    // eslint-disable-next-line react-hooks/exhaustive-deps -- Each chat has its own component, but `id` can be a new object.
  }, [goal, attempts]);
  useEffect(() => {
    if (!retries) return undefined;
    const timer = setTimeout(() => setAttempts((x) => x + 1), retryMs((failures.current += 1)));
    return () => clearTimeout(timer);
  }, [retries, state]);
  return {
    ...state,
    isLoading: state.shown !== goal && state.failure === undefined,
    toNewest: () => setNewest({ leaves: route }),
  };
}

/** Runs one load at a time. After a failure it pauses, and then renders to try again. */
export function usePaging() {
  const busy = useRef(false);
  const failures = useRef(0);
  const [, setRounds] = useState(0);
  return (load: () => Promise<void>) => {
    if (busy.current) return;
    busy.current = true;
    void load()
      .then(
        () => (failures.current = 0),
        () => new Promise((done) => setTimeout(done, retryMs((failures.current += 1)))),
      )
      .then(() => {
        busy.current = false;
        setRounds((x) => x + 1);
      });
  };
}
