// Calls a language model through the streaming API that OpenAI has defined.
import { readFileSync } from 'node:fs';

const { MODEL_URL = '', MODEL, MODEL_KEY, MODEL_SILENCE_SECONDS = 20 } = process.env;
const answerTimeMs = 120_000;
const lineLengthMax = 1_000_000;
const prompt = readFileSync(new URL('prompt.txt', import.meta.url), 'utf8');

export const hasModel = MODEL_URL !== '';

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

/**
 * Yields the pieces of the answer. Throws if the model fails, hangs or stops early.
 * @param {import('./history.mjs').Turn[]} turns
 * @returns {AsyncGenerator<string>}
 */
export async function* ask(turns) {
  const request = new AbortController();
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
    if (!response.ok) throw new Error(`status ${response.status}`);
    for await (const event of eventsIn(response)) {
      if (event === '[DONE]') return;
      silence.refresh();
      const { choices, error } = JSON.parse(event);
      if (error) throw new Error('the stream has reported an error');
      yield choices?.[0]?.delta?.content ?? '';
      if (choices?.[0]?.finish_reason) return;
    }
    throw new Error('the stream has ended early');
  } catch (error) {
    // The text of this error would quote the answer in the log.
    throw error instanceof SyntaxError ? new Error('the stream is not JSON') : error;
  } finally {
    [silence, whole].forEach(clearTimeout);
    request.abort();
  }
}
