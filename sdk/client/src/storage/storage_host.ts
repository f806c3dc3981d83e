import type { ClientApi } from '../api.js';
import type { Link } from '../link/link.js';
import type { Ack, Outgoing } from '../link/outgoing.js';
import type { Listeners } from '../listeners.js';
import type { GetterCache } from '../logic/getter_cache.js';
import type { SlowMode } from '../logic/slow_mode.js';
import type { Account } from '../sync/account.js';
import type { ChatList } from '../sync/chat_list.js';
import type { ChatLoader } from '../sync/chat_loader.js';
import type { Directory } from '../sync/directory.js';
import type { Files } from '../sync/files.js';
import type { Host } from '../sync/job.js';
import type { ChatId, Options, Status } from '../types.js';

/** What a class of this folder needs from the session. `Parts` names the others that it uses. */
export interface StorageHost<Parts = unknown> extends Host, Pick<Link, 'sender' | 'mirror'> {
  readonly api: ClientApi;
  readonly options: Options;
  readonly status: Status;
  readonly stopped: boolean;
  readonly listeners: Listeners;
  readonly cache: GetterCache;
  readonly account: Account;
  readonly list: ChatList;
  readonly directory: Directory;
  readonly files: Files;
  readonly slowMode: SlowMode;
  readonly persistence: Parts;
  changed(draftOf?: ChatId): void;
  touch(chat: ChatId, change: (loader: ChatLoader) => void): void;
  show(status: Status): void;
  close(): void;
  onSending(message: Omit<Outgoing, 'clientSeq' | 'stored'>): void;
  onResult(message: Pick<Outgoing, 'chat' | 'clientMsgNo'>, ack: Ack): void;
}
