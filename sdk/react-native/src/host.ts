// The app's side of the page /embed, without React. docs/clients/phones.md has the messages.
import { objectIn } from '../../client/src/logic/payloads';
import type { FromPage } from '../../element/src/embed/from_page';
import { type Address, addressOf, hasOrigin } from './address';
import { type Device, deviceOf } from './device';
import { Loader, type Phase } from './loader';
import { logOut } from './logout';
import { chatOfNotification } from './notifications';
import { Page } from './page';
import type { ChatId, ChatOptions, JindouChatRef, LogoutResult } from './types';

/** What the component renders. */
export interface Screen {
  attempt: number;
  phase: Phase;
  /** The user whose chats may be seen. */
  uid?: string;
  loggedOut?: boolean;
  canGoBack?: boolean;
}

export interface Phone {
  inject: (script: string) => void;
  openLink: (url: string) => unknown;
  render: (screen: Screen) => void;
}

function onlyChatOf({ live, person, group }: ChatOptions): ChatId | undefined {
  const id = live || person || group;
  return id ? { id, type: person && !live ? 1 : 2 } : undefined;
}

export class ChatHost implements JindouChatRef {
  readonly address: Address;
  readonly loader = new Loader({
    onGone: (failure) => this.onGone(failure),
    probe: () => this.page?.probe(),
  });
  private readonly device: Device;
  private page?: Page;
  /** Is false until `prepare` has ended for this page and this user. */
  private prepared = false;
  private preparation = Promise.resolve();
  private mounted = false;
  private foreground = false;
  private loggedOut = false;
  private canGoBack = false;
  /** The open chat, which a new page opens again. */
  private chat?: ChatId;
  /** An `open` that waits for the login. */
  private wanted?: { chat?: ChatId };
  private notification?: string;
  private rendered = '';

  constructor(
    private options: ChatOptions,
    private readonly phone: Phone,
  ) {
    this.address = addressOf(options.server);
    this.device = deviceOf(options.server);
  }

  /** Returns the function that unmounts. React can mount the same WebView again. */
  mount(): () => void {
    this.mounted = true;
    this.device.observers.add(this);
    this.sync();
    return () => {
      this.mounted = false;
      this.device.observers.delete(this);
      this.page?.endLogout?.();
      this.sync();
    };
  }

  update(options: ChatOptions): void {
    const before = this.options.uid;
    this.options = options;
    if (options.uid === before) return this.sync();
    if (this.device.uid === before) this.device.beginLogout();
    this.loggedOut = false;
    void (before ? this.leaveUser() : this.prepare());
  }

  onAppState(foreground: boolean): void {
    this.foreground = foreground;
    if (foreground && this.loggedOut && this.prepared) void this.device.endPushes(this.options);
    this.sync();
  }

  open(chat?: ChatId): void {
    this.wanted = { chat };
    this.sync();
  }

  back(): boolean {
    if (this.canGoBack) this.page?.send({ type: 'back' });
    return this.canGoBack;
  }

  logOut(): Promise<LogoutResult> {
    return logOut(this.options);
  }

  onLogout(): Promise<void> {
    this.loggedOut = true;
    return this.leaveUser();
  }

  /** Takes a text that the page at `url` has posted. */
  receive(url: string, text: string): void {
    if (!hasOrigin(url, this.address.origin)) return;
    const message = objectIn(text) as FromPage | undefined;
    if (message?.type === 'ready') {
      this.loader.onAlive();
      this.replacePage(new Page(this.address.origin, this.phone.inject));
    } else if (message && this.page) {
      this.loader.onAlive();
      this.take(this.page, message);
    }
  }

  private take(page: Page, message: FromPage): void {
    if (message.type === 'token') void this.answer(page, message);
    if (message.type === 'logout') page.endLogout?.(message);
    // Until then, the events are about the previous user.
    if (!this.prepared || this.loggedOut) return;
    if (message.type === 'status') this.options.onStatus?.(message.status);
    if (message.type === 'unread') this.reportUnread(message.count);
    if (message.type === 'link') void this.openLink(message.url);
    if (message.type === 'error') this.report(message.code, message.message);
    if (message.type === 'opened') {
      const { channel_id: id, channel_type: type, canGoBack } = message;
      this.chat = id && type ? { id, type } : undefined;
      this.canGoBack = canGoBack;
      this.render();
      this.options.onOpen?.(this.chat, { canGoBack });
    }
  }

  private async answer(page: Page, { id, uid, rejected }: FromPage & { type: 'token' }) {
    let token: string | null = null;
    try {
      if (uid === this.options.uid) token = await this.options.getToken({ uid, rejected });
    } catch {
      // The page reports `no_token`, and asks again. The app's error could quote a secret.
    }
    // A new page uses the same ids, and a late token can be that of the next user.
    if (page === this.page)
      page.send({ type: 'token', id, token: uid === this.options.uid ? token : null });
  }

  private async openLink(url: string): Promise<void> {
    try {
      if (/^(https?|mailto):/.test(url)) await (this.options.onLink ?? this.phone.openLink)(url);
    } catch {
      // The address of a file gives access to it, so it must not enter a log.
      this.report('link_failed', 'no app has opened the link');
    }
  }

  private reportUnread(count: number): void {
    const { uid, labels = [], onUnread } = this.options;
    if (!onlyChatOf(this.options))
      this.device.observers.forEach((x) => x.onUnread?.(uid, labels, count));
    onUnread?.(count);
  }

  private report(code: string, message: string): void {
    if (this.options.onError) this.options.onError({ code, message });
    else console.warn(`jindou: ${code}: ${message}`);
  }

  private onGone(failure?: string): void {
    const wasStarted = !!this.page?.uid;
    // The open chat can be the reason why the process keeps ending.
    if (failure && wasStarted) this.chat = undefined;
    this.replacePage(undefined);
    if ((wasStarted || failure) && !this.loggedOut) this.options.onStatus?.('offline');
    if (failure) this.report('load_failed', failure);
  }

  private replacePage(page?: Page): void {
    this.page?.endLogout?.();
    this.page = page;
    if (this.chat) this.wanted ??= { chat: this.chat };
    void this.prepare();
  }

  private leaveUser(): Promise<void> {
    this.chat = this.wanted = undefined;
    const preparation = this.prepare();
    const { onStatus, onUnread, onOpen } = this.options;
    onStatus?.('closed');
    onUnread?.(0);
    // The only chat stays open for the next user, so the page does not report it again.
    onOpen?.(onlyChatOf(this.options), { canGoBack: false });
    return preparation;
  }

  /** Hides the page until no earlier login is left. Only the latest call shows it again. */
  private prepare(): Promise<void> {
    const { page } = this;
    const preparation: Promise<void> = this.preparation.then(async () => {
      const isLatest = () => preparation === this.preparation;
      if (page) await this.finishLogout(page, isLatest);
      this.prepared = !!page && isLatest();
      this.sync();
    });
    this.preparation = preparation;
    this.prepared = this.canGoBack = false;
    this.sync();
    return preparation;
  }

  private async finishLogout(page: Page, isLatest: () => boolean): Promise<void> {
    const { device } = this;
    await device.restore(this.options.storage);
    if (page !== this.page) return;
    if (this.wantsLogin() && device.uid && device.uid !== this.options.uid) device.beginLogout();
    if (page.uid || device.unfinished.clear) {
      const result = this.mounted && (await page.logOut(this.options.active === false));
      if (result) device.finish(result);
      else if (page === this.page) this.loader.onProcessGone();
    }
    if (isLatest() && this.options.uid) await device.endPushes(this.options);
  }

  private wantsLogin(): boolean {
    return !this.loggedOut && !!this.options.uid;
  }

  /** Sends the page what has changed. */
  private sync(): void {
    const visible = this.mounted && this.foreground && this.options.active !== false;
    this.loader.show(visible);
    const { page, options } = this;
    if (this.mounted && this.wantsLogin()) this.takeNotification();
    // It comes before `start`, because a page is active by default.
    page?.activate(visible && this.prepared);
    if (page && this.mounted && this.prepared && this.wantsLogin()) {
      this.device.noteLogin(options);
      page.start(options);
      if (this.wanted) page.open((this.chat = this.wanted.chat));
      this.wanted = undefined;
    }
    this.render();
  }

  private takeNotification(): void {
    const { notification, uid } = this.options;
    const chat = chatOfNotification(notification, uid);
    // A native map has no fixed order of its keys.
    const key = chat && JSON.stringify(notification, Object.keys(notification as object).sort());
    if (key === this.notification || (notification && !chat)) return;
    this.notification = key;
    // A component with only one chat leaves the notification to the one with the list.
    if (onlyChatOf(this.options) || key === this.device.openedNotification) return;
    this.device.openedNotification = key;
    if (chat) this.wanted = { chat };
  }

  private render(): void {
    const { attempt, phase } = this.loader;
    const uid = this.prepared ? this.page?.uid : undefined;
    const screen = {
      attempt,
      phase,
      uid,
      loggedOut: !this.wantsLogin(),
      canGoBack: this.canGoBack,
    };
    const text = JSON.stringify(screen);
    if (text !== this.rendered) this.phone.render(screen);
    this.rendered = text;
  }
}
