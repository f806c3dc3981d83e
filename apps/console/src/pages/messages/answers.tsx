// What the command `message` says about a streamed answer or a press.
import type { Row, Table } from '../../api/table';
import { Explained } from '../../parts/explained';
import { Facts } from '../../parts/facts';
import { Card } from '../../parts/panel';
import { streamStates } from '../../text/answers';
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
