import { every, refresh, useCommand } from '../../api/polling';
import { channelWord, word } from '../../api/words';
import { href, type Params } from '../../frame/routes';
import { State } from '../../parts/badge';
import { Reactions, Ticks } from '../../parts/chat_panels';
import { Fact, Facts } from '../../parts/facts';
import { Heading } from '../../parts/heading';
import { ChannelLink } from '../../parts/links';
import { Card, Empty, Panel } from '../../parts/panel';
import { Text } from '../../parts/text';
import { t, translate } from '../../text/language';
import { traces } from '../../text/terms';
import { Press, StreamedAnswer } from './answers';
import { Payload } from './payload';
import { Timeline } from './timeline';
import { Why } from './why';

const FilesOfMessage = ({ keys }: { keys: string[] }) => (
  <Card id="files" title={t('files')} hint={t('filesOfMessageHint')}>
    <dl class="facts">
      {keys.map((id) => (
        <Fact key={id} title={t('fileKey')} wide>
          <a class="name" href={href('operations', { tab: 'files', id })}>
            {id}
          </a>
        </Fact>
      ))}
    </dl>
  </Card>
);

function Stored({ channel = '', seq = '', to }: Params) {
  const message = `${channelWord(channel)} ${word(seq)}`;
  // The command reads the traces of all nodes, so it is repeated only on request.
  const answer = useCommand(`message ${message} --limit 1000`, every.once);
  const { state, trace, from, files } = answer.table?.facts ?? {};
  const readable = state === 'stored' || state === 'edited';
  const about = (
    <>
      <ChannelLink name={channel} />
      {state && <State word={state} />}
    </>
  );
  return (
    <>
      <Heading icon="messages" title={<Text value={t('messageN', seq)} />} about={about}>
        <button type="button" onClick={refresh}>
          {t('refresh')}
        </button>
      </Heading>
      <Panel id="message" answer={answer} showsSilent>
        {(table) =>
          !table.facts.message_id ? (
            <Empty text={t('noSuchMessage')} />
          ) : (
            <Facts
              table={table}
              items={[
                'from',
                'time',
                'size',
                'origin',
                'flags',
                'expires',
                'version',
                'updated',
                ...(['changed_by', 'operator_uid'] as const).filter((x) => table.facts[x]),
                { name: 'message_id', wide: true },
                { name: 'number', wide: true },
              ]}
            />
          )
        }
      </Panel>
      {answer.table?.facts.stream && <StreamedAnswer table={answer.table} />}
      {answer.table?.facts.press && <Press table={answer.table} />}
      {files && <FilesOfMessage keys={files.split(',')} />}
      {(answer.table || answer.failure) && (
        <Why channel={channel} seq={seq} to={to} from={readable ? from : undefined} />
      )}
      {trace && (
        <Panel
          id="timeline"
          title={t('timeline')}
          hint={translate(traces, trace)}
          answer={answer}
          empty={t('noStages')}>
          {(table) => <Timeline rows={table.rows} />}
        </Panel>
      )}
      {readable && (
        <>
          <Payload message={message} />
          <Reactions channel={channel} seq={seq} />
          <Ticks channel={channel} seq={seq} />
        </>
      )}
    </>
  );
}

/** A message that was rejected or still waits has no sequence number. Only `why` knows it. */
const Traced = ({ channel = '', seq = '', to }: Params) => (
  <>
    <Heading icon="messages" title={<Text value={seq} />} about={<ChannelLink name={channel} />} />
    <Why channel={channel} seq={seq} to={to} linked />
  </>
);

/** The parameter `seq` can also be a message id, which is longer, or a client message number. */
export const MessagePage = (params: Params) =>
  /^\d{1,15}$/.test(params.seq ?? '') ? <Stored {...params} /> : <Traced {...params} />;
