// A client of the node over JSON-RPC. Who logs in hears at once why it cannot
// be; who was logged in comes back by itself, and what was on its way then is
// sent again under its old number, so that it is stored once.

const answerTime = 10_000;
const pingInterval = 25_000;
const retryTimes = [1_000, 2_000, 5_000, 10_000];

const reasons = {
  2: "the token is wrong, or nobody has made this user",
  3: "you are no subscriber",
  4: "you are on the deny list",
  12: "logged in elsewhere",
  13: "you are not on the allow list",
  15: "the node cannot do it now, try again",
  19: "banned",
  22: "too fast, try again",
  24: "the group is disbanded",
  25: "you may not send",
};

export const reasonText = (code) => reasons[code] ?? `reason ${code}`;

/** A refused log-in is an error that names its reason in the text. */
function refusalText(result, error) {
  const named = /reasonCode (\d+)/.exec(error?.message);
  return named || !error
    ? reasonText(named?.[1] ?? result?.reasonCode) : error.message;
}

function randomName() {
  const bytes = crypto.getRandomValues(new Uint8Array(16));
  return Array.from(bytes, (x) => x.toString(16).padStart(2, "0")).join("");
}

export class ImClient {
  #who; // while somebody is or wants to be logged in
  #socket;
  #timers = new Set();
  #answers = new Map(); // id -> what takes the answer
  #outgoing = new Map(); // client_msg_no -> message without answer
  #known = false; // has been logged in
  #retries = 0;
  #ids = 0;

  /**
   * `onStatus(state, text)`: "wait", "on", "off" or "failed", and why.
   * `onMessage(message)`: a RECV. `onSent(number, result)`: what became of a
   * message.
   */
  constructor({ onStatus, onMessage, onSent }) {
    Object.assign(this, { onStatus, onMessage, onSent });
  }

  /** `who`: url, uid, token, deviceFlag. */
  login(who) {
    this.#end("wait", "connecting");
    this.#who = { ...who, deviceId: `demo-${randomName()}` };
    this.#open();
  }

  logout() {
    this.#end("off", "offline");
  }

  /** Sends bytes (as base64); returns the number that `onSent` will name. */
  send(channelId, channelType, payload) {
    const clientMsgNo = randomName();
    const message = { clientMsgNo, channelId, channelType, payload,
      header: { redDot: true } };
    this.#outgoing.set(clientMsgNo, message);
    this.#deliver(message);
    return clientMsgNo;
  }

  /** Asks whether the node is still there; a phone that slept cannot know. */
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
    this.#after(pingInterval, () => this.#beat());
    this.onStatus("on", "online");
    for (const message of this.#outgoing.values())
      this.#deliver(message);
  }

  async #beat() {
    if (await this.ping())
      this.#after(pingInterval, () => this.#beat());
  }

  async #deliver(message) {
    const got = await this.#ask("send", message);
    if (!got || !this.#outgoing.delete(message.clientMsgNo))
      return; // goes out again with the next connection
    this.onSent(message.clientMsgNo, got.result ?? {
      reasonCode: 0, text: got.error?.message });
  }

  /** Resolves to the answer, or to nothing if the connection is lost. */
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

  #take(x) {
    if (x.id !== undefined)
      return this.#answers.get(String(x.id))?.(x);
    if (x.method === "disconnect")
      return this.#end("failed", `ended: ${reasonText(x.params.reasonCode)}`);
    if (x.method !== "recv")
      return;
    const { header, messageId, messageSeq } = x.params;
    this.#socket.send(JSON.stringify({ jsonrpc: "2.0", method: "recvack",
      params: { header, messageId, messageSeq } }));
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
