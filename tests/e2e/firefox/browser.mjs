// Drives Debian's Firefox with WebDriver BiDi. Playwright needs its own build of Firefox.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';


import { eventually } from '../support/eventually.mjs';

export class Firefox {
  #profile = mkdtempSync(join(tmpdir(), 'jindou-firefox-'));
  #waiting = new Map();
  #lastId = 0;

  static async start(preferences) {
    const self = new Firefox();
    writeFileSync(join(self.#profile, 'user.js'), Object.entries(preferences)
      .map(([name, value]) => `user_pref("${name}", ${JSON.stringify(value)});\n`).join(''));
    self.child = spawn('firefox-esr', ['--headless', '--profile', self.#profile,
      '--remote-debugging-port=0', '--remote-allow-system-access'],
    { env: { ...process.env, HOME: self.#profile } });
    let output = '';
    self.child.stdout.resume();
    self.child.stderr.on('data', (bytes) => { output += bytes; });
    const [, url] = await eventually(() => /BiDi listening on (\S+)\n/.exec(output), 'Firefox', 180_000);
    self.socket = new WebSocket(`${url}/session`);
    self.socket.addEventListener('message', ({ data }) => {
      const response = JSON.parse(data);
      self.#waiting.get(response.id)?.(response);
    });
    await once(self.socket, 'open');
    // The proxies of the tests have certificates of their own.
    await self.#call('session.new', { capabilities: { alwaysMatch: { acceptInsecureCerts: true } } });
    return self;
  }

  async #call(method, params) {
    const id = ++this.#lastId;
    this.socket.send(JSON.stringify({ id, method, params }));
    const { result, message } = await new Promise((resolve) => this.#waiting.set(id, resolve));
    if (!result)
      throw new Error(`${method}: ${message}`);
    return result;
  }

  /** Returns a tab. Its `run` calls a function in the page as if a click had caused it. */
  async open(url) {
    const { context } = await this.#call('browsingContext.create', { type: 'tab' });
    await this.#call('browsingContext.navigate', { context, url, wait: 'complete' });
    return this.#tab(context);
  }

  /** Returns the open tabs, each with its `url`. */
  async tabs() {
    const { contexts } = await this.#call('browsingContext.getTree', { maxDepth: 0 });
    return contexts.map(({ context, url }) => ({ ...this.#tab(context), url }));
  }

  /** Clicks the notification with `text`. It is a window of Firefox, outside of all pages. */
  async clickNotification(text) {
    const { contexts } = await this.#call('browsingContext.getTree', { 'moz:scope': 'chrome', 'maxDepth': 0 });
    const main = this.#tab(contexts.find(({ url }) => url.endsWith('/browser.xhtml')).context);
    await eventually(() => main.run((wanted) => {
      const shown = [...globalThis.Services.wm.getEnumerator('alert:alert')]
        .find((x) => x.document.getElementById('alertTextLabel')?.textContent === wanted);
      shown?.document.getElementById('alertBox').click();
      return !!shown;
    }, text), 'the window of the notification');
  }

  #tab(context) {
    const run = async (code, ...args) => {
      const { result, exceptionDetails } = await this.#call('script.evaluate', {
        target: { context }, awaitPromise: true, userActivation: true,
        expression: `(async () => JSON.stringify(await (${code})(...${JSON.stringify(args)}) ?? null))()` });
      if (exceptionDetails)
        throw new Error(exceptionDetails.text);
      return JSON.parse(result.value);
    };
    return { run, close: () => this.#call('browsingContext.close', { context }) };
  }

  async close() {
    this.socket.close();
    this.child.kill();
    await once(this.child, 'exit');
    rmSync(this.#profile, { recursive: true, force: true, maxRetries: 5 });
  }
}
