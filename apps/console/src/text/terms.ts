// Other fixed words in the responses of the shell's commands.
import type { Phrase } from './phrase';

export const terms = {
  yes: ['Yes', '是'],
  no: ['No', '否'],
  user: ['User', '用户'],
  channel: ['Channel', '频道'],
  pusher: ['Pusher', '推送'],
  message: ['Message', '消息'],
  log: ['Raft log', 'Raft 日志'],
  chat: ['Chat', '聊天'],
  command: ['Command', '命令'],
  type: ['Channel type', '频道类型'],
  options: ['Node options', '节点配置'],
  app: ['App', 'App'],
  web: ['Web', 'Web'],
  pc: ['PC', 'PC'],
  other: ['Other', '其他'],
  author: ['The author', '作者'],
  administrator: ['An administrator', '群管理员'],
  moderator: ['A moderator', '审核员'],
  back_end: ['The back end', '业务后端'],
  erasure: ['An erasure', '数据抹除'],
  red_dot: ['Red dot', '红点'],
  sync_once: ['Sync once', '只同步一次'],
  imported: ['Imported', '导入'],
  stream: ['Stream', '流式'],
  nothing: ['Nothing', '无'],
  'its record': ['Its record', '自身记录'],
  'its record and lists': ['Its record and lists', '自身记录与名单'],
  'the record of a device': ['The record of a device', '设备记录'],
  'the back end': ['The back end', '业务后端'],
  'the log': ['The Raft log', 'Raft 日志'],
  absent: ['The actor is not in memory', 'Actor 不在内存中'],
  not_committed: ['Not committed yet', '尚未提交'],
  'nobody is on line': ['No receiver is online on this node', '该节点上没有在线的接收方'],
  'reads too slowly': ['reads too slowly', '读取过慢'],
  'about to end': ['is about to close', '即将关闭'],
  'set aside': ['quarantined', '已隔离'],
} satisfies Record<string, Phrase>;

export const channelTypes = {
  1: ['One-to-one', '单聊'],
  2: ['Group', '群组'],
  3: ['Customer service', '客服'],
  4: ['Community', '社区'],
  5: ['Community topic', '社区话题'],
  6: ['Info', '资讯'],
  7: ['Data', '数据'],
  8: ['Temporary', '临时'],
  9: ['Live', '直播'],
  10: ['Visitors', '访客'],
  11: ['Agent', '智能体'],
  12: ['Agent group', '智能体群组'],
} satisfies Record<string, Phrase>;

export const stages = {
  read: ['Read', '读取'],
  user_queue: ['User queue', '用户队列'],
  permission: ['Permission', '权限校验'],
  channel_queue: ['Channel queue', '频道队列'],
  log: ['Raft log', 'Raft 日志'],
  apply: ['Apply', '应用'],
  push_queue: ['Push queue', '推送队列'],
  write: ['Write', '写出'],
  ack: ['Acknowledge', '客户端确认'],
} satisfies Record<string, Phrase>;

/** The fact `trace` of `message`. */
export const traces = {
  complete: ['The time that the message spent in each stage', '消息在各阶段的耗时'],
  partial: ['Only the deliveries are known.', '只有投递阶段的记录。'],
  gone: ['The nodes no longer have a trace of this message.', '各节点已没有这条消息的跟踪记录。'],
} satisfies Record<string, Phrase>;

export const tapEvents = {
  read: ['Received', '收到消息'],
  'read over HTTP': ['Received over HTTP', '通过 HTTP 收到消息'],
  'submitted to the channel': ['Passed to the channel', '提交给频道'],
  'proposed to the log': ['Proposed to the Raft log', '提交给 Raft 日志'],
  answered: ['Responded to the sender', '已答复发送方'],
  'taken as read marks': ['Taken as read marks', '作为已读标记处理'],
  'stream event': ['Stream event', '流式事件'],
  pushed: ['Pushed', '已推送'],
  'push queue full': ['Push queue full', '推送队列已满'],
  acknowledged: ['Acknowledged', '已确认'],
  'written again': ['Written again', '已重发'],
  'logged in': ['Logged in', '已登录'],
  'connection ended': ['Connection closed', '连接已关闭'],
  'reads too slowly': ['Reads too slowly', '读取过慢'],
  silent: ['Node is silent', '节点无响应'],
} satisfies Record<string, Phrase>;

/** The fact `step` of `upgrade status`. */
export const upgradeSteps = {
  nothing: ['No upgrade is in progress.', '当前没有进行中的升级。'],
  join: ['Wait until this node has joined the Raft groups.', '请等待该节点加入各 Raft 组。'],
  finalizing: ['The upgrade is being finalized.', '正在完成升级。'],
  upgrade_node: [
    'Upgrade this node next, when it is safe to stop:',
    '可以安全停止时，请升级该节点：',
  ],
  start_node: ['Start this node with the new release:', '请用新版本启动该节点：'],
  finalize: ['All nodes are upgraded. You can finalize now.', '所有节点均已升级，可以完成升级。'],
} satisfies Record<string, Phrase>;

/** The column `job` of `member list`. */
export const memberJobs = {
  add: ['Adding a member', '正在添加成员'],
  replace: ['Replacing a member', '正在替换成员'],
  remove: ['Removing a member', '正在移除成员'],
  rebuild: ['Rebuilding replicas', '正在重建副本'],
} satisfies Record<string, Phrase>;
