import { ChatError, flag, otherUser } from './api.js';
import type { CallPath, CallRequest, CallResponse } from './calls.js';
import type { Answering } from './link/outgoing.js';
import { roles } from './logic/access.js';
import { cleanName, payloadWithoutKey } from './logic/attachments.js';
import { dataOf } from './logic/file_data.js';
import { chatKey, chatOf, named, randomId } from './logic/ids.js';
import { checkedLabels, labelsField } from './logic/labels.js';
import { messageOfRow, recalled } from './logic/messages.js';
import { typingCommand } from './logic/notices.js';
import { bytesOf, commandType, replyTo, textFields, textType, toBase64 } from './logic/payloads.js';
import { forwardedText } from './logic/polls.js';
import { PollClient } from './polls.js';
import type { FindOptions, FoundChats, SearchOptions, SearchPage } from './search_types.js';
import { cancelled } from './storage/waiting_files.js';
import { seenIn } from './sync/answers.js';
import { findChats } from './sync/chat_search.js';
import { loadFileCode } from './sync/file_code.js';
import type {
  Chat,
  ChatId,
  ChatMessage,
  DiscardResult,
  DraftDetails,
  FileBytes,
  FileOptions,
  Payload,
  ProfileChanges,
  Role,
  SendOptions,
  UploadOptions,
  Watch,
} from './types.js';
import type { GroupWatch } from './watch_types.js';

const searchRows = 20;

/** The actions of `Chat`. */
export class Client extends PollClient implements Chat {
  /** The last `createGroup`, until it succeeds. After a failure, the node can have the group. */
  private creation?: { of: string; requestId: string };

  async open(chat: ChatId, around?: number | 'unread'): Promise<void> {
    await this.session.list.ready(chat);
    await this.session.list.of(chat).open(around);
  }

  loadOlder(chat: ChatId): Promise<void> {
    return this.session.list.of(chat).loadOlder();
  }

  loadNewer(chat: ChatId): Promise<void> {
    return this.session.list.of(chat).loadNewer();
  }

  markRead(chat: ChatId, seq?: number): void {
    this.session.markRead(chat, seq);
  }

  watch(users: readonly Watch[]): void {
    this.session.watcher.watch(users);
  }

  watchGroup(group: ChatId): GroupWatch {
    return this.session.crowds.watch(group);
  }

  async search(text: string, { chat, page = 1, labels }: SearchOptions = {}) {
    if (!text.trim()) return { messages: [], total: 0, more: false };
    const found = await this.session.api.call('/message/search', {
      ...(chat && named(chat)),
      ...labelsField(checkedLabels(labels)),
      payload: { content: text, name: text },
      limit: searchRows,
      page,
    });
    const messages = (found.messages ?? []).map((x) => {
      const { notes } = this.session.list;
      if (x.notes_of && !notes.find(x.channel_id)?.links.ticket) {
        notes.link(x.notes_of, x.channel_id);
        this.session.changed();
      }
      const hit = this.marked(messageOfRow(chatOf(x), x, this.uid));
      this.hits.add(hit);
      return hit;
    });
    const { total, incomplete } = found;
    const more = page * searchRows < total;
    return { messages, total, more, ...(incomplete && { incomplete }) } as SearchPage;
  }

  async findChats(text: string, options: FindOptions = {}): Promise<FoundChats> {
    if (!text.trim()) return { chats: [] };
    const { found, next } = await findChats(this.session, text, options);
    return { chats: found.map((x) => this.summary(x)), next };
  }

  send(chat: ChatId, content: string | object, options: SendOptions = {}) {
    return this.sendPayload(chat, this.payloadOf(content, options), undefined, true, options);
  }

  queueFile(
    chat: ChatId,
    file: Blob | FileBytes,
    options: Omit<FileOptions, 'signal'> = {},
  ): ChatMessage {
    const { files, outbox } = this.session.persistence;
    const { width, height, duration, original, tracked = true, onProgress, caption } = options;
    const data = dataOf(file);
    const { type, size } = data;
    const name = cleanName(options.name ?? (file as File).name);
    const details = { name, type, size, width, height, original, tracked, cover: options.cover };
    const content = { ...payloadWithoutKey(details, duration), content: caption || undefined };
    const payload = this.payloadOf(content, options);
    const clientMsgNo = randomId();
    this.needOpen();
    files.all.set(clientMsgNo, { chat, details, data, onProgress, memoryOnly: !outbox });
    return this.sendPayload(chat, payload, clientMsgNo, false, options);
  }

  async sendFile(
    chat: ChatId,
    file: Blob | FileBytes,
    options: FileOptions = {},
  ): Promise<ChatMessage> {
    const { signal } = options;
    if (signal?.aborted) throw cancelled();
    const message = this.queueFile(chat, file, options);
    const discard = () => void this.discard(message);
    signal?.addEventListener('abort', discard);
    const result = await new Promise<ChatMessage | ChatError | undefined>((onEnd) =>
      this.session.persistence.files.change(message.key, { onEnd }),
    );
    signal?.removeEventListener('abort', discard);
    if (!(result instanceof ChatError)) return result ?? message;
    // The caller still has the file, and can call again.
    await this.discard(message);
    throw result;
  }

  async forward(message: ChatMessage, chat: ChatId, { tracked = true } = {}) {
    if (message.recalled || message.shortened || message.upload)
      throw new ChatError(400, 'invalid_request', 'the message is recalled, or is not complete');
    const { api } = this.session;
    const allow = async (key: string) =>
      api.call('/file/forward', {
        ...named(chat),
        key,
        from_channel_id: message.chat.id,
        from_channel_type: message.chat.type,
        ...(tracked && { tracked: 1 }),
      });
    const { payload, stream, choice } = message;
    const isPress = choice && payload?.type === textType;
    if (
      !payload ||
      stream ||
      isPress ||
      payload.poll ||
      this.isCard(message) ||
      this.isLine(message)
    )
      return this.send(chat, forwardedText(message), { keepUnread: true });
    const copy: Record<string, unknown> = { ...payload, reply: undefined, mention: undefined };
    if (message.file) await allow(message.file.key);
    // Without its thumbnail, the picture is its own preview.
    if (message.file?.thumbnail)
      await allow(message.file.thumbnail).catch(() =>
        Object.assign(copy, { thumbnail: undefined, cover: undefined }),
      );
    return this.send(chat, copy, { keepUnread: true });
  }

  async upload(chat: ChatId, file: Blob | FileBytes, options: UploadOptions = {}): Promise<string> {
    const { uploadFile } = await loadFileCode();
    return (await uploadFile(this.session, chat, dataOf(file), options)).key;
  }

  link(chat: ChatId, key: string, name?: string): Promise<string> {
    return this.session.files.freshUrl(chat, key, name);
  }

  resend(message: ChatMessage): void {
    const failed = this.stateOf(message.chat).pending.get(message.key);
    if (failed?.state === 'failed' && failed.payload)
      this.sendPayload(failed.chat, failed.payload, failed.clientMsgNo, false, {
        keepUnread: failed.keepsUnread,
        seenTo: 0,
      });
  }

  discard(message: ChatMessage): Promise<DiscardResult> {
    return this.session.persistence.waiting.discard(message);
  }

  async edit(
    message: ChatMessage,
    content: string | object,
    options: Pick<SendOptions, 'mention' | 'format'> = {},
  ): Promise<void> {
    if (message.shortened)
      throw new ChatError(400, 'invalid_request', 'the message is only a preview');
    const old = message.payload ?? {};
    const fields =
      typeof content === 'string'
        ? { ...old, content }
        : { reply: old.reply, mention: old.mention, ...content };
    const loader = this.session.list.of(message.chat);
    try {
      await this.call('/message/update', {
        ...named(message.chat),
        message_id: message.id,
        request_id: randomId(),
        expected_version: String(message.version),
        expected_content_epoch: this.session.api.epoch ?? '0',
        payload: toBase64(
          bytesOf({ type: old.type ?? textType, ...fields, ...textFields(options) }),
        ),
      });
    } catch (error) {
      if (error instanceof ChatError && error.code === 'version_conflict')
        await loader.refresh(message);
      throw error;
    }
    await loader.refresh(message);
  }

  async recall(message: ChatMessage): Promise<void> {
    const { data } = await this.session.api.call('/message/delete', {
      ...named(message.chat),
      message_ids: [message.id],
    });
    const loader = this.session.list.of(message.chat);
    const known = () => loader.state.find(message.seq);
    if (data.deleted.length === 0) {
      // The node skips a message that is recalled already, and one of another sender.
      const stored = await loader.refresh(message);
      if ((stored ?? known())?.recalled === false)
        throw new ChatError(403, 'not_allowed', 'the user may not recall this message');
    } else if (!known()?.recalled) {
      loader.state.revise(recalled({ ...message, blocked: false, replyCount: undefined }));
      loader.check();
      this.session.changed();
    }
  }

  async stop(message: ChatMessage): Promise<void> {
    await this.call('/message/stop', { ...named(message.chat), message_id: message.id });
    await this.session.list.of(message.chat).refresh(message);
  }

  react(message: ChatMessage, emoji: string): Promise<void> {
    return this.setReaction(message, emoji);
  }

  sendTyping(chat: ChatId): void {
    const { observed, typing } = this.stateOf(chat);
    const { crowds, directory } = this.session;
    const isRejected = observed || crowds.has(chat) || directory.knownProfile(chat).frozen;
    if (this.status !== 'online' || isRejected || !typing.announces(Date.now())) return;
    const param = { ...named(chat), from_uid: this.uid };
    this.session.sender.send(
      chat,
      bytesOf({ type: commandType, cmd: typingCommand, param }),
      false,
    );
  }

  setDraft(chat: ChatId, text: string, details?: DraftDetails): void {
    this.session.persistence.drafts.set(chat, text, details);
  }

  async changeProfile(chat: ChatId, changes: ProfileChanges): Promise<void> {
    const { name, logo, extra, hidePresence } = changes;
    await this.call('/channel/profile', {
      ...named(chat),
      name,
      logo,
      extra: extra as Payload,
      hide_presence: flag(hidePresence),
    });
    this.session.directory.profileChanged(chat);
  }

  async changeLogo(
    chat: ChatId,
    picture: Blob | FileBytes,
    options: UploadOptions = {},
  ): Promise<void> {
    const logo = await this.upload(chat, picture, { ...options, tracked: options.tracked ?? true });
    await this.changeProfile(chat, { logo });
  }

  async createGroup(name: string, uids: readonly string[]): Promise<ChatId> {
    const of = JSON.stringify([name, [...uids].sort()]);
    if (this.creation?.of !== of) this.creation = { of, requestId: randomId() };
    const { creation } = this;
    const body = { request_id: creation.requestId, name, subscribers: uids };
    const group = chatOf(await this.call('/channel/create', body));
    if (this.creation === creation) this.creation = undefined;
    const state = this.stateOf(group);
    Object.assign(state, { listed: true, time: state.time || this.nodeTime() });
    this.session.list.request(group);
    this.session.changed();
    return group;
  }

  async addMembers(group: ChatId, uids: readonly string[]): Promise<readonly string[]> {
    const body = { ...named(group), subscribers: uids };
    const response = await this.session.api.call('/channel/subscriber_add', body);
    this.session.directory.membersChanged(group);
    return response.skipped_uids ?? [];
  }

  removeMembers(group: ChatId, uids: readonly string[]): Promise<void> {
    return this.changeMembers('/channel/subscriber_remove', group, { subscribers: uids });
  }

  changeRole(group: ChatId, uid: string, role: Role): Promise<void> {
    return this.changeMembers('/channel/role', group, {
      member_uid: uid,
      role: roles.indexOf(role),
    });
  }

  async leave(group: ChatId, { forbidAdding = false } = {}): Promise<void> {
    await this.session.list.ready();
    if (forbidAdding) await this.blockGroup(group, true);
    const { leaving, list } = this.session;
    leaving.add(chatKey(group));
    try {
      await this.call('/channel/subscriber_remove', { ...named(group), subscribers: [this.uid] });
      list.remove(group, 'left');
    } finally {
      leaving.delete(chatKey(group));
    }
  }

  call<Path extends CallPath>(path: Path, body: CallRequest<Path>): Promise<CallResponse<Path>> {
    return this.session.api.call(path, body);
  }

  refresh(): void {
    this.session.list.request();
  }

  reconnect(): void {
    this.session.connection.check();
  }

  close(): Promise<readonly ChatMessage[]> {
    return this.session.persistence.close();
  }

  logout(): Promise<readonly ChatMessage[]> {
    return this.session.persistence.logout();
  }

  private payloadOf(content: string | object, options: SendOptions): Payload {
    const { replyTo: quoted, keepUnread } = options;
    return {
      ...(typeof content === 'string' ? { type: textType, content } : content),
      ...(quoted && { reply: replyTo(quoted, this.profile(quoted.from).name, keepUnread) }),
      ...textFields(options),
    };
  }

  private needOpen(): void {
    if (this.status === 'closed') throw new ChatError(0, 'closed', 'the chat is closed');
    if (this.status === 'other_user') throw otherUser();
  }

  private sendPayload(
    chat: ChatId,
    payload: Payload,
    clientMsgNo?: string,
    isNew = !clientMsgNo,
    { keepUnread, seenTo = seenIn(this.stateOf(chat)) }: Answering = {},
  ): ChatMessage {
    this.needOpen();
    const { sender, mirror, listeners } = this.session;
    const packet = sender.send(chat, bytesOf(payload), true, clientMsgNo, { keepUnread, seenTo });
    const state = this.stateOf(chat);
    const message = state.pending.get(packet.clientMsgNo) as ChatMessage;
    if (isNew) listeners.guard(() => mirror?.announceOwn(message, packet.clientSeq));
    if (state.hasNewer && !keepUnread && !(payload.reply as Payload | undefined)?.keep_unread)
      this.open(chat).catch((error: unknown) => this.session.failed(error));
    return message;
  }
}
