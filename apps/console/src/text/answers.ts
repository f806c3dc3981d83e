// The texts of streamed answers and of presses. docs/operate/support.md has the same words.
import type { Phrase } from './phrase';
import type { Explanation } from './social';

export const answers = {
  streamedAnswer: ['Streamed answer', '流式回答'],
  streamedAnswerHint: ['Its text is shown with the payload.', '其文本随消息内容一起显示。'],
  streamOf: ['Streamed text {0} of {1}', '流式文本，第 {0} 个，共 {1} 个'],
  moreOfStream: ['Show more streamed text', '查看更多流式文本'],
  press: ['Press on a card', '卡片点击'],
  pressHint: [
    'A valid press stops counting when the back end closes or changes the card.',
    '业务后端关闭或更改卡片后，有效的点击不再计入。',
  ],
} as const satisfies Record<string, Phrase>;

/** The fact `stream` of `message` and `payload`. */
export const streamStates: Record<string, Explanation> = {
  open: [
    ['Open', '进行中'],
    [
      'The back end has not ended the answer yet. If this lasts, ask its developers.',
      '业务后端尚未结束该回答。如果一直如此，请联系其开发人员。',
    ],
    'info',
  ],
  finished: [
    ['Finished', '已完成'],
    ['The back end has finished the answer.', '业务后端已完成该回答。'],
    'good',
  ],
  stopped: [
    ['Stopped', '已停止'],
    [
      'The answer was stopped with /message/stop, for example with the Stop button.',
      '该回答已通过 /message/stop 停止，例如用户点击了停止按钮。',
    ],
    'warn',
  ],
  cancelled: [
    ['Cancelled', '已取消'],
    ['The back end has cancelled the answer.', '业务后端已取消该回答。'],
    'warn',
  ],
  failed: [
    ['Failed', '失败'],
    ['The back end has ended the answer with an error.', '业务后端以错误结束了该回答。'],
    'bad',
  ],
};

/** The fact `press_cause` of `message`. */
export const pressCauses: Record<string, Explanation> = {
  first: [['First', '第一个'], ['No valid press came before it.', '此前没有有效的点击。'], 'good'],
  late: [
    ['Late', '晚到'],
    ['Another valid press came first.', '已有另一个有效的点击先到达。'],
    'warn',
  ],
  card_changed: [
    ['Invalid: card had changed', '无效：卡片已更改'],
    [
      'The user saw another version of the card, and can press again.',
      '用户看到的是卡片的另一个版本，可以重新点击。',
    ],
    'bad',
  ],
  version_unknown: [
    ['Invalid: unknown version', '无效：版本未知'],
    [
      'The card had changed, and the app did not say which version it showed. Update the app.',
      '卡片已更改，而应用没有说明显示的是哪个版本。请更新应用。',
    ],
    'bad',
  ],
  no_button: [
    ['Invalid: no such button', '无效：没有该按钮'],
    [
      'The card had no such button. It may already have been closed.',
      '卡片上没有该按钮，卡片可能已被关闭。',
    ],
    'bad',
  ],
  not_named: [
    ['Invalid: card is for others', '无效：卡片面向其他用户'],
    ['The card names other users in pressable_by.', '卡片的 pressable_by 中没有该用户。'],
    'bad',
  ],
  hidden_card: [
    ['Invalid: card was hidden', '无效：卡片不可见'],
    [
      'The user joined after the card, and could not see it.',
      '用户在卡片发出后才加入，看不到该卡片。',
    ],
    'bad',
  ],
  unreadable: [
    ['Invalid: unreadable', '无效：无法读取'],
    ['The payload of the press is not ordinary JSON.', '点击的消息内容不是常规的 JSON。'],
    'bad',
  ],
  no_user: [
    ['Invalid: no user', '无效：不是用户发送'],
    ['No user has sent the press.', '该点击不是由用户发送的。'],
    'bad',
  ],
  no_card: [
    ['Invalid: card is gone', '无效：卡片已不存在'],
    ['The card was recalled, has expired or never existed.', '卡片已被撤回、已过期或从未存在。'],
    'bad',
  ],
};
