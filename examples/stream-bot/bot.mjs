// A bot that answers one-to-one messages with a language model. It gets them from the webhook
// msg.notify, and turns an OpenAI-style stream into a streamed message. See README.md.
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';

const {
  MODEL_URL, MODEL, MODEL_KEY, BOT_UID = 'bot', BOT_ADDR = '127.0.0.1:8091',
  JINDOU_API = 'http://127.0.0.1:5001', JINDOU_TOKEN_FILE = 'data/manager.token',
} = process.env;
if (!MODEL_URL || !MODEL)
  throw new Error('set MODEL_URL and MODEL');
const token = readFileSync(JINDOU_TOKEN_FILE, 'utf8').trim();

const contextMessages = 20;
const answerTimeMs = 300_000;
const waitingMax = 100;

/** Calls the HTTP API of the node. Pass one attempt for a call that is not safe to repeat. */
async function call(path, body, attempts = 4) {
  try {
    const response = await fetch(JINDOU_API + path, { method: 'POST', headers: { token },
      body: JSON.stringify(body), signal: AbortSignal.timeout(10_000) });
    if (!response.ok)
      throw new Error(`${path}: ${response.status} ${await response.text()}`);
    return await response.json();
  } catch (error) {
    if (attempts <= 1)
      throw error;
    await sleep(500);
    return call(path, body, attempts - 1);
  }
}

/** Returns the text of a message, or an empty text if it has none. */
function textOf(message) {
  if (message.stream_data)
    return Buffer.from(message.stream_data, 'base64').toString();
  try {
    const { type, content } = JSON.parse(Buffer.from(message.payload, 'base64'));
    return type === 1 && typeof content === 'string' ? content : '';
  } catch {
    return '';
  }
}

/** Yields the pieces of text in the server-sent events of the model. */
async function* ask(messages) {
  const response = await fetch(`${MODEL_URL}/chat/completions`, {
    method: 'POST',
    headers: { 'Content-Type': 'application/json',
      ...MODEL_KEY && { Authorization: `Bearer ${MODEL_KEY}` } },
    body: JSON.stringify({ model: MODEL, stream: true, messages }),
    signal: AbortSignal.timeout(answerTimeMs),
  });
  if (!response.ok)
    throw new Error(`the model responded with status ${response.status}`);
  let rest = '';
  let finished = false;
  // A chunk can end inside a line, and inside a character.
  for await (const chunk of response.body.pipeThrough(new TextDecoderStream())) {
    const lines = (rest + chunk).split('\n');
    rest = lines.pop();
    for (const data of lines.filter((x) => x.startsWith('data:')).map((x) => x.slice(5).trim())) {
      if (data === '[DONE]')
        return;
      const { choices, error } = JSON.parse(data || '{}');
      if (error)
        throw new Error('the model reported an error');
      finished ||= Boolean(choices?.[0]?.finish_reason);
      yield choices?.[0]?.delta?.content ?? '';
    }
  }
  if (!finished)
    throw new Error('the stream of the model ended early');
}

/** Appends the pieces to a streamed message, and ends it. */
async function stream(message, pieces) {
  const event = (id, type, fields) => call('/message/event',
    { ...message, event_id: id, event_type: type, ...fields });
  let offset = 0;
  let text = '';
  let sentAt = 0;
  const flush = async () => {
    if (!text)
      return;
    // The offset counts bytes, and makes a retry safe.
    await event(`delta-${offset}`, 'stream.delta',
      { offset, payload: { kind: 'text', delta: text } });
    offset += Buffer.byteLength(text);
    [text, sentAt] = ['', Date.now()];
  };
  try {
    for await (const piece of pieces) {
      text += piece;
      // The node writes each event to disk, so collect the pieces of a tenth of a second.
      if (Date.now() - sentAt >= 100 && !/[\ud800-\udbff]$/.test(text))
        await flush();
    }
    await flush();
    await event('end', 'stream.close');
  } catch (error) {
    console.error(`cannot complete ${message.client_msg_no}: ${error.message}`);
    await flush().catch(() => {});
    await event('end', 'stream.error', { payload: { error: 'The answer is incomplete.' } });
  }
}

async function answer(question) {
  const chat = { channel_id: question.from_uid, channel_type: 1 };
  const message = { ...chat, from_uid: BOT_UID, client_msg_no: `answer-${question.message_idstr}` };
  const read = (path, fields) => call(path, { ...chat, login_uid: BOT_UID, ...fields });
  // A webhook can arrive twice, also after a restart of the bot.
  const { messages: earlier } = await read('/messages',
    { client_msg_nos: [message.client_msg_no] });
  if (earlier?.length > 0)
    return;
  const { messages } = await read('/channel/messagesync',
    { start_message_seq: question.message_seq, limit: contextMessages });
  if (messages.at(-1)?.message_seq !== question.message_seq)
    return; // The user has recalled it.
  const context = messages.filter(textOf)
    .map((x) => ({ role: x.from_uid === BOT_UID ? 'assistant' : 'user', content: textOf(x) }));
  const payload = btoa(JSON.stringify({ type: 1, content: '' }));
  await call('/message/send', { ...message, payload, is_stream: 1, header: { red_dot: 1 } }, 1);
  await stream(message, ask(context));
}

/** Each user's questions are answered one after the other. */
const queues = new Map();
let waiting = 0;

function enqueue(question) {
  const user = question.from_uid;
  waiting += 1;
  const done = (queues.get(user) ?? Promise.resolve()).then(() => answer(question))
    .catch((error) => console.error(`cannot answer ${question.message_idstr}: ${error.message}`))
    .finally(() => {
      waiting -= 1;
      if (queues.get(user) === done)
        queues.delete(user);
    });
  queues.set(user, done);
}

/** In a webhook, the `channel_id` of a one-to-one message is its receiver. */
const isQuestion = (x) => x.channel_type === 1 && x.from_uid && x.from_uid !== BOT_UID
  && x.channel_id === BOT_UID && textOf(x) !== '';

const { hostname, port } = new URL(`http://${BOT_ADDR}`);
createServer(async (request, response) => {
  try {
    const body = await json(request);
    if (waiting >= waitingMax)
      response.statusCode = 503; // The node sends the request again.
    else if (request.url.endsWith('event=msg.notify'))
      body.filter(isQuestion).forEach(enqueue);
  } catch {
    response.statusCode = 400;
  }
  response.end();
}).listen(Number(port), hostname, () => console.log(`${BOT_UID} listens at ${BOT_ADDR}`));
