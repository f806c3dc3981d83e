// The texts of admin commands and of their confirmation.
import type { Phrase } from './phrase';

export const changes = {
  confirm: ['Confirm', '确认'],
  cancel: ['Cancel', '取消'],
  close: ['Close', '关闭'],
  commandIs: ['Shell command', 'Shell 命令'],
  done: ['The command has succeeded.', '命令执行成功。'],
  begun: [
    'The work has started, and continues in the background.',
    '操作已开始，正在后台继续执行。',
  ],
  unchanged: ['Nothing has changed.', '没有任何更改。'],
  partlyDone: ['The command has not fully succeeded.', '命令没有完全成功。'],
  mayStillRun: ['The command may still take effect.', '该命令仍有可能生效。'],
  ran: ['Done: {0}', '已执行：{0}'],
  began: ['Started: {0}', '已开始：{0}'],
  needsOperate: ['This needs a login with operate.secret.', '需要使用 operate.secret 登录。'],

  kick: ['Kick', '踢下线'],
  kickEffect: [
    'Closes this connection. The client can log in again.',
    '关闭该连接。客户端可以重新登录。',
  ],
  kickAll: ['Kick all connections', '全部踢下线'],
  kickAllEffect: [
    'Closes the user’s connections on all nodes. The clients can log in again.',
    '关闭该用户在所有节点上的连接。客户端可以重新登录。',
  ],
  ban: ['Ban', '封禁'],
  banEffect: [
    'Closes the user’s connections, and rejects the user’s logins and messages from now on.',
    '关闭该用户的连接，此后拒绝该用户登录和发送消息。',
  ],
  unban: ['Unban', '解除封禁'],
  unbanEffect: ['Lets the user log in again.', '允许该用户重新登录。'],
  unmute: ['Unmute', '解除禁言'],
  unmuteEffect: ['Lets the user send messages again.', '允许该用户重新发送消息。'],
  erase: ['Erase', '抹除'],
  eraseEffect: [
    'Erases the user with all messages and files. A ban stays, and open reports keep their ' +
      'evidence. This cannot be undone.',
    '抹除该用户及其所有消息和文件。封禁会保留，待处理的举报会保留证据。此操作无法撤销。',
  ],
  typeErase: ['Type “erase” to confirm', '输入“erase”以确认'],

  hold: ['Hold', '暂停'],
  holdEffect: [
    'Pauses this actor for 60 seconds. A request that waits for more than 5 seconds fails.',
    '将该 Actor 暂停 60 秒。等待超过 5 秒的请求会失败。',
  ],
  step: ['Step', '单步'],
  stepEffect: ['Lets the paused actor process one event.', '让已暂停的 Actor 处理一个事件。'],
  release: ['Release', '恢复'],
  releaseEffect: ['Resumes the paused actor.', '让已暂停的 Actor 继续运行。'],
  notHeld: ['The actor is not paused.', '该 Actor 未暂停。'],
  notInMemory: ['The actor is not in memory.', '该 Actor 不在内存中。'],

  showPayload: ['Show payload', '查看内容'],
  nextPart: ['Show next part', '查看下一段'],
  payloadEffect: [
    'Shows what the user has written. The node logs that you have read it.',
    '显示用户发送的内容。节点会记录你的这次读取。',
  ],

  nodeId: ['Node id', '节点 ID'],
  peerAddress: ['Address of its cluster port', '集群端口的地址'],
  newAddress: ['New address (optional)', '新地址（可选）'],
  addMember: ['Add member', '添加成员'],
  addMemberEffect: [
    'Adds a node to the cluster. Afterwards, start it on an empty data directory.',
    '向集群添加一个节点。之后请用空的数据目录启动该节点。',
  ],
  remove: ['Remove', '移除'],
  removeEffect: [
    'Removes this member from all Raft groups. Keep it running until it exits by itself.',
    '将该成员从所有 Raft 组中移除。请保持它运行，直到它自行退出。',
  ],
  replace: ['Replace', '替换'],
  replaceEffect: [
    'For a member whose data is lost. The cluster then rejects its old data directory, and waits ' +
      'for it to start on an empty one.',
    '用于数据已丢失的成员。集群将不再接受它原来的数据目录，并等待它用空目录启动。',
  ],
  setAddress: ['Set address', '修改地址'],
  setAddressEffect: [
    'Changes the address at which the other members reach this member.',
    '修改其他成员连接该成员时使用的地址。',
  ],
  cancelChange: ['Cancel change', '取消变更'],
  cancelChangeEffect: [
    'Cancels the addition, removal or replacement of this member.',
    '取消对该成员的添加、移除或替换。',
  ],
  transfer: ['Make leader', '设为 Leader'],
  transferEffect: [
    'Makes this node the leader of the Raft group.',
    '让该节点成为这个 Raft 组的 Leader。',
  ],
  finalize: ['Finalize upgrade', '完成升级'],
  finalizeEffect: [
    'Enables the features of the new release. Afterwards, no node can go back to the previous one.',
    '启用新版本的功能。此后任何节点都不能回退到上一个版本。',
  ],
  without: ['Id of a member that is down (optional)', '未运行的成员 ID（可选）'],

  resend: ['Retry', '重发'],
  resendAll: ['Retry all', '全部重发'],
  resendEffect: [
    'Sends each selected message to the back end again.',
    '将所选消息逐条重新发送给业务后端。',
  ],
  drop: ['Drop', '丢弃'],
  dropAll: ['Drop all', '全部丢弃'],
  dropEffect: [
    'Removes each selected message from this list without sending it. It stays in its channel.',
    '将所选消息从列表中移除，不再发送。消息仍保留在频道中。',
  ],
} satisfies Record<string, Phrase>;
