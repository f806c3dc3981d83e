import type { Params } from '../../frame/routes';
import { Choice, chosen } from '../../parts/choice';
import { Heading } from '../../parts/heading';
import { NodeSelect } from '../../parts/node_select';
import { t } from '../../text/language';
import { Backups } from './backups';
import { Files } from './files';
import { Options } from './options';
import { Quarantine, Recent } from './recent';
import { Services } from './services';
import { Webhooks } from './webhooks';

const tabs = [
  'webhooks',
  'backups',
  'files',
  'services',
  'options',
  'warnings',
  'actions',
  'quarantine',
] as const;

export function OperationsPage({ node, filter, id }: Params) {
  const tab = chosen('tab', tabs);
  return (
    <>
      <Heading title={t('operations')} about={t('operationsAbout')}>
        {tab !== 'files' && (
          <NodeSelect otherwise={tab === 'options' ? t('thisNode') : undefined} />
        )}
      </Heading>
      <Choice
        tabs
        param="tab"
        value={tab}
        label={t('operations')}
        options={tabs.map((x) => [x, t(x)])}
      />
      {tab === 'webhooks' && <Webhooks node={node} />}
      {tab === 'backups' && <Backups node={node} />}
      {tab === 'files' && <Files fileKey={id} />}
      {tab === 'services' && <Services node={node} />}
      {tab === 'options' && <Options node={node} filter={filter} />}
      {(tab === 'warnings' || tab === 'actions') && <Recent which={tab} node={node} />}
      {tab === 'quarantine' && <Quarantine node={node} />}
    </>
  );
}
