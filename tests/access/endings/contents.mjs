// The steps that add a kind of message to a world, or add something to a message.
import { putFile } from '../../e2e/support/file_store.mjs';

/**
 * @typedef {import('./world.mjs').World} World
 * @typedef {import('./model.mjs').Message} Message
 * @typedef {Record<string, (w: World) => Promise<unknown>>} Steps
 */

/** @param {Message} x */
const quoting = (x) => ({ reply: { message_id: x.id, message_seq: x.seq, from_uid: x.from, payload: { type: 1, content: x.text } } });

/** @param {World} w */
async function sendFile(w, type, content_type) {
  const upload = await w.call(w.admin, '/file/upload', { size: 1, content_type });
  await putFile(upload, 'x');
  await w.write(w.admin, { type, url: upload.key, name: 'x' }, { kind: 'file' });
}

/** Each person tries to vote. @param {World} w */
export async function ask(w, anonymous = w.dice.chance(0.5)) {
  const x = await w.write(w.writer(), { poll: { options: ['Yes', 'No'], anonymous } }, { kind: 'poll' });
  x.poll = { anonymous, votes: new Map() };
  for (const uid of w.people)
    await vote(w, x, uid);
  return x;
}

/** @param {World} w @param {Message} x @param {string} uid */
async function vote(w, x, uid) {
  const option = 1 - (x.poll.votes.get(uid) ?? w.dice.pick([0, 1]));
  const succeeds = reaches(w, uid, x) && !x.poll.result;
  await w.call(uid, '/poll/vote', { message_id: x.id, options: [option] }, succeeds);
  if (succeeds)
    x.poll.votes.set(uid, option);
}

/** @param {World} w @param {string} uid @param {Message} x */
export const reaches = (w, uid, x) => w.model.mayWrite(uid) && x.seq > w.model.of(uid).deletedTo;

/** @param {World} w */
const card = (w) => w.post('card', { type: 1200, buttons: [{ id: 'yes', label: 'Yes' }] });

/** @type {Steps} */
export const contents = {
  async text(w) {
    for (const uid of w.people)
      await w.write(uid);
  },
  mention: (w) => w.write(w.writer(), { mention: { uids: w.people } }),
  mentionAll(w, uid = w.person((x) => !x.member)) {
    return w.write(uid, { mention: { all: 1 } }, { succeeds: w.model.mayWrite(uid) && w.model.of(uid).member });
  },
  reply: async (w) => w.write(w.writer(), quoting(await w.message())),
  picture: (w) => sendFile(w, 2, 'image/png'),
  file: (w) => sendFile(w, 8, 'application/zip'),
  namedPoll: (w) => ask(w, false),
  anonymousPoll: (w) => ask(w, true),
  vote: async (w) => vote(w, await w.message((x) => x.poll, () => ask(w)), w.person()),
  press: async (w) => w.write(w.writer(), { ...quoting(await card(w)), choice: 'yes' }, { kind: 'press' }),
  statusLine: (w) => w.post('status', { type: 1100, action: 'status' }),
  async stream(w) {
    const client_msg_no = w.nextText();
    const x = await w.post('stream', { content: '' }, { is_stream: 1, client_msg_no });
    x.text = w.nextText();
    for (const [event_type, payload] of [['stream.delta', { kind: 'text', delta: x.text }], ['stream.close', {}]])
      await w.call('back end', '/message/event', { client_msg_no, from_uid: w.admin, event_id: event_type, event_type, payload });
  },
  async command(w) {
    for (const no_persist of [0, 1])
      await w.call('back end', '/message/send', { header: { sync_once: 1, no_persist }, payload: { type: 99, cmd: 'secret' } });
  },
  async react(w) {
    const x = await w.message();
    for (const uid of w.people) {
      const emoji = w.dice.pick(['👍', '🎉']);
      await w.call(uid, '/reaction/set', { message_id: x.id, emoji }, reaches(w, uid, x));
      if (reaches(w, uid, x))
        x.reactions.set(uid, emoji);
    }
  },
  async pin(w) {
    const x = await w.message();
    await w.call(w.dice.pick([w.admin, 'back end']), '/message/pin', { message_id: x.id });
    x.pinned = true;
  },
  async edit(w) {
    const x = await w.message((y) => y.kind === 'text');
    const content = w.nextText();
    await w.call(x.from, '/message/update', { message_id: x.id, request_id: content, expected_version: String(x.version),
      expected_content_epoch: '0', payload: btoa(JSON.stringify({ type: 1, content })) }, reaches(w, x.from, x));
    if (reaches(w, x.from, x))
      Object.assign(x, { text: content, version: x.version + 1 });
  },
};
