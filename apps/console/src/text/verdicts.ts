// The answers of the command `why`.
import type { Phrase } from './language';
import type { Tone } from './states';

export interface Verdict {
  tone: Tone;
  title: Phrase;
  meaning: Phrase;
}

export const verdicts: Record<string, Verdict> = {
  'acknowledged': {
    tone: 'good',
    title: ['Delivered', '已送达'],
    meaning: [
      'The client has received the message and acknowledged it.',
      '客户端已收到消息并确认。'],
  },
  'written': {
    tone: 'good',
    title: ['Written', '已写出'],
    meaning: [
      'The message was written to the connection. It is a noPersist message, '
      + 'so no acknowledgement is expected.',
      '消息已写入连接。它是不存储的消息，因此不需要确认。'],
  },
  'sent by this connection itself': {
    tone: 'good',
    title: ['Own message', '自己发送的消息'],
    meaning: [
      'This connection sent the message, so it gets no copy.',
      '消息由该连接发出，因此不会再推送给它。'],
  },
  'off line': {
    tone: 'info',
    title: ['Offline', '不在线'],
    meaning: [
      'The user was offline. The client gets the message when it syncs.',
      '用户当时不在线。客户端同步时会收到这条消息。'],
  },
  'a command': {
    tone: 'info',
    title: ['Waits for a sync', '等待同步'],
    meaning: [
      'This is a command message. It is kept until the client syncs.',
      '这是命令消息，会保留到客户端同步为止。'],
  },
  'noPersist while off line': {
    tone: 'warn',
    title: ['Offline, and not stored', '不在线，且消息不存储'],
    meaning: [
      'The user was offline, and a noPersist message is not stored.',
      '用户当时不在线，而这条消息不会被存储。'],
  },
  'not a member then': {
    tone: 'warn',
    title: ['Not a member', '不是成员'],
    meaning: [
      'The user was not a member of the channel when the message was sent.',
      '消息发送时，该用户不是频道成员。'],
  },
  'removed since': {
    tone: 'warn',
    title: ['No longer a member', '已不是成员'],
    meaning: [
      'The user was removed from the channel after the message was sent.',
      '消息发送后，该用户已被移出频道。'],
  },
  "waits in the user's queue": {
    tone: 'warn',
    title: ['In the user queue', '在用户队列中'],
    meaning: [
      'The message waits for the user actor of its sender.',
      '消息正在等待发送方的用户 Actor 处理。'],
  },
  "waits in the channel's queue": {
    tone: 'warn',
    title: ['In the channel queue', '在频道队列中'],
    meaning: [
      'The message waits for the channel actor.',
      '消息正在等待频道 Actor 处理。'],
  },
  "waits in the log's queue": {
    tone: 'warn',
    title: ['In the Raft log', '在 Raft 日志中'],
    meaning: [
      'The Raft log has not committed the message yet.',
      'Raft 日志尚未提交这条消息。'],
  },
  'waits in the push queue': {
    tone: 'warn',
    title: ['In the push queue', '在推送队列中'],
    meaning: [
      'The message is stored and waits for a pusher.',
      '消息已存储，正在等待推送。'],
  },
  'written and not acknowledged': {
    tone: 'warn',
    title: ['Not acknowledged', '尚未确认'],
    meaning: [
      'The message was written to the connection. The client has not acknowledged it yet.',
      '消息已写入连接，客户端尚未确认。'],
  },
  'slow reader': {
    tone: 'warn',
    title: ['Slow client', '客户端读取过慢'],
    meaning: [
      'The client reads too slowly, so the message was not written.',
      '客户端读取过慢，消息未能写出。'],
  },
  'push queue was full': {
    tone: 'bad',
    title: ['Push queue was full', '推送队列已满'],
    meaning: [
      'The message was not pushed, because the push queue was full.',
      '推送队列已满，消息未被推送。'],
  },
  'tries used up': {
    tone: 'bad',
    title: ['Never acknowledged', '始终未确认'],
    meaning: [
      'The client has acknowledged none of the tries, and the node has stopped trying.',
      '客户端对每次重试都没有确认，节点已停止重试。'],
  },
  'connection lost': {
    tone: 'bad',
    title: ['Connection lost', '连接已断开'],
    meaning: [
      'The connection closed before the client acknowledged the message.',
      '客户端确认之前连接已断开。'],
  },
  'refused': {
    tone: 'bad',
    title: ['Rejected', '已拒绝'],
    meaning: [
      'The node rejected the message, so no user has received it.',
      '节点拒绝了这条消息，因此没有用户收到。'],
  },
  'set aside': {
    tone: 'bad',
    title: ['Quarantined', '已隔离'],
    meaning: [
      'A handler failed twice on this message.',
      '处理器两次处理这条消息均失败。'],
  },
  'no such message': {
    tone: 'plain',
    title: ['No such message', '消息不存在'],
    meaning: [
      'The store and the traces do not have this message.',
      '存储和跟踪记录中都没有这条消息。'],
  },
  'not remembered': {
    tone: 'plain',
    title: ['No longer known', '已无记录'],
    meaning: [
      'The message is older than the traces that the nodes keep in memory.',
      '这条消息早于各节点内存中保留的跟踪记录。'],
  },
};
