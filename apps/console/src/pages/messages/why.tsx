// Why one user has or has not received a message.
import { every, refresh, useCommand } from '../../api/polling';
import type { Row, Table } from '../../api/table';
import { channelWord, userWord, word } from '../../api/words';
import { hrefWith, replace } from '../../frame/routes';
import { Badge } from '../../parts/badge';
import { Filter } from '../../parts/choice';
import { Facts } from '../../parts/facts';
import { Icon } from '../../parts/icon';
import { UserLink } from '../../parts/links';
import { List } from '../../parts/list';
import { Card, Loaded } from '../../parts/panel';
import { Text } from '../../parts/text';
import { lookUp, say, t } from '../../text/language';
import { type Verdict, verdicts } from '../../text/verdicts';

const verdictOf = ({ answer = '' }: Row): Verdict =>
  lookUp(verdicts, answer) ?? { tone: 'plain', title: [answer, answer], meaning: ['', ''] };

const badge = (x: Row) => <Badge tone={verdictOf(x).tone}>{say(verdictOf(x).title)}</Badge>;

function Result({ table, linked }: { table: Table; linked?: boolean }) {
  const { tone, title, meaning } = verdictOf(table.facts);
  return <>
    <div class={`verdict ${tone}`} role="status" data-answer={table.facts.answer}>
      <Icon name={tone === 'info' ? 'plain' : tone} />
      <div>
        <h3><UserLink uid={table.facts.user} /> · {say(title)}</h3>
        <p>{say(meaning)}</p>
      </div>
      <button type="button" class="small" onClick={refresh}>{t('refresh')}</button>
    </div>
    <Facts table={table} items={['reason', 'rejected_by', 'waits_because']} />
    {linked && <Facts table={table} items={['seq', 'from', { name: 'sent', title: 'time' }]} />}
    {table.rows.length > 0 && <List table={table} size={10} columns={[
      'connection', 'node', { name: 'answer', show: badge }, 'at', 'open', 'tries',
    ]} />}
  </>;
}

/** Offers some of the receivers, so that the operator need not type a uid. */
function Suggestions({ channel, to }: { channel: string; to?: string }) {
  const chat = /^(.*)\/1$/s.exec(channel)?.[1]?.split('@');
  const line = chat ? undefined : `channel ${channelWord(channel)} members --limit 12`;
  const members = useCommand(line, every.once).table?.rows.map((x) => x.uid);
  return (
    <div class="chips">
      {(chat ?? members)?.map((uid) => (
        <button key={uid} type="button" class="small" aria-pressed={uid === to}
          onClick={() => replace(hrefWith({ to: uid }))}><Text value={uid} /></button>
      ))}
    </div>
  );
}

interface Props {
  channel: string;
  /** A sequence number, a message id or a client message number. */
  seq: string;
  to?: string;
  /** If true, the result also names the message, with a link to it. */
  linked?: boolean;
}

export function Why({ channel, seq, to, linked }: Props) {
  // A client message number can begin with `--`.
  const line = to && `why --limit 200 -- ${channelWord(channel)} ${word(seq)} ${userWord(to)}`;
  const answer = useCommand(line || undefined, every.once);
  return (
    <Card id="why" title={t('why')} hint={t('whyHint')}
      tools={<Filter param="to" label={t('receiverUid')} submit={t('explain')} />}>
      <Suggestions channel={channel} to={to} />
      {to && <Loaded answer={answer}>{(table) => <Result table={table} linked={linked} />}</Loaded>}
    </Card>
  );
}
