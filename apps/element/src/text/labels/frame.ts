// The texts around a conversation: the login, the connection, the list and the keys.
export const frame = {
  title: ['jindou chat', 'jindou 聊天'],
  cancel: ['Cancel', '取消'],
  close: ['Close', '关闭'],
  save: ['Save', '保存'],
  retry: ['Try again', '重试'],
  lightTheme: ['Light theme', '浅色主题'],
  darkTheme: ['Dark theme', '深色主题'],
  today: ['Today', '今天'],
  yesterday: ['Yesterday', '昨天'],
  you: ['You', '我'],
  system: ['System', '系统'],
  comma: [', ', '、'],
  loading: ['Loading', '加载中'],
  broken: ['This cannot be shown', '无法显示此内容'],

  // The pop-up
  launcher: ['Open chat', '打开聊天'],
  closeLauncher: ['Close chat', '关闭聊天'],

  // Push
  notifications: ['Notifications', '通知'],
  pushText: ['New message', '新消息'],
  pushOn: ['This browser now gets notifications.', '此浏览器现在会收到通知。'],
  pushDenied: [
    'Allow notifications for this site in the settings of your browser.',
    '请在浏览器设置中允许此网站发送通知。',
  ],

  // Login and connection
  uid: ['User ID', '用户 ID'],
  secret: ['Demo secret', '演示密钥'],
  token: ['Token', '令牌'],
  secretHint: [
    'Choose any user ID. The secret is in the data directory of the node:',
    '用户 ID 可以任意填写。密钥位于节点的数据目录中：',
  ],
  tokenHint: [
    'A JWT of this user, or the token that your back end has stored with',
    '该用户的 JWT，或后端通过此接口为其保存的令牌：',
  ],
  basicHint: [
    'Names, pictures and group members need a JWT and the option client-api.addr.',
    '名称、头像和群成员需要 JWT 和 client-api.addr 选项。',
  ],
  linkHint: ['You can also ask the operator for a login link.', '你也可以向管理员索取登录链接。'],
  useToken: ['Use a stored token instead', '改用已保存的令牌'],
  useSecret: ['Use the demo secret instead', '改用演示密钥'],
  logIn: ['Log in', '登录'],
  logOut: ['Log out', '退出登录'],
  wrongSecret: ['This is not the secret of this node.', '这不是此节点的密钥。'],
  wrongToken: ['The token is wrong, or this user does not exist.', '令牌错误，或该用户不存在。'],
  linkFailed: [
    'This link has expired or is not valid. Ask for a new one.',
    '此链接已过期或无效，请索取新的链接。',
  ],
  loginExpired: ['Your login has expired. Log in again.', '登录已过期，请重新登录。'],
  otherLogin: ['This browser is logged in as {0}.', '{0} 已在此浏览器中登录。'],
  replacesLogin: [
    'Another login in this tab logs {0} out.',
    '在此标签页登录其他账号会使 {0} 退出登录。',
  ],
  continueAs: ['Log in as {0}', '以 {0} 的身份登录'],
  stayAs: ['Stay logged in as {0}', '继续使用 {0}'],
  connecting: ['Connecting…', '正在连接…'],
  offline: [
    'You are offline. Messages will be sent when you are back.',
    '当前离线。恢复连接后将发送消息。',
  ],
  rejected: ['The server has rejected your login.', '服务器拒绝了你的登录。'],
  banned: ['This account is banned.', '此账号已被封禁。'],
  kicked: ['You were logged out, or have logged in elsewhere.', '你已被登出，或已在别处登录。'],
  other_user: ['Another user has logged in on this page.', '此页面已登录其他用户。'],
  closed: ['You are logged out.', '你已退出登录。'],
  notLoggedIn: [
    'You are not logged in. Log in to write a message.',
    '你尚未登录。登录后才能发送消息。',
  ],
  unavailable: ['The chat is not available at the moment.', '聊天暂时不可用。'],
  reconnect: ['Reconnect', '重新连接'],

  // The list of chats, and search
  chats: ['Chats', '聊天'],
  unnamedChat: ['Chat', '聊天'],
  noChats: ['No chats yet', '还没有聊天'],
  chooseListedChat: ['Choose a chat', '选择一个聊天'],
  chooseChat: ['Choose a chat, or start a new one', '选择一个聊天，或发起新的聊天'],
  unreadCount: ['{0} unread', '{0} 条未读'],
  draft: ['Draft', '草稿'],
  pinned: ['Pinned', '已置顶'],
  muted: ['Muted', '已开启免打扰'],
  search: ['Search', '搜索'],
  searchChat: ['Search in this chat', '在此聊天中搜索'],
  searchAll: ['Search all chats', '搜索全部聊天'],
  clearSearch: ['Clear the search', '清除搜索'],
  inChat: ['In {0}', '在“{0}”中'],
  messages: ['Messages', '消息'],
  noResults: ['No messages found', '没有找到消息'],
  searchOff: ['The search in messages is off on this server.', '此服务器未开启消息搜索。'],
  moreResults: ['More results', '更多结果'],

  // Keys
  switchChat: ['Previous or next chat', '上一个或下一个聊天'],
  newLine: ['New line', '换行'],
  editLast: ['Edit your last message', '编辑上一条消息'],
  toMessages: ['Go to the messages', '进入消息列表'],
  messageKeys: ['React, reply, edit or recall there', '在列表中回应、回复、编辑或撤回'],
} as const;
