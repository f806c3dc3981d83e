// A JSON-RPC client for the node. If the first login fails, it reports the
// reason immediately. After a successful login, it reconnects automatically and
// resends unacknowledged messages. A retry keeps its `clientMsgNo`, so the node
// stores the message only once.

const answerTime = 10_000;
const pingInterval = 25_000;
const retryTimes = [1_000, 2_000, 5_000, 10_000];

const reasons = {
  2: "the token is wrong, or this user does not exist",
  3: "you are not a subscriber",
  4: "you are on the deny list",
  12: "logged in elsewhere",
  13: "you are not on the allow list",
  15: "the node is temporarily unavailable, try again",
  19: "banned",
  22: "too fast, try again",
  24: "the group is disbanded",
  25: "you may not send",
};

export const reasonText = (code) => reasons[code] ?? `reason ${code}`;

/**
 * Returns the text to show for a rejected login. The node reports the rejection
 * as a JSON-RPC error whose message contains the reason code.
 */
function refusalText(result, error) {
  const named = /reasonCode (\d+)/.exec(error?.message);
  return named || !error
    ? reasonText(named?.[1] ?? result?.reasonCode) : error.message;
}

export function randomName() {
  const bytes = crypto.getRandomValues(new Uint8Array(16));
  return Array.from(bytes, (x) => x.toString(16).padStart(2, "0")).join("");
}

export class ImClient {
  #who; // the login data, set from `login` until the session ends
  #socket;
  #timers = new Set();
  #answers = new Map(); // request id -> callback for the response
  #outgoing = new Map(); // clientMsgNo -> unacknowledged message
  #known = false; // true after the first successful login
  #retries = 0;
  #ids = 0;

  /**
   * `onStatus(state, text)` reports the connection state ("wait", "on", "off"
   * or "failed") with a text for the user. `onMessage(message)` reports a
   * received message. `onSent(clientMsgNo, result)` reports the result of a
   * `send`. `onEvent(type, data)` reports an event, such as an edit.
   */
  constructor({ onStatus, onMessage, onSent, onEvent }) {
    Object.assign(this, { onStatus, onMessage, onSent, onEvent });
  }

  /** Logs in. `who` has the fields url, uid, token and deviceFlag. */
  login(who) {
    this.#end("wait", "connecting");
    this.#who = { ...who, deviceId: `demo-${randomName()}` };
    this.#open();
  }

  logout() {
    this.#end("off", "offline");
  }

  /** Sends a base64 payload. Returns the `clientMsgNo` that `onSent` gets. */
  send(channelId, channelType, payload) {
    const clientMsgNo = randomName();
    const message = { clientMsgNo, channelId, channelType, payload,
      header: { redDot: true } };
    this.#outgoing.set(clientMsgNo, message);
    this.#deliver(message);
    return clientMsgNo;
  }

  /**
   * Checks that the connection still works. A phone that wakes from sleep has
   * no other way to detect a lost connection.
   */
  ping() {
    return this.#ask("ping", {});
  }

  #open() {
    const { url, ...who } = this.#who;
    let closed = `cannot reach ${url}`;
    let socket;
    try {
      socket = this.#socket = new WebSocket(url);
    } catch {
      return this.#end("failed", closed);
    }
    const limit = this.#after(answerTime, () =>
      this.#lose(`no answer from ${url}`));
    socket.onopen = async () => {
      closed = "the node closed the connection";
      const got = await this.#ask("connect",
        { ...who, clientTimestamp: Date.now() });
      this.#cancel(limit);
      if (got)
        this.#welcome(got);
    };
    socket.onmessage = (event) => this.#take(JSON.parse(event.data));
    socket.onclose = () => this.#lose(closed);
  }

  #welcome({ result, error }) {
    if (result?.reasonCode !== 1)
      return this.#end("failed", `refused: ${refusalText(result, error)}`);
    this.#known = true;
    this.#retries = 0;
    this.#after(pingInterval, () => this.#heartbeat());
    // The opt-in for edits and recalls belongs to one connection.
    this.#notify("event",
      { type: "message_updates.enable", data: '{"enabled":true}' });
    this.onStatus("on", "online");
    for (const message of this.#outgoing.values())
      this.#deliver(message);
  }

  async #heartbeat() {
    if (await this.ping())
      this.#after(pingInterval, () => this.#heartbeat());
  }

  async #deliver(message) {
    const got = await this.#ask("send", message);
    if (!got || !this.#outgoing.delete(message.clientMsgNo))
      return; // an unacknowledged message is resent after the next login
    this.onSent(message.clientMsgNo, got.result ?? {
      reasonCode: 0, text: got.error?.message });
  }

  /**
   * Sends a request. The promise resolves to the response, or to `undefined` if
   * the connection is lost.
   */
  #ask(method, params) {
    if (this.#socket?.readyState !== WebSocket.OPEN)
      return Promise.resolve();
    const id = String(++this.#ids);
    this.#socket.send(JSON.stringify({ jsonrpc: "2.0", id, method, params }));
    return new Promise((done) => {
      const timer = this.#after(answerTime, () =>
        this.#lose("the node does not answer"));
      this.#answers.set(id, (answer) => {
        this.#cancel(timer);
        this.#answers.delete(id);
        done(answer);
      });
    });
  }

  #notify(method, params) {
    this.#socket?.send(JSON.stringify({ jsonrpc: "2.0", method, params }));
  }

  #take(x) {
    if (x.id !== undefined)
      return this.#answers.get(String(x.id))?.(x);
    if (x.method === "disconnect")
      return this.#end("failed", `ended: ${reasonText(x.params.reasonCode)}`);
    if (x.method === "event")
      return this.onEvent(x.params.type, x.params.data);
    if (x.method !== "recv")
      return;
    const { header, messageId, messageSeq } = x.params;
    this.#notify("recvack", { header, messageId, messageSeq });
    this.onMessage(x.params);
  }

  #lose(why) {
    if (!this.#known)
      return this.#end("failed", why);
    this.#drop();
    this.onStatus("wait", `${why}, trying again`);
    const next = Math.min(this.#retries++, retryTimes.length - 1);
    this.#after(retryTimes[next], () => this.#open());
  }

  #end(state, text) {
    this.#drop();
    this.#who = undefined;
    this.#known = false;
    const lost = [...this.#outgoing.keys()];
    this.#outgoing.clear();
    for (const number of lost)
      this.onSent(number, { reasonCode: 0, text: "logged out" });
    this.onStatus(state, text);
  }

  #drop() {
    const socket = this.#socket;
    this.#socket = undefined;
    if (socket) {
      socket.onopen = socket.onmessage = socket.onclose = null;
      socket.close();
    }
    for (const timer of this.#timers)
      clearTimeout(timer);
    this.#timers.clear();
    for (const answer of [...this.#answers.values()])
      answer();
  }

  #after(ms, what) {
    const timer = setTimeout(() => {
      this.#timers.delete(timer);
      what();
    }, ms);
    this.#timers.add(timer);
    return timer;
  }

  #cancel(timer) {
    clearTimeout(timer);
    this.#timers.delete(timer);
  }
}
