// Carries out the messages of the app, and reports the events of the element to it.
import { type Chat, ChatError, type ChatId, clearStorage, type Status } from '@jindou/client';

import { connect, isFinal, liveOptions } from '../frame/connection';
import type { ChatElement } from '../frame/element';
import { labelsOf } from '../frame/settings';
import { tabsOf } from '../frame/tabs';
import { DevicePush } from './device_push';
import type { FromPage } from './from_page';
import { forgetLastUser, replaceLastUser } from './last_user';
import { type FromApp, messageIn, type Start } from './protocol';
import { paint, translatePage } from './screen';
import { TokenRequests } from './tokens';

export class EmbedPage {
  private readonly tokens: TokenRequests;
  private login?: { uid: string; deviceFlag: number; chat: Chat; push: DevicePush };
  /** A `start` right after a `logout` waits for it. */
  private last = Promise.resolve();
  private openChat?: ChatId;
  /** The count is 0 until the chats are known. That must not clear the badge of the app. */
  private knowsUnread = false;
  private readonly reported = new Map<string, string>();

  /** `api` is the URL of the client API. */
  constructor(
    private readonly element: ChatElement,
    private readonly api: string,
    private readonly post: (message: FromPage) => void,
  ) {
    this.tokens = new TokenRequests(post);
    const on = <Detail>(name: string, listener: (detail: Detail) => void) =>
      element.addEventListener(`jindou-${name}`, (x) =>
        listener((x as CustomEvent<Detail>).detail),
      );
    on<{ count: number }>('unread', ({ count }) => this.reportUnread(count, count > 0));
    on<{ status: Status }>('status', ({ status }) => {
      post({ type: 'status', status });
      this.reportUnread(element.unread, status === 'online');
    });
    on<{ error: unknown }>('error', ({ error }) => {
      if (error instanceof ChatError && error.setup) this.failed(error);
    });
    on<{ chat?: ChatId }>('open', ({ chat }) => {
      this.openChat = chat;
      this.reportPlace();
    });
    on('navigate', () => this.reportPlace());
  }

  receive(text: unknown): void {
    const message = messageIn(text);
    // A logout can need a token, so the answer must not wait for it.
    if (message?.type === 'token') this.tokens.answer(message.id, message.token);
    else if (message)
      this.last = this.last.then(() => this.take(message)).catch((x: unknown) => this.failed(x));
  }

  private async take(message: Exclude<FromApp, { type: 'token' }>): Promise<void> {
    const { element, login } = this;
    if (message.type === 'invalid') {
      this.reject(message.why);
    } else if (message.type === 'start') {
      if (message.exclusive && message.uid !== login?.uid) await this.removeOtherUser(message.uid);
      this.start(message);
    } else if (message.type === 'logout') {
      await this.logOut();
    } else if (message.type === 'active') {
      element.active = message.active;
      if (message.active) login?.chat.reconnect();
    } else if (!login) {
      this.reject(`"${message.type}" needs an earlier "start"`);
    } else if (message.type === 'push') {
      login.push.register({ device_flag: login.deviceFlag, ...message.body });
    } else if (message.type === 'open') {
      // A notification can be older than a change of the user.
      if (!message.uid || message.uid === login.uid) element.open(message.chat);
    } else {
      element.back();
    }
  }

  private async removeOtherUser(uid: string): Promise<void> {
    if (this.login) await this.logOut();
    await replaceLastUser(this.api, uid).catch((error: unknown) =>
      this.failed(new ChatError(0, 'storage', String(error))),
    );
  }

  /** For the same user, it keeps the connection. */
  private start(start: Start): void {
    const { uid, deviceFlag, person, group, labels, lang, theme, without, formatting, texts } =
      start;
    const { element, login } = this;
    const keepsMode = !element.live === !start.live;
    paint(start);
    Object.assign(element, {
      person,
      group,
      live: start.live,
      labels,
      tabs: start.tabs,
      theme,
      without,
      formatting,
      texts,
      hidden: false,
    });
    // An app has no console. The chat works without the tabs.
    const { mistake } = tabsOf(element.tabs, labelsOf(element));
    if (mistake) this.reject(mistake);
    element.lang = lang || navigator.language;
    translatePage(element.lang, texts);
    const isSame = login?.uid === uid && login.deviceFlag === deviceFlag;
    if (isSame && keepsMode && !isFinal(login.chat)) return;
    element.connector = () => {
      const connection = connect([this.api], ({ rejected }) => this.tokens.ask(uid, rejected), {
        uid,
        deviceFlag,
        keepChats: true,
        ...(start.live && liveOptions),
      });
      const { chat } = connection;
      this.login = { uid, deviceFlag, chat, push: new DevicePush(chat, (x) => this.failed(x)) };
      return connection;
    };
    // The getter connects at once, so that the next message finds the login.
    void element.chat;
  }

  /** Without a login, it removes what the WebView has stored for all users. */
  private async logOut(): Promise<void> {
    const { element, login } = this;
    this.login = undefined;
    element.hidden = true;
    const unregistered = !!(await login?.push.unregister());
    const cleared = await (login ? login.chat.logout() : clearStorage(this.api)).then(
      () => true,
      () => false,
    );
    if (cleared) forgetLastUser(this.api);
    element.connector = undefined;
    this.post({ type: 'logout', unregistered, cleared });
  }

  private reportUnread(count: number, isKnown: boolean): void {
    this.knowsUnread ||= isKnown;
    if (this.knowsUnread) this.report({ type: 'unread', count });
  }

  private reportPlace(): void {
    const { id, type } = this.openChat ?? {};
    const { canGoBack } = this.element;
    this.report({ type: 'opened', channel_id: id, channel_type: type, canGoBack });
  }

  /** One change can cause two events of the element. */
  private report(message: FromPage): void {
    const text = JSON.stringify(message);
    if (text !== this.reported.get(message.type)) this.post(message);
    this.reported.set(message.type, text);
  }

  private reject(message: string): void {
    this.post({ type: 'error', code: 'invalid_message', message });
  }

  private failed(error: unknown): void {
    const { code = 'unknown', message = '' } = error as Partial<ChatError>;
    this.post({ type: 'error', code, message });
  }
}
