// The native half of react-native-webview, on a page of Chromium. The library's own JavaScript runs
// above it. It follows RNCWebView.java, RNCWebViewClient.java and RNCWebViewImpl.m of version 17.2.
import { ChatTab } from '../support/chat_page.mjs';
import { within } from '../support/deadline.mjs';
import { eventually } from '../support/eventually.mjs';

export class NativeWebView {
  /** The scripts of the app, and the messages of the page. */
  scripts = [];
  posted = [];
  /** Android delivers a message only while the view is in its window. */
  attached = Promise.resolve();
  #isFirstRequest = true;
  #isGone = false;
  #last;
  #session;
  #crash;

  constructor(app, props) {
    Object.assign(this, { app, props, isAndroid: app.system === 'android' });
    this.#last = this.#create();
  }

  /** Scripts run in their order, in the page that is there by then. */
  injectJavaScript(script) {
    this.scripts.push(script);
    const wrapped = `try { ${script} } catch (error) { reportError(error); }`;
    // Playwright never returns from a script that a crash has interrupted.
    this.#last = this.#last.then(() =>
      this.#isGone || Promise.race([this.page.evaluate(wrapped).catch(() => {}), this.#crash]));
  }

  /** Waits until the page has run all scripts. */
  flush() {
    return within(this.#last, 'the scripts of a WebView');
  }

  /** The page gets no event, and so cannot save anything. */
  async endProcess() {
    this.#session.send('Page.crash').catch(() => {});
    await within(this.#crash, 'the crash of a page');
    this.#emit(this.isAndroid ? 'onRenderProcessGone' : 'onContentProcessDidTerminate', { didCrash: false });
    this.#isGone = true;
  }

  destroy() {
    this.#isGone = true;
    // The request is repeated, because a navigation that is just ending can cancel it.
    this.#last = this.#last.then(() => Promise.all([this.page.close(), eventually(() => {
      this.#session.send('Page.close').catch(() => {});
      return this.page.isClosed();
    }, 'the end of a page')]));
  }

  async #create() {
    this.tab = await ChatTab.inContext(this.app.context);
    const page = (this.page = this.tab.page);
    this.#session = await this.app.context.newCDPSession(page);
    this.#crash = new Promise((done) => page.once('crash', done));
    const isMain = (request) => request.isNavigationRequest() && request.frame() === page.mainFrame();
    // Pages of every origin get the bridge. Android reports only the origin of the sender.
    if (this.props.messagingEnabled) {
      await page.exposeFunction('toApp', async (url, data) => {
        await this.attached;
        this.posted.push(JSON.parse(data));
        this.#emitDirectly('onMessage', { url: this.isAndroid ? new URL(url).origin : url, data });
      });
      await page.addInitScript(() => {
        window.ReactNativeWebView = { postMessage: (x) => void window.toApp(location.href, String(x)) };
      });
    }
    await page.route('**', (route) =>
      isMain(route.request()) && !this.#mayLoad(route.request().url()) ? route.abort('aborted') : route.fallback());
    // The WebView shows the body of an error, and reports no failed load for it.
    page.on('response', (x) => isMain(x.request()) && x.status() >= 400
      && this.#emit('onHttpError', { url: x.url(), statusCode: x.status() }));
    page.on('requestfailed', (x) => isMain(x) && !x.failure().errorText.includes('ABORTED')
      && this.#emit('onLoadingError', { url: x.url(), code: -2, description: x.failure().errorText }));
    page.on('framenavigated', () => this.#emit('onLoadingStart', { url: page.url() }));
    page.on('load', () => this.#emit('onLoadingFinish', { url: page.url() }));
    page.goto(this.props.newSource.uri).catch(() => {});
  }

  /** Android does not ask for the first address, and loads an address if the app answers too late. */
  #mayLoad(url) {
    const asks = !this.isAndroid || !(this.#isFirstRequest || this.app.isBusy);
    this.#isFirstRequest = false;
    if (!asks)
      return true;
    const lockIdentifier = this.app.decisions.push(false);
    this.#emitDirectly('onShouldStartLoadWithRequest', { url, lockIdentifier, isTopFrame: true });
    return this.app.decisions[lockIdentifier - 1];
  }

  #emit(name, nativeEvent) {
    if (!this.#isGone)
      this.props[name]?.({ nativeEvent, persist() {}, isDefaultPrevented: () => false });
  }

  /** Android passes these events through a module, and not through the view. */
  #emitDirectly(name, nativeEvent) {
    if (this.isAndroid)
      this.app.messaging[name]({ nativeEvent, messagingModuleName: this.props.messagingModuleName });
    else
      this.#emit(name, nativeEvent);
  }
}
