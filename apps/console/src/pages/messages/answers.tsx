// What the command `message` says about a streamed answer or a press.
import type { Row, Table } from '../../api/table';
import { Explained } from '../../parts/explained';
import { Facts } from '../../parts/facts';
import { Card } from '../../parts/panel';
import { Value } from '../../parts/value';
import { pressCauses, streamStates } from '../../text/answers';
import { t } from '../../text/language';

export const streamState = {
  name: 'stream',
  title: 'state',
  wide: true,
  show: (x: Row) => <Explained among={streamStates} word={x.stream} />,
} as const;

export const StreamedAnswer = ({ table }: { table: Table }) => (
  <Card id="stream" title={t('streamedAnswer')} hint={t('streamedAnswerHint')}>
    <Facts table={table} items={[streamState, 'stream_ended', 'stream_size', 'streams']} />
  </Card>
);

const pressState = {
  name: 'press',
  title: 'state',
  wide: true,
  show: (x: Row) => <Explained among={pressCauses} word={x.press_cause} />,
} as const;

/** Shows a fact as a link to that message of the same channel. */
const linked = (name: string) => ({
  name,
  show: (x: Row) => <Value name="seq" kind="number" row={{ channel: x.channel, seq: x[name] }} />,
});

export const Press = ({ table }: { table: Table }) => (
  <Card id="press" title={t('press')} hint={t('pressHint')}>
    <Facts
      table={table}
      items={[
        pressState,
        linked('press_card'),
        linked('press_first'),
        'press_counts',
        'press_text_changed',
      ]}
    />
  </Card>
);
