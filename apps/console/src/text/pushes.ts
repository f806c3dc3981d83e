// The results of pushes. docs/operate/support.md has the same list.
import type { Phrase } from './phrase';

/** Why a user has got one push and one reminder for earlier messages. */
export const announcements: Record<string, Phrase> = {
  alert_observers: [
    'The back end has turned on alert_observers after this message. ' +
      'That announces what the observers have not read.',
    '后端在该消息之后开启了 alert_observers，因此会通知观察者尚未阅读的消息。',
  ],
  new_observer: [
    'The user has become an alerted observer after this message, or was alerted again. ' +
      'That announces the chat.',
    '该用户在该消息之后成为接收提醒的观察者，或被再次提醒，因此会收到该会话的通知。',
  ],
  assignment: [
    'The back end has assigned the chat to the user after this message. That announces the chat.',
    '后端在该消息之后将该会话分配给该用户，因此该用户会收到通知。',
  ],
};

export const pushCauses: Record<string, [name: Phrase, advice: Phrase]> = {
  sent: [
    ['Accepted by the provider', '推送服务已接受'],
    [
      'If the device shows nothing, check its settings for notifications.',
      '如果设备没有显示，请检查设备的通知设置。',
    ],
  ],
  removed: [
    ['Device is gone', '设备已失效'],
    [
      'The node has removed the registration. The app must register again.',
      '节点已删除该注册。应用需要重新注册。',
    ],
  ],
  rested: [
    ['Device was rejected', '设备被拒绝'],
    [
      'It gets no push for an hour. If all devices have this, check the options push.*.',
      '该设备一小时内不再收到推送。如果所有设备都如此，请检查 push 配置项。',
    ],
  ],
  retried: [
    ['Attempt has failed', '本次尝试失败'],
    ['The node tries again.', '节点会重试。'],
  ],
  dropped: [
    ['Push was rejected', '推送被拒绝'],
    [
      'The node does not try again. Show the reason to an operator.',
      '节点不再重试。请把原因告知运维人员。',
    ],
  ],
  no_device: [
    ['No device', '没有设备'],
    [
      'The app must register. A device belongs to the user who has registered it last.',
      '应用需要注册。设备属于最后注册它的用户。',
    ],
  ],
  provider_off: [
    ['Provider is off', '推送服务未开启'],
    [
      'The user has devices, but the node lacks the options of their provider. Ask an operator.',
      '用户有设备，但节点缺少其推送服务的配置。请联系运维人员。',
    ],
  ],
  read: [
    ['Already read', '已读'],
    ['The user had read the message.', '用户已读该消息。'],
  ],
  recalled: [
    ['Recalled', '已撤回'],
    ['The message or the reaction was removed.', '消息或表情回应已被撤回。'],
  ],
  expired: [
    ['Expired', '已过期'],
    ['The message had expired or was removed.', '消息已过期或已被清理。'],
  ],
  too_old: [
    ['Too old', '消息过旧'],
    ['No attempt had succeeded within an hour.', '一小时内没有成功的尝试。'],
  ],
  not_member: [
    ['Not a member', '不是成员'],
    ['The user may not read the message.', '用户无权查看该消息。'],
  ],
  banned: [
    ['User is banned', '用户已被封禁'],
    ['A banned user gets no push.', '被封禁的用户不会收到推送。'],
  ],
  blocked: [
    ['Sender is blocked', '发送者已被拉黑'],
    [
      'The user has blocked the sender. Do not tell the sender.',
      '用户已拉黑发送者。请勿告知发送者。',
    ],
  ],
  muted: [
    ['Chat is muted', '会话已免打扰'],
    ['Only a mention by uid or a reply causes a push.', '只有按 UID 提及或回复才会推送。'],
  ],
  resting: [
    ['Device rests', '设备暂停推送'],
    [
      'The provider has rejected the device within the last hour.',
      '推送服务在过去一小时内拒绝过该设备。',
    ],
  ],
  overflow: [
    ['Too many pushes were waiting', '等待的推送过多'],
    ['The node has dropped the oldest. Check the alerts.', '节点丢弃了最早的推送。请查看告警。'],
  ],
  unavailable: [
    ['Store was unavailable', '存储不可用'],
    ['The node could not check the push. Check the alerts.', '节点无法检查该推送。请查看告警。'],
  ],
  own_message: [
    ['Own message', '自己的消息'],
    ['The sender gets no push.', '发送者不会收到推送。'],
  ],
  not_pushable: [
    ['Message causes no push', '该消息不触发推送'],
    [
      'It has no redDot, or it is a command, an import, a system line or not in a chat.',
      '该消息没有 redDot，或属于命令、导入的消息、系统提示，或不在会话中。',
    ],
  ],
  observer: [
    ['User only observes', '用户仅为观察者'],
    [
      'An observer gets a push only while the group has alert_observers.',
      '只有群开启了 alert_observers，观察者才会收到推送。',
    ],
  ],
  quiet_press: [
    ['Press in a large group', '大群中的按钮点击'],
    [
      'Above ten members, a valid press notifies only the sender of the card.',
      '成员超过十人时，有效的点击只通知卡片的发送者。',
    ],
  ],
  large_group: [
    ['Large group', '群成员过多'],
    [
      'Above push.members-max, only mentions by uid, replies, @all of the owner or an ' +
        'administrator, and posts in a read-only group cause a push.',
      '成员数超过 push.members-max 时，只有按 UID 提及、回复、群主或管理员提及所有人，以及只读群中的消息才会推送。',
    ],
  ],
  no_record: [
    ['No record', '没有记录'],
    [
      'The push still waits, perhaps for the end of a stream, or no node remembers it.',
      '推送仍在等待（可能在等流式消息结束），或各节点已没有记录。',
    ],
  ],
};
