// Loads the part `presses` for a list that needs it, and keeps how far its lines are unfolded.
import type { ChatMessage } from '@jindou/client';
import { useLayoutEffect, useState } from 'preact/hooks';

import { useSession } from '../frame/session';
import { usePart } from '../lazy';

/** A run of presses has this many lines at first, and each click adds the second number. */
const firstLines = 3;
const moreLines = 50;

type Messages = readonly ChatMessage[];

export function usePresses(messages: Messages, rendered: Messages, markedSeq?: number) {
  const { chat, has, root, renderMessage } = useSession();
  const [linesMax, setLinesMax] = useState(firstLines);
  const isNeeded =
    has('cards') && chat.features().cards && messages.some((x) => x.choice || chat.isCard(x));
  const cardOf = usePart('cards', isNeeded).code?.cardOf;
  const { code } = usePart('presses', isNeeded);
  // Whether the host page draws a card is known only after that card has been rendered.
  const [slots, setSlots] = useState('');
  // eslint-disable-next-line react-hooks/exhaustive-deps -- Any render can change the slots, and equal ones cause no further render.
  useLayoutEffect(() => {
    if (isNeeded) setSlots([...root.host.children].map((x) => `${x.slot},`).join(''));
  });
  const isCustom = (x: ChatMessage) =>
    !!renderMessage && (!rendered.includes(x) || slots.includes(` ${x.key},`));
  return [
    cardOf && code?.pressesIn(messages, { chat, cardOf, linesMax, markedSeq, isCustom }),
    () => setLinesMax(linesMax + moreLines),
  ] as const;
}
