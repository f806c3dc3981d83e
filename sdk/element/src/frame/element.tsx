// The custom element. It turns attributes and properties into a connection and a rendered view.
import { type Chat, type ChatId, chatKey, clearStorage } from '@jindou/client';
import { endPush } from '@jindou/client/push';
import styles from 'jindou-styles';
import { render } from 'preact';

import { keepPageAtDrop } from '../conversation/files/transfers';
import { noteSpot } from '../conversation/opening';
import { ownUnread } from '../conversation/source';
import { findPartsAlsoAt, retryDownloads } from '../lazy';
import { Store } from '../store';
import { translator } from '../text/language';
import { awaitedTranslator, languageChanges, loadedTranslator } from '../text/language_files';
import { Frame } from './app';
import { BackButton } from './back_button';
import { connectHost, hasEnded } from './connection';
import { FieldGuard } from './field_guard';
import type { Details, JindouChatElement } from './host';
import { smallScreen } from './launcher';
import { ignoredChoice, mistakeIn, mistakePrinter, urlsIn, wordsIn } from './mistakes';
import { keyOf, Navigation } from './navigation';
import { startPush } from './notifications';
import { adaptToDialogs } from './page_dialogs';
import { PopupMemory } from './popup_memory';
import { ElementWithProperties } from './properties';
import type { Place, Session, State } from './session';
import { labelMistake, labelsOf, onlyChatOf, trimming, unreadOf } from './settings';
import { stateOf } from './state';
import { tabsOf } from './tabs';

/** A constructed sheet needs no exception in a Content-Security-Policy. */
let sheet: CSSStyleSheet | undefined;

/** A framework can set an attribute or `getToken` a moment after it has mounted the element. */
const setupWaitMs = 2000;

export class ChatElement extends ElementWithProperties implements JindouChatElement {
  readonly #place: Place;
  #state?: State;
  /** Says where `#state` has its server and its tokens from. */
  #source: unknown;
  /** The client that was closed last. It knows whose data a logout must remove. */
  #former?: { chat: Chat; source: unknown };
  #setupTimer?: ReturnType<typeof setTimeout>;
  readonly #printMistake = mistakePrinter();
  readonly #navigation = new Navigation(
    () => this.#state?.chat,
    (chat) => this.#emit('open', { chat }),
  );
  #t = translator('en');
  /** Is false until the first language has arrived, so that no English is seen before it. */
  #hasTexts = false;
  /** Ends the listeners that last while the element is in a page. */
  #inPage?: AbortController;
  #scheduled = false;
  #restarts = false;
  #wasUsed = false;
  readonly #memory = new PopupMemory(() => sessionStorage);
  /** The last value that each event has reported. */
  readonly #reported: Partial<Record<keyof Details, string>> = {
    toggle: '{"expanded":false}',
    navigate: '{"canGoBack":false}',
  };
  readonly #history = new BackButton(
    window,
    (count) => {
      for (const close of this.#views().slice(-count).reverse()) close();
    },
    // The page at /demo/ writes the open chat into the fragment.
    () => (this.connector ? location.pathname : location.href),
  );
  /** Views open and close while the element renders. */
  readonly #reportSoon = () => queueMicrotask(() => this.#report());

  constructor() {
    super();
    const root = this.attachShadow({ mode: 'open' });
    if (!sheet) (sheet = new CSSStyleSheet()).replaceSync(styles);
    root.adoptedStyleSheets = [sheet];
    const { route } = this.#navigation;
    const layers: Place['layers'] = new Store<readonly (() => void)[]>([]);
    for (const x of [route, layers]) x.subscribe(this.#reportSoon);
    const pageHasNoFocus = () => [null, document.body].includes(document.activeElement as never);
    this.#place = {
      root,
      route,
      layers,
      fieldGuard: new FieldGuard(),
      openChat: (chat, at) => this.#navigation.open(chat, at),
      restart: () => this.reconnect(),
      mayFocus: () =>
        !!root.activeElement ||
        ((this.#wasUsed || (this.hasAttribute('autofocus') && !this.#memory.hasOpened)) &&
          pageHasNoFocus()),
    };
    const onUse = () => (this.#wasUsed = true);
    for (const name of ['pointerdown', 'keydown']) root.addEventListener(name, onUse, true);
  }

  get chat(): Chat | undefined {
    if (this.isConnected) this.#updateIfScheduled();
    return this.#state?.chat;
  }

  get push(): State['push'] {
    return this.chat && this.#state?.push;
  }

  get unread(): number {
    return this.chat ? this.#unread() : 0;
  }

  get canGoBack(): boolean {
    this.#updateIfScheduled();
    return this.#views().length > 0;
  }

  open(chat?: ChatId): void {
    this.#updateIfScheduled();
    this.#show(chat);
  }

  back(): boolean {
    this.#updateIfScheduled();
    const close = this.#views().at(-1);
    close?.();
    return !!close;
  }

  async logOut(): Promise<void> {
    this.adoptProperties();
    this.#memory.clear();
    if (this.chat) {
      await this.chat.logout();
      return;
    }
    const [server, worker] = [this.server.trim(), this.pushWorker];
    const knowsUser = this.#former?.source === this.#wantedSource();
    const urls = server && !knowsUser && urlsIn(server);
    if (!server && !this.#former)
      this.#printMistake('logOut() needs the attribute "server" to find the stored data');
    await Promise.all([
      this.#former?.chat.logout(),
      urls && clearStorage(urls),
      worker && endPush(worker),
    ]);
  }

  reconnect(): void {
    this.#restarts = true;
    this.changed();
  }

  connectedCallback(): void {
    this.adoptProperties();
    this.#inPage?.abort();
    const { signal } = (this.#inPage = new AbortController());
    addEventListener('popstate', () => this.#history.moved(), { signal });
    signal.onabort = languageChanges.subscribe(() => this.changed());
    adaptToDialogs(this.#place.root, signal);
    this.#place.fieldGuard.follow(this.#place.root, signal);
    // A `dragenter` from one part to another does not reach the host.
    for (const x of [this, this.#place.root]) keepPageAtDrop(x, signal);
    this.changed();
  }

  disconnectedCallback(): void {
    this.#inPage?.abort();
    this.changed();
  }

  /** Waits for the other changes of the same task, so a move in the page keeps the connection. */
  protected changed(): void {
    this.#scheduled = true;
    queueMicrotask(() => this.#updateIfScheduled());
  }

  #updateIfScheduled(): void {
    if (!this.#scheduled) return;
    this.#scheduled = false;
    if (this.isConnected) this.#followLanguage();
    this.#followSource();
    this.#followChat();
    this.#checkSetup();
    if (this.#isFolded()) this.#state?.dialog.set(undefined);
    const popup = { expanded: this.expanded, unread: this.#unread(), toggle: () => this.#toggle() };
    render(
      this.isConnected && (this.#hasTexts || !this.popup) && (
        <Frame
          session={this.#hasTexts ? this.#session() : undefined}
          theme={this.theme}
          t={this.#t}
          sound={this.sound}
          popup={this.popup ? popup : undefined}
        />
      ),
      this.#place.root,
    );
    this.#report();
  }

  #language(): string {
    return this.closest('[lang]:not([lang=""])')?.getAttribute('lang') ?? navigator.language;
  }

  /** The former language stays until the new one has arrived. */
  #followLanguage(): void {
    const urls = this.server.trim() && !this.connector && urlsIn(this.server.trim());
    if (urls) findPartsAlsoAt(urls);
    const t = loadedTranslator(this.#language(), this.texts);
    if (t && t.key !== this.#t.key) this.#t = t;
    this.#hasTexts ||= !!t;
  }

  /** With invalid labels, the element shows nothing, and not all chats. */
  #session(): Session | undefined {
    if (labelMistake(labelsOf(this))) return undefined;
    return (
      this.#state && {
        ...this.#state,
        ...this.#place,
        ...trimming(this, this.#state, this.#t, this.#printMistake),
        t: this.#t,
        single: !!this.#navigation.only,
        active: this.#isFolded() ? false : this.active,
        renderMessage: this.renderMessage,
        chatStatus: this.chatStatus,
        findPeople: this.findPeople,
      }
    );
  }

  #isFolded(): boolean {
    return this.popup && !this.expanded;
  }

  /** A new `getToken` is no new source, because React makes a new function at each render. */
  #wantedSource(): unknown {
    const { connector, getToken, tokenUrl, live } = this;
    const parts = [this.server.trim(), tokenUrl, !!live];
    return connector ?? (parts[0] && (getToken || tokenUrl) && JSON.stringify(parts));
  }

  #followSource(): void {
    const source = this.isConnected && this.#wantedSource();
    if (source === this.#source && !this.#restarts) return;
    const before = this.#source;
    this.#source = source;
    this.#restarts = false;
    if (this.#state) {
      render(null, this.#place.root);
      void this.#state.chat.close();
      this.#former = { chat: this.#state.chat, source: before };
      this.#state = undefined;
      this.#navigation.open(undefined);
    }
    const urls = urlsIn(this.server.trim());
    const connection = !!source && (this.connector?.() ?? (urls && connectHost(urls, this)));
    if (!connection) return;
    const state = (this.#state = stateOf(connection));
    state.push = startPush(
      state.chat,
      {
        worker: this.pushWorker,
        text: async () => (await awaitedTranslator(this.#language(), this.texts))('pushText'),
        page: this.pushPage || undefined,
        oneChat: !!onlyChatOf(this),
        leavesTo: connection.leavesPushTo,
      },
      (x) => this.#show(x),
    );
    state.chat.subscribe(() => this.#report());
    state.chat.on('status', (x) => x === 'online' && retryDownloads());
    state.search.subscribe(this.#reportSoon);
    state.chat.on('logout', () => this.#memory.clear());
    state.chat.on('error', (error) => this.#emit('error', { error }));
  }

  /** A closed pop-up needs no token yet, so that a page view need not create a visitor. */
  #checkSetup(): void {
    const needsSource = !this.connector && !this.#isFolded();
    const mistake =
      this.isConnected &&
      (labelMistake(labelsOf(this)) ??
        tabsOf(this.tabs, labelsOf(this)).mistake ??
        ignoredChoice(this.without, this.lostProperty()) ??
        (needsSource && mistakeIn(this.server.trim(), this.tokenUrl, this.getToken)));
    clearTimeout(this.#setupTimer);
    if (mistake) this.#setupTimer = setTimeout(() => this.#printMistake(mistake), setupWaitMs);
  }

  #followChat(): void {
    const only = onlyChatOf(this);
    if (keyOf(only) === keyOf(this.#navigation.only)) return;
    this.#navigation.only = only;
    this.#uncover();
    // A notification can have opened its notes already.
    if (!only || keyOf(only) !== keyOf(this.#place.route.value.chat)) this.#navigation.open(only);
  }

  /** Opens a chat for the host page or a notification, unless the element cannot show it. */
  #show(chat?: ChatId, at?: number): void {
    const shown = this.#navigation.routeTo(chat).chat;
    if (keyOf(onlyChatOf(this) ?? shown) === keyOf(shown)) {
      if (this.popup && chat) this.expanded = true;
      this.#uncover();
      const client = this.#state?.chat;
      // New messages come before the place at which the user has left the chat.
      if (chat && client && (client.status !== 'online' || ownUnread(client.summary(chat)) > 0))
        noteSpot(client, chatKey(chat));
    }
    this.#navigation.open(chat, at);
  }

  /** Closes what would stay over the next chat. Panels and pickers follow the route themselves. */
  #uncover(): void {
    this.#state?.dialog.set(undefined);
    if (this.#state?.search.value.within) this.#state.search.set({ text: '' });
    if (this.#place.root.fullscreenElement) void document.exitFullscreen();
  }

  #toggle(): void {
    const { root } = this.#place;
    if (root.activeElement) root.querySelector<HTMLElement>('.launcher')?.focus();
    this.expanded = !this.expanded;
  }

  /** Returns a function for each open view that closes it, from bottom to top. */
  #views(): (() => void)[] {
    if (!this.isConnected || this.#isFolded()) return [];
    const views = this.popup ? [() => this.#toggle()] : [];
    if (!this.#state || hasEnded(this.#state.chat)) return views;
    const { route, layers } = this.#place;
    const { search } = this.#state;
    const { text, within } = search.value;
    const endSearch = () => search.set({ text: '' });
    if (text && !within && !this.#navigation.only) views.push(endSearch);
    if (route.value.chat && !this.#navigation.only) views.push(() => this.#navigation.open());
    if (within) views.push(endSearch);
    return [...views, ...layers.value];
  }

  #unread(): number {
    const session = this.#session();
    return session && !hasEnded(session.chat) ? unreadOf(session, this.#navigation.only) : 0;
  }

  /** On a phone, the pop-up would cover the page to which the user has gone. */
  #rememberPopup(): void {
    if (!this.popup || this.#scheduled || wordsIn(this.without).includes('stay-open')) return;
    const chat = this.#state?.chat;
    const isKnown = chat?.uid && !hasEnded(chat) && !smallScreen().matches;
    const earlier = this.#memory.follow(
      isKnown ? JSON.stringify([this.server, chat.uid, keyOf(this.#navigation.only)]) : undefined,
      this.expanded ? { chat: this.#place.route.value.chat } : undefined,
    );
    if (!earlier) return;
    this.expanded = true;
    this.#navigation.open(earlier.chat);
  }

  #report(): void {
    const chat = this.#state?.chat;
    const notes = this.#navigation.lateNotes();
    if (notes) this.#show(notes.chat, notes.at);
    const isSettled = this.#navigation.report();
    this.#rememberPopup();
    // Back must lead to the previous page, until the user has used a pop-up that opened by itself.
    const hasEntries = this.backButton && (this.#wasUsed || !this.#memory.hasOpened);
    this.#history.follow(hasEntries ? this.#views().length : 0);
    if (chat || 'status' in this.#reported) {
      this.#emitChange('status', { status: chat?.status ?? 'closed' });
      // The launcher shows the count.
      if (this.#emitChange('unread', { count: this.#unread() }) && this.popup) this.changed();
    }
    this.#emitChange('toggle', { expanded: this.popup && this.expanded });
    if (isSettled) this.#emitChange('navigate', { canGoBack: this.#views().length > 0 });
  }

  #emitChange<T extends keyof Details>(name: T, detail: Details[T]): boolean {
    const text = JSON.stringify(detail);
    if (text === this.#reported[name]) return false;
    this.#reported[name] = text;
    this.#emit(name, detail);
    return true;
  }

  #emit<T extends keyof Details>(name: T, detail: Details[T]): void {
    this.dispatchEvent(
      new CustomEvent(`jindou-${name}`, { detail, bubbles: true, composed: true }),
    );
  }
}
