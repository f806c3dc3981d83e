// Fills one block of the table from a real node. A row is an object with a result for each role.
import { storedToken } from '../../e2e/support/client_api.mjs';
import { eventually } from '../../e2e/support/eventually.mjs';
import { httpCall } from '../../e2e/support/http_call.mjs';
import { completeSearch } from '../../e2e/support/search.mjs';
import { settle } from '../../e2e/support/settle.mjs';
import { run, toNode } from '../../e2e/support/shell.mjs';
import { changes, deliveries, reads, sendNumber } from './actions.mjs';
import { Cast } from './chats.mjs';

const successes = ['200', 'reason 1'];
const mapped = (row, f) => Object.fromEntries(Object.entries(row).map(([role, x]) => [role, f(x, role)]));
const forEachRole = async (cast, f) =>
  Object.fromEntries(await Promise.all(Object.keys(cast.roles).map(async (role) => [role, await f(role)])));

/** Hands out chats. A rejected call has changed nothing, so its chat serves the next cell too. */
class Chats {
  #chats = new Map();

  constructor(cast, needs = {}) { Object.assign(this, { cast, needs }); }

  #key(role) { return this.cast.state.isPair ? role : 'all'; }

  of(role) {
    if (!this.#chats.has(this.#key(role)))
      this.#chats.set(this.#key(role), this.cast.newChat(role, this.needs));
    return this.#chats.get(this.#key(role));
  }

  drop(role) { this.#chats.delete(this.#key(role)); }

  all() { return Promise.all(this.#chats.values()); }
}

/** Other tests check the responses against their schemas, which would cost much here. */
async function call({ node, uids }, role, path, body) {
  const { status, text } = await httpCall(node.clientApi, path,
    { headers: storedToken(uids[role]), body: JSON.stringify(body) });
  return { status, body: JSON.parse(text) };
}

async function resultOf(cast, role, chat, name, action) {
  if (action.frame) {
    const { reason } = await action.frame(cast.clients[role], chat);
    return reason === 1 && await action.counts?.(cast.node, chat, cast.uids[role]) === false ? 'no choice' : `reason ${reason}`;
  }
  const request = action.whole?.(chat) ?? { ...chat.of, ...action.body(chat, cast.uids[role]) };
  const { status, body } = await completeSearch(() => call(cast, role, name.split(' ')[0], request));
  if (status !== 200)
    return `${status} ${body.code}`;
  return action.shows?.(body, chat) === false ? '200 without the chat' : '200';
}

async function rowOf(chats, name, action) {
  const cell = async (role) => resultOf(chats.cast, role, await chats.of(role), name, action);
  if (!action.spoils)
    return forEachRole(chats.cast, cell);
  const row = {};
  for (const role of Object.keys(chats.cast.roles)) {
    row[role] = await cell(role);
    if (successes.includes(row[role]))
      chats.drop(role);
  }
  return row;
}

/** Nothing can hold a state such as an erasure. So this repeats a row until the state has outlasted it. */
const rowInPassingState = (cast, name, action) => eventually(async () => {
  const chats = new Chats(cast);
  const row = await rowOf(chats, name, action);
  return await cast.state.lasts(cast.node, (await chats.all())[0]) && { chats, row };
}, `${name} in a state that lasts`);

/** Returns a row for each entry of `rights`. */
async function rightsRows(chats) {
  const all = await forEachRole(chats.cast, async (role) => (await call(chats.cast, role, '/channel/get',
    { channels: [(await chats.of(role)).of] })).body.channels[0]?.rights ?? {});
  const names = new Set([...Object.values(changes).flatMap((x) => x.right ?? []), ...Object.values(all).flatMap(Object.keys)]);
  return new Map([...names].map((name) => [`rights.${name}`, mapped(all, (x) => x[name] ?? 'absent')]));
}

/** Returns the causes that the shell gives for the rejections in the row SEND. */
async function whyRow(chats, sends) {
  const { node, uids, state } = chats.cast;
  const roles = Object.keys(sends).filter((x) => !successes.includes(sends[x]));
  const lines = await Promise.all(roles.map(async (role) => {
    const { of, author } = await chats.of(role);
    const id = state.isPair ? `${uids[role]}@${author}` : of.channel_id;
    return `why ${id}/${of.channel_type} ${uids[role]}-${sendNumber} ${author}\n`;
  }));
  const { out } = await run([...toNode(node), '--json'], { input: lines.join('') });
  const causes = out.split('\n').filter(Boolean).map((x) => JSON.parse(x).cause);
  return mapped(sends, (_, role) => roles.includes(role) ? `cause ${causes[roles.indexOf(role)]}` : 'absent');
}

async function deliveryRows(chats) {
  const { node, clients } = chats.cast;
  for (const chat of await chats.all()) {
    for (const { cause } of Object.values(deliveries).filter((x) => x.cause))
      await node.post(...cause(chat));
  }
  await settle(node, { timersOf: ['watching'] });
  return Object.entries(deliveries)
    .map(([name, { arrived }]) => [name, mapped(chats.cast.roles, (_, x) => arrived(clients[x]) ? 'arrives' : 'absent')]);
}

/** Marks with "!" each result that the user's `rights` do not predict. */
const compared = (row, verdicts) =>
  mapped(row, (x, role) => !verdicts || successes.includes(x) === (verdicts[role] === 'allowed') ? x : `${x}!`);

/** Returns a map from the name of each row to its results. */
export async function observe(node, state) {
  const cast = new Cast(node, state);
  await cast.logIn();
  const [shared, spoilable] = [new Chats(cast, { isFull: true }), new Chats(cast)];
  const rights = await rightsRows(shared);
  await settle(node);
  const rows = new Map();
  const add = async (name, action, { chats, row }) => {
    rows.set(name, compared(row, rights.get(`rights.${action.right}`)));
    if (name === 'SEND')
      rows.set('why', await whyRow(chats, row));
  };
  for (const [name, action] of Object.entries({ ...reads, ...changes })) {
    const chats = action.fill ? new Chats(cast, action) : action.spoils ? spoilable : shared;
    await add(name, action, state.lasts && action.frame ? await rowInPassingState(cast, name, action)
      : { chats, row: await rowOf(chats, name, action) });
  }
  const res = new Map([...rows, ...await deliveryRows(shared), ...rights]);
  for (const x of Object.values(cast.clients))
    x.close();
  return res;
}
