// The results of reminders. docs/operate/support.md has the same list.
import { pushCauses } from './pushes';

export const reminderCauses: typeof pushCauses = {
  ...pushCauses,
  sent: [
    ['Accepted by the back end', '后端已接受'],
    ['If no e-mail has arrived, ask its developers.', '如果没有收到邮件，请联系后端开发人员。'],
  ],
  waiting: [
    ['Reminder waits', '提醒等待中'],
    [
      'The delay is not over, or an earlier reminder of the user is not accepted yet.',
      '延迟时间未到，或该用户之前的提醒尚未被接受。',
    ],
  ],
  already_reported: [
    ['Chat was already reported', '该会话已提醒过'],
    [
      'A reported message is still unread. The next reminder comes a day later, ' +
        'with a first mention, or with the first message of a user after those of the back end.',
      '已提醒的消息仍未读。下一次提醒在一天之后、首次被提及时，或后端消息之后的第一条用户消息时。',
    ],
  ],
  dropped: [
    ['Reminder was given up', '提醒已放弃'],
    [
      'The back end has accepted no attempt for 3 days. Show the reason to an operator.',
      '后端 3 天内未接受任何一次尝试。请把原因告知运维人员。',
    ],
  ],
  banned: [
    ['User is banned', '用户已被封禁'],
    ['A banned user gets no reminder.', '被封禁的用户不会收到提醒。'],
  ],
  muted: [
    ['Chat is muted', '会话已免打扰'],
    ['Only a mention by uid or a reply causes a reminder.', '只有按 UID 提及或回复才会提醒。'],
  ],
  overflow: [
    ['Too many chats', '会话过多'],
    [
      'The user has 1,000 other chats that wait or were reported within a day.',
      '该用户已有 1,000 个会话在等待提醒或在一天内提醒过。',
    ],
  ],
  unavailable: [
    ['Store was unavailable', '存储不可用'],
    [
      'The node could not check the reminder. Check the alerts.',
      '节点无法检查该提醒。请查看告警。',
    ],
  ],
  own_message: [
    ['Own message', '自己的消息'],
    ['The sender gets no reminder.', '发送者不会收到提醒。'],
  ],
  not_pushable: [
    ['Message causes no reminder', '该消息不触发提醒'],
    [
      'It has no redDot, or it is a command, an import, a system line or not in a chat.',
      '该消息没有 redDot，或属于命令、导入的消息、系统提示，或不在会话中。',
    ],
  ],
  observer: [
    ['User only observes', '用户仅为观察者'],
    [
      'An observer gets a reminder only while the group has alert_observers.',
      '只有群开启了 alert_observers，观察者才会收到提醒。',
    ],
  ],
  large_group: [
    ['Large group', '群成员过多'],
    [
      'Above push.members-max, only mentions by uid, replies and @all of the owner or an ' +
        'administrator count.',
      '成员数超过 push.members-max 时，只有按 UID 提及、回复，或群主、管理员提及所有人才会提醒。',
    ],
  ],
  no_record: [
    ['No record', '没有记录'],
    [
      'The message is very new, still streams, is older than the webhook, or no node remembers it.',
      '消息刚发出、流式输出未结束、早于该 Webhook 开启，或各节点已没有记录。',
    ],
  ],
};
