import { ChatError } from './api.js';
import { InboxClient } from './inbox.js';
import { chatKey, named } from './logic/ids.js';
import { payloadOfPoll, pollIn, type PollRow } from './logic/polls.js';
import type { NewPoll, Poll, PollsAndReactions } from './poll_types.js';
import type { ChatId, ChatMessage } from './types.js';

const placeOf = ({ chat, id }: ChatMessage) => ({ ...named(chat), message_id: id });

/** The getter and the actions of `PollsAndReactions`. */
export abstract class PollClient extends InboxClient implements PollsAndReactions {
  abstract send(chat: ChatId, content: object): ChatMessage;

  poll(message: ChatMessage): Poll | undefined {
    if (!message.payload?.poll) return undefined;
    const { chat, key, seq, version } = message;
    this.wantTotals(message);
    return this.session.cache.of(`poll ${seq || key} ${version} ${chatKey(chat)}`, () =>
      this.stateOf(chat).reactions.polls.of(message, this.nodeTime()),
    );
  }

  sendPoll(chat: ChatId, poll: NewPoll): ChatMessage {
    return this.send(chat, payloadOfPoll(poll));
  }

  vote(message: ChatMessage, options: readonly number[]): Promise<void> {
    const body = { ...placeOf(message), options };
    return this.changePoll(message, () => this.session.api.call('/poll/vote', body));
  }

  choose(message: ChatMessage, option: number, chosen: boolean): Promise<void> {
    return this.changePoll(message, async () => {
      const own = pollIn(message.payload)?.multiple ? await this.loadOwnVote(message) : [];
      const options = [...own.filter((x) => x !== option), ...(chosen ? [option] : [])];
      return this.session.api.call('/poll/vote', { ...placeOf(message), options });
    });
  }

  closePoll(message: ChatMessage): Promise<void> {
    return this.changePoll(message, () => this.session.api.call('/poll/close', placeOf(message)));
  }

  async loadVoters(message: ChatMessage, next?: string) {
    const body = { ...placeOf(message), after_uid: next };
    const page = await this.session.api.call('/poll/voters', body);
    return { users: page.voters, next: page.next_uid || undefined };
  }

  async loadReactions(message: ChatMessage, next?: string) {
    const body = { ...placeOf(message), after_uid: next };
    const page = await this.session.api.call('/reaction/list', body);
    const users = page.reactions.map(({ uid, emoji }) => ({ uid, emoji }));
    return { users, next: page.next_uid || undefined };
  }

  /** No event tells this page of a vote in another tab. */
  private async loadOwnVote({ chat, seq }: ChatMessage): Promise<readonly number[]> {
    const page = await this.session.api.call('/messages', { ...named(chat), message_seqs: [seq] });
    return page.messages?.[0]?.poll?.own ?? [];
  }

  /** The call keeps its order with the reads of the history, which also name the own choice. */
  private changePoll({ chat, seq }: ChatMessage, call: () => Promise<{ poll: PollRow }>) {
    const loader = this.session.list.of(chat);
    const { polls } = loader.state.reactions;
    return loader.inOrder(async () => {
      try {
        polls.take((await call()).poll);
      } catch (error) {
        if (error instanceof ChatError && error.code === 'poll_not_found')
          polls.rows.set(seq, null);
        throw error;
      } finally {
        loader.state.announceReactions(seq);
      }
    });
  }
}
