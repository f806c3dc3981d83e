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
import { Cause, EventKind } from '../../parts/user_events';
import { rejections } from '../../text/causes';
import { lookUp, say, t } from '../../text/language';
import { announcements } from '../../text/pushes';
import {
  missingEvidence,
  senderLabel,
  type Verdict,
  verdicts,
  webhookStates,
} from '../../text/verdicts';

const verdictOf = ({ answer = '' }: Row): Verdict =>
  lookUp(verdicts, answer) ?? { tone: 'plain', title: [answer, answer], meaning: ['', ''] };

const badge = (x: Row) => <Badge tone={verdictOf(x).tone}>{say(verdictOf(x).title)}</Badge>;

const Push = ({ facts }: { facts: Row }) =>
  facts.push ? (
    <p class="notice" data-push={facts.push_cause}>
      <EventKind event={`push_${facts.push}`} />{' '}
      <Cause cause={facts.push_cause} event={`push_${facts.push}`} />
      {facts.push_replaced_by && (
        <span class="detail">{t('pushReplaced', facts.push_replaced_by)}</span>
      )}
    </p>
  ) : null;

const Reminder = ({ facts }: { facts: Row }) =>
  facts.reminder ? (
    <p class="notice" data-reminder={facts.reminder_cause}>
      <EventKind event={`reminder_${facts.reminder}`} />{' '}
      <Cause cause={facts.reminder_cause} event={`reminder_${facts.reminder}`} />
    </p>
  ) : null;

const Announcement = ({ facts }: { facts: Row }) => {
  const text = lookUp(announcements, facts.announced_by);
  return text ? (
    <p class="notice" data-announced={facts.announced_by}>
      {say(text)}
    </p>
  ) : null;
};

const Webhook = ({ facts }: { facts: Row }) => {
  const text = lookUp(webhookStates, facts.webhook);
  return text ? (
    <p class="notice" data-webhook={facts.webhook}>
      {say(text)} {facts.webhook_status && <span class="detail">HTTP {facts.webhook_status}</span>}
    </p>
  ) : null;
};

function Result({ table, linked }: { table: Table; linked?: boolean }) {
  const { tone, title, meaning } = verdictOf(table.facts);
  const { about = 'receiver', user, from, cause, unknown_because: gap } = table.facts;
  const detail = lookUp(missingEvidence, gap) ?? lookUp(rejections, cause);
  return (
    <>
      <div class={`verdict ${tone}`} role="status" data-answer={table.facts.answer}>
        <Icon name={tone === 'info' ? 'plain' : tone} />
        <div>
          <h3>
            {about === 'receiver' && (
              <>
                <UserLink uid={user} /> ·{' '}
              </>
            )}
            {about === 'sender' && (
              <>
                {say(senderLabel)} <UserLink uid={from} /> ·{' '}
              </>
            )}
            {say(title)}
          </h3>
          <p>
            {say(meaning)} {detail && say(detail)}
          </p>
        </div>
        <button type="button" class="small" onClick={refresh}>
          {t('refresh')}
        </button>
      </div>
      <Announcement facts={table.facts} />
      <Push facts={table.facts} />
      <Reminder facts={table.facts} />
      <Webhook facts={table.facts} />
      <Facts table={table} items={['reason', 'rejected_by', 'waits_because', 'deleted', 'ban']} />
      {linked && <Facts table={table} items={['seq', 'from', { name: 'sent', title: 'time' }]} />}
      {table.rows.length > 0 && (
        <List
          table={table}
          size={10}
          columns={['connection', 'node', { name: 'answer', show: badge }, 'at', 'open', 'tries']}
        />
      )}
    </>
  );
}

const usersOfChat = (channel: string) => /^(.*?)(____cmd)?\/1$/s.exec(channel)?.[1]?.split('@');

/** Returns the other user of a one-to-one chat. */
function receiverOf(channel: string, from?: string) {
  const users = usersOfChat(channel);
  return from && users?.includes(from) ? (users.find((x) => x !== from) ?? from) : undefined;
}

/** Offers some of the receivers, so that the operator need not type a uid. */
function Suggestions({ channel, to }: { channel: string; to?: string }) {
  const chat = usersOfChat(channel);
  const line = chat ? undefined : `channel ${channelWord(channel)} members --limit 12`;
  const members = useCommand(line, every.once).table?.rows.map((x) => x.uid);
  return (
    <div class="chips">
      {(chat ?? members)?.map((uid) => (
        <button
          key={uid}
          type="button"
          class="small"
          aria-pressed={uid === to}
          onClick={() => replace(hrefWith({ to: uid }))}>
          <Text value={uid} />
        </button>
      ))}
    </div>
  );
}

interface Props {
  channel: string;
  /** A sequence number, a message id or a client message number. */
  seq: string;
  to?: string;
  /** The sender, if the message is known to be stored and not deleted. */
  from?: string;
  /** If true, the result also names the message, with a link to it. */
  linked?: boolean;
}

function useWhy(channel: string, seq: string, uid?: string) {
  // A client message number can begin with `--`.
  const line = uid && `why --limit 200 -- ${channelWord(channel)} ${word(seq)} ${userWord(uid)}`;
  return useCommand(line || undefined, every.once);
}

export function Why({ channel, seq, to, from, linked }: Props) {
  // A deletion or a rejection is the same for every receiver, so any uid shows it.
  const general = useWhy(channel, seq, to || from ? undefined : '____system');
  const receiver = to || receiverOf(channel, from ?? general.table?.facts.from);
  const personal = useWhy(channel, seq, receiver);
  const needsReceiver =
    from || (general.table && !['message', 'sender'].includes(general.table.facts.about ?? ''));
  const field = (
    <Filter param="to" preset={receiver} label={t('receiverUid')} submit={t('explain')} />
  );
  return (
    <Card id="why" title={t('why')} hint={t('whyHint')} tools={field}>
      <Suggestions channel={channel} to={receiver} />
      {(receiver || !needsReceiver) && (
        <Loaded answer={receiver ? personal : general}>
          {(table) => <Result table={table} linked={linked} />}
        </Loaded>
      )}
    </Card>
  );
}
