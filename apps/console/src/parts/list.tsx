// The rows of a response as a table. On a phone, each row becomes a block.
import type { ComponentChildren } from 'preact';

import { pageRows } from '../api/paging';
import type { Row, Table } from '../api/table';
import { t, translate } from '../text/language';
import { type Name, names } from '../text/names';
import { Pager, useSlice } from './pager';
import { useSteadyRows } from './steady_rows';
import { isQuantity, Value } from './value';

/** A column or a fact, with another title or another display than its name implies. */
export interface Custom {
  name: string;
  title?: Name;
  show?: (row: Row) => ComponentChildren;
  /** If true, the value needs much space. */
  wide?: boolean;
}

export type Item = Name | Custom;

export const customOf = (x: Item): Custom => (typeof x === 'string' ? { name: x } : x);
export const titleOf = (x: Custom) => translate(names, x.title ?? x.name);

interface Props {
  table: Table;
  /** All columns by default. A column that the response lacks is left out. */
  columns?: Item[];
  /** Values that hold for every row, such as the channel of a list of messages. */
  common?: Row;
  size?: number;
}

function classOf(x: Custom, table: Table) {
  const kind = table.columns[x.name];
  if (x.wide || x.name === 'actions') return x.wide ? 'wide' : 'actions';
  if (isQuantity(x.name, kind)) return 'quantity';
  return kind === 'time' && !x.show ? 'time' : undefined;
}

/** The columns that say what a row is about. A refresh changes only the other ones. */
const identifying = [
  'node',
  'peer',
  'session',
  'connection',
  'actor',
  'uid',
  'flag',
  'channel',
  'kind',
  'seq',
  'name',
  'no',
  'event',
  'handler',
  'about',
  'option',
  'path',
  'place',
  'holder',
  'id',
];

const idOf = (row: Row) =>
  JSON.stringify([row.message_id || row.at, ...identifying.map((x) => row[x])]);

export function List({ table, columns, common, size = pageRows }: Props) {
  const [page, pages] = useSlice(table.rows, size);
  const [rows, body] = useSteadyRows<Row, HTMLTableSectionElement>(table.rows, page, idOf);
  const shown = (
    columns?.map(customOf) ?? Object.keys(table.columns).map((name) => ({ name }))
  ).filter((x: Custom) => x.show || table.columns[x.name]);
  const cell = (x: Custom, row: Row) => (
    <td key={x.name} class={classOf(x, table)} data-title={titleOf(x)}>
      {x.show ? x.show(row) : <Value name={x.name} row={row} kind={table.columns[x.name]} />}
    </td>
  );
  const truncated = table.total > table.rows.length;
  return (
    <>
      <div class="scroll" tabIndex={0}>
        <table>
          <thead>
            <tr>
              {shown.map((x) => (
                <th key={x.name} class={classOf(x, table)}>
                  {titleOf(x)}
                </th>
              ))}
            </tr>
          </thead>
          <tbody {...body}>
            {rows.map(({ row, key, gone }) => (
              <tr key={key} class={gone ? 'gone' : ''}>
                {shown.map((x) => cell(x, { ...common, ...row }))}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      {rows.some((x) => x.gone) && (
        <p class="notice" role="status">
          {t('rowGone')}
        </p>
      )}
      <Pager
        pages={pages}
        note={truncated ? t('firstOf', table.rows.length, table.total.toLocaleString('en')) : ''}
      />
    </>
  );
}
