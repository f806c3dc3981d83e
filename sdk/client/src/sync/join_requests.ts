// Follows the user's own requests to join a group.
import { ChatError, type ClientApi } from '../api.js';
import type { InviteState, RequestEnd } from '../invite_types.js';
import type { Listeners } from '../listeners.js';
import { chatKey } from '../logic/ids.js';
import type { ChatId } from '../types.js';

const causes: Record<string, RequestEnd['cause'] | undefined> = {
  barred: 'declined',
  invite_not_found: 'link_ended',
  invited: 'link_ended', // The request came by another link, or has expired.
};

export class JoinRequests {
  private readonly waiting = new Map<string, { chat: ChatId; token: string }>();

  constructor(private readonly host: { readonly api: ClientApi; readonly listeners: Listeners }) {}

  note(token: string, { chat, state }: InviteState): void {
    if (state === 'requested') this.waiting.set(chatKey(chat), { chat, token });
    else if (state === 'member') this.waiting.delete(chatKey(chat));
  }

  /** The notice of a group does not say what has changed. A login checks all requests. */
  check(group?: ChatId): void {
    for (const [key, x] of this.waiting) {
      if (!group || key === chatKey(group)) void this.ask(key, x.token);
    }
  }

  private async ask(key: string, token: string): Promise<void> {
    const state = await this.host.api.call('/invite/preview', { token }).then(
      (x) => x.state,
      (error: unknown) => (error instanceof ChatError ? error.code : ''),
    );
    const [request, cause] = [this.waiting.get(key), causes[state]];
    if (request?.token !== token || (!cause && state !== 'member')) return;
    this.waiting.delete(key);
    if (cause) this.host.listeners.emit('requestEnded', { ...request, cause });
  }
}
