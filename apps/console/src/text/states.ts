// The state words of the shell's commands, and the colour of each.

export type Tone = 'good' | 'warn' | 'bad' | 'info' | 'plain';

export const states = {
  // Nodes, links and members
  ready: ['Ready', '就绪', 'good'],
  'not ready': ['Not ready', '未就绪', 'bad'],
  silent: ['Silent', '无响应', 'bad'],
  unsupported: ['Not supported', '不支持', 'plain'],
  up: ['Up', '已连接', 'good'],
  stalled: ['Stalled', '停滞', 'warn'],
  down: ['Down', '已断开', 'bad'],
  active: ['Active', '正常', 'good'],
  awaited: ['Awaited', '等待启动', 'warn'],
  joining: ['Joining', '加入中', 'info'],
  leaving: ['Leaving', '退出中', 'info'],
  lost: ['Lost', '已丢失', 'bad'],
  leader: ['Leader', 'Leader', 'good'],
  follower: ['Follower', 'Follower', 'plain'],
  candidate: ['Candidate', 'Candidate', 'warn'],
  guest: ['Learner', 'Learner', 'info'],
  aside: ['Quarantined', '已隔离', 'bad'],

  // Actors
  idle: ['Idle', '空闲', 'plain'],
  waiting: ['Waiting', '等待调度', 'info'],
  running: ['Running', '运行中', 'good'],
  held: ['Held', '已暂停', 'warn'],
  stuck: ['Stuck', '卡住', 'bad'],
  'not in memory': ['Not in memory', '不在内存中', 'plain'],

  // Background services
  starting: ['Starting', '启动中', 'info'],
  restarting: ['Restarting', '重启中', 'bad'],
  stopped: ['Stopped', '已停止', 'plain'],

  // Users and devices
  online: ['Online', '在线', 'good'],
  offline: ['Offline', '离线', 'plain'],
  master: ['Master', '主设备', 'info'],
  slave: ['Slave', '从设备', 'plain'],
  owner: ['Owner', '群主', 'info'],
  administrator: ['Administrator', '管理员', 'info'],
  member: ['Member', '成员', 'plain'],
  observer: ['Observer', '观察者', 'plain'],

  // Messages
  stored: ['Stored', '已存储', 'good'],
  edited: ['Edited', '已编辑', 'info'],
  deleted: ['Deleted', '已删除', 'plain'],
  corrupt: ['Corrupt', '已损坏', 'bad'],
  expired: ['Expired', '已过期', 'plain'],
  removed: ['Removed', '已清理', 'plain'],
  none: ['Not found', '不存在', 'plain'],
  done: ['Done', '已完成', 'good'],
  'in read': ['Being read', '读取中', 'warn'],
  'in user_queue': ['In the user queue', '在用户队列中', 'warn'],
  'in permission': ['Being checked', '校验中', 'warn'],
  'in channel_queue': ['In the channel queue', '在频道队列中', 'warn'],
  'in log': ['In the Raft log', '在 Raft 日志中', 'warn'],
  'in apply': ['Being applied', '应用中', 'warn'],
  'in push_queue': ['In the push queue', '在推送队列中', 'warn'],
  'in write': ['Being written', '写出中', 'warn'],

  // Errors of a SEND. See messages/basics/errc.hpp.
  malformed: ['Malformed', '格式错误', 'bad'],
  too_large: ['Too large', '过大', 'bad'],
  bad_payload: ['Invalid payload', '内容无效', 'bad'],
  bad_client_key: ['Invalid client key', '客户端密钥无效', 'bad'],
  auth_failed: ['Authentication failed', '认证失败', 'bad'],
  banned: ['Banned', '已封禁', 'bad'],
  send_banned: ['Sending banned', '已全局禁言', 'bad'],
  disbanded: ['Disbanded', '已解散', 'bad'],
  group_erasing: ['Group is being erased', '群组正在抹除', 'bad'],
  reserved_for_notes: ['Id is reserved for notes', 'ID 为内部备注保留', 'bad'],
  denied: ['On the deny list', '在黑名单中', 'bad'],
  not_allowed: ['Not allowed', '不允许', 'bad'],
  not_subscribed: ['Not a member', '不是成员', 'bad'],
  not_found: ['Not found', '不存在', 'bad'],
  invalid_argument: ['Invalid argument', '参数无效', 'bad'],
  vetoed: ['Rejected by the back end', '被业务后端拒绝', 'bad'],
  version_conflict: ['Version conflict', '版本冲突', 'bad'],
  request_reused: ['Request id reused', '请求 ID 重复', 'bad'],
  busy: ['Busy', '繁忙', 'bad'],
  quarantined: ['Quarantined', '已隔离', 'bad'],
  stopping: ['Node is stopping', '节点正在停止', 'bad'],
  rate_limited: ['Rate limited', '被限流', 'bad'],
  not_leader: ['Not the leader', '不是 Leader', 'bad'],
  unavailable: ['Unavailable', '不可用', 'bad'],
  unknown: ['Unknown', '未知', 'bad'],
  disk_failed: ['Disk failure', '磁盘故障', 'bad'],
  disk_full: ['Disk full', '磁盘已满', 'bad'],

  // Skipped messages of a webhook
  sent: ['Sent', '已发送', 'good'],
  dropped: ['Dropped', '已丢弃', 'plain'],
  'not tried': ['Not tried', '未尝试', 'warn'],
  unreadable: ['Unreadable', '无法读取', 'bad'],
  'webhook is off': ['Webhook is off', 'Webhook 未启用', 'warn'],

  // Backups
  off: ['Off', '未启用', 'plain'],
  ok: ['OK', '正常', 'good'],
  problem: ['Problem', '有问题', 'bad'],
  good: ['Good', '完好', 'good'],
  suspect: ['Suspect', '可疑', 'warn'],
  partial: ['Lacks files', '缺少文件', 'warn'],
  failed: ['Failed', '失败', 'bad'],
  unverified: ['Unverified', '未校验', 'plain'],
  unfinished: ['Unfinished', '未完成', 'warn'],
  foreign: ['From another store', '来自其他存储', 'warn'],

  // Log levels
  info: ['Info', '信息', 'info'],
  warning: ['Warning', '警告', 'warn'],
  error: ['Error', '错误', 'bad'],
  critical: ['Critical', '严重', 'bad'],
} satisfies Record<string, [english: string, chinese: string, tone: Tone]>;
