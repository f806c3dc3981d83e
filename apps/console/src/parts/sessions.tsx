// The connections in a response to `show`.
import type { Table } from '../api/table';
import { word } from '../api/words';
import { Action } from './action';
import { type Custom, List } from './list';

export const kickColumn: Custom = {
  name: 'actions',
  show: (row) => (
    <Action
      small
      danger
      begins
      label="kick"
      effect="kickEffect"
      line={`kick ${word(row.session ?? '')}`}
    />
  ),
};

export const Sessions = ({ table }: { table: Table }) => (
  <List
    table={table}
    size={10}
    columns={['session', 'node', 'device', 'protocol', 'address', 'outbox', 'unacked', kickColumn]}
  />
);
