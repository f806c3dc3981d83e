// The client connections of all nodes.
import { useLayoutEffect, useRef } from 'preact/hooks';

import { every, useCommand } from '../../api/polling';
import type { Row } from '../../api/table';
import { option } from '../../api/words';
import { href, hrefWith, type Params, replace } from '../../frame/routes';
import { chosen, type Options, Select } from '../../parts/choice';
import { deviceKind, deviceKinds } from '../../parts/device_kind';
import { Heading } from '../../parts/heading';
import { type Custom, type Item, List, titleOf } from '../../parts/list';
import { NodeSelect } from '../../parts/node_select';
import { Panel } from '../../parts/panel';
import { kickColumn } from '../../parts/sessions';
import { Text } from '../../parts/text';
import { format } from '../../text/format';
import { say, t, translate } from '../../text/language';
import { names } from '../../text/names';
import { terms } from '../../text/terms';

const device = (x: Row) => (
  <>
    {deviceKind(x)}
    <span class="detail">
      <Text value={x.device} />
    </span>
  </>
);

const address = (x: Row) => (
  <>
    <a href={href('actor', { name: x.session, node: x.node })}>
      <Text value={x.address || x.session} />
    </a>
    <span class="detail">{x.protocol}</span>
  </>
);

const traffic = (name: string, bytes: string): Custom => ({
  name,
  show: (x) => (
    <>
      {format(x[name])}
      <span class="detail figure">{format(x[bytes], 'bytes')}</span>
    </>
  ),
});

const figures: Custom[] = [
  { name: 'uptime', title: 'connected_for' },
  { name: 'idle' },
  traffic('messages_in', 'received'),
  traffic('messages_out', 'sent'),
  { name: 'outbox' },
];

const columns: Item[] = [
  'uid',
  'node',
  { name: 'device', show: device },
  { name: 'address', show: address },
  ...figures,
  kickColumn,
];

const textFilters = [
  ['user', 'uidPart'],
  ['device', 'devicePart'],
  ['address', 'addressPart'],
] as const;

function Filters(params: Params) {
  const fields = useRef<HTMLFormElement>(null);
  // The back button and the menu change the filters too.
  useLayoutEffect(() => {
    fields.current?.querySelectorAll('input').forEach((x) => {
      x.value = x.defaultValue;
    });
  }, [params.user, params.device, params.address]);
  const apply = (e: Event) => {
    e.preventDefault();
    const form = new FormData(e.currentTarget as HTMLFormElement);
    replace(hrefWith(Object.fromEntries(textFilters.map(([x]) => [x, form.get(x) as string]))));
  };
  const flags: Options = deviceKinds.map((x, flag) => [String(flag), translate(terms, x)]);
  const idles: Options = [30, 60, 120].map((x) => [`${x}s`, t('idleFor', x)]);
  return (
    <form ref={fields} class="tools filters" onSubmit={apply}>
      {textFilters.map(([x, label]) => (
        <input
          key={x}
          name={x}
          defaultValue={params[x] ?? ''}
          maxLength={256}
          placeholder={t(label)}
          aria-label={t(label)}
          autocomplete="off"
          autocapitalize="off"
          spellcheck={false}
        />
      ))}
      <button>{t('filter')}</button>
      <Select
        param="flag"
        value={params.flag ?? ''}
        label={say(names.device)}
        options={[['', t('allDevices')], ...flags]}
      />
      <Select
        param="idle"
        value={params.idle ?? ''}
        label={say(names.idle)}
        options={[['', t('anyIdle')], ...idles]}
      />
      <NodeSelect />
    </form>
  );
}

export function ConnectionsPage(params: Params) {
  const sort = chosen('sort', ['', ...figures.map((x) => x.name)]);
  const filters =
    option('uid', params.user) +
    (['device', 'address', 'flag', 'idle', 'node'] as const)
      .map((x) => option(x, params[x]))
      .join('');
  const answer = useCommand(
    `connections --limit 200${filters}${option('sort', sort)}`,
    every.normal,
  );
  const { matching, connections } = answer.table?.facts ?? {};
  const orders: Options = figures.map((x) => [x.name, t('sortedBy', titleOf(x))]);
  const tools = (
    <Select
      param="sort"
      value={sort}
      label={t('sortBy')}
      options={[['', t('newestFirst')], ...orders]}
    />
  );
  return (
    <>
      <Heading title={t('connections')} about={t('connectionsAbout')} />
      <Filters {...params} />
      <Panel
        id="connections"
        title={t('matchingOf', format(matching), format(connections))}
        tools={tools}
        answer={answer}
        empty={t('noMatchingConnections')}>
        {(table) => <List table={table} columns={columns} />}
      </Panel>
    </>
  );
}
