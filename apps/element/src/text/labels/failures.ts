// The texts that say why an action has failed.
export const failures = {
  unreachable: ['The server cannot be reached. Please try again.', '无法连接服务器，请重试。'],
  invalidUid: [
    'An ID must not be empty or contain @, # or &.',
    'ID 不能为空，也不能包含 @、# 或 &。',
  ],
  invalidPicture: ['The address must start with https://', '地址必须以 https:// 开头'],
  noMembers: ['Choose at least one person.', '请至少选择一个人。'],
  notMember: ['You are not a member of this chat.', '你不是此聊天的成员。'],
  notAllowed: ['You are not allowed to do this.', '你没有权限执行此操作。'],
  blocked: ['You cannot write in this chat.', '你无法在此聊天中发言。'],
  tooLong: ['The message is too long.', '消息太长。'],
  refused: [
    'The server does not allow this message. It may have a forbidden word or mention, or ' +
      'you have written to too many new people today.',
    '服务器不允许发送这条消息。消息可能包含违禁词或不允许的提及，或者你今天联系的新用户过多。',
  ],
  typeRefused: [
    'The server allows no messages in this kind of chat. Its option ' +
      'moderation.channel-types lacks type {0}.',
    '服务器不允许在此类聊天中发送消息。其选项 moderation.channel-types 中没有类型 {0}。',
  ],
  editRefused: [
    'The server does not allow this change. The message may be too old, or have a ' +
      'forbidden word.',
    '服务器不允许此修改。消息可能已超过可编辑时间，或包含违禁词。',
  ],
  nameRefused: [
    'The server does not allow this change. You may be muted, or the name has a forbidden word.',
    '服务器不允许此修改。名称可能包含违禁词，或者你已被禁言。',
  ],
  notAPicture: ['This file is not a picture.', '此文件不是图片。'],
  messageGone: ['This message no longer exists.', '这条消息已不存在。'],
  cannotAdd: [
    'The server does not allow this. One of these people may not want to be added.',
    '服务器不允许此操作。其中可能有人不允许被加入。',
  ],
  addingLimit: [
    'There are too many members or groups, or you have added too many people today.',
    '成员或群聊数量过多，或者你今天添加的人数过多。',
  ],
  notOpen: ['There is no open group with this ID.', '没有使用此 ID 的开放群聊。'],
  cannotJoin: ['You may not join this group.', '你无法加入此群聊。'],
  groupFull: ['This group is full.', '此群聊人数已满。'],
  tooManyReports: ['You have sent too many reports today.', '你今天提交的举报过多。'],
  tooManyBlocks: [
    'You have blocked too many users. Unblock one first.',
    '你屏蔽的用户过多，请先解除一个屏蔽。',
  ],
  disbanded: ['This group was disbanded.', '此群聊已解散。'],
  conflict: ['The message was changed on another device.', '这条消息已在其他设备上修改。'],
  limitReached: ['A limit of the server is reached.', '已达到服务器的上限。'],
  partFailed: ['This could not be loaded. Try again later.', '无法加载，请稍后重试。'],
  tooFast: ['That was too fast. Please wait a moment.', '操作太快，请稍候。'],
  reason: ['The server has rejected it with reason {0}.', '服务器拒绝了该消息，原因码 {0}。'],
  failed: ['That did not work: {0}', '操作失败：{0}'],
} as const;
