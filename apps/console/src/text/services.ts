// What each background service does. The node's own English text is used for any other.
import type { Phrase } from './phrase';

export const purposes = {
  'admin-actions': ['Saves the list of admin actions', '保存管理操作列表'],
  offsite: ['Writes the off-site copy', '写入异地副本'],
  'backup-log': [
    'Saves the log and the new files between two backups',
    '保存两次备份之间的日志和新文件',
  ],
  backups: ['Makes, checks and removes backups', '创建、校验和删除备份'],
  'backup-comparison': [
    'Looks for data in the backups that the node lacks',
    '在备份中查找本节点缺少的数据',
  ],
  retention: ['Removes old and deleted messages', '清理旧消息和已删除的消息'],
  'message-repair': ['Fetches corrupt messages from other members', '从其他成员获取已损坏的消息'],
  webhooks: ['Sends webhooks, and loads the system accounts', '发送 Webhook 并加载系统账号'],
  push: ['Sends push notifications', '发送推送通知'],
  reminders: ['Reports users with unread messages', '上报有未读消息的用户'],
  notices: ['Tells clients about changes of their chats', '通知客户端会话的变更'],
  marks: ['Stores read and delivery marks', '存储已读和送达标记'],
  watching: ['Tells clients who is online', '通知客户端谁在线'],
  search: ['Keeps the search index, and runs searches', '维护搜索索引并执行搜索'],
  'message-scans': ['Finds stored messages without an index', '在没有索引时查找已存储的消息'],
  erasure: ['Erases users and groups', '抹除用户和群组'],
  exports: ['Reads the data of a user for an export', '读取用户数据以供导出'],
  repairs: ['Finishes changes that were interrupted', '完成被中断的变更'],
  'file-sweeper': ['Deletes files that are no longer used', '删除不再使用的文件'],
  alerts: ['Posts the alerts that begin or end', '发送开始或结束的告警'],
} satisfies Record<string, Phrase>;
