// What the public interface of the adapter adds to that of `@jindou/client`.
import type * as Library from 'wukongimjssdk';

import type * as Core from '../../client/src/types.js';

export interface Options extends Omit<Core.Options, 'WebSocket'> {
  /** The loaded `wukongimjssdk`. Each copy of it can hold one connection. */
  readonly library?: typeof Library;
}

export interface Chat extends Omit<Core.Chat, 'call'> {
  /** The SDK, with its callbacks filled. */
  readonly sdk: Library.WKSDK;
  /** Makes any call of the client API, and returns its JSON. */
  call(path: string, body: object): Promise<unknown>;
}
