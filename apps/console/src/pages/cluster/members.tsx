// The member list, its changes and their progress.
import { every, useCommand } from '../../api/polling';
import { numberIn, type Row } from '../../api/table';
import { word } from '../../api/words';
import { Action, type Field } from '../../parts/action';
import { List } from '../../parts/list';
import { Meter } from '../../parts/meter';
import { Panel } from '../../parts/panel';
import { Text } from '../../parts/text';
import { format } from '../../text/format';
import { say, t } from '../../text/language';
import { names } from '../../text/names';

const id: Field = { name: 'id', label: 'nodeId', example: '4', pattern: '\\d{1,4}' };
const address: Field = {
  name: 'address',
  label: 'peerAddress',
  example: '10.0.0.4:5400',
  pattern: '\\S+:\\d+',
};

export const AddMember = () => (
  <Action
    report
    begins
    label="addMember"
    effect="addMemberEffect"
    fields={[id, address]}
    line={(x) => `member add ${word(x.id || 'ID')} ${word(x.address || 'HOST:PORT')}`}
  />
);

function Changes({ node, state }: Row) {
  const changing = state !== 'active' && state !== 'lost';
  return (
    <>
      <Action
        small
        report
        label="setAddress"
        effect="setAddressEffect"
        fields={[address]}
        line={(x) => `member set-address ${node} ${word(x.address || 'HOST:PORT')}`}
      />
      {changing ? (
        <Action
          small
          report
          label="cancelChange"
          effect="cancelChangeEffect"
          line={`member cancel ${node}`}
        />
      ) : (
        <>
          <Action
            small
            report
            danger
            begins
            label="replace"
            effect="replaceEffect"
            fields={[{ ...address, label: 'newAddress', optional: true }]}
            line={(x) => `member replace ${node}${x.address ? ` ${word(x.address)}` : ''}`}
          />
          <Action
            small
            report
            danger
            begins
            label="remove"
            effect="removeEffect"
            line={`member remove ${node}`}
          />
        </>
      )}
    </>
  );
}

/** A member that joins gains its votes group by group, and one that leaves loses them. */
export function Progress({ row, groups }: { row: Row; groups?: string }) {
  const tone = row.blocked ? 'warn' : row.state === 'active' ? 'good' : 'info';
  const left = [format(row.left, 'bytes'), format(row.rate, 'bytes')];
  return (
    <>
      <span class="gauge">
        <Meter part={numberIn(row.votes) / numberIn(groups)} tone={tone} label={say(names.votes)} />
        {row.votes} / {format(groups)}
      </span>
      {numberIn(row.groups_left) > 0 && (
        <span class="detail">{t('jobLeft', row.groups_left, ...left)}</span>
      )}
      {row.blocked && (
        <span class="detail">
          {t('blocked')} <Text value={row.blocked} />
        </span>
      )}
    </>
  );
}

export function Members() {
  const answer = useCommand('member list --limit 1000', every.live);
  const groups = answer.table?.facts.groups;
  return (
    <Panel id="members" title={t('members')} answer={answer} empty={t('singleNode')}>
      {(table) => (
        <List
          table={table}
          size={10}
          columns={[
            'node',
            'address',
            'state',
            'alive',
            { name: 'votes', wide: true, show: (x) => <Progress row={x} groups={groups} /> },
            { name: 'actions', show: (x) => <Changes {...x} /> },
          ]}
        />
      )}
    </Panel>
  );
}
