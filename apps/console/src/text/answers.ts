// The texts of streamed answers and of presses. docs/operate/support.md has the same words.
import type { Phrase } from './language';
import type { Explanation } from './social';

export const answers = {
  streamedAnswer: ['Streamed answer', '流式回答'],
  streamedAnswerHint: ['Its text is shown with the payload.', '其文本随消息内容一起显示。'],
  streamOf: ['Streamed text {0} of {1}', '流式文本，第 {0} 个，共 {1} 个'],
  moreOfStream: ['Show more streamed text', '查看更多流式文本'],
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
