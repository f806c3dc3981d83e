// Decides which chat is open. The id of notes opens their ticket, with the panel of the notes.
import { type Chat, type ChatId, chatKey } from '@jindou/client';
import type { NotifiedChat } from '@jindou/client/push';

import { Store } from '../store';
import type { Route } from './session';

export const keyOf = (chat?: ChatId) => chat && chatKey(chat);

export class Navigation {
  readonly route = new Store<Route>({});
  /** The only chat that is shown, if there is no list. */
  only?: ChatId;
  /** What was opened last. The client can learn later that it is the notes of a ticket. */
  private asked: Route = {};
  private reported?: string;

  constructor(
    private readonly client: () => Chat | undefined,
    private readonly onOpen: (chat?: ChatId) => void,
  ) {}

  routeTo(chat?: NotifiedChat, at?: number): Route {
    if (chat?.notes === true) return { chat: { id: chat.id, type: chat.type }, notes: {} };
    const ticket = this.clientFor(chat)?.summary(chat as ChatId).notesOf;
    return ticket ? { chat: ticket, notes: { at } } : { chat, at };
  }

  open(chat?: NotifiedChat, at?: number): void {
    const wanted = this.routeTo(chat, at);
    const next = this.only ?? wanted.chat;
    this.asked = wanted.notes ? {} : wanted;
    if (keyOf(next) === keyOf(wanted.chat)) this.route.set(wanted);
    else if (keyOf(next) !== keyOf(this.route.value.chat)) this.route.set({ chat: next, at });
    this.report();
  }

  /** Returns what must be opened again, because it has turned out to be notes. */
  lateNotes(): Route | undefined {
    return this.routeTo(this.asked.chat).notes && this.asked;
  }

  /** The host page must not get the id of notes. So it returns false for a group that loads. */
  report(): boolean {
    const { chat } = this.route.value;
    if (keyOf(chat) === this.reported) return true;
    if (chat && this.mayBeNotes(chat)) return false;
    this.reported = keyOf(chat);
    this.onOpen(chat);
    return true;
  }

  private mayBeNotes(chat: ChatId): boolean {
    const client = this.clientFor(chat);
    if (!client || client.summary(chat).time > 0 || !client.isProfileLoading(chat)) return false;
    const { status } = client;
    return status === 'connecting' || status === 'online';
  }

  /** An element whose only chat is the notes shows them as they are. */
  private clientFor(chat?: ChatId): Chat | undefined {
    return chat?.type === 2 && keyOf(chat) !== keyOf(this.only) ? this.client() : undefined;
  }
}
