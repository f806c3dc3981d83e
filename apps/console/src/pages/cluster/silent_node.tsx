// What the connected node knows about a member that does not respond.
import { useOverview } from '../../api/overview';
import { every, useCommand } from '../../api/polling';
import { currentSession } from '../../api/session';
import type { Row } from '../../api/table';
import { href } from '../../frame/routes';
import { State } from '../../parts/badge';
import { Fact } from '../../parts/facts';
import { Panel } from '../../parts/panel';
import { Text } from '../../parts/text';
import { advice } from '../../text/alert_texts';
import { adviceByState } from '../../text/alerts';
import { format } from '../../text/format';
import { lookUp, say, t } from '../../text/language';
import { names } from '../../text/names';

/** `row` is the alert `NodeSilent`. */
export const lastContact = (row: Row) =>
  row.since ? format(row.since, 'time') : t('noContact', currentSession()?.node);

export function SilentNode({ id }: { id: string }) {
  const members = useCommand('member list --limit 1000', every.normal);
  const member = members.table?.rows.find((x) => x.node === id);
  const alert = useOverview().answer.table?.rows.find(
    (x) => x.alert === 'NodeSilent' && x.node === id,
  );
  const step = lookUp(adviceByState, member?.state) ?? advice.NodeSilent;
  return (
    <Panel
      id="silent"
      title={t('silentNode')}
      answer={members}
      tools={
        <a class="button" href={href('cluster')}>
          {t('cluster')}
        </a>
      }>
      {() => (
        <>
          <p class="padded advice">
            <b>{t('nextStep')}</b> {say(step)}
          </p>
          <dl class="facts">
            <Fact name="address" title={say(names.address)}>
              <Text value={member?.address} />
            </Fact>
            {alert && (
              <>
                <Fact wide name="last_contact" title={say(names.last_contact)}>
                  {lastContact(alert)}
                </Fact>
                <Fact wide title={say(names.reason)}>
                  <Text value={alert.why} />
                </Fact>
              </>
            )}
            {member?.state !== 'active' && (
              <Fact title={say(names.state)}>
                <State word={member?.state} />
              </Fact>
            )}
          </dl>
        </>
      )}
    </Panel>
  );
}
