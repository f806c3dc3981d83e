// What a restore of the node does to a chat, and whether it has undone messages.
import type { ChatMessage } from '../types.js';
import { ChatState } from './chat_state.js';

/** One call reads these again. */
const samplesMax = 30;

/** If the newest message still exists, so do all earlier ones. Only their changes can be lost. */
function samplesOf(messages: readonly ChatMessage[]): ChatMessage[] {
  const last = messages.filter((x) => !x.recalled).pop();
  return messages.filter((x) => x === last || x.recalled || x.version > 0).slice(-samplesMax);
}

/** Returns a state without the stored messages, because their numbers are used again. */
export function afterRestore(old: ChatState): ChatState {
  const { chat, observer, pending, listed, links, window, undoneAt } = old;
  const { newest } = old.preview;
  const unsent = new Map([...pending].filter(([, x]) => x.state !== 'sent'));
  const shown = window.loaded ? window.messages().concat(old.hasNewer && newest ? newest : []) : [];
  return Object.assign(new ChatState(chat, observer, unsent), {
    listed,
    hasHadRow: listed,
    links,
    undoneAt,
    mustReopen: old.mustReopen || window.loaded,
    samples: samplesOf([...old.samples, ...shown]),
  });
}

/** `found` has the restored messages with the sequence numbers of `samples`. */
export const isUndone = (samples: readonly ChatMessage[], found: readonly ChatMessage[]): boolean =>
  samples.some((before) => {
    const now = found.find((x) => x.id === before.id);
    if (before.recalled) return now?.recalled === false;
    return !now || (!now.recalled && now.version < before.version);
  });
