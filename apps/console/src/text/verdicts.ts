// The answers of the command `why`.
import type { Phrase } from './phrase';
import type { Tone } from './states';

export interface Verdict {
  tone: Tone;
  title: Phrase;
  meaning: Phrase;
}

/** The fact `webhook`. */
export const webhookStates = {
  retried: [
    'The back end has not accepted the webhook for this message. The node tries again.',
    '后端尚未接受这条消息的 Webhook，节点会继续重试。',
  ],
  waiting: [
    'The webhook waits, because the back end has not accepted an earlier message of this channel.',
    '后端尚未接受该频道中更早的一条消息，因此这条消息的 Webhook 仍在等待。',
  ],
  skipped: [
    'The back end has rejected the webhook for this message, and the node has skipped it.',
    '后端拒绝了这条消息的 Webhook，节点已将其跳过。',
  ],
} satisfies Record<string, Phrase>;

export const verdicts: Record<string, Verdict> = {
  'acknowledged': {
    tone: 'good',
    title: ['Delivered', '已送达'],
    meaning: [
      'The client has received the message and acknowledged it.',
      '客户端已收到消息并确认。',
    ],
  },
  'written': {
    tone: 'good',
    title: ['Written', '已写出'],
    meaning: [
      'The message was written to the connection. It is a noPersist message, ' +
        'so no acknowledgement is expected.',
      '消息已写入连接。它是不存储的消息，因此不需要确认。',
    ],
  },
  'sent by this connection itself': {
    tone: 'good',
    title: ['Own message', '自己发送的消息'],
    meaning: [
      'This connection sent the message, so it gets no copy.',
      '消息由该连接发出，因此不会再推送给它。',
    ],
  },
  'marked as read': {
    tone: 'good',
    title: ['Marked as read', '已标记为已读'],
    meaning: [
      'The read position of the user is at or past this message.',
      '该用户的已读位置已到达或超过这条消息。',
    ],
  },
  'marked as delivered': {
    tone: 'good',
    title: ['Marked as delivered', '已标记为送达'],
    meaning: [
      'A client of the user has reported the messages up to here as delivered.',
      '该用户的客户端已报告收到了到此为止的消息。',
    ],
  },
  'conversation deleted': {
    tone: 'info',
    title: ['Conversation deleted', '会话已删除'],
    meaning: [
      'The conversation of the user was deleted after this message.',
      '该用户的会话在这条消息之后被删除。',
    ],
  },
  'deleted': {
    tone: 'info',
    title: ['Deleted', '已删除'],
    meaning: [
      'The message was deleted or recalled, so no client gets it any more.',
      '消息已被删除或撤回，客户端不会再收到它。',
    ],
  },
  'no longer stored': {
    tone: 'info',
    title: ['No longer stored', '已不再存储'],
    meaning: [
      'The message has expired, or retention or a purge has removed it.',
      '消息已过期，或已被保留策略或清空操作移除。',
    ],
  },
  'banned': {
    tone: 'bad',
    title: ['Banned', '已封禁'],
    meaning: [
      'The user had no connection, and cannot log in now because of a ban.',
      '用户当时没有连接，现在因被封禁而无法登录。',
    ],
  },
  'outcome unknown': {
    tone: 'warn',
    title: ['Outcome unknown', '结果未知'],
    meaning: [
      'The sender got an error, but the Raft log may still store the message.',
      '发送方收到了错误，但 Raft 日志仍可能存储这条消息。',
    ],
  },
  'off line': {
    tone: 'info',
    title: ['Offline', '不在线'],
    meaning: [
      'The user was offline. The message is stored, so a client can sync it.',
      '用户当时不在线。消息已存储，客户端可以同步获取。',
    ],
  },
  'a command': {
    tone: 'info',
    title: ['Waits for a sync', '等待同步'],
    meaning: [
      'This is a command message. It is kept until the client syncs.',
      '这是命令消息，会保留到客户端同步为止。',
    ],
  },
  'noPersist while off line': {
    tone: 'warn',
    title: ['Offline, and not stored', '不在线，且消息不存储'],
    meaning: [
      'The user was offline, and a noPersist message is not stored.',
      '用户当时不在线，而这条消息不会被存储。',
    ],
  },
  'not a member then': {
    tone: 'warn',
    title: ['Not a member', '不是成员'],
    meaning: [
      'The user was not a member of the channel when the message was sent.',
      '消息发送时，该用户不是频道成员。',
    ],
  },
  'removed since': {
    tone: 'warn',
    title: ['Removed later', '之后被移出'],
    meaning: [
      'The user was offline, and was removed from the channel after the message was sent.',
      '用户当时不在线，并在消息发送后被移出频道。',
    ],
  },
  "waits in the user's queue": {
    tone: 'warn',
    title: ['In the user queue', '在用户队列中'],
    meaning: [
      'The message waits for the user actor of its sender.',
      '消息正在等待发送方的用户 Actor 处理。',
    ],
  },
  "waits in the channel's queue": {
    tone: 'warn',
    title: ['In the channel queue', '在频道队列中'],
    meaning: ['The message waits for the channel actor.', '消息正在等待频道 Actor 处理。'],
  },
  "waits in the log's queue": {
    tone: 'warn',
    title: ['In the Raft log', '在 Raft 日志中'],
    meaning: ['The Raft log has not committed the message yet.', 'Raft 日志尚未提交这条消息。'],
  },
  'waits in the push queue': {
    tone: 'warn',
    title: ['In the push queue', '在推送队列中'],
    meaning: ['The message is accepted and waits to be pushed.', '消息已被接受，正在等待推送。'],
  },
  'written and not acknowledged': {
    tone: 'warn',
    title: ['Not acknowledged', '尚未确认'],
    meaning: [
      'The message was written to the connection. The client has not acknowledged it yet.',
      '消息已写入连接，客户端尚未确认。',
    ],
  },
  'slow reader': {
    tone: 'warn',
    title: ['Slow client', '客户端读取过慢'],
    meaning: [
      'The client reads too slowly, so the message was not written.',
      '客户端读取过慢，消息未能写出。',
    ],
  },
  'push queue was full': {
    tone: 'bad',
    title: ['Push queue was full', '推送队列已满'],
    meaning: [
      'The message was not pushed, because the push queue was full.',
      '推送队列已满，消息未被推送。',
    ],
  },
  'tries used up': {
    tone: 'bad',
    title: ['Never acknowledged', '始终未确认'],
    meaning: [
      'The client has acknowledged none of the tries, and the node has stopped trying.',
      '客户端对每次重试都没有确认，节点已停止重试。',
    ],
  },
  'connection lost': {
    tone: 'bad',
    title: ['Connection closed', '连接已断开'],
    meaning: [
      'The connection closed before the client acknowledged the message.',
      '客户端确认之前连接已断开。',
    ],
  },
  'refused': {
    tone: 'bad',
    title: ['Rejected', '已拒绝'],
    meaning: [
      'The node rejected the message, so no user has received it.',
      '节点拒绝了这条消息，因此没有用户收到。',
    ],
  },
  'set aside': {
    tone: 'bad',
    title: ['Quarantined', '已隔离'],
    meaning: ['A handler failed twice on this message.', '处理器两次处理这条消息均失败。'],
  },
  'no such message': {
    tone: 'plain',
    title: ['No such message', '消息不存在'],
    meaning: [
      'The store and the traces do not have this message.',
      '存储和跟踪记录中都没有这条消息。',
    ],
  },
  'not remembered': {
    tone: 'plain',
    title: ['No longer known', '已无记录'],
    meaning: ['The nodes cannot say for certain what has happened.', '节点无法确定发生了什么。'],
  },
};

export const senderLabel: Phrase = ['Sender', '发送方'];

/** The values of the fact `unknown_because`. */
export const missingEvidence: Record<string, Phrase> = {
  traces: [
    'The traces of at least one node do not cover the message, for example after a restart.',
    '至少一个节点的跟踪记录未覆盖这条消息，例如节点重启过。',
  ],
  silent: ['A node does not respond, and it may know more.', '有节点没有响应，它可能有更多记录。'],
  stale: [
    'A node lags, or cannot read this part of its store.',
    '有节点落后，或无法读取这部分存储。',
  ],
  members: [
    'The receivers at the time of the message are no longer known.',
    '已无法确定消息发送时的接收方。',
  ],
  imported: [
    'The message was imported, so its delivery was not traced.',
    '这是导入的消息，没有投递记录。',
  ],
  not_found: [
    'The name may be wrong, or the message was rejected, deleted or not stored.',
    '标识可能有误，也可能消息已被拒绝、删除或未存储。',
  ],
};
