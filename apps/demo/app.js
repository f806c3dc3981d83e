// The demo chat: log in, talk to one person or group, see what came meanwhile,
// edit and recall your own messages, and search.
// What is typed goes to the node that this page came from, and nowhere else.
import { ask, chatsOf, keyOf, messageOf } from "./back_end.js";
import { Changes } from "./changes.js";
import { ChatList } from "./chat_list.js";
import { ImClient, reasonText } from "./im_client.js";
import { shownText, textMessageIn, textPayload } from "./payload.js";
import { Search } from "./search.js";
import { element, Timeline } from "./timeline.js";

const shownPerChat = 50;
const shownAfterHit = 20;
const web = 1; // device flag
const shortPage = 560; // pixels: a phone with its keyboard open

const by = (id) => document.getElementById(id);
const fields = ["uid", "token", "peer", "kind"].map(by);
const timeline = new Timeline(by("messages"), by("newest"));
const waiting = new Map(); // client_msg_no -> the line that waits
const messages = new WeakMap(); // line -> the message that it shows
const client = new ImClient({ onStatus, onMessage, onSent, onEvent });
const search = new Search({ user: () => me, onOpen: openHit,
  noteOf: (chat, hit) => noteOf(messageOf(chat, hit), true) });
const chatList = new ChatList(by("chats"), {
  messages: () => timeline.lines.map((x) => messages.get(x)),
  preview: (x) => `${isEdited(x) ? "edited: " : ""}${textOf(x)}`,
  isOpen: (chat) => isOpen(chat), onOpen: (x) => open(x.chat, x.id) });
let me = {}; // uid and token of the log-in
let changes; // follows the edits and recalls for this log-in
let editing; // { message, draft } while the text field holds an edit

const person = (kind) => Number(kind) === 1;

/** The time of today's messages, the day of older ones before it. */
function timeText(seconds) {
  const at = new Date(seconds * 1_000);
  const today = at.toDateString() === new Date().toDateString();
  return at.toLocaleString("en",
    { dateStyle: today ? undefined : "medium", timeStyle: "short" });
}

// -- messages -----------------------------------------------------------------

const openChat = () =>
  ({ id: by("peer").value.trim(), type: Number(by("kind").value) });
const isOpen = (chat) => keyOf(chat) === keyOf(openChat());

/** Names the chat of a message only if it is not the open one, or `always`. */
function noteOf({ chat, from, timestamp }, always = false) {
  const mine = from === me.uid;
  const obvious = (person(chat.type) && !mine) || (isOpen(chat) && !always);
  const place = obvious ? "" : ` ${person(chat.type) ? "to" : "in"} ${chat.id}`;
  return `${mine ? "you" : from || "system"}${place}, ${timeText(timestamp)}`;
}

const textOf = (x) => x.recalled ? "Message recalled" : shownText(x.payload);
const isEdited = (x) => x.version > 0 && !x.recalled;
const canRecall = (x) => x.from === me.uid && x.seq > 0 && !x.recalled;
const canEdit = (x) => canRecall(x) && !x.streamed && textMessageIn(x.payload);

function button(onClick, text) {
  const res = element("button", text);
  res.addEventListener("click", onClick);
  return res;
}

/** Shows a message, unless the page already has this or a later version. */
function show(x, note = noteOf(x)) {
  const line = timeline.find(x.id)
    ?? timeline.add({ id: x.id, mine: x.from === me.uid });
  if (messages.get(line)?.version >= x.version)
    return;
  if (messages.has(line) || x.version > 0)
    search.refresh(x.id);
  messages.set(line, x);
  line.classList.toggle("recalled", x.recalled === true);
  timeline.fill(line, textOf(x), isEdited(x) ? `${note}, edited` : note, [
    canEdit(x) && button(() => beginEdit(x), "Edit"),
    canRecall(x) && button(() => recall(x), "Recall")].filter(Boolean));
  if (x.recalled && editing?.message.id === x.id)
    endEdit();
  chatList.update();
}

function removeUpTo(chat, seq) {
  for (const line of timeline.lines) {
    const x = messages.get(line);
    if (keyOf(x.chat) === keyOf(chat) && x.seq > 0 && x.seq <= seq)
      timeline.remove(line);
  }
  chatList.update();
}

function onMessage(x) {
  // A command has a sequence number of another channel.
  const stored = !x.header?.syncOnce && !x.header?.noPersist;
  show({ chat: { id: x.channelId, type: x.channelType }, id: x.messageId,
    seq: stored ? x.messageSeq : 0, from: x.fromUid, timestamp: x.timestamp,
    payload: x.payload, version: 0, streamed: x.setting?.stream });
}

function onSent(number, { reasonCode, messageId, messageSeq, text }) {
  const { line, ...x } = waiting.get(number);
  waiting.delete(number);
  if (reasonCode !== 1)
    return timeline.fill(line, textOf(x),
      `not sent: ${text ?? reasonText(reasonCode)}`);
  timeline.settle(line, messageId);
  if (messages.get(timeline.find(messageId))?.version === 0)
    messages.delete(timeline.find(messageId)); // The history came first.
  show({ ...x, id: messageId, seq: messageSeq }, `sent, number ${messageSeq}`);
}

function send() {
  const text = by("text").value;
  if (!text.trim() || by("send").disabled)
    return;
  if (editing)
    return saveEdit(text);
  by("text").value = "";
  by("problem").textContent = "";
  search.close();
  const [chat, payload] = [openChat(), textPayload(text)];
  const line = timeline.add({ mine: true });
  timeline.fill(line, text, "sending");
  waiting.set(client.send(chat.id, chat.type, payload), { line, chat, payload,
    from: me.uid, version: 0, timestamp: Date.now() / 1_000 });
}

// -- edits and recalls --------------------------------------------------------

const complain = (what) => (error) => {
  by("problem").textContent = `${what}: ${error.message}`;
};

function compose(text) {
  by("text").value = text;
  by("editing").hidden = !editing;
  by("send").textContent = editing ? "Save" : "Send";
  by("problem").textContent = "";
}

function beginEdit(message) {
  editing = { message, draft: editing?.draft ?? by("text").value };
  compose(textMessageIn(message.payload).content);
  by("text").focus();
}

function endEdit() {
  if (!editing)
    return;
  const { draft } = editing;
  editing = undefined;
  compose(draft);
}

function editLast() {
  const last = chatList.messages()
    .findLast((x) => isOpen(x.chat) && canEdit(x));
  if (last)
    beginEdit(last);
}

async function saveEdit(text) {
  const edit = editing;
  if (edit.saving)
    return;
  edit.saving = true;
  try {
    await changes.edit(edit.message,
      textPayload(text, textMessageIn(edit.message.payload)));
    if (editing === edit)
      endEdit();
  } catch (error) {
    complain("Not edited")(error);
    // After a conflict, the page shows the other edit. Saving again replaces it.
    edit.message = messages.get(timeline.find(edit.message.id)) ?? edit.message;
    edit.saving = false;
  }
}

function recall(message) {
  by("problem").textContent = "";
  if (confirm("Recall this message for everybody? You cannot undo this."))
    changes.recall(message).catch(complain("Not recalled"));
}

/** After a failure, the next event or log-in continues at the same cursor. */
const follow = (chat) => changes?.follow(chat).catch(() => {});

function onEvent(type, data) {
  // From this event on no change is missed, so now the page catches up.
  if (type === "message_updates.ready")
    return showOwnChats();
  if (type === "message_updated" || type === "message_deleted") {
    const x = JSON.parse(data);
    follow({ id: x.channel_id, type: x.channel_type });
  }
}

// -- conversations ------------------------------------------------------------

/** Makes a chat the one that the user writes to, and shows a message of it. */
function open(chat, id) {
  if ([...by("kind").options].some((x) => Number(x.value) === chat.type)) {
    [by("peer").value, by("kind").value] = [chat.id, chat.type];
    sessionStorage.setItem("login",
      JSON.stringify([me.uid, me.token, chat.id, chat.type]));
  }
  endEdit();
  search.close();
  nameBoth();
  if (timeline.find(id))
    timeline.reveal(timeline.find(id));
}

/** The message of a hit can be older than those on the page. */
async function openHit(chat, hit) {
  const mine = changes;
  try {
    await mine.follow(chat);
    await mine.readHistory(chat, hit.message_seq + shownAfterHit);
    if (mine === changes)
      open(chat, hit.message_idstr);
  } catch (error) {
    complain("Cannot open the chat")(error);
  }
}

async function showOwnChats() {
  const mine = me;
  const { chats } = await chatsOf(me, shownPerChat).catch(() => ({}));
  if (mine !== me)
    return;
  for (const { channel_id: id, channel_type: type, recents } of chats ?? [])
    for (const x of recents ?? [])
      show(messageOf({ id, type }, x));
  // The node does not list a chat whose messages are all recalled.
  const all = [openChat(), ...chatList.lastMessages().map((x) => x.chat)];
  for (const chat of new Map(all.map((x) => [keyOf(x), x])).values())
    await follow(chat);
}

// -- log-in -------------------------------------------------------------------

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

/** Forgets all that the previous user has seen. */
function become(user) {
  me = user;
  // A late response for the previous user must not reach the page.
  const ifCurrent = (f) => (...args) => me === user && f(...args);
  changes = new Changes(user,
    { onChange: ifCurrent(show), onRemoved: ifCurrent(removeUpTo) });
  endEdit();
  search.close();
  timeline.clear();
  by("keyword").value = by("problem").textContent = "";
  chatList.update();
}

function onStatus(state, text) {
  by("status").textContent = text;
  for (const x of [by("status"), document.body])
    x.dataset.state = state;
  by("send").disabled = state !== "on";
  by("text").disabled = state === "off" || state === "failed";
  by("leave").hidden = by("text").disabled;
  by("connect").textContent = by("text").disabled ? "Connect" : "Change";
  if (state === "on") {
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
    become({ uid, token });
  const mine = me;
  onStatus("wait", "connecting");
  try {
    const [url, known] = await Promise.all([address(), chatsOf(me, 0)]);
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
  client.logout();
  become({});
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
  chatList.update();
}

function onTextKey(event) {
  if (event.shiftKey || event.isComposing)
    return;
  if (event.key === "Enter")
    send();
  else if (event.key === "Escape")
    endEdit();
  else if (event.key === "ArrowUp" && !by("text").value)
    editLast();
  else
    return;
  event.preventDefault();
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
  by("text").addEventListener("keydown", onTextKey);
  by("cancel").addEventListener("click", () => {
    endEdit();
    by("text").focus();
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
