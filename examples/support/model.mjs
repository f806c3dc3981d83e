// Calls a language model through the streaming API that OpenAI has defined.
import { readFileSync } from 'node:fs';

import { Answer } from './thinking.mjs';

const { MODEL_URL = '', MODEL, MODEL_KEY, MODEL_THINKS, MODEL_SILENCE_SECONDS = 20 } = process.env;
const answerTimeMs = 120_000;
const lineLengthMax = 1_000_000;
const writtenLengthMax = 1_000_000;
const prompt = readFileSync(new URL('prompt.txt', import.meta.url), 'utf8');

export const hasModel = MODEL_URL !== '';

/** Is true once it is known that the model begins to think without `<think>`. */
let lacksOpening = MODEL_THINKS === '1';

/** A failure that a further call would only repeat, such as a wrong key. */
export class LastingError extends Error {}

/** The server is busy or broken, and can have named a time to wait. */
export class BusyError extends Error {
  /** @param {Response} response */
  constructor({ status, headers }) {
    super(`status ${status}`);
    const wait = headers.get('retry-after') ?? '';
    this.waitMs = Number(wait) * 1000 || Date.parse(wait) - Date.now() || 0;
  }
}

/** @param {Response} response */
function checkStatus(response) {
  const { ok, status } = response;
  if (status >= 500 || [408, 409, 425, 429].includes(status)) throw new BusyError(response);
  if (!ok) throw new LastingError(`status ${status}`);
}

/**
 * `content` is a text, or an array of parts. Parts of other types hold thinking or pictures.
 * @param {any} content @returns {string}
 */
function textIn(content) {
  if (Array.isArray(content)) return content.map(textIn).join('');
  const isText = ['text', 'output_text', undefined].includes(content?.type);
  const text = isText && (content?.text ?? content);
  return typeof text === 'string' ? text : '';
}

/** Yields the data of server-sent events. @param {Response} response */
async function* eventsIn({ body }) {
  let rest = '';
  // A chunk can end inside a line, and inside a character.
  for await (const chunk of body?.pipeThrough(new TextDecoderStream()) ?? []) {
    const lines = (rest + chunk).split('\n');
    rest = lines.pop() ?? '';
    if (rest.length > lineLengthMax) throw new Error('a line is too long');
    yield* lines.filter((x) => /^data:\s*\S/.test(x)).map((x) => x.slice(5).trim());
  }
}

/** @param {Response} response @param {() => void} onEvent */
async function* answerIn(response, onEvent) {
  const answer = new Answer(lacksOpening);
  let length = 0;
  for await (const event of eventsIn(response)) {
    onEvent();
    const { choices, error } =
      event === '[DONE]'
        ? { choices: [{ finish_reason: 'stop' }], error: null }
        : JSON.parse(event);
    if (error) throw new Error('the stream has reported an error');
    const { delta, finish_reason: reason } = choices?.[0] ?? {};
    const piece = textIn(delta?.content);
    length += piece.length;
    if (length > writtenLengthMax) throw new LastingError('the model writes too much');
    answer.add(piece);
    lacksOpening ||= answer.lackedOpening;
    // At its limit of tokens, the model can still be thinking.
    if (reason && reason !== 'length') answer.end();
    yield answer.text;
    if (reason) return;
  }
  throw new Error('the stream has ended early');
}

/**
 * Yields the answer so far, without thinking. Throws if the model fails, hangs or stops early.
 * @param {import('./history.mjs').Turn[]} turns
 * @param {AbortSignal[]} signals Each of them aborts the request.
 * @returns {AsyncGenerator<string>}
 */
export async function* ask(turns, signals) {
  const request = new AbortController();
  for (const x of signals) {
    x.throwIfAborted();
    x.addEventListener('abort', () => request.abort(x.reason), { signal: request.signal });
  }
  const [silence, whole] = [Number(MODEL_SILENCE_SECONDS) * 1000, answerTimeMs].map((ms) =>
    setTimeout(() => request.abort(new Error('the time is over')), ms),
  );
  try {
    const response = await fetch(`${MODEL_URL.replace(/\/$/, '')}/chat/completions`, {
      method: 'POST',
      headers: {
        'content-type': 'application/json',
        ...(MODEL_KEY && { authorization: `Bearer ${MODEL_KEY}` }),
      },
      body: JSON.stringify({
        model: MODEL,
        stream: true,
        messages: [{ role: 'system', content: prompt }, ...turns],
      }),
      signal: request.signal,
    });
    checkStatus(response);
    yield* answerIn(response, () => silence.refresh());
  } catch (error) {
    // The text of this error would quote the answer in the log.
    throw error instanceof SyntaxError ? new LastingError('the stream is not JSON') : error;
  } finally {
    [silence, whole].forEach(clearTimeout);
    request.abort();
  }
}
