// The payload of a message. The node logs each read, so it is fetched only on request.
import { useState } from 'preact/hooks';

import { currentSession } from '../../api/session';
import { numberIn, type Row, type Table } from '../../api/table';
import { option } from '../../api/words';
import { Action } from '../../parts/action';
import { Badge, State } from '../../parts/badge';
import { Facts } from '../../parts/facts';
import { Card } from '../../parts/panel';
import { Text } from '../../parts/text';
import { format } from '../../text/format';
import { t } from '../../text/language';
import { streamState } from './answers';

/** Returns the options that read on after a part of a streamed text, or nothing at its end. */
function restOfStreams({ stream_number, stream_next, streams }: Row) {
  if (stream_next) return option('stream', stream_number) + option('offset', stream_next);
  const next = numberIn(stream_number) + 1;
  return next <= numberIn(streams) ? option('stream', String(next)) : '';
}

function StreamedText({ table }: { table: Table }) {
  const { stream_number, streams, stream_offset, stream_next, stream_size } = table.facts;
  const split = stream_next || numberIn(stream_offset) > 0;
  return (
    <div id="streamed-text">
      <div class="padded">
        <h3>{t('streamOf', stream_number, streams)}</h3>
        {split && <p class="hint">{t('partFrom', format(stream_offset), format(stream_size))}</p>}
      </div>
      <Facts
        table={table}
        items={[streamState, 'stream_key', 'stream_private', { name: 'stream_error', wide: true }]}
      />
      <pre tabIndex={0}>
        <Text lines value={table.facts.stream_text} />
      </pre>
    </div>
  );
}

/** `message` is the channel and the sequence number, as words of a command line. */
export function Payload({ message }: { message: string }) {
  const [part, setPart] = useState<Row>();
  const [streamed, setStreamed] = useState<Table>();
  const rest = streamed && restOfStreams(streamed.facts);
  const show = (table?: Table) => {
    setPart(table?.facts);
    setStreamed(table?.facts.stream ? table : undefined);
  };
  const session = currentSession();
  const off = session?.payloads
    ? undefined
    : t(session?.role === 'operate' ? 'payloadsOff' : 'needsOperate');
  const tools = (
    <>
      {part?.encoding && <Badge>{part.encoding}</Badge>}
      {(!part || part.next) && (
        <Action
          label={part ? 'nextPart' : 'showPayload'}
          effect="payloadEffect"
          blocked={off}
          line={`payload ${message}${option('offset', part?.next)}`}
          onDone={show}
        />
      )}
      {rest && (
        <Action
          label="moreOfStream"
          effect="payloadEffect"
          blocked={off}
          line={`payload ${message}${rest}`}
          onDone={(table) => (table.facts.stream ? setStreamed(table) : show(table))}
        />
      )}
      {part && (
        <button type="button" onClick={() => show()}>
          {t('hide')}
        </button>
      )}
    </>
  );
  const split = part?.next || Number(part?.offset) > 0;
  const hint = split ? t('partFrom', format(part?.offset), format(part?.size)) : t('payloadHint');
  return (
    <Card id="payload" title={t('payload')} hint={off ?? hint} tools={tools}>
      {part && (
        <pre tabIndex={0}>
          {part.encoding ? <Text lines value={part.payload} /> : <State word={part.state} />}
        </pre>
      )}
      {streamed && <StreamedText table={streamed} />}
    </Card>
  );
}
