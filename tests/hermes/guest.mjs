// Runs inside Hermes, whose shell has no network and no real timers. The host provides them:
// the guest prints its requests, and the host types each answer into the shell.

const callbacks = new Map();
let lastId = 0;

export const tell = (what, ...values) => print(`@@${JSON.stringify([what, ...values])}`);

function ask(what, callback, ...values) {
  lastId += 1;
  callbacks.set(lastId, callback);
  tell(what, lastId, ...values);
  return lastId;
}

const forget = (id) => callbacks.delete(id) && tell('forget', id);

// React Native has these globals too.
Object.assign(globalThis, {
  answer: (id, ...values) => void callbacks.get(id)?.(...values),
  setTimeout: (callback, ms) => ask('setTimeout', callback, ms),
  setInterval: (callback, ms) => ask('setInterval', callback, ms),
  clearTimeout: forget,
  clearInterval: forget,
  Response: class {
    constructor(text, { status = 200, headers = {} } = {}) {
      const get = (name) =>
        Object.entries(headers).find(([x]) => x.toLowerCase() === name.toLowerCase())?.[1] ?? null;
      Object.assign(this, { status, ok: status < 300, headers: { get }, text: async () => text });
    }
  },
  fetch: (url, request) => new Promise((done) =>
    ask('fetch', (text, head) => done(new Response(text, head)), url, request)),
  WebSocket: class {
    constructor(url) {
      this.id = ask('connect', (name, data) => {
        this.readyState = name === 'close' ? 3 : 1;
        this[`on${name}`]({ data });
      }, url);
    }
    send(text) {
      tell('send', this.id, text);
    }
    close() {
      forget(this.id);
    }
  },
});

// The last Hermes whose shell is on npm is older than React Native 0.71, which has added this.
if (!Array.prototype.at) {
  Object.defineProperty(Array.prototype, 'at',
    { value(index) { return this[index < 0 ? this.length + index : index]; } });
}
