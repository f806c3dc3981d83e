// One actor with its queue, or one connection.
import { useEffect } from 'preact/hooks';

import { every, useCommand } from '../../api/polling';
import { option, word } from '../../api/words';
import { hrefWith, type Params, replace } from '../../frame/routes';
import { Action } from '../../parts/action';
import { State } from '../../parts/badge';
import { Facts } from '../../parts/facts';
import { Heading } from '../../parts/heading';
import { List } from '../../parts/list';
import { NodeSelect } from '../../parts/node_select';
import { Panel } from '../../parts/panel';
import { Sessions } from '../../parts/sessions';
import { Text } from '../../parts/text';
import { t } from '../../text/language';

function Controls({ target, state }: { target: string; state: string }) {
  const absent = state === 'not in memory' ? t('notInMemory') : undefined;
  const notHeld = state === 'held' ? undefined : t('notHeld');
  return (
    <>
      <Action
        danger
        label="hold"
        effect="holdEffect"
        line={`hold ${target} --for 60s`}
        blocked={absent}
      />
      <Action label="step" effect="stepEffect" line={`step ${target}`} blocked={notHeld} />
      <Action label="release" effect="releaseEffect" line={`release ${target}`} blocked={notHeld} />
    </>
  );
}

function Queue({ target }: { target: string }) {
  const answer = useCommand(`queue ${target} --head 100`, every.live);
  return (
    <Panel
      id="queue"
      title={t('queue')}
      hint={t('queueHint')}
      answer={answer}
      empty={t('emptyQueue')}>
      {(table) => (
        <List
          table={table}
          size={10}
          columns={['event', 'from', 'place', 'events', { name: 'age', title: 'waited' }]}
        />
      )}
    </Panel>
  );
}

export function ActorPage({ name = '', node }: Params) {
  const [kind = ''] = name.split(':');
  const target = word(name) + option('node', node);
  const answer = useCommand(`show ${target} --limit 1000`, every.live);
  const { state, node: answering } = answer.table?.facts ?? {};
  // Each node has its own actor of this name. The page stays with the first one that it shows.
  useEffect(() => {
    if (!node && answering) replace(hrefWith({ node: answering }));
  }, [node, answering]);
  const pausable = kind === 'user' || kind === 'channel';
  const what = kind === 'session' ? 'connection' : 'actor';
  return (
    <>
      <Heading
        icon="pools"
        title={<Text value={name} />}
        about={
          <>
            {t(what)}
            {state && <State word={state} />}
          </>
        }>
        {kind !== 'session' && <NodeSelect otherwise={t('busiestNode')} />}
        {pausable && state && <Controls target={target} state={state} />}
      </Heading>
      <Panel id="actor" answer={answer}>
        {(table) => (
          <>
            <Facts figures table={table} items={['queue', 'age', 'rate', 'busy']} />
            <Facts
              table={table}
              items={[
                'user',
                'channel',
                'node',
                'group',
                'last_seq',
                'waits_for',
                'batches_in_log',
                'batches_behind',
                'waiting',
                'members',
              ]}
            />
            {table.rows.length > 0 && <Sessions table={table} />}
          </>
        )}
      </Panel>
      {(pausable || kind === 'pusher') && <Queue target={target} />}
    </>
  );
}
