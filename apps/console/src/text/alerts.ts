// The problems that the command `overview` reports.
import type { Phrase } from './language';

export const alerts = {
  NodeSilent: ['A node does not respond', '节点没有响应'],
  NodeNotReady: ['A node is not ready', '节点未就绪'],
  NodeJoining: ['A new member has not joined yet', '新成员尚未加入'],
  DiskFull: ['The disk is full', '磁盘已满'],
  GroupsDamaged: ['Raft groups are corrupt', 'Raft 组已损坏'],
  JindouEventsSlow: ['Events are slow', '事件处理缓慢'],
  JindouHandlerErrors: ['A handler fails often', '处理器频繁出错'],
  JindouQueueFull: ['A queue is full', '队列已满'],
  JindouQueueFilling: ['A queue is nearly full', '队列即将占满'],
  JindouRateDropped: ['The event rate has dropped', '事件速率骤降'],
  JindouMemberMissing: ['A member is missing', '有成员缺席'],
  JindouMemberUnstable: ['A member is unstable', '成员不稳定'],
  JindouMemberJobStuck: ['A member change is stuck', '成员变更停滞'],
  JindouNodeLagging: ['A node is lagging', '节点落后过多'],
  JindouClockAhead: ['A clock is ahead', '节点时钟超前'],
  JindouClockOffset: ['A clock is wrong', '节点时钟有偏差'],
  JindouGroupsLeaderless: ['Raft groups have no leader', '有 Raft 组没有 Leader'],
  JindouReplicasDiffer: ['Replicas differ', '副本不一致'],
  JindouJwtFetchFailing: ['The JWT key set cannot be fetched', '无法获取 JWT 密钥集'],
  JindouJwtKeysDiffer: ['Members have different JWT keys', '成员的 JWT 密钥不一致'],
  JindouOptionsDiffer: ['Members have different options', '成员的配置不一致'],
  JindouCertificateExpiring: ['A certificate expires soon', '证书即将过期'],
  JindouUpgradeNotFinalized: ['The upgrade is not finalized', '升级尚未完成'],
  JindouMessagesDamaged: ['Stored messages are corrupt', '存储的消息已损坏'],
  JindouDiskHanging: ['A disk does not respond', '磁盘无响应'],
  JindouReportsWaiting: ['A report has been open for 12 hours', '有举报已超过 12 小时未处理'],
  JindouRetentionHeld: ['The removal of old messages is blocked', '旧消息的清理受阻'],
  JindouBackupMissing: ['A backup is missing', '缺少备份'],
  JindouBackupCommandFailed: ['The command after a backup has failed', '备份后的命令执行失败'],
  JindouDiskFilling: ['The disk is nearly full', '磁盘即将占满'],
  JindouWebhookLagging: ['A webhook is lagging', 'Webhook 延迟过高'],
  JindouWebhookLosing: ['A webhook loses events', 'Webhook 正在丢失事件'],
  JindouWebhookSkipped: ['A webhook has skipped messages', 'Webhook 跳过了消息'],
} satisfies Record<string, Phrase>;

/** What a problem is about. */
export const subjects = {
  cluster: ['Cluster', '集群'],
  store: ['Store', '存储'],
  backup: ['Backups', '备份'],
  reports: ['Reports', '举报'],
  user: ['User pool', '用户池'],
  channel: ['Channel pool', '频道池'],
  pusher: ['Pusher pool', '推送池'],
} satisfies Record<string, Phrase>;
