// The texts of the user history, the rejections and the search for sent messages.
import type { Phrase } from './phrase';

export const support = {
  userEvents: ['Logins, rejections and pushes', '登录、拒绝与推送记录'],
  userEventsHint: [
    'From the memory of all nodes. Newer events replace older ones, and a restart removes them.',
    '来自所有节点的内存。新事件会取代旧事件，重启后清空。',
  ],
  noUserEvents: ['The nodes remember no such event.', '各节点没有此类事件的记录。'],
  allEvents: ['All', '全部'],
  onlyRejections: ['Rejections', '仅拒绝'],
  onlyPushes: ['Pushes', '仅推送'],
  onlyReminders: ['Reminders', '仅提醒'],
  pushReplaced: ['The push of message {0} has replaced this one.', '消息 {0} 的推送取代了这一条。'],
  historyOff: [
    'Nodes that keep no history: {0}. See the option inspection.user-history-bytes-max.',
    '有 {0} 个节点不保存历史。见配置项 inspection.user-history-bytes-max。',
  ],
  reasonCode: ['Reason code {0}', '原因码 {0}'],
  httpStatus: ['HTTP status {0}', 'HTTP 状态码 {0}'],
  deviceFlag: ['Device flag {0}', '设备标识 {0}'],
  repeated: ['{0} times', '{0} 次'],
  rejections: ['Rejections by reason', '按原因统计的拒绝'],
  rejectionsAbout: [
    'Logins, messages and calls of clients. Of the back end, only uploads for users count.',
    '客户端的登录、消息和调用。后端的调用只统计代用户发起的上传。',
  ],
  noRejections: ['The nodes remember no rejection in this time.', '各节点在此期间没有拒绝记录。'],
  byReason: ['By reason', '按原因查看'],
  allReasons: ['All reasons', '所有原因'],
  findSent: ['Find a message by sender and receiver', '按发送者和接收者查找消息'],
  findSentHint: [
    'Or enter in the search box: from:ann to:bob at:14:30. The time is optional. It is in your ' +
      'time zone. The search covers an hour before and after it.',
    '也可在搜索框输入：from:ann to:bob at:14:30。时间可省略，按本地时区计算，搜索范围为前后各一小时。',
  ],
  chatLists: [
    'The deny list and the allow list of the receiver decide about a one-to-one chat:',
    '单聊由接收者的黑名单和白名单决定：',
  ],
  sender: ['Sender', '发送者'],
  receiverOrGroup: ['Receiver or group', '接收者或群组'],
  aboutTime: ['Approximate time', '大致时间'],
  sentAbout: [
    'Stored messages and recent rejections, the nearest in time first',
    '已保存的消息和最近被拒绝的消息，时间最接近的在前',
  ],
  sentIncomplete: [
    'The channel has too many messages to read them all. Give a more exact time.',
    '该频道消息过多，未能全部读取。请提供更准确的时间。',
  ],
  invalidTime: [
    'Write the time as 14:30 or as 2026-03-01 14:30.',
    '时间格式应为 14:30 或 2026-03-01 14:30。',
  ],
} as const satisfies Record<string, Phrase>;

export const eventKinds: Record<string, Phrase> = {
  login: ['Login', '登录'],
  disconnect: ['Disconnect', '断开连接'],
  login_rejected: ['Login rejected', '登录被拒绝'],
  send_rejected: ['Message rejected', '消息被拒绝'],
  call_rejected: ['Call rejected', '调用被拒绝'],
  push_sent: ['Push sent', '推送已发送'],
  push_skipped: ['Push skipped', '推送已跳过'],
  push_failed: ['Push failed', '推送失败'],
  push_unknown: ['Push unknown', '推送状态未知'],
  reminder_sent: ['Reminder sent', '提醒已发送'],
  reminder_skipped: ['Reminder skipped', '提醒已跳过'],
  reminder_failed: ['Reminder failed', '提醒失败'],
  reminder_waiting: ['Reminder not sent yet', '提醒尚未发送'],
  reminder_unknown: ['Reminder unknown', '提醒状态未知'],
};
