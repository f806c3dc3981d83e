// The entry `@jindou/client/push`. It shares no code with the main entry.
import type { ChatError } from './api.js';
import { type Choice, storeChoice, storedChoice } from './push/choice.js';
import {
  chatIn,
  followClicks,
  type NotifiedChat,
  ownPage,
  withoutFragment,
} from './push/clicks.js';
import type { Chat, ChatId } from './types.js';

export { notifiedChat, type NotifiedChat } from './push/clicks.js';

/** With `denied`, the user has forbidden notifications in the settings of the browser. */
export type PushState = 'unavailable' | 'denied' | 'off' | 'on';

export interface PushOptions {
  /** The address of `jindou-push.js` on the origin of the page. */
  readonly worker: string;
  /** What a notification without a preview says, or its source. The default is `New message`. */
  readonly text?: string | (() => string | Promise<string>);
  /** That of the chat, so that `/user/device_quit` ends the pushes too. The default is 1 (web). */
  readonly deviceFlag?: number;
  /**
   * The address that a click opens, without its fragment. The default is the path of the page on
   * which the user has turned notifications on. With an empty text, it is `push.web-url`.
   */
  readonly page?: string;
  /** Gets the chat of a clicked notification, also of the one that has opened this page. */
  readonly open?: (chat: NotifiedChat) => void;
  /** Says that this page shows only one chat, so that clicks prefer a page with all chats. */
  readonly oneChat?: boolean;
  /**
   * For a page whose tabs can be different users. A browser has one subscription. If this returns
   * true for the user who has it, only `enablePush` takes it, and a logout does not end it.
   */
  readonly leavesTo?: (uid: string) => boolean;
}

type PushChat = Pick<Chat, 'call' | 'on' | 'status' | 'subscribe' | 'summary' | 'uid'>;

/** The `data` of a notification. That of `push test` has no chat. */
type Shown = Partial<
  Record<'uid' | 'channel_id' | 'channel_type' | 'message_seq' | 'reaction', string>
>;

const provider = 'webpush';

/** A stream changes a chat many times a second, and listing notifications can ask the system. */
const checkPauseMs = 500;

/** A page with Trusted Types accepts the worker's address only from a policy. */
let policy: { createScriptURL(url: string): string } | undefined;
function trusted(url: string): string {
  const { trustedTypes } = globalThis as {
    trustedTypes?: { createPolicy(name: string, rules: typeof policy): typeof policy };
  };
  policy ??= trustedTypes?.createPolicy('jindou-push', { createScriptURL: (x) => x });
  return policy?.createScriptURL(url) ?? url;
}

/** A scope without pages, so that the worker does not replace the product's own one. */
const scopeOf = (worker: string): string => new URL('jindou-push/', worker).href;

async function activeRegistration(worker: string): Promise<ServiceWorkerRegistration> {
  const registration = await navigator.serviceWorker.register(trusted(worker), {
    scope: scopeOf(worker),
  });
  const starting = registration.installing ?? registration.waiting;
  // A worker that fails becomes `redundant`, and `subscribe` then reports that.
  while (!registration.active && starting && starting.state !== 'redundant')
    await new Promise((resolve) => starting.addEventListener('statechange', resolve));
  return registration;
}

/** Returns the endpoint of the subscription, if there was one. */
async function unsubscribe(worker: string, closesNotifications: boolean) {
  const scope = scopeOf(worker);
  const registration = await navigator.serviceWorker.getRegistration(scope);
  // Without its own registration, the browser returns that of the product's worker.
  const own = registration?.scope === scope ? registration : undefined;
  const subscription = await own?.pushManager.getSubscription();
  await subscription?.unsubscribe();
  if (closesNotifications) (await own?.getNotifications())?.forEach((x) => x.close());
  return subscription?.endpoint;
}

const hasPush = () => 'PushManager' in globalThis && !!globalThis.navigator?.serviceWorker;

/** Also forgets the user's choice, so that no later visit subscribes again. */
async function turnOff(worker: string, closesNotifications: boolean) {
  // The page can close during the next step, and a login can store the choice again meanwhile.
  storeChoice(worker);
  return await unsubscribe(worker, closesNotifications).finally(() => storeChoice(worker));
}

/** Ends the pushes to this browser, as `logout` does, but without a chat. */
export async function endPush(worker: string): Promise<void> {
  if (hasPush()) await turnOff(new URL(worker, location.href).href, true);
}

/** Returns the user who has notifications on in this browser. */
export const pushUser = (worker: string): string | undefined =>
  storedChoice(new URL(worker, location.href).href)?.uid;

/** Keeps the browser's subscription and the node's registration in step. */
export class WebPush {
  /** Is `unavailable` until the first login, and if the browser or the node has no Web Push. */
  state: PushState = 'unavailable';
  private readonly worker: string;
  private readonly listeners = new Set<() => void>();
  /** Loaded before the click, because Safari lets a page subscribe only directly in its handler. */
  private ready?: { registration: ServiceWorkerRegistration; key: Uint8Array<ArrayBuffer> };
  /** Each change waits for the previous one. */
  private last: Promise<unknown> = Promise.resolve();
  private loggedOut = false;
  /** The checks for read notifications that are running or due. */
  private checks = 0;

  constructor(
    private readonly chat: PushChat,
    private readonly options: PushOptions,
  ) {
    if (options.open) followClicks(chat, options.open, !options.oneChat);
    const usable = hasPush();
    this.worker = usable ? new URL(options.worker, location.href).href : '';
    if (!usable) return;
    const renewIfOnline = () => {
      if (chat.status === 'online')
        // After a failure, the next login tries again.
        this.inTurn(() => this.renew()).catch((error: unknown) => this.failed(error));
    };
    chat.on('status', renewIfOnline);
    chat.on('logout', (waitUntil) => {
      this.loggedOut = true;
      // This needs no call. The node removes the registration when the push service rejects it.
      waitUntil(this.turnOff());
    });
    chat.subscribe(() => void this.closeRead());
    if (options.leavesTo)
      addEventListener(
        'storage',
        () => this.state === 'on' && this.isLeftToOther() && this.enterOff(),
      );
    renewIfOnline();
  }

  /** Calls `listener` after each change of `state`. The result ends that. */
  readonly subscribe = (listener: () => void): (() => void) => {
    this.listeners.add(listener);
    return () => {
      this.listeners.delete(listener);
    };
  };

  /** Asks for the permission, and registers this browser. Call it directly in a click handler. */
  async enablePush(): Promise<void> {
    if (!this.ready || this.loggedOut) throw new Error('this browser or node has no Web Push');
    const page = ownPage();
    const subscribing = this.newSubscription();
    subscribing.catch(() => undefined); // It is awaited below, but perhaps not at once.
    await this.inTurn(async () => {
      try {
        await this.register(await subscribing, page);
      } catch (error) {
        // Otherwise the next start would turn on what has failed here.
        await this.turnOff();
        throw error;
      }
    });
  }

  /** It also works while the node is unreachable. */
  async disablePush(): Promise<void> {
    const token = (await this.turnOff()) ?? (await this.inTurn(() => this.turnOff()));
    if (token) this.chat.call('/push/unregister', { provider, token }).catch(() => undefined);
  }

  /** Closes the notifications of a chat. Those of read messages close without this call. */
  closeNotifications({ id, type }: ChatId): Promise<void> {
    return this.closeIf((chat) => chat.id === id && chat.type === type);
  }

  private async closeRead(): Promise<void> {
    if (this.state !== 'on') return;
    const isRunning = this.checks > 0;
    this.checks = isRunning ? 2 : 1;
    if (isRunning) return;
    for (; this.checks > 0; this.checks -= 1) {
      // A reaction has the sequence number of an old message, and no read position of its own.
      await this.closeIf(
        (chat, x) => !x.reaction && Number(x.message_seq) <= this.chat.summary(chat).readTo,
      );
      await new Promise((resolve) => setTimeout(resolve, checkPauseMs));
    }
  }

  private async closeIf(isDone: (chat: ChatId, data: Shown) => boolean): Promise<void> {
    const all = await this.ready?.registration.getNotifications().catch(() => undefined);
    for (const notification of all ?? []) {
      const data = (notification.data ?? {}) as Shown;
      const chat = chatIn(data.channel_id, data.channel_type);
      if (chat && data.uid === this.chat.uid && isDone(chat, data)) notification.close();
    }
  }

  /**
   * Registers an existing subscription again, which also takes it from an earlier user. Replaces
   * one that has an old key, or that the browser has lost.
   */
  private async renew(): Promise<void> {
    const { web_key: text } = await this.chat.call('/push/info', {});
    if (!text) return;
    const key = Uint8Array.from(atob(text.replace(/-/g, '+').replace(/_/g, '/')), (x) =>
      x.charCodeAt(0),
    );
    const registration = await activeRegistration(this.worker);
    this.ready = { registration, key };
    if (this.isLeftToOther()) return this.enterOff();
    let subscription = await registration.pushManager.getSubscription();
    const oldKey = subscription?.options.applicationServerKey;
    if (!subscription) {
      subscription = await this.replaceLost();
    } else if (oldKey && new Uint8Array(oldKey).join() !== key.join()) {
      this.enterOff();
      subscription = (await unsubscribe(this.worker, false)) ? await this.newSubscription() : null;
    }
    if (!subscription) return;
    // A new address for each page of a visit would use up the user's changes of registrations.
    const page = this.ownChoice()?.page ?? (this.options.oneChat ? undefined : ownPage());
    await this.register(subscription, page);
  }

  /** Returns a new subscription, if this user has notifications on and the browser will not ask. */
  private async replaceLost(): Promise<PushSubscription | null> {
    this.enterOff();
    if (globalThis.Notification?.permission !== 'granted') storeChoice(this.worker);
    if (!this.ownChoice()) return null;
    const subscription = await this.newSubscription();
    // The user can have turned them off meanwhile, also in another tab.
    if (this.ownChoice()) return subscription;
    await subscription.unsubscribe();
    return null;
  }

  private ownChoice(): Choice | undefined {
    const choice = storedChoice(this.worker);
    return choice?.uid === this.chat.uid ? choice : undefined;
  }

  private isLeftToOther(): boolean {
    const uid = pushUser(this.worker);
    return uid !== undefined && uid !== this.chat.uid && !!this.options.leavesTo?.(uid);
  }

  /** A node without the calls is no failure. */
  private failed(error: unknown): void {
    if ((error as Partial<ChatError>).status !== 404 && this.chat.status === 'online')
      console.error('jindou: Web Push has failed', error);
  }

  private newSubscription(): Promise<PushSubscription> {
    const { registration, key } = this.ready as NonNullable<typeof this.ready>;
    return registration.pushManager.subscribe({ userVisibleOnly: true, applicationServerKey: key });
  }

  private async register(subscription: PushSubscription, defaultPage?: string): Promise<void> {
    const { text } = this.options;
    const fallback = typeof text === 'function' ? await text() : text;
    if (this.loggedOut) {
      await subscription.unsubscribe();
      return;
    }
    const { deviceFlag = 1, page: wanted = defaultPage } = this.options;
    const page = wanted && withoutFragment(wanted);
    storeChoice(this.worker, { uid: this.chat.uid, page });
    const request = {
      provider,
      token: subscription.endpoint,
      ...subscription.toJSON().keys,
      device_flag: deviceFlag,
      fallback,
    } as const;
    try {
      await this.chat.call('/push/register', { ...request, ...(page && { page }) });
    } catch (error) {
      // The node rejects a very long address.
      if (!page || (error as Partial<ChatError>).status !== 400) throw error;
      await this.chat.call('/push/register', request);
      console.warn('jindou: the node has rejected this page, so a click opens push.web-url', error);
    }
    // The user can have turned notifications off during the call.
    if (await this.ready?.registration.pushManager.getSubscription()) this.enter('on');
    void this.closeRead();
  }

  /** Returns the endpoint of the subscription, if there was one. */
  private async turnOff(): Promise<string | undefined> {
    if (!this.worker) return undefined;
    const isOwn = !this.isLeftToOther();
    const endpoint = isOwn ? await turnOff(this.worker, this.loggedOut) : undefined;
    if (!isOwn && this.loggedOut) await this.closeIf(() => true);
    if (this.ready) this.enterOff();
    return endpoint;
  }

  private enterOff(): void {
    this.enter(globalThis.Notification?.permission === 'denied' ? 'denied' : 'off');
  }

  private enter(state: PushState): void {
    this.state = state;
    this.listeners.forEach((x) => x());
  }

  private inTurn<Result>(change: () => Promise<Result>): Promise<Result> {
    const result = this.last.then(change);
    this.last = result.catch(() => undefined);
    return result;
  }
}
