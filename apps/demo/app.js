// The demo chat: log in, talk to one person or group, see what came meanwhile.
// What is typed goes to the node that this page came from, and nowhere else.
import { ImClient, reasonText } from "./im_client.js";
import { shownText, textPayload } from "./payload.js";
import { Timeline } from "./timeline.js";

const shownPerChat = 50;
const web = 1; // device flag
const shortPage = 560; // pixels: a phone with its keyboard open

const by = (id) => document.getElementById(id);
const fields = ["uid", "token", "peer", "kind"].map(by);
const timeline = new Timeline(by("messages"), by("newest"));
const waiting = new Map(); // client_msg_no -> the line that waits
const client = new ImClient({ onStatus, onMessage, onSent });
let me = {}; // uid and token of the log-in

const person = (kind) => Number(kind) === 1;

/** The time of today's messages, the day of older ones before it. */
function timeText(seconds) {
  const at = new Date(seconds * 1_000);
  const today = at.toDateString() === new Date().toDateString();
  return at.toLocaleString("en",
    { dateStyle: today ? undefined : "medium", timeStyle: "short" });
}

// -- messages -----------------------------------------------------------------

/** Where a message belongs, unless it is the chat that is open. */
function placeOf(channelId, channelType) {
  if (channelId === by("peer").value.trim()
      && channelType === Number(by("kind").value))
    return "";
  return person(channelType) ? ` to ${channelId}` : ` in ${channelId}`;
}

function show({ id, from, channelId, channelType, payload, timestamp }) {
  const mine = from === me.uid;
  const place = person(channelType) && !mine
    ? "" : placeOf(channelId, channelType);
  timeline.add({ id, mine, text: shownText(payload),
    note: `${mine ? "you" : from || "system"}${place}, ${timeText(timestamp)}` });
}

function onMessage(x) {
  show({ ...x, id: x.messageId, from: x.fromUid });
}

function onSent(number, { reasonCode, messageId, messageSeq, text }) {
  const line = waiting.get(number);
  waiting.delete(number);
  if (reasonCode !== 1)
    return timeline.note(line, `not sent: ${text ?? reasonText(reasonCode)}`);
  timeline.note(line, `sent, number ${messageSeq}`);
  timeline.settle(line, messageId);
}

function send() {
  const text = by("text").value;
  if (!text.trim() || by("send").disabled)
    return;
  by("text").value = "";
  const payload = textPayload(text);
  const [to, kind] = [by("peer").value.trim(), Number(by("kind").value)];
  const line = timeline.add({ mine: true, text, note: "sending" });
  waiting.set(client.send(to, kind, payload), line);
}

// -- what the node tells over HTTP --------------------------------------------

async function ask(path, headers = {}) {
  const answer = await fetch(new URL(path, location.origin), { headers,
    signal: AbortSignal.timeout(10_000) });
  return { status: answer.status, ...await answer.json().catch(() => ({})) };
}

/** The chats of whoever has this token, and the device that it is for. */
function ownChats(count) {
  const query = new URLSearchParams({ uid: me.uid, msg_count: count });
  return ask(`/demo/chats?${query}`, { token: encodeURIComponent(me.token) });
}

async function showOwnChats() {
  const { chats } = await ownChats(shownPerChat).catch(() => ({}));
  for (const { recents } of chats ?? [])
    for (const x of recents ?? [])
      show({ id: x.message_idstr, from: x.from_uid, channelId: x.channel_id,
        channelType: x.channel_type, payload: x.payload,
        timestamp: x.timestamp });
}

/** Says who asks: this page may speak JSON-RPC where nobody else may. */
const ofPage = (url) => `${url}${url.includes("?") ? "&" : "?"}demo`;

async function address() {
  const { ws_addr: plain, wss_addr: secure } = await ask("/route");
  if (location.protocol !== "https:")
    return ofPage(plain);
  if (!secure)
    throw new Error("a page over https needs gateway.wss-addr or "
      + "gateway.external-wss-addr");
  return ofPage(secure);
}

// -- log-in -------------------------------------------------------------------

function onStatus(state, text) {
  by("status").textContent = text;
  for (const x of [by("status"), document.body])
    x.dataset.state = state;
  by("send").disabled = state !== "on";
  by("text").disabled = state === "off" || state === "failed";
  by("leave").hidden = by("text").disabled;
  by("connect").textContent = by("text").disabled ? "Connect" : "Change";
  if (state === "on") {
    showOwnChats();
    if (by("login").contains(document.activeElement)
        || document.activeElement === document.body)
      by("text").focus();
  }
  if (state === "failed")
    sessionStorage.removeItem("login");
}

async function login() {
  const [uid, token] = [by("uid").value.trim(), by("token").value];
  sessionStorage.setItem("login",
    JSON.stringify(fields.map((field) => field.value)));
  const same = uid === me.uid && token === me.token;
  if (same && !by("text").disabled)
    return by("text").focus(); // only the chat is another one
  if (!same)
    timeline.clear();
  me = { uid, token };
  const mine = me;
  onStatus("wait", "connecting");
  try {
    const [url, known] = await Promise.all([address(), ownChats(0)]);
    if (mine !== me)
      return;
    if (known.status === 400)
      return onStatus("failed", `refused: ${known.msg}`);
    client.login({ url, uid, token, deviceFlag: known.device_flag ?? web });
  } catch (error) {
    onStatus("failed", error.name === "Error"
      ? error.message : "the node does not answer");
  }
}

function logout() {
  sessionStorage.removeItem("login");
  me = {};
  client.logout();
  timeline.clear();
  by("uid").focus();
}

// -- the page -----------------------------------------------------------------

/** The keyboard of a phone takes its space from the page. */
function fit() {
  const { height } = visualViewport;
  document.documentElement.style.setProperty("--height", `${height}px`);
  document.body.classList.toggle("short", height < shortPage);
  scrollTo(0, 0);
}

function nameBoth() {
  by("who").textContent = `${by("uid").value} → ${by("peer").value}`;
}

function listen() {
  by("login").addEventListener("input", nameBoth);
  by("login").addEventListener("submit", (event) => {
    event.preventDefault();
    login();
  });
  by("leave").addEventListener("click", logout);
  by("who").addEventListener("click", () => by("peer").focus());
  by("compose").addEventListener("submit", (event) => {
    event.preventDefault();
    send();
  });
  // A tap on the button leaves the keyboard of a phone open.
  by("send").addEventListener("pointerdown", (event) => event.preventDefault());
  by("text").addEventListener("keydown", (event) => {
    if (event.key !== "Enter" || event.shiftKey || event.isComposing)
      return;
    event.preventDefault();
    send();
  });
  for (const field of fields.slice(0, 3))
    field.addEventListener("focus", () => field.select());
  visualViewport.addEventListener("resize", fit);
  document.addEventListener("visibilitychange", () =>
    document.hidden || client.ping());
}

function start() {
  const query = new URLSearchParams(location.search);
  for (const name of ["uid", "peer", "kind"])
    if (query.get(name))
      by(name).value = query.get(name);
  by("howto").textContent = `for uid in alice bob; do
  curl ${location.origin}/user/token -H "token: $(cat data/manager.token)" \\
    -d "{\\"uid\\":\\"$uid\\",\\"token\\":\\"$uid-secret\\"}"
done`;
  listen();
  fit();
  const before = JSON.parse(sessionStorage.getItem("login"));
  if (!before || (query.get("uid") ?? before[0]) !== before[0])
    return;
  fields.forEach((field, i) => { field.value = before[i]; });
  nameBoth();
  login();
}

start();
