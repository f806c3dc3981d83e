// Waits until nodes and the clients of sdk/ have nothing left to do for each other.
import { eventually } from './eventually.mjs';
import { settle } from './settle.mjs';

/**
 * Lets a chat or an element handle all that has reached its socket. Returns its `unfinished` work,
 * and the number of its `actions`. It also runs in a page, so it uses nothing else of this file.
 */
async function inspect(target) {
  const isElement = 'shadowRoot' in target;
  const chat = isElement ? target.chat : target;
  if (!chat)
    return { unfinished: [], actions: 0 };
  const { session } = chat;
  const { api, connection, sender, options: { storage } } = session;

  function startCounting(counts) {
    const count = (object, name) => {
      const original = object[name].bind(object);
      object[name] = (...args) => {
        counts.actions += 1;
        const result = original(...args);
        if (object === storage) {
          counts.storing += 1;
          Promise.allSettled([result]).then(() => { counts.storing -= 1; });
        }
        return result;
      };
    };
    count(api, 'post');
    count(connection, 'transmit');
    if (storage) {
      ['read', 'write', 'readFile', 'writeFile'].filter((x) => storage[x]).forEach((x) => count(storage, x));
      // A storage keeps the order, so this read ends after the calls that were not counted.
      storage.read('no such key');
    }
  }

  /** The PONG follows all that the node has written. The adapter's socket is one of `ws`. */
  function ping(socket) {
    return new Promise((done) => {
      const id = `settle ${Math.random()}`;
      const listener = ({ type, data }) => {
        if (type === 'message' && !String(data).includes(id))
          return;
        ['message', 'close'].forEach((x) => socket.removeEventListener(x, listener));
        done();
      };
      socket.addEventListener('close', listener);
      if (chat.sdk) {
        socket.once('pong', () => listener({})).ping();
      } else {
        socket.addEventListener('message', listener);
        socket.send(JSON.stringify({ id, method: 'ping' }));
      }
    });
  }

  if (!session.testCounts)
    startCounting(session.testCounts = { actions: 0, storing: 0 });
  const socket = connection.up && (chat.sdk?.connectManager.ws.ws ?? connection.socket);
  if (socket?.readyState === 1)
    await ping(socket);
  // An element reacts in its effects and observers, which run after a frame.
  for (let frames = isElement ? 2 : 0; frames > 0; frames -= 1)
    await new Promise((done) => { globalThis.requestAnimationFrame(done); });
  await new Promise((done) => { setTimeout(done); });

  const work = {
    login: session.status === 'connecting',
    jobs: session.dueJobs.size,
    calls: api.aborts.size,
    commands: sender.awaited.size,
    messages: connection.up && sender.outbox.find(() => true),
    storage: session.testCounts.storing,
  };
  return { unfinished: Object.keys(work).filter((x) => work[x]), actions: session.testCounts.actions };
}

/** Returns the result of `inspect` for each chat of `clients`. */
export async function inspectChats(clients) {
  const inPage = async (page) =>
    Promise.all((await page.locator('jindou-chat').all()).map((x) => x.evaluate(inspect)));
  return (await Promise.all(clients.map((x) => x.page ? inPage(x.page) : inspect(x)))).flat();
}

/** Waits until no client has unfinished work. Returns the numbers of their actions, as a text. */
async function finish(clients) {
  let all;
  await eventually(async () => (all = await inspectChats(clients)).every((x) => x.unfinished.length === 0),
    'the clients to finish their work').catch((cause) => {
    throw new Error(`not settled: ${JSON.stringify(all)}`, { cause });
  });
  return all.map((x) => x.actions).join();
}

/**
 * Like `settle`, but each of `clients` has also handled what it has received, and has finished its
 * jobs, calls, messages and writes to the storage. A client is a chat of `@jindou/client` or of
 * the adapter, or has a `page` with elements.
 *
 * A job that was requested is awaited, also during its pause. Other timers are not: a reconnect,
 * the periodic sync, the report of a draft, the copy of `keepChats` and the timers of the element.
 * A getter such as `receipt` starts its job when it is read, so read it before.
 */
export async function settleChats(nodes, clients, options) {
  let actions = await finish(clients);
  // A client's reaction can give the nodes new work.
  await eventually(async () => {
    const before = actions;
    await settle(nodes, options);
    return (actions = await finish(clients)) === before;
  }, 'a round without an action of a client');
}
