// Registers the app's push token for one login.
import type { Chat } from '@jindou/client';

import type { PushBody } from './protocol';

/** A logout must not hang on a bad network. */
const unregisterWaitMs = 5000;

export class DevicePush {
  private body?: PushBody;
  /** Is true until the node has answered for `body`. */
  private due = false;
  /** Each call waits for the previous one, so that no registration overtakes the logout. */
  private last: Promise<unknown> = Promise.resolve();

  constructor(
    private readonly chat: Pick<Chat, 'call' | 'on' | 'status'>,
    private readonly onError: (error: unknown) => void,
  ) {
    chat.on('status', () => this.registerIfDue());
  }

  register(body: PushBody): void {
    this.body = body;
    this.due = true;
    this.registerIfDue();
  }

  /** Returns true if the node has confirmed it. Without a known token, that is not possible. */
  async unregister(): Promise<boolean> {
    const { body } = this;
    this.body = undefined;
    if (!body) return false;
    const { provider, token } = body;
    const result = this.last.then(() => this.chat.call('/push/unregister', { provider, token }));
    return new Promise((done) => {
      const timer = setTimeout(() => done(false), unregisterWaitMs);
      void result
        .then(
          () => done(true),
          () => done(false),
        )
        .finally(() => clearTimeout(timer));
    });
  }

  private registerIfDue(): void {
    const { body, chat } = this;
    if (!body || !this.due || chat.status !== 'online') return;
    this.due = false;
    this.last = this.last
      .then(() => chat.call('/push/register', body))
      .catch((error: { temporary?: boolean }) => {
        // The next connection tries again.
        this.due ||= !!error.temporary && body === this.body;
        this.onError(error);
      });
  }
}
