// Simulates the tabs of a browser for `@jindou/client`: a shared storage, a network that a test
// can break, and a reload that gives the client no time for anything.
import { setImmediate as soon } from 'node:timers/promises';
import WebSocket from 'ws';

import { becomes } from './adapter.mjs';
import { start } from './js_client.mjs';

/** What the tabs of one browser share. */
export class Browser {
  values = new Map();
  /** While this is set, each write of a value fails with it. */
  failure = undefined;
  /** The client message numbers that a node has acknowledged, even if the answer was lost. */
  acknowledged = new Set();
  locks = new Map();

  get text() {
    return JSON.stringify([...this.values]);
  }

  /** Returns the `ChatStorage` of a tab, which loses its locks when the promise `ended` ends. */
  storageOf(tab, ended) {
    return {
      read: (prefix) => soon([...this.values].filter(([key]) => key.startsWith(prefix))),
      write: async (key, value) => {
        if (tab.crashed)
          return;
        if (value === undefined)
          this.values.delete(key);
        else if (this.failure)
          throw this.failure;
        else
          this.values.set(key, value);
        await soon();
      },
      lock: (name, work) => {
        const done = Promise.resolve(this.locks.get(name))
          .then(() => Promise.race([work(), ended]));
        this.locks.set(name, done);
        return done;
      },
    };
  }
}

export class Tab {
  offline = false;
  losesSends = false;
  losesReplies = false;
  crashed = false;
  /** The client message numbers of all SENDs, and the paths and bodies of all calls. */
  sends = [];
  calls = [];
  sockets = new Set();

  constructor(t, browser, address, uid, { offline = false, ...options } = {}) {
    this.offline = offline;
    this.browser = browser;
    const ended = new Promise((done) => { this.end = done; });
    const fetch = (url, request) => {
      this.calls.push([new URL(url).pathname, JSON.parse(request.body)]);
      return this.offline ? Promise.reject(new Error('offline')) : globalThis.fetch(url, request);
    };
    this.chat = start(t, address, uid,
      { storage: browser.storageOf(this, ended), WebSocket: this.socketClass(), fetch, ...options });
  }

  static async online(...args) {
    const tab = new Tab(...args);
    await becomes(() => tab.chat.status, 'online');
    return tab;
  }

  cut() {
    this.offline = true;
    this.sockets.forEach((x) => x.terminate());
  }

  restore() {
    Object.assign(this, { offline: false, losesSends: false, losesReplies: false });
    this.chat.reconnect();
  }

  /** Ends the tab as a reload does. */
  async crash() {
    this.crashed = true;
    this.cut();
    this.end();
    // With a connection, `close` would wait for the last messages.
    await becomes(() => [this.chat.status, this.sockets.size], ['offline', 0]);
    await this.chat.close();
  }

  socketClass() {
    const tab = this;
    const numbers = new Map();
    return class extends WebSocket {
      constructor(url) {
        super(url);
        tab.sockets.add(this.on('close', () => tab.sockets.delete(this)));
        if (tab.offline)
          queueMicrotask(() => this.terminate());
      }

      send(text) {
        const { id, method, params } = JSON.parse(text.split('\n').at(-1)); // RECVACKs come first.
        const stored = method === 'send' && !params.header?.noPersist;
        if (stored) {
          tab.sends.push(params.clientMsgNo);
          numbers.set(id, params.clientMsgNo);
        }
        if (!stored || !tab.losesSends)
          super.send(text);
      }

      emit(name, ...args) {
        const { id, result } = name === 'message' ? JSON.parse(args[0]) : {};
        if (numbers.has(id) && result?.reasonCode === 1)
          tab.browser.acknowledged.add(numbers.get(id));
        return !(name === 'message' && tab.losesReplies) && super.emit(name, ...args);
      }
    };
  }
}
