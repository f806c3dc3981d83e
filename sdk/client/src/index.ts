import { ClientApi, type TokenSource } from './api.js';
import { Client } from './client.js';
import { withDefaults } from './defaults.js';
import { socketLink } from './link/socket.js';
import { Session } from './session.js';
import type { Chat, Options } from './types.js';

export * from './exports.js';

/**
 * Logs a user in, and keeps the user's chats current. `address` is the URL of the client API,
 * or a list with one URL per node. `token` is called whenever a new token is needed.
 */
export function connectChat(
  address: string | readonly string[],
  token: TokenSource,
  options: Options = {},
): Chat {
  const all = withDefaults(options, address);
  const api = new ClientApi(address, token, all);
  const Socket = all.WebSocket ?? globalThis.WebSocket;
  if (!Socket) throw new TypeError('connectChat needs options.WebSocket');
  const session = new Session(api, all, (x) => socketLink(x, Socket));
  const chat = new Client(session);
  session.connection.start();
  return chat;
}
