import { every, useCommand } from '../../api/polling';
import type { Row } from '../../api/table';
import { word } from '../../api/words';
import { Action } from '../../parts/action';
import { Badge } from '../../parts/badge';
import { Filter } from '../../parts/choice';
import { Facts } from '../../parts/facts';
import { List } from '../../parts/list';
import { Card, Loaded, Panel } from '../../parts/panel';
import { Text } from '../../parts/text';
import { deletionStates, fileStates, fileTerms, storedStates } from '../../text/files';
import { lookUp, say, t, translate } from '../../text/language';
import { TopUploaders } from './top_uploaders';

const term = (name: string) => ({
  name,
  show: (x: Row) => <Text value={translate(fileTerms, x[name])} />,
});

/** The id of another holder is only a hash. */
const holder = (x: Row) => (
  <>
    <Text value={translate(fileTerms, x.holder)} />
    {x.holder === 'report' && <span class="detail">{x.id}</span>}
  </>
);

const deletion = (x: Row) => (
  <Badge tone={x.deletion === 'on' ? 'good' : 'warn'}>
    {translate(deletionStates, x.deletion)}
  </Badge>
);

const isFaulty = (x: Row) => x.stored === 'missing' || x.stored === 'damaged';

const stored = (x: Row) =>
  isFaulty(x) ? (
    <Badge tone="bad">{translate(storedStates, x.stored)}</Badge>
  ) : (
    translate(storedStates, x.stored)
  );

function PauseSwitch({ state }: { state?: string }) {
  if (state === 'on') return <Action label="pauseFiles" effect="pauseEffect" line="files pause" />;
  if (!state?.startsWith('paused')) return null;
  return <Action danger label="resumeFiles" effect="resumeEffect" line="files resume" />;
}

function Holds({ fileKey }: { fileKey: string }) {
  const answer = useCommand(`file --limit 1000 -- ${word(fileKey)}`, every.slow);
  return (
    <Loaded answer={answer}>
      {(table) => {
        const state = lookUp(fileStates, table.facts.state);
        return (
          <>
            <Facts
              table={table}
              items={[
                { name: 'state', show: (x) => (state ? say(state[0]) : <Text value={x.state} />) },
                { name: 'stored', title: 'in_store', show: stored },
                'size',
                'stored_size',
                'until',
              ]}
            />
            {isFaulty(table.facts) && <p class="notice">{t('fileMissing')}</p>}
            {state && <p class="notice">{say(state[1])}</p>}
            {table.rows.length > 0 && (
              <List
                table={table}
                columns={[
                  { name: 'holder', show: holder },
                  'channel',
                  term('phase'),
                  'uses',
                  term('permanent'),
                  term('revoked'),
                  { name: 'since', title: 'updated' },
                  'until',
                ]}
              />
            )}
          </>
        );
      }}
    </Loaded>
  );
}

export function Files({ fileKey }: { fileKey?: string }) {
  const answer = useCommand('files', every.normal);
  return (
    <>
      <Panel
        id="files"
        title={t('files')}
        hint={t('filesHint')}
        tools={<PauseSwitch state={answer.table?.facts.deletion} />}
        answer={answer}>
        {(table) => (
          <>
            {table.facts.full === 'yes' && <p class="notice">{t('filesFull')}</p>}
            <Facts
              figures
              table={table}
              items={[
                { name: 'size', title: 'used_space' },
                'files',
                { name: 'waiting', title: 'waiting_deletions' },
                { name: 'waited', title: 'age_of_oldest' },
              ]}
            />
            <Facts
              table={table}
              items={[
                term('store'),
                { name: 'location', wide: true },
                { name: 'deletion', show: deletion, wide: true },
                'delete_delay',
                { name: 'missing', title: 'missing_files' },
                { name: 'lost', title: 'lost_files' },
              ]}
            />
          </>
        )}
      </Panel>
      <Card
        id="holds"
        title={t('holds')}
        hint={t('holdsHint')}
        tools={<Filter param="id" label={t('fileKey')} submit={t('check')} />}>
        {fileKey && <Holds fileKey={fileKey.trim()} />}
      </Card>
      <TopUploaders />
    </>
  );
}
