// The texts about problems that alerts.def does not declare.
import { advice } from './alert_texts';
import type { Phrase } from './phrase';

/** What a problem is about. */
export const subjects = {
  cluster: ['Cluster', '集群'],
  store: ['Store', '存储'],
  backup: ['Backups', '备份'],
  files: ['Files', '文件'],
  reports: ['Reports', '举报'],
  user: ['User pool', '用户池'],
  channel: ['Channel pool', '频道池'],
  pusher: ['Pusher pool', '推送池'],
} satisfies Record<string, Phrase>;

/** For a silent node, by its state in the member list. */
export const adviceByState: Record<string, Phrase> = {
  awaited: advice.NodeJoining,
  leaving: ['Wait until the cluster has removed this member.', '请等待集群移除该成员。'],
  lost: ['Replace or remove this member on the Cluster page.', '请在“集群”页替换或移除该成员。'],
};
