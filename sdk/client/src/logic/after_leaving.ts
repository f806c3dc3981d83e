import { ChatState } from './chat_state.js';

/** Returns the state for a chat that the user has left. It starts again at the next join. */
export function afterLeaving(old: ChatState): ChatState {
  const next = new ChatState(old.chat, old.observer);
  next.sequencer.floor = old.sequencer.released ?? old.sequencer.floor;
  next.labels = old.labels;
  next.undoneAt = old.undoneAt;
  next.links.ticket = old.links.ticket;
  next.isLost = true;
  next.generation = old.generation;
  next.unlist();
  return next;
}
