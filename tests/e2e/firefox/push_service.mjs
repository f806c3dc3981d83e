// The side of a push service that Firefox talks to. It passes on what the node posts to the
// stand-in for Web Push, without reading it.
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';

import { WebSocketServer } from 'ws';

export class PushService {
  /** The application server key of each subscription, by its id. */
  subscriptions = new Map();
  /** The number of pushes that Firefox has given to a worker. */
  delivered = 0;
  /** The id that this service has given to Firefox. */
  #uaid = randomUUID();

  static async start(standIn) {
    const self = new PushService();
    self.standIn = standIn;
    self.server = new WebSocketServer({ host: '127.0.0.1', port: 0 }).on('connection', (socket) => {
      self.socket = socket.on('message', (bytes) => self.#receive(JSON.parse(bytes)));
    });
    await once(self.server, 'listening');
    standIn.answer = (request) => self.#pass(request);
    return self;
  }

  get preferences() {
    return {
      'dom.push.connection.enabled': true,
      'dom.push.serverURL': `ws://127.0.0.1:${this.server.address().port}`,
      'dom.push.retryBaseInterval': 100,
      'dom.push.testing.allowInsecureServerURL': true,
      'permissions.default.desktop-notification': 1,
      'alerts.useSystemBackend': false,
      // The network namespace has only loopback, which Firefox would take for being offline.
      'network.manage-offline-status': false,
    };
  }

  /** Firefox connects again, gets a new id, and then drops all its subscriptions. */
  forgetBrowser() {
    this.#uaid = randomUUID();
    this.subscriptions.clear();
    this.socket.terminate();
  }

  #receive({ messageType, channelID, key, updates }) {
    const answer = (fields) =>
      this.socket.send(JSON.stringify({ messageType, status: 200, channelID, ...fields }));
    if (messageType === 'hello') {
      answer({ uaid: this.#uaid.replaceAll('-', ''), use_webpush: true });
    } else if (messageType === 'register') {
      this.subscriptions.set(channelID, key.replace(/=+$/, ''));
      answer({ pushEndpoint: `${this.standIn.url}/send/${channelID}` });
    } else if (messageType === 'unregister') {
      this.subscriptions.delete(channelID);
      answer();
    } else if (messageType === 'ack') {
      this.delivered += updates.filter(({ code }) => code === 100).length;
    }
  }

  #pass({ path, headers, bytes }) {
    const channelID = path.split('/').at(-1);
    if (!this.subscriptions.has(channelID))
      return { status: 410 };
    if (!headers.authorization.endsWith(`k=${this.subscriptions.get(channelID)}`))
      return { status: 401 };
    this.socket.send(JSON.stringify({ messageType: 'notification', channelID, version: randomUUID(),
      data: bytes.toString('base64url'), headers: { encoding: headers['content-encoding'] } }));
    return { status: 201 };
  }

  close() {
    this.socket?.terminate();
    this.server.close();
  }
}
