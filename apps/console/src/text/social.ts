// The texts of names, reactions, receipts and presence. docs/operate/support.md has the same words.
import type { Phrase } from './phrase';
import type { Tone } from './states';

export const social = {
  blocks: ['Blocks', '屏蔽'],
  noBlocks: ['The user has blocked no user and no group.', '该用户没有屏蔽任何用户或群组。'],
  roles: ['Roles', '角色'],
  noRoles: ['The channel has no owner and no administrator.', '该频道没有群主和管理员。'],
  observers: ['Observers', '观察者'],
  staff: ['Staff', '员工'],
  staffHint: [
    'Staff can read the notes of a ticket only while they are its members or observers.',
    '员工只有在身为工单的成员或观察者时，才能阅读其内部备注。',
  ],
  foundNames: ['Names that contain this text', '包含该文本的名称'],
  noNames: ['No such name was found.', '没有找到这样的名称。'],
  moreNames: ['Search more names', '继续搜索名称'],
  check: ['Check', '检查'],
  chatToCheck: ['Other uid, or ID/TYPE', '对方 UID 或 ID/TYPE'],
  chatAbout: ['What this user sees of the chat', '该用户在此聊天中看到的内容'],
  reactions: ['Reactions', '表情回应'],
  reactionsHint: [
    'A user has one reaction per message, and a new one replaces it. The emoji is not shown.',
    '每个用户对每条消息只有一个回应，新的回应会取代旧的。不显示表情内容。',
  ],
  noReactions: ['No reaction is stored.', '没有已保存的回应。'],
  olderReactions: [
    'Older reactions are left out. Open a message to see its reactions.',
    '未列出较早的回应。打开某条消息可查看其回应。',
  ],
  ticks: ['Ticks', '已读与送达'],
  ticksHint: ['The receipts for message {0}', '消息 {0} 的回执'],
  noOtherMembers: ['No other member is listed.', '没有列出其他成员。'],
  onlineStatus: ['Online status', '在线状态'],
  onlineStatusHint: [
    'Another chat of the two users can also allow the status.',
    '两位用户的其他聊天也可能允许查看在线状态。',
  ],
  memberUid: ['Uid of a member', '成员的 UID'],
} as const satisfies Record<string, Phrase>;

export type Explanation = [title: Phrase, meaning: Phrase, tone: Tone];

/** The column `state` and the fact `obstacle` of `reactions`, `receipts` and `presence`. */
export const chatStates: Record<string, Explanation> = {
  // The whole chat
  not_member: [
    ['Not a member', '不是成员'],
    ['The user may not read this chat.', '该用户无权读取此聊天。'],
    'bad',
  ],
  too_many_members: [
    ['Too many members', '成员过多'],
    [
      'A channel with more members than receipts.members-max has no receipts.',
      '成员数超过 receipts.members-max 的频道没有回执。',
    ],
    'bad',
  ],
  members_hidden: [
    ['Members are hidden', '成员已隐藏'],
    [
      'With client-api.member-lists-on off, only user groups and one-to-one chats show receipts.',
      '关闭 client-api.member-lists-on 后，只有用户群组和单聊显示回执。',
    ],
    'bad',
  ],
  no_message: [
    ['No message', '没有消息'],
    [
      'The user has sent no stored message to this chat.',
      '该用户没有在此聊天中发送过已保存的消息。',
    ],
    'warn',
  ],
  client_api_off: [
    ['Client API is off', '客户端 API 未启用'],
    ['The online status needs client-api.addr.', '在线状态需要配置 client-api.addr。'],
    'bad',
  ],
  watch_forbidden: [
    ['Watching is off', '未允许订阅'],
    [
      'The option auth.client-commands lacks watchPresence.',
      '配置项 auth.client-commands 中没有 watchPresence。',
    ],
    'bad',
  ],
  send_banned: [
    ['User may not send', '用户被禁止发送'],
    [
      'A user with send_ban cannot ask for the online status.',
      '被设置 send_ban 的用户无法请求在线状态。',
    ],
    'bad',
  ],

  // Reactions
  set: [
    ['Reaction is stored', '回应已保存'],
    [
      'If the app does not show it, the app must sync. Users who have blocked this user do not ' +
        'see it.',
      '如果应用未显示，应用需要同步。屏蔽了该用户的人看不到此回应。',
    ],
    'good',
  ],
  unset: [
    ['Reaction was removed', '回应已移除'],
    [
      'The user, an administrator of the group or the back end has removed it.',
      '用户本人、群管理员或业务后端移除了它。',
    ],
    'warn',
  ],
  rejected: [
    ['Reaction was rejected', '回应被拒绝'],
    ['The node has not stored it.', '节点没有保存它。'],
    'bad',
  ],
  message_deleted: [
    ['Message was deleted', '消息已删除'],
    ['All reactions to this message are deleted with it.', '该消息的所有回应已随之删除。'],
    'warn',
  ],
  message_hidden: [
    ['Message is hidden', '消息已隐藏'],
    [
      'The user has deleted the chat since, or has joined again.',
      '该用户此后删除了聊天，或重新加入了群组。',
    ],
    'warn',
  ],

  // Receipts
  read: [
    ['Read', '已读'],
    [
      'If the app shows no tick, the app must fetch the receipts.',
      '如果应用未显示，应用需要获取回执。',
    ],
    'good',
  ],
  delivered: [
    ['Delivered', '已送达'],
    ['The member has not read the message yet.', '该成员尚未阅读此消息。'],
    'info',
  ],
  hides_reading: [
    ['Hides reading', '隐藏已读状态'],
    [
      'The message is delivered. The member has turned read marks off.',
      '消息已送达。该成员关闭了已读标记。',
    ],
    'warn',
  ],
  not_marked: [
    ['Not delivered yet', '尚未送达'],
    [
      'The app of the member has reported only earlier messages.',
      '该成员的应用只报告过更早的消息。',
    ],
    'warn',
  ],
  never_marked: [
    ['Never reported', '从未报告'],
    [
      'The member has not opened the app since, or the app does not report read marks.',
      '该成员此后未打开应用，或应用没有上报已读标记。',
    ],
    'warn',
  ],
  joined_later: [
    ['Joined later', '加入较晚'],
    ['The member cannot see this message.', '该成员看不到此消息。'],
    'plain',
  ],

  // Presence
  online: [
    ['Online', '在线'],
    [
      'The user may see this. If the app does not show it, it must send watchPresence after each ' +
        'login.',
      '该用户可以看到。如果应用未显示，应用需要在每次登录后发送 watchPresence。',
    ],
    'good',
  ],
  offline: [
    ['Offline', '离线'],
    ['The user may see this. The member is not connected.', '该用户可以看到。该成员当前没有连接。'],
    'plain',
  ],
  hides_presence: [
    ['Hides the status', '隐藏在线状态'],
    ['The member hides the online status from everybody.', '该成员对所有人隐藏在线状态。'],
    'warn',
  ],
  has_blocked: [
    ['Has blocked the user', '已屏蔽该用户'],
    [
      'The user is on the deny list of the member. Do not tell the user.',
      '该用户在此成员的黑名单中。请勿告知该用户。',
    ],
    'bad',
  ],
  never_wrote: [
    ['Has never written here', '从未在此发言'],
    [
      'The status is shown only after the member has sent a message to this chat.',
      '该成员在此聊天中发送消息后，才会显示其状态。',
    ],
    'warn',
  ],
  no_shared_chat: [
    ['No shared chat', '没有共同的聊天'],
    ['One of the two users is not a member of this chat.', '两位用户中有一位不是此聊天的成员。'],
    'bad',
  ],
};
