// The texts of the page Reports.
import type { Phrase } from './phrase';

export const reports = {
  reports: ['Reports', '举报'],
  moderate: ['Moderator', '审核员'],
  reportsAbout: [
    'What users have reported, the most serious first. The node logs each read of evidence.',
    '用户提交的举报，最严重的排在最前。节点会记录每一次对证据的查看。',
  ],
  reportState: ['State of the reports', '举报状态'],
  openReports: ['Open', '待处理'],
  closedReports: ['Closed', '已处理'],
  noReports: ['There are no such reports.', '没有此类举报。'],
  needsModerate: [
    'Evidence and actions need a login with moderate.secret or operate.secret.',
    '查看证据和处理举报需要使用 moderate.secret 或 operate.secret 登录。',
  ],
  reportCount: ['Reports on this page: {0}', '本页举报数：{0}'],
  reportedUser: ['User', '用户'],
  reportedGroup: ['Group', '群组'],
  erasedUser: ['An erased user', '已删除的用户'],
  reportedBy: ['Reporter', '举报人'],
  reportedIn: ['Chat', '会话'],
  selectReport: ['Include this report', '包含此举报'],
  showEvidence: ['Show evidence', '查看证据'],
  reporterNote: ['Note of the reporter', '举报人的说明'],
  moderatorNote: ['Notes of the moderators', '审核员的备注'],
  reportedProfile: ['Profile', '资料'],
  reportedMessage: ['Reported', '被举报'],
  recalledBefore: ['It was recalled before the report.', '该消息在举报之前已被撤回。'],
  truncatedCopy: ['Only the beginning', '仅开头部分'],
  openFile: ['Open the file', '打开文件'],
  optionalNote: ['Note (optional)', '备注（可选）'],
  resolve: ['Resolve', '处理'],
  resolveEffect: [
    'Runs the actions, and closes the selected reports. Only a mute and a ban can be undone.',
    '执行所选操作，并关闭选中的举报。只有禁言和封禁可以撤销。',
  ],
  dismiss: ['Dismiss', '驳回'],
  dismissEffect: [
    'Closes the selected reports without any action.',
    '关闭选中的举报，不执行任何操作。',
  ],
  chooseAction: ['Choose an action and a report.', '请选择操作和举报。'],
  chooseReport: ['Select a report.', '请选择举报。'],
  reportsClosed: ['Closed reports: {0}', '已关闭的举报数：{0}'],
  closedAndPurged: [
    'Closed reports: {0}. Removed messages: {1}',
    '已关闭的举报数：{0}。已删除的消息数：{1}',
  ],
  moreToPurge: [
    'Removed messages: {0}. More are left, so resolve the reports again.',
    '已删除的消息数：{0}。还有剩余，请再次处理这些举报。',
  ],

  moreToDismiss: [
    'Closed reports: {0}. More can be left, so dismiss them again.',
    '已关闭的举报数：{0}。可能还有剩余，请再次驳回。',
  ],
  alreadyClosed: [
    'Reports that were already closed: {0}. They keep their earlier actions.',
    '此前已被关闭的举报数：{0}。之前执行的操作仍然有效。',
  ],
  actionsRun: ['These actions have run: {0}', '以下操作已执行：{0}'],
  skippedActions: ['These actions have not run: {0}', '以下操作未执行：{0}'],
  newReport: ['New', '新举报'],

  reportedPicture: ['A picture in the evidence', '证据中的图片'],
  pictureNotLoaded: ['Picture (not loaded)', '头像（未加载）'],
  fileGone: ['The report does not have this file.', '举报中没有此文件。'],
  otherFields: ['Other fields', '其他字段'],
  replyTo: ['Reply to #{0}', '回复 #{0}'],
  editedAt: ['Edited: {0}', '编辑于 {0}'],
  recalledAt: ['Recalled: {0}', '撤回于 {0}'],
  addedAt: ['Added by a later filing: {0}', '再次举报时补充：{0}'],
  groupCreator: ['Creator', '创建者'],
  accountErased: ['The account is erased', '账号已删除'],

  reportReason: ['Reason', '举报原因'],
  reportKind: ['What is reported', '举报对象'],
  allKinds: ['Messages, users and groups', '消息、用户和群组'],
  reporterUid: ['Uid of the reporter', '举报人的 uid'],
  targetId: ['Reported uid or group', '被举报的 uid 或群组'],
  reportsOfReporter: ['All reports', '全部举报'],
  partialQueue: [
    'There are too many reports, so only the oldest were searched.',
    '举报过多，只搜索了最早的一部分。',
  ],
  dismissAll: ['Dismiss all of this reporter', '驳回此人的全部举报'],
  dismissAllEffect: [
    'Closes all open reports of this reporter without any action, whatever the other filters are.',
    '关闭该举报人所有待处理的举报，不执行任何操作，且不受其他筛选条件影响。',
  ],

  mutedByModerator: ['Muted by a moderator', '已被审核员禁言'],
  mutedByOther: ['Muted by the back end', '已被业务后端禁言'],
  bannedByModerator: ['Banned by a moderator', '已被审核员封禁'],
  bannedByOther: ['Banned by the back end or the operator', '已被业务后端或运维人员封禁'],
  unbanUser: ['Unban the user', '解除用户封禁'],
  unbanGroup: ['Unban the group', '解除群组封禁'],
  liftBanEffect: [
    'Lifts the ban. Removed messages stay removed.',
    '解除封禁。已删除的消息不会恢复。',
  ],
} satisfies Record<string, Phrase>;

export const reportReasons = {
  spam: ['Spam', '垃圾信息'],
  harassment: ['Harassment', '骚扰'],
  sexual: ['Sexual content', '色情内容'],
  violence: ['Violence', '暴力'],
  child_safety: ['Child safety', '儿童安全'],
  other: ['Other', '其他'],
  blocked: ['Blocked', '已被拉黑'],
} satisfies Record<string, Phrase>;

export const reportKinds = {
  message: ['Message', '消息'],
  user: ['User', '用户'],
  group: ['Group', '群组'],
} satisfies Record<string, Phrase>;

export const reportActions = {
  recall: ['Recall the messages', '撤回消息'],
  purge: ['Remove recent messages, name and picture', '删除近期消息、昵称和头像'],
  mute: ['Mute (send ban)', '禁言'],
  ban: ['Ban', '封禁'],
  disband: ['Disband the group', '解散群组'],
  dismiss: ['Dismissed', '已驳回'],
} satisfies Record<string, Phrase>;
