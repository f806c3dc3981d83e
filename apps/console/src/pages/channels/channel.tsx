import { usePages } from '../../api/paging';
import { every, useCommand } from '../../api/polling';
import type { Kind } from '../../api/table';
import { channelWord } from '../../api/words';
import { go, href, type Params } from '../../frame/routes';
import { Badge, State } from '../../parts/badge';
import { Choice, chosen, Filter } from '../../parts/choice';
import { Facts } from '../../parts/facts';
import { Heading } from '../../parts/heading';
import { ChannelLink, UserLink } from '../../parts/links';
import { type Custom, List } from '../../parts/list';
import { Panel } from '../../parts/panel';
import { Tap } from '../../parts/tap';
import { Text } from '../../parts/text';
import { UidList } from '../../parts/uid_list';
import { Value } from '../../parts/value';
import { format } from '../../text/format';
import { t } from '../../text/language';

const tabs = ['messages', 'members', 'roles', 'observers', 'staff', 'deny', 'allow'] as const;

const limit = (name: string, kind: Kind): Custom => ({
  name,
  show: (x) => (x[name] ? format(x[name], kind) : t('noLimit')),
});

const linked = (name: string): Custom => ({ name, show: (x) => <ChannelLink name={x[name]} /> });

function Messages({ channel }: { channel: string }) {
  const answer = usePages(`history ${channelWord(channel)}`, every.normal, 'before');
  return (
    <Panel id="messages" answer={answer} empty={t('noMessages')}>
      {(table) => (
        <List
          table={table}
          common={{ channel: table.facts.channel }}
          columns={['seq', 'time', 'from', 'state', 'message_id', 'number', 'size']}
        />
      )}
    </Panel>
  );
}

export function ChannelPage({ name = '' }: Params) {
  const answer = useCommand(`channel ${channelWord(name)}`, every.slow);
  const facts = answer.table?.facts;
  const tab = chosen('tab', tabs);
  const chatUsers =
    facts?.type === '1' && facts.id?.includes('@') ? facts.id.split('@') : undefined;
  const about = (
    <>
      {t('channel')}
      {facts?.name && <Text value={facts.name} />}
      {facts && (
        <Badge>
          <Value name="type" kind="number" row={facts} />
        </Badge>
      )}
      {facts?.ban === 'yes' && <State word="banned" />}
      {facts?.disband === 'yes' && <State word="disbanded" />}
      {facts?.type === '1' && facts.id?.split('@').map((x) => <UserLink key={x} uid={x} />)}
      <a href={href('actor', { name: `channel:${facts?.channel ?? name}` })}>
        {t('actorAndQueue')}
      </a>
    </>
  );
  return (
    <>
      <Heading icon="channels" title={<Text value={name} />} about={about}>
        <Filter
          param="seq"
          label={t('seqOrNumber')}
          submit={t('openMessage')}
          onText={(seq) => seq && go(href('message', { channel: facts?.channel ?? name, seq }))}
        />
      </Heading>
      <Panel id="channel" answer={answer}>
        {(table) => (
          <>
            {table.facts.exists === 'no' && <p class="notice">{t('noChannelRecord')}</p>}
            <Facts
              figures
              table={table}
              items={chatUsers ? ['messages'] : ['messages', 'members', 'deny', 'allow']}
            />
            {chatUsers && (
              <p id="chat-lists">
                {t('chatLists')}
                {chatUsers.map((uid) => (
                  <span key={uid}>
                    {' '}
                    <a class="button" href={href('user', { uid, tab: 'deny' })}>
                      <Text value={uid} />
                    </a>
                  </span>
                ))}
              </p>
            )}
            <div class="halves">
              <section>
                <h2>{t('flags')}</h2>
                <Facts
                  table={table}
                  items={[
                    'ban',
                    'disband',
                    'send_ban',
                    'read_only',
                    'frozen',
                    'final_messages',
                    'alert_observers',
                    'public_read',
                    'public_write',
                    'readers_react',
                    'slow_seconds',
                    'large',
                    'allow_stranger',
                    'created',
                    'user_group',
                    { name: 'open', title: 'open_group' },
                    'owner',
                    'rules',
                    'labels',
                    linked('notes_group'),
                    linked('notes_of'),
                  ]}
                />
              </section>
              <section>
                <h2>{t('retention')}</h2>
                <Facts
                  table={table}
                  items={[
                    limit('max_age', 'duration'),
                    limit('max_count', 'number'),
                    'retention_source',
                    'first_seq',
                    'last_seq',
                    'removed_to',
                  ]}
                />
              </section>
            </div>
          </>
        )}
      </Panel>
      {!chatUsers && (
        <Choice
          tabs
          param="tab"
          value={tab}
          label={t('channel')}
          options={tabs.map((x) => [x, t(x)])}
        />
      )}
      {tab === 'staff' && <p>{t('staffHint')}</p>}
      {tab === 'messages' ? <Messages channel={name} /> : <UidList channel={name} list={tab} />}
      <Tap actor={channelWord(name)} />
    </>
  );
}
