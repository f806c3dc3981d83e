import { every, useCommand } from '../../api/polling';
import { option, word } from '../../api/words';
import { href, type Params } from '../../frame/routes';
import { Badge, State } from '../../parts/badge';
import { Facts } from '../../parts/facts';
import { Heading } from '../../parts/heading';
import { History } from '../../parts/history';
import { Panel } from '../../parts/panel';
import { Text } from '../../parts/text';
import { t } from '../../text/language';
import { Links } from './peer_links';

export function NodePage({ id = '' }: Params) {
  const nodes = useCommand('nodes', every.normal).table;
  const answer = useCommand(`node${option('node', id)}`, every.normal);
  const stopping = useCommand(`member can-stop ${word(id)}`, every.slow).table?.facts;
  const silent = nodes?.silent.includes(id);
  const state = silent ? 'silent' : nodes?.rows.find((x) => x.node === id)?.state;
  const about = <>
    {state && <State word={state} />}
    {stopping && !silent && (stopping.can_stop === 'yes'
      ? <Badge>{t('canStop')}</Badge>
      : <span title={stopping.why}><Badge tone="warn">{t('cannotStop')}</Badge></span>)}
  </>;
  return <>
    <Heading icon="node" title={<Text value={t('nodeN', id)} />} about={about}>
      <a class="button" href={href('pools', { node: id })}>{t('pools')}</a>
      <a class="button" href={href('operations', { tab: 'warnings', node: id })}>{t('warnings')}</a>
      <a class="button" href={href('operations', { tab: 'options', node: id })}>{t('options')}</a>
    </Heading>
    <Panel id="node" answer={answer}>{(table) => <>
      <Facts figures table={table} items={[
        'sessions', 'users', { name: 'memory', title: 'resident' }, 'disk_free',
      ]} />
      <Facts table={table} items={['version', 'uptime', 'process', 'backup_age']} />
    </>}</Panel>
    <History node={id} />
    <Links node={id} />
  </>;
}
