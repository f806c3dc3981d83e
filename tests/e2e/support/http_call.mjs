// HTTP requests for the helpers that tests call thousands of times. `fetch`
// takes several times more processor time, because it creates many promises for
// each request and the test runner tracks every one.
import { Agent, request } from 'node:http';

import { within } from './deadline.mjs';

// The timeout closes an idle connection long before a node would close it.
const agent = new Agent({ keepAlive: true, timeout: 4_000 });

/**
 * Sends a GET, or a POST if there is a `body`. Resolves to
 * { status, headers, text }, and rejects if the response is not complete.
 */
export const httpCall = (address, target, { headers, body, signal } = {}) =>
  within(new Promise((resolve, reject) => {
    const options = { agent, headers, signal,
      method: body === undefined ? 'GET' : 'POST' };
    request(`http://${address}${target}`, options, (res) => {
      let text = '';
      res.setEncoding('utf8').on('data', (more) => { text += more; })
        .on('error', reject)
        .on('end', () =>
          resolve({ status: res.statusCode, headers: res.headers, text }));
    }).on('error', reject).end(body);
  }), `the request to ${address}${target}`);
