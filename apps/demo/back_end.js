// The HTTP calls of the page. The node answers them in place of an
// application's back end, and checks the user's token in each.

/** Returns the JSON of the response, with its status and its content epoch. */
export async function ask(path, options = {}) {
  const answer = await fetch(new URL(path, location.origin),
    { ...options, signal: AbortSignal.timeout(15_000) });
  return { ...await answer.json().catch(() => ({})), status: answer.status,
    epoch: answer.headers.get("X-WK-Content-Epoch") };
}

const headersOf = (user) => ({ token: encodeURIComponent(user.token) });

/** Returns the chats of a user, and the device that the token is for. */
export function chatsOf(user, count) {
  const query = new URLSearchParams({ uid: user.uid, msg_count: count });
  return ask(`/demo/chats?${query}`, { headers: headersOf(user) });
}

/**
 * Posts `body` to /demo/`name`, with the fields of `chat` if there is one. A
 * failure throws an error whose message can be shown.
 */
export async function call(user, name, chat, body) {
  const { uid } = user;
  const res = await ask(`/demo/${name}?${new URLSearchParams({ uid })}`, {
    method: "POST", headers: headersOf(user),
    body: JSON.stringify({ uid, login_uid: uid, channel_id: chat?.id,
      channel_type: chat?.type, ...body }),
  }).catch(() => ({ status: 503, msg: "the node does not answer" }));
  if (res.status === 200)
    return res;
  const text = res.status === 413 ? "the text is too long" : res.msg;
  throw Object.assign(new Error(text ?? `status ${res.status}`),
    { status: res.status });
}

/** Converts a message of any response. Ids stay strings, to be exact. */
export const messageOf = (chat, x) => ({ chat, id: x.message_idstr,
  seq: Number(x.message_seq), from: x.from_uid, timestamp: x.timestamp,
  payload: x.payload, version: Number(x.version ?? 0),
  recalled: x.is_deleted === 1, streamed: (x.setting & 2) !== 0 });

export const keyOf = (chat) => `${chat.type}/${chat.id}`;
