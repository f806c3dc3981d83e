// Finds in the messages of a chat what the bot must do. The bot stores nothing else.

/**
 * @typedef {{ channel_id: string, channel_type: number, from_uid: string, message_seq: number,
 *   client_msg_no: string, payload: string, stream_data?: string, end?: number }} Message
 * @typedef {{ role: string, content: string }} Turn
 */

export const botUid = 'assistant';

/** These limit the cost of one call of the model. */
const turnsMax = 11;
const turnLengthMax = 2000;

/**
 * The `client_msg_no` of an answer names the last message that it covers. It also names the chat,
 * because the number of a stream must be unique among all chats.
 * @param {string} chat @param {number} seq
 */
export const answerNo = (chat, seq) => `${chat}:${seq}`;

/** Returns the `seq` of an answer's number, and 0 for other messages. @param {Message} x */
export const coveredBy = (x) =>
  (x.from_uid === botUid && Number(x.client_msg_no.split(':')[1])) || 0;

/** @param {Message} x */
export const isOpenAnswer = (x) => coveredBy(x) > 0 && !x.end;

const decode = (base64 = '') => Buffer.from(base64, 'base64').toString();

/** A visitor can send any bytes. @param {Message} x @returns {Record<string, unknown>} */
function payloadOf(x) {
  try {
    return JSON.parse(decode(x.payload)) ?? {};
  } catch {
    return {};
  }
}

/** Returns the text of a visitor, and '' for other messages. @param {Message} x */
function questionIn(x) {
  const { type, content } = x.from_uid.startsWith('visitor-') ? payloadOf(x) : {};
  return type === 1 && typeof content === 'string' ? content.trim() : '';
}

/** The button of the visitor's page sets this field. @param {Message} x */
export const wantsPerson = (x) => payloadOf(x).wants_person === true;

/**
 * Returns the `seq` up to which the bot must answer now, or 0. An answer that was interrupted
 * comes first. One answer covers all questions that wait.
 * @param {Message[]} history
 */
export function nextQuestion(history) {
  const answer = history.findLast(coveredBy);
  if (answer && isOpenAnswer(answer)) return coveredBy(answer);
  const seq = history.findLast(questionIn)?.message_seq ?? 0;
  return answer && seq <= coveredBy(answer) ? 0 : seq;
}

/**
 * Returns the chat up to `seq`. Many models need roles that alternate, beginning with the user.
 * @param {Message[]} history @param {number} seq
 */
export function turnsUpTo(history, seq) {
  // A further question can be stored before the answer to the previous one.
  const place = (/** @type {Message} */ x) => (coveredBy(x) ? coveredBy(x) + 0.5 : x.message_seq);
  /** @type {Turn[]} */
  const turns = [];
  for (const x of history.filter((y) => place(y) <= seq).sort((a, b) => place(a) - place(b))) {
    const [role, content] = coveredBy(x)
      ? ['assistant', decode(x.stream_data)]
      : ['user', questionIn(x)];
    const last = turns.at(-1);
    if (!content || (!last && role !== 'user')) continue;
    if (last?.role === role) last.content += `\n${content}`;
    else turns.push({ role, content });
  }
  // The cut must not leave half of an emoji.
  return turns
    .slice(-turnsMax)
    .map((x) => ({ ...x, content: x.content.slice(-turnLengthMax).replace(/^\p{Cs}/u, '') }));
}
