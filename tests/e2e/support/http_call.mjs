// HTTP requests for the helpers that tests call thousands of times. `fetch`
// takes several times more processor time, because it creates many promises for
// each request and the test runner tracks every one.
import { Agent, request } from 'node:http';

import { within } from './deadline.mjs';

// The timeout closes an idle connection long before a node would close it.
const agent = new Agent({ keepAlive: true, timeout: 4_000 });

/** The client API closes a new connection that has been silent for 10 seconds. */
const lateMs = 9_000;

/** A test that has stood still between the connect and its first bytes tries again. */
const send = (url, options, body) => new Promise((resolve, reject) => {
  const begin = process.uptime();
  let isLate = false;
  request(url, options, (res) => {
    let text = '';
    isLate = false;
    res.setEncoding('utf8').on('data', (more) => { text += more; })
      .on('error', reject)
      .on('end', () =>
        resolve({ status: res.statusCode, headers: res.headers, text }));
  }).on('socket', (x) => {
    if (x.connecting)
      x.once('connect', () => { isLate = (process.uptime() - begin) * 1000 > lateMs; });
  }).on('error', (e) => {
    if (!isLate || options.signal?.aborted)
      return reject(Object.assign(e, { url }));
    console.log(`A late attempt is repeated: ${url}, ${e.message}`);
    resolve(send(url, options, body));
  }).end(body);
});

/**
 * Sends a GET, or a POST if there is a `body`. Resolves to
 * { status, headers, text }, and rejects if the response is not complete.
 */
export const httpCall = (address, target, { headers, body, signal } = {}) =>
  within(send(`http://${address}${target}`, { agent, headers, signal, method: body === undefined ? 'GET' : 'POST' }, body),
    `the request to ${address}${target}`);
