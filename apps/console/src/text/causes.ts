// The causes in the user history. docs/operate/support.md has the same list.
import { uploadCauses } from './files';
import { loginCauses } from './login_causes';
import type { Phrase } from './phrase';

export const causes: Record<string, [name: Phrase, advice: Phrase]> = {
  ...loginCauses,
  ...uploadCauses,
  // Messages
  not_on_allow_list: [
    ['Not on the allow list', '不在白名单中'],
    [
      'The receiver or the channel accepts only senders on its allow list. For a first contact, ' +
        'the back end must add the sender to it.',
      '接收者或频道只接受白名单中的发送者。首次联系前，后端需要把发送者加入白名单。',
    ],
  ],
  other_tenant: [
    ['No common tenant', '不属于同一租户'],
    [
      'The two users are not of one tenant. To connect them, the back end must add the sender to ' +
        'the allow list of the receiver.',
      '两个用户不属于同一租户。要让他们互相联系，后端必须把发送者加入接收者的白名单。',
    ],
  ],
  on_deny_list: [
    ['Blocked or on a deny list', '已被拉黑或在黑名单中'],
    [
      'The receiver has blocked the sender, or the back end has put the sender on the deny list ' +
        'of the receiver or the channel.',
      '接收者拉黑了发送者，或者后端把发送者加入了接收者或频道的黑名单。',
    ],
  ],
  silenced: [
    ['Silenced in the group', '在群内被禁言'],
    [
      'The owner, an administrator or the back end has silenced the user in this group, and can ' +
        'undo that.',
      '群主、管理员或后端在该群内禁言了该用户，也可以解除禁言。',
    ],
  ],
  read_only: [
    ['Group is read-only', '群为只读'],
    [
      'Only the owner and the administrators may write. They can change that in the settings of ' +
        'the group.',
      '只有群主和管理员可以发言。他们可以在群设置中更改。',
    ],
  ],
  frozen: [
    ['Group is frozen', '群已冻结'],
    [
      'No user can change anything in this group. Only the back end can lift that.',
      '任何用户都不能在该群内做任何更改。只有后端可以解除冻结。',
    ],
  ],
  observer_only: [
    ['User only observes', '用户仅为观察者'],
    [
      'An observer can only read the group. To let the user write, the back end makes the user ' +
        'a member.',
      '观察者只能阅读该群。要让该用户发言，后端需要将其设为成员。',
    ],
  ],
  not_a_member: [
    ['Sender is not a member', '发送者不是成员'],
    [
      'The sender is not in this channel, or the channel does not exist.',
      '发送者不在该频道中，或该频道不存在。',
    ],
  ],
  rate_limited: [
    ['Rate limit of the sender', '发送者被限流'],
    [
      'The user or the IP address has sent too much, or the user has logged in too often. The ' +
        'app can retry later. The limits are in the options rates.*.',
      '该用户或 IP 地址发送过多，或该用户登录过于频繁，应用可稍后重试。限额见 rates 配置项。',
    ],
  ],
  channel_rate_limited: [
    ['Rate limit of the channel', '频道被限流'],
    [
      'All senders together have sent too much to this channel. The app can retry later.',
      '所有发送者向该频道发送的总量过多，应用可稍后重试。',
    ],
  ],
  vetoed: [
    ['Veto of the back end', '被后端否决'],
    [
      'Your back end has rejected the message, for example with a word filter. Look for the ' +
        'reason in its log.',
      '后端拒绝了该消息，例如触发了敏感词过滤。请在后端日志中查找原因。',
    ],
  ],
  send_banned: [
    ['User may not send', '用户已被全局禁言'],
    [
      'The back end has set send_ban for this user. Before upgrade finalize, the mute of a ' +
        'moderator also has this cause.',
      '后端为该用户设置了 send_ban。在执行 upgrade finalize 之前，审核员的禁言也显示为该原因。',
    ],
  ],
  muted_by_moderator: [
    ['Muted by a moderator', '被审核员禁言'],
    [
      'A moderator has muted the user after a report. A moderator or an operator can lift that.',
      '审核员在处理举报时禁言了该用户。审核员或运维人员可以解除。',
    ],
  ],
  channel_banned: [
    ['Channel is banned', '频道已被封禁'],
    [
      'An operator or the back end can lift the ban, and so can a moderator if a moderator has ' +
        'set it.',
      '运维人员或后端可以解除封禁。如果是审核员封禁的，审核员也可以解除。',
    ],
  ],
  disbanded: [
    ['Channel is disbanded', '频道已解散'],
    ['The channel accepts no more messages.', '该频道不再接受消息。'],
  ],
  too_large: [
    ['Message is too large', '消息过大'],
    ['The payload or a name exceeds its limit.', '消息内容或某个名称超过了上限。'],
  ],
  bad_payload: [
    ['Cannot decrypt the message', '无法解密消息'],
    [
      'The app has encrypted or signed it wrongly. Check its SDK.',
      '应用的加密或签名有误。请检查其 SDK。',
    ],
  ],
  forbidden_payload: [
    ['Forbidden payload', '消息内容不被允许'],
    [
      'The payload breaks the rule of auth.strict-payloads.',
      '消息内容违反了 auth.strict-payloads 的规则。',
    ],
  ],
  too_many_contacts: [
    ['Too many new contacts', '新联系人过多'],
    [
      'The user has reached rates.new-contacts-per-day. The count ends at midnight UTC.',
      '该用户已达到 rates.new-contacts-per-day 的上限。计数在 UTC 零点重置。',
    ],
  ],
  bad_name: [
    ['Invalid channel id or text', '频道 ID 或文本无效'],
    [
      'The channel id has a NUL or is not valid, or the client message number or the topic is ' +
        'not UTF-8.',
      '频道 ID 含有 NUL 或无效，或者客户端消息编号或话题不是 UTF-8。',
    ],
  ],
  forbidden_channel: [
    ['Forbidden channel', '不允许发往该频道'],
    [
      'It is a command channel, or moderation.channel-types lacks its type.',
      '这是命令频道，或者其类型不在 moderation.channel-types 中。',
    ],
  ],
  payload_too_large: [
    ['Payload is too large', '消息内容过大'],
    [
      'The payload exceeds moderation.payload-bytes-max, or names more than 100 files.',
      '消息内容超过了 moderation.payload-bytes-max，或引用了超过 100 个文件。',
    ],
  ],
  reserved_type: [
    ['Reserved payload type', '保留的消息类型'],
    [
      'Only the back end may send the types in moderation.reserved-types.',
      '只有后端可以发送 moderation.reserved-types 中的类型。',
    ],
  ],
  bad_shape: [
    ['Wrong shape of a field', '字段结构错误'],
    [
      'The field entities, mention or reply has a shape that the SDKs do not expect.',
      '字段 entities、mention 或 reply 的结构不符合 SDK 的要求。',
    ],
  ],
  forbidden_word: [
    ['Forbidden word', '含有违禁词'],
    [
      'A text or a name matches moderation.words-file. The row names the line of that file.',
      '文本或名称匹配了 moderation.words-file。该记录注明了文件中的行号。',
    ],
  ],
  forbidden_mention: [
    ['Forbidden mention of all', '不允许提及所有人'],
    [
      'In a group of this size, only the owner and the administrators may mention all.',
      '在这种规模的群里，只有群主和管理员可以提及所有人。',
    ],
  ],

  // Disconnects
  closed_by_client: [
    ['Closed by the client', '客户端已关闭连接'],
    ['The app, or a proxy in between, has closed the connection.', '应用或中间的代理关闭了连接。'],
  ],
  connection_lost: [
    ['Connection lost', '连接中断'],
    [
      'The connection was reset, for example by a change of the network.',
      '连接被重置，例如因为网络切换。',
    ],
  ],
  idle_timeout: [
    ['No heartbeat', '心跳超时'],
    [
      'The app has sent nothing for gateway.conn-idle-time. It may have been suspended or offline.',
      '应用在 gateway.conn-idle-time 内没有发送任何数据，可能已被挂起或断网。',
    ],
  ],
  other_device: [
    ['Login on another device', '在其他设备上登录'],
    [
      'Another device with the same device flag has logged in.',
      '另一台具有相同设备标识的设备已登录。',
    ],
  ],
  same_device: [
    ['Replaced by a new connection', '被新连接取代'],
    ['The same device has logged in again.', '同一台设备再次登录。'],
  ],
  token_replaced: [
    ['Token was replaced', '令牌已被替换'],
    ['The back end has stored a new token for this device flag.', '后端为该设备标识保存了新令牌。'],
  ],
  kicked: [
    ['Kicked or logged out', '被踢下线或退出登录'],
    ['An operator or the back end has ended the session.', '运维人员或后端结束了该会话。'],
  ],
  closed_by_node: [
    ['Closed by the node', '节点已关闭连接'],
    [
      'The node has closed the connection, for example for /conn/remove. The app can reconnect.',
      '节点关闭了连接，例如因为 /conn/remove。应用可以重连。',
    ],
  ],
  slow_reader: [
    ['Client reads too slowly', '客户端读取过慢'],
    [
      'Too much data was waiting for the app. It must reconnect and sync.',
      '等待应用读取的数据过多。应用需要重连并同步。',
    ],
  ],
  protocol_error: [
    ['Protocol error', '协议错误'],
    ['The app has sent invalid data. Check its SDK.', '应用发送了无效数据。请检查其 SDK。'],
  ],
  push_lost: [
    ['A push was dropped', '推送被丢弃'],
    [
      'The node could not push a message. It has closed the connection, so that the app syncs.',
      '节点未能推送某条消息，因此关闭连接以便应用同步。',
    ],
  ],

  // Client calls
  unauthorized: [
    ['Invalid credentials', '凭据无效'],
    [
      'The call needs a valid token. A stored token also needs the headers X-Uid and ' +
        'X-Device-Flag.',
      '调用需要有效的令牌。使用已保存的令牌时还需要 X-Uid 和 X-Device-Flag 请求头。',
    ],
  ],
  resource_exhausted: [
    ['Rate limit of calls', '调用被限流'],
    ['The app has made too many calls. It can retry later.', '应用调用过多，可稍后重试。'],
  ],
  channel_not_accessible: [
    ['No access to the channel', '无权访问频道'],
    ['The user is not a member, or the channel is disbanded.', '用户不是成员，或频道已解散。'],
  ],
  not_allowed: [
    ['Not allowed', '不允许该操作'],
    [
      'The user lacks the right for this change, or an option forbids it. The row says which.',
      '用户没有执行该更改的权限，或者某个配置项禁止该更改。该记录注明了具体原因。',
    ],
  ],
  invalid_request: [
    ['Invalid request', '请求无效'],
    [
      'A field is missing or wrong. Report it to the developers of the app.',
      '某个字段缺失或有误。请反馈给应用开发者。',
    ],
  ],
  limit_reached: [
    ['Limit is reached', '已达到上限'],
    ['The row names the limit.', '该行指出了具体的上限。'],
  ],
  message_not_found: [
    ['No such message', '消息不存在'],
    [
      'The message is deleted or expired, or the user may not see it.',
      '消息已删除或已过期，或用户无权查看。',
    ],
  ],

  // Problems of the server
  busy: [
    ['Node is overloaded', '节点过载'],
    [
      'Too many users were logging in, or a queue or the memory was full. If this lasts, ask an ' +
        'operator.',
      '同时登录的用户过多，或者队列或内存已满。如持续出现，请联系运维人员。',
    ],
  ],
  unavailable: [
    ['Service unavailable', '服务不可用'],
    [
      'The store, the cluster or the veto webhook was unavailable. The app can retry. Check the ' +
        'alerts.',
      '存储、集群或否决 Webhook 不可用。应用可以重试。请查看告警。',
    ],
  ],
  disk_full: [
    ['Disk is full', '磁盘已满'],
    [
      'An operator must free disk space. The app can then retry.',
      '运维人员需要释放磁盘空间。之后应用可以重试。',
    ],
  ],
  timeout: [
    ['No result in time', '未及时得到结果'],
    [
      'The app must retry. A message may have been stored all the same.',
      '应用需要重试。消息仍有可能已被保存。',
    ],
  ],
  quarantined: [
    ['Internal error', '内部错误'],
    [
      'The node has failed to handle the request. Ask an operator.',
      '节点处理该请求时出错。请联系运维人员。',
    ],
  ],
  needs_upgrade: [
    ['Upgrade is not finalized', '升级尚未完成'],
    ['An operator must run upgrade finalize.', '需要运维人员执行 upgrade finalize。'],
  ],
  low_memory: [
    ['Node is low on memory', '节点内存不足'],
    ['The node has closed the connection to free memory.', '节点为释放内存关闭了连接。'],
  ],
  node_isolated: [
    ['Node was out of sync', '节点与集群不同步'],
    [
      'The node was cut off from the cluster, or lagged. The app can connect to another node.',
      '节点与集群断开或数据落后。应用可以连接其他节点。',
    ],
  ],
  node_stopping: [
    ['Node is stopping', '节点正在停止'],
    ['The app can connect to another node.', '应用可以连接其他节点。'],
  ],
};
