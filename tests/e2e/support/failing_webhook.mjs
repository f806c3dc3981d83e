import { once } from 'node:events';
import { createServer } from 'node:http';

/** Returns the option for a webhook whose back end rejects everything. */
export async function failingWebhook(t) {
  const server = createServer((_, res) => res.writeHead(500).end());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  t.after(() => server.close().closeAllConnections());
  return `--webhook.http-addr=http://127.0.0.1:${server.address().port}`;
}
