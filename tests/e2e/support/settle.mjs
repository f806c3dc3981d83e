// Waits until nodes have done their background work, with the shell command `settle`.
// tests/README.md says when a test needs that.
import { within } from './deadline.mjs';
import { eventually } from './eventually.mjs';
import { loggedIn } from './logged_in.mjs';
import { run, toNode } from './shell.mjs';

const lagsCode = 5;

/** Runs the command once, and returns its response. `rows` has one object for each part. */
export async function settleOnce(node, options = '') {
  const got = await run([...toNode(node, 'look'), '--json', '-e', `settle ${options}`]);
  if (got.code !== 0 && got.code !== lagsCode)
    throw new Error(`settle: ${got.code} ${got.err}`);
  return JSON.parse(got.out);
}

/**
 * Repeats the command until it succeeds, and returns that response. A busy machine can need longer
 * than the command waits, and a burst of SENDs needs several rounds.
 */
export async function settleNode(node, timersOf = []) {
  let last;
  await eventually(async () => {
    last = await settleOnce(node);
    return last.settled === 'yes'
      && !last.rows.some((x) => x.state === 'postponed' && ['input', ...timersOf].includes(x.part));
  }, 'the node to settle').catch((cause) => {
    throw new Error(`not settled: ${JSON.stringify(last)}`, { cause });
  });
  return last;
}

/** Leaves out the clients of other nodes and of proxies, which a test may have stopped. */
function clientsOf(nodes) {
  const ports = nodes.flatMap((x) => [x.tcp, x.ws]).map((x) => Number(x.split(':').at(-1)));
  return [...loggedIn].filter(([, port]) => ports.includes(port)).map(([client]) => client);
}

/**
 * Returns when all that has happened so far has reached the sockets of the clients, the back end and
 * the push providers. `target` is a node, a list of nodes, or a cluster with its running nodes.
 * Each `Client` and `JsonClient` that is logged in at one of them has also handled its frames then,
 * unless the test has paused its socket.
 *
 * It does not wait for timers, such as a merged notice, `push.delay` or a retry, except for those of
 * the parts in `timersOf`: 'notices', 'watching', 'webhooks', 'push' or 'reminders'.
 */
export async function settle(target, { timersOf = [] } = {}) {
  const nodes = [target.nodes ?? target].flat().filter((x) => x.child && !x.exit);
  if (nodes.length === 0)
    throw new Error('no node is running');
  // The first round makes each node hand its work to the others.
  for (let round = nodes.length > 1 ? 0 : 1; round < 2; ++round)
    await Promise.all(nodes.map((x) => settleNode(x, timersOf)));
  await within(Promise.all(clientsOf(nodes).map((x) => x.readAll())), 'the PONGs after settle');
}
