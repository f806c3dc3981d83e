// Decides how the presses on cards are shown. It is a part, so until it arrives they are replies.
//
// Any user can send a `choice` with any text. So only the node's verdict makes a line look like an
// answer, and the text of another user is folded only if a line above it says the same.
import type { Chat, ChatMessage } from '@jindou/client';
import type { cardOf } from '@jindou/client/cards';

export interface Press {
  /**
   * A `chosen` line counts, or counted when its card was closed, and a `void` one does not. An
   * `answered` line is late, or has no verdict, as after a recall of its card. `onCard` and
   * `folded` take no space.
   */
  look: 'chosen' | 'void' | 'answered' | 'onCard' | 'folded';
  /** Is true if the card, or a line for it, stands directly above. It then needs no quote. */
  follows?: boolean;
  /** One press of a run has the number of its folded ones. */
  more?: number;
}

/** All maps are by the key of a message. */
export interface Presses {
  of: Map<string, Press>;
  /** The user's own answer, for a closed card. */
  answers: Map<string, string>;
  /** The number of replies that are no presses, where that can differ from `replyCount`. */
  counts: Map<string, number>;
}

interface Context {
  chat: Chat;
  cardOf: typeof cardOf;
  /** Further lines of a run are folded. */
  linesMax: number;
  /** The message that the user has jumped to. */
  markedSeq?: number;
  /** Is true if the host page may draw the card, which then may not show the user's choice. */
  isCustom: (card: ChatMessage) => boolean;
}

/** The limit of a button's label. */
const label = /^.{1,80}$/u;

const versionOf = (x: ChatMessage): unknown => x.payload?.card_version ?? 0;

/** A failed or waiting press keeps its bubble, which says so. */
const mayBePress = (chat: Chat, x: ChatMessage) =>
  x.choice !== undefined &&
  (x.state === 'sent' || (x.state === 'sending' && chat.status === 'online')) &&
  !(x.blocked || x.edited || x.stream || x.file || x.mention || x.payload?.format) &&
  x.payload?.type === 1 &&
  !!x.from &&
  !!x.text.trim() &&
  label.test(x.text);

/** Returns nothing for a message that is certainly no press. */
function lookOf({ chat, cardOf }: Context, x: ChatMessage): Press['look'] | undefined {
  const seq = x.reply?.seq ?? 0;
  if (!mayBePress(chat, x) || !(seq > 0 && seq < (x.seq || Infinity))) return undefined;
  const real = chat.message(x.chat, seq);
  if (x.pressState && x.pressState !== 'accepted') return 'void';
  if (x.pressOtherText) return undefined;
  const look = x.pressState && !x.pressLate ? 'chosen' : 'answered';
  if (!real || real.recalled) return look;
  const card = cardOf(chat, real);
  const { message_id: id } = x.payload?.reply as { message_id?: unknown };
  const version = versionOf(x);
  if (!card || (id !== real.id && id !== Number(real.id))) return x.pressState && look;
  if (version === real.version)
    return card.buttons.some((y) => y.id === x.choice && y.label === x.text) ? look : undefined;
  return x.pressState || (typeof version === 'number' && version < real.version) ? look : undefined;
}

/** Takes the user's press out of the list if its card shows it. */
function moveToCard(context: Context, real: ChatMessage, own: ChatMessage[], all: Presses) {
  const card = context.cardOf(context.chat, real);
  if (!card || context.isCustom(real)) return;
  const isClosed = !card.buttons.some((x) => x.id);
  const candidates = own.filter((x) => x.reply?.seq === real.seq);
  const shown = isClosed
    ? candidates.find((x) => x.pressState === 'accepted')
    : candidates.filter((x) => x.choice === card.chosen?.id).at(-1);
  // On the card, a late press would look like the one that has decided.
  if (!shown || shown.pressLate) return;
  if (isClosed) all.answers.set(real.key, shown.text);
  if (!isWanted(context, shown)) all.of.set(shown.key, { look: 'onCard' });
}

const isWanted = ({ chat, markedSeq }: Context, x: ChatMessage) =>
  x.seq === markedSeq || chat.reactions(x).length > 0;

/** Shortens each run of presses on one card. */
function fold(context: Context, messages: readonly ChatMessage[], all: Presses) {
  const runOf = (card?: number) => ({ card, lines: 0, folded: 0, texts: new Set<string>() });
  let run: ReturnType<typeof runOf> & { button?: Press } = runOf();
  let before: Press | undefined;
  for (const x of messages) {
    const press = all.of.get(x.key);
    if (!press) run = runOf(x.seq);
    if (!press || press.look === 'onCard') continue;
    press.follows = run.card === x.reply?.seq;
    if (!press.follows) run = runOf(x.reply?.seq);
    // The labels of a tally differ only in their numbers.
    const text = `${x.pressState} ${x.choice} ${x.text.replace(/\p{N}+/gu, '0')}`;
    if (run.lines < context.linesMax || !run.texts.has(text) || x.mine || isWanted(context, x)) {
      run.lines += 1;
      run.texts.add(text);
    } else {
      press.look = 'folded';
      if (run.button) run.button.more = undefined;
      if (before?.look !== 'folded') run.button = press;
      if (run.button) run.button.more = run.folded += 1;
    }
    before = press;
  }
}

/** The node's count includes presses that are not loaded. So a card counts its loaded replies. */
function count({ chat }: Context, messages: readonly ChatMessage[], all: Presses) {
  const replies = messages.filter((x) => x.threadRoot && !x.recalled);
  for (const root of messages) {
    if (!root.replyCount) continue;
    const loaded = replies.filter((x) => x.threadRoot === root.seq);
    const presses = loaded.filter((x) => all.of.has(x.key)).length;
    const total = chat.isCard(root) ? loaded.length : root.replyCount;
    all.counts.set(root.key, Math.max(0, total - presses));
  }
}

export function pressesIn(messages: readonly ChatMessage[], context: Context): Presses {
  const all: Presses = { of: new Map(), answers: new Map(), counts: new Map() };
  for (const x of messages) {
    const look = lookOf(context, x);
    if (look) all.of.set(x.key, { look });
  }
  const own = messages.filter((x) => x.mine && (all.of.get(x.key)?.look ?? 'void') !== 'void');
  for (const x of messages) moveToCard(context, x, own, all);
  fold(context, messages, all);
  count(context, messages, all);
  return all;
}
