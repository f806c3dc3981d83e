// Takes the messages that the node does not store: its notices, and the command `typing`.
import { groupType, personType } from '../logic/ids.js';
import type { ReceiptRow } from '../logic/marks.js';
import { commandOf, type Notice } from '../logic/notices.js';
import { takeReactions } from '../logic/reaction_notices.js';
import { knowsReading, takeReading } from '../logic/reading_notices.js';
import { typingMs } from '../logic/typing.js';
import type { StorageHost } from '../storage/storage_host.js';
import type { ChatMessage } from '../types.js';
import type { Crowds } from './crowds.js';
import type { JoinRequests } from './join_requests.js';
import type { Watcher } from './watcher.js';

interface CommandHost extends StorageHost {
  readonly watcher: Watcher;
  readonly crowds: Crowds;
  readonly requests: JoinRequests;
}

/** Most notices are only hints, and the row of their chat says what has changed. */
function takeNotice(host: CommandHost, { name, chat, param, feed }: Notice): void {
  const state = chat && host.list.find(chat)?.state;
  const isDraft = name === 'syncConversationExtra' && chat?.type === personType && !state?.listed;
  if (name === 'blocksUpdate' || isDraft) {
    host.account.outdate(isDraft ? 'drafts' : 'blocks');
    host.list.request();
  } else if (name === 'onlineStatus') {
    host.watcher.onNotice(param);
  } else if (chat && name === 'channelUpdate') {
    if (chat.type === personType && chat.id === host.api.uid) host.directory.outdateRights();
    if (chat.type === groupType && host.list.labels.inUse) host.list.request(chat);
    host.directory.profileChanged(chat);
    host.watcher.onChatChanged(chat);
    host.requests.check(chat);
  } else if (state?.listed && name === 'syncReceipts') {
    host.touch(state.chat, () => state.receipts.raise(param.receipts as ReceiptRow[]));
  } else if (state?.listed && name === 'syncMessageReaction') {
    // As the rows of the feed, those of a notice keep their order with the reads of the history.
    void host.list
      .of(state.chat)
      .inOrder(() => host.touch(state.chat, () => takeReactions(state, feed)));
  } else if (state?.listed && name === 'unreadClear' && takeReading(state, param)) {
    host.changed();
  } else if (name !== 'unreadClear' || !state || !knowsReading(state, param)) {
    host.list.request(chat, name === 'memberUpdate' ? ['members'] : []);
  }
}

function takeTyping(host: CommandHost, { chat, from }: ChatMessage): void {
  host.list.find(chat)?.state.typing.start(from, Date.now());
  host.changed();
  setTimeout(() => host.changed(), typingMs + 10);
}

export function takeTransient(host: CommandHost, message: ChatMessage): void {
  const command = commandOf(message);
  if (command.kind === 'forged') return;
  if (command.kind === 'notice' && !host.crowds.covers(command)) takeNotice(host, command);
  if (command.kind === 'typing' && !message.mine && !host.account.blocks.has(message.from))
    takeTyping(host, message);
  host.listeners.guard(() => host.mirror?.announce(message));
}
