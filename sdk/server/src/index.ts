import { checkCanLogIn, checked, checkedObject, checkKeys, optionalFlag } from './arguments.js';
import { optionalNumber, optionalObject, optionalText, optionalUids } from './arguments.js';
import { guestGroupsIn } from './arguments.js';
import { addressOf, type Target } from './channels.js';
import { type Json, toJson } from './encoding.js';
import { Files } from './files.js';
import { Groups } from './groups.js';
import { Invites } from './invites.js';
import { isHarmlessIfLate } from './late_writes.js';
import { checkMessage, history, type HistoryOptions, type Message, targetOf } from './messages.js';
import { type Content, contentKeys, payloadOf } from './payloads.js';
import { type PollRow, type PollTotals, totalsOf } from './polls.js';
import { type Choice, choiceOf, thread } from './replies.js';
import { secretIn, signJwt } from './secrets.js';
import { type LineOptions, sendKeys, sendLine, sendMessage, type SendOptions } from './sending.js';
import {
  type ChatOfId,
  edit,
  type EditOptions,
  pin,
  placeOf,
  readMessage,
  recall,
} from './stored.js';
import { Stream } from './stream.js';
import { Nodes } from './transport.js';
import { Contacts, Users } from './users.js';
import { Webhooks } from './webhooks.js';

export type { Chat, Target } from './channels.js';
export { JindouError, type Outcome, StoppedError, WebhookError } from './errors.js';
export type { UploadOptions } from './files.js';
export type { AddOptions, Group, GroupOptions } from './groups.js';
export type { Invite, InviteOptions, InvitePreview, InviteState } from './invites.js';
export type { HistoryOptions, Message } from './messages.js';
export type { Button, Content, ContentFields } from './payloads.js';
export type { NewPoll, PollResult, PollTotals } from './polls.js';
export type { Profile } from './profiles.js';
export type { Choice } from './replies.js';
export type { LineOptions, SendOptions } from './sending.js';
export type { Step, StepOptions, StepState } from './steps.js';
export type { ChatOfId, EditOptions } from './stored.js';
export type { EraseOptions, ErasureState, LogOutOptions } from './users.js';
export type { FinishedStream, Reminder, UnreadChat, UnreadMessage } from './webhooks.js';
export type { WebhookEvent, WebhookHeaders, WebhookRequest } from './webhooks.js';
export type { Contacts, Files, Groups, Invites, Stream, Users, Webhooks };

/** Each secret can also be the whole content of its file. */
export interface Options {
  /** The manager token. */
  token?: string;
  /** The secret in `jwt.secret-file`. Only `token()` needs it. */
  jwtSecret?: string;
  /** The secret in `webhook.secret-file`. While you change it, give the old and the new one. */
  webhookSecret?: string | readonly string[];
  /** How long a call can take with all its retries. The default is 20,000. */
  timeoutMs?: number;
  fetch?: typeof fetch;
}

export interface GuestTokenOptions {
  /** In seconds. The default is an hour. */
  expiresIn?: number;
  /** Further claims, such as `iss` and `aud`. */
  claims?: Json;
}

export interface TokenOptions extends GuestTokenOptions {
  /** These two update the profile when the user logs in. */
  name?: string;
  picture?: string;
}

export interface CallOptions {
  /** Says that the call may arrive twice, so it is also retried if its result is unknown. */
  repeatable?: boolean;
  timeoutMs?: number;
}

export interface StreamOptions extends SendOptions {
  /** The users who may stop the stream. All members of the chat can read this list. */
  stoppableBy?: Iterable<string>;
  /** Adds fields to the message, such as `mention`. */
  payload?: Json;
}

/** Controls a node or a cluster of jindou through its manager API. */
export class Jindou {
  readonly users: Users;
  readonly contacts: Contacts;
  readonly groups: Groups;
  readonly invites: Invites;
  readonly files: Files;
  readonly webhooks: Webhooks;
  readonly #nodes: Nodes;
  readonly #jwtSecret: string;

  /** `url` is the address of the manager API, or those of several nodes of one cluster. */
  constructor(url: string | readonly string[], options: Options = {}) {
    checkKeys(options, ['token', 'jwtSecret', 'webhookSecret', 'timeoutMs', 'fetch']);
    const { token, jwtSecret, webhookSecret = [], timeoutMs = 20_000 } = options;
    const nodes = new Nodes(
      [url].flat(),
      secretIn('token', token),
      timeoutMs,
      options.fetch ?? undefined,
    );
    this.#nodes = nodes;
    this.#jwtSecret = secretIn('jwtSecret', jwtSecret);
    this.users = new Users(nodes);
    this.contacts = new Contacts(nodes);
    this.groups = new Groups(nodes);
    this.invites = new Invites(nodes);
    this.files = new Files(nodes);
    const secrets = [webhookSecret].flat().map((x) => secretIn('webhookSecret', x));
    this.webhooks = new Webhooks(secrets.filter(Boolean));
  }

  /** Signs a token with which the user can log in. It makes no request. */
  async token(uid: string, options: TokenOptions = {}): Promise<string> {
    checkKeys(options, ['name', 'picture', 'expiresIn', 'claims']);
    const name = optionalText('name', options.name ?? undefined);
    const picture = optionalText('picture', options.picture ?? undefined);
    checkCanLogIn(checked('uid', uid));
    return this.#sign(options, { name, picture }, { sub: uid });
  }

  /** Signs a token for a guest, who can only watch these public groups. It makes no request. */
  async guestToken(groups: Iterable<string>, options: GuestTokenOptions = {}): Promise<string> {
    checkKeys(options, ['expiresIn', 'claims']);
    const ids = guestGroupsIn(groups);
    return this.#sign(options, {}, { sub: `guest#${crypto.randomUUID()}`, guest_of: ids });
  }

  /** The caller's claims can replace `defaults`, but not `identity`. */
  #sign(options: GuestTokenOptions, defaults: Json, identity: Json): Promise<string> {
    const claims = optionalObject('claims', options.claims ?? undefined);
    const expiresIn = optionalNumber('expiresIn', options.expiresIn) ?? 3600;
    if (!this.#jwtSecret) throw new TypeError('tokens need the option jwtSecret');
    const iat = Math.floor(Date.now() / 1000);
    const times = { iat, exp: iat + Math.ceil(expiresIn) };
    return signJwt(this.#jwtSecret, { ...defaults, ...claims, ...identity, ...times });
  }

  /** Stores and delivers a message, and returns its id. */
  async send(options: Target & Content & SendOptions): Promise<string> {
    checkKeys(options, [...sendKeys, ...contentKeys, 'poll']);
    const feature = options.buttons && 'cards';
    return (await sendMessage(this.#nodes, options, payloadOf(options), feature)).id;
  }

  /** Sends a status line, which clients draw without a bubble, and returns its id. */
  sendLine(options: Target & LineOptions): Promise<string> {
    return sendLine(this.#nodes, options);
  }

  /** Sends an empty message, whose text you then write piece by piece. */
  async stream(options: Target & StreamOptions): Promise<Stream> {
    checkKeys(options, [...sendKeys, 'stoppableBy', 'payload']);
    // With an idempotency key, the same users in another order must give the same content.
    const uids = optionalUids('stoppableBy', options.stoppableBy)?.sort() ?? [];
    const own = payloadOf({ text: '', payload: options.payload });
    const payload = { ...own, ...(uids[0] && { stoppable_by: uids }) };
    const { id, address } = await sendMessage(this.#nodes, options, payload, undefined, true);
    return new Stream(this.#nodes, address, { id, text: '', payload });
  }

  /** Continues a message of the history that is still `streaming`, for example after a crash. */
  resumeStream(message: Message): Stream {
    checkMessage(message);
    if (!message.streaming) throw new TypeError('the message has no open stream');
    const address = { ...addressOf(targetOf(message)), client_msg_no: message.idempotencyKey };
    return new Stream(this.#nodes, address, message);
  }

  /** Reads the messages of a chat, oldest first. It loads each page when the loop reaches it. */
  history(options: HistoryOptions): AsyncGenerator<Message> {
    return history(this.#nodes, options);
  }

  /** Reads the thread that has this message: its root, and then its replies, oldest first. */
  thread(message: Message | string, chat: ChatOfId = {}): AsyncGenerator<Message> {
    return thread(this.#nodes, message, chat);
  }

  /** Checks a press against the stored card. An outdated or forged one gives nothing. */
  choice(message: Message): Promise<Choice | undefined> {
    return choiceOf(this.#nodes, message);
  }

  /**
   * Changes the given fields of a message. The others stay, unless `payload` has a `type`.
   * `buttons: []` closes a card.
   */
  edit(message: Message | string, options: EditOptions): Promise<void> {
    return edit(this.#nodes, message, options);
  }

  /** Removes a message for all users. It also succeeds if the chat has no such message. */
  async recall(message: Message | string, chat: ChatOfId = {}): Promise<void> {
    await recall(this.#nodes, placeOf(message, chat));
  }

  /** Pins a message for all users of its chat. */
  async pin(message: Message | string, chat: ChatOfId = {}): Promise<void> {
    await pin(this.#nodes, placeOf(message, chat), true);
  }

  /** Removes the pin of a message. It also succeeds if there is none. */
  async unpin(message: Message | string, chat: ChatOfId = {}): Promise<void> {
    await pin(this.#nodes, placeOf(message, chat), false);
  }

  /** Reads the present totals of a poll. It gives nothing for another message. */
  async poll(message: Message | string, chat: ChatOfId = {}): Promise<PollTotals | undefined> {
    const place = placeOf(message, chat);
    return (await this.#nodes.run((call) => readMessage(call, place))).poll;
  }

  /** Ends a poll, and returns its result. It also succeeds if the poll is closed. */
  async closePoll(message: Message | string, chat: ChatOfId = {}): Promise<PollTotals> {
    const place = placeOf(message, chat);
    const body = { ...place.chat, message_id: place.id };
    const { poll } = await this.#nodes.run((call) =>
      call.request<{ poll: PollRow }>('harmless', '/poll/close', body),
    );
    return totalsOf(poll);
  }

  /**
   * Makes any call of the manager API: POST with a body, and GET without. It returns the JSON of
   * the response, in which an integer that a number cannot hold exactly is a string.
   */
  async call<T = Json>(path: string, body?: object, options: CallOptions = {}): Promise<T> {
    if (typeof path !== 'string' || !/^\/\S*$/.test(path))
      throw new TypeError('path must begin with /, and have no spaces');
    checkKeys(options, ['repeatable', 'timeoutMs']);
    const isRepeatable = optionalFlag('repeatable', options.repeatable ?? undefined);
    const isGet = body === undefined || body === null;
    const text = isGet
      ? undefined
      : toJson(Array.isArray(body) ? body : checkedObject('body', body));
    const repeated = isHarmlessIfLate(path) ? 'harmless' : 'repeatable';
    const kind = isGet ? 'read' : isRepeatable ? repeated : 'single';
    return this.#nodes.run((call) => call.request(kind, path, text), 'others', options.timeoutMs);
  }
}
