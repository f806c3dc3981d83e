import { usePages } from '../../api/paging';
import { every, useCommand } from '../../api/polling';
import type { Kind, Row } from '../../api/table';
import { option, userWord } from '../../api/words';
import { go, href, type Params } from '../../frame/routes';
import { Action } from '../../parts/action';
import { State } from '../../parts/badge';
import { Choice, chosen, Filter } from '../../parts/choice';
import { deviceKind } from '../../parts/device_kind';
import { Facts } from '../../parts/facts';
import { Heading } from '../../parts/heading';
import { UserOrChannel } from '../../parts/links';
import { List } from '../../parts/list';
import { Panel } from '../../parts/panel';
import { Sessions } from '../../parts/sessions';
import { Tap } from '../../parts/tap';
import { Text } from '../../parts/text';
import { UidList } from '../../parts/uid_list';
import { UserEvents } from '../../parts/user_events';
import { Value } from '../../parts/value';
import { format } from '../../text/format';
import { t, translate } from '../../text/language';
import { terms } from '../../text/terms';

const tabs = ['conversations', 'devices', 'push', 'blocks', 'deny', 'allow'] as const;

// Below, `user` is the uid as a word of a command line.

function Connections({ user }: { user: string }) {
  const answer = useCommand(`show ${user} --limit 1000`, every.live);
  return (
    <Panel
      id="connections"
      title={t('chartConnections')}
      answer={answer}
      empty={t('noConnections')}>
      {(table) => <Sessions table={table} />}
    </Panel>
  );
}

function Events({ user }: { user: string }) {
  const filter = chosen('filter', ['', 'rejected', 'push', 'reminder', 'upload']);
  const tools = (
    <Choice
      param="filter"
      value={filter}
      label={t('userEvents')}
      options={[
        ['', t('allEvents')],
        ['rejected', t('onlyRejections')],
        ['push', t('onlyPushes')],
        ['reminder', t('onlyReminders')],
        ['upload', t('onlyUploads')],
      ]}
    />
  );
  return (
    <UserEvents
      line={`events ${user}${option('event', filter)}`}
      title={t('userEvents')}
      tools={tools}
    />
  );
}

function Devices({ user }: { user: string }) {
  const answer = useCommand(`user ${user} devices --limit 256`, every.slow);
  return (
    <Panel id="devices" answer={answer} empty={t('noDevices')}>
      {(table) => (
        <List
          table={table}
          columns={[
            { name: 'device', show: (x) => `${translate(terms, x.device)} (${x.flag})` },
            'level',
            'token',
            'updated',
            'sessions',
          ]}
        />
      )}
    </Panel>
  );
}

function PushDevices({ user }: { user: string }) {
  const answer = useCommand(`user ${user} push`, every.slow);
  return (
    <Panel id="push" answer={answer} empty={t('noPushDevices')}>
      {(table) => (
        <List
          table={table}
          columns={[
            'provider',
            { name: 'device', title: 'id' },
            { name: 'flag', title: 'device', show: deviceKind },
            'service',
            'app',
            'options',
            'registered',
          ]}
        />
      )}
    </Panel>
  );
}

function Blocks({ user }: { user: string }) {
  const answer = usePages(`user ${user} blocks`, every.slow);
  return (
    <Panel id="blocks" answer={answer} empty={t('noBlocks')}>
      {(table) => (
        <List
          table={table}
          columns={[
            { name: 'id', show: UserOrChannel },
            'name',
            'kind',
            { name: 'since', title: 'time' },
          ]}
        />
      )}
    </Panel>
  );
}

/** A text without a type is the uid of the other user. */
const chatOf = (uid?: string, channel = '') =>
  href('chat', { uid, channel: /\/\d{1,3}$/.test(channel) ? channel : `${channel}/1` });

const check = (uid?: string) => (x: Row) =>
  x.kind === 'chat' && (
    <a class="button" href={chatOf(uid, x.channel)}>
      {t('check')}
    </a>
  );

const newest = ({ channel, last_seq }: Row) => (
  <Value name="seq" kind="number" row={{ channel, seq: last_seq === '0' ? '' : last_seq }} />
);

function Conversations({ user }: { user: string }) {
  const answer = usePages(`user ${user} conversations`, every.slow);
  return (
    <Panel id="conversations" answer={answer} empty={t('noConversations')}>
      {(table) => (
        <>
          {table.facts.order === 'channel' && <p class="notice">{t('unsortedConversations')}</p>}
          <List
            table={table}
            columns={[
              'channel',
              'type',
              { name: 'peer', title: 'partner' },
              'name',
              'role',
              'kind',
              'last_message',
              'unread',
              'read_to',
              { name: 'last_seq', show: newest },
              { name: 'actions', show: check(table.facts.uid) },
            ]}
          />
        </>
      )}
    </Panel>
  );
}

/** Shows how much of a daily limit is used. An empty limit means none. */
const quota = (name: string, limit: string, kind: Kind) => ({
  name,
  show: (x: Row) =>
    x[limit] ? t('partOf', format(x[name], kind), format(x[limit], kind)) : format(x[name], kind),
});

function Controls({ user, facts }: { user: string; facts: Row }) {
  return (
    <>
      <Action
        danger
        begins
        label="kickAll"
        effect="kickAllEffect"
        line={`kick ${user}`}
        blocked={facts.online === 'yes' ? undefined : t('noConnections')}
      />
      {facts.ban === 'yes' ? (
        <Action label="unban" effect="unbanEffect" line={`unban ${user}`} />
      ) : (
        <Action danger label="ban" effect="banEffect" line={`ban ${user}`} />
      )}
      {facts.send_ban === 'yes' && (
        <Action label="unmute" effect="unmuteEffect" line={`unmute ${user}`} />
      )}
      <Action
        danger
        begins
        label="erase"
        effect="eraseEffect"
        line={`erase ${user} keep_ban keep_reports`}
        fields={[{ name: 'word', label: 'typeErase', pattern: 'erase' }]}
      />
    </>
  );
}

export function UserPage({ uid = '' }: Params) {
  const user = userWord(uid);
  const answer = useCommand(`user ${user}`, every.normal);
  const facts = answer.table?.facts;
  const tab = chosen('tab', tabs);
  const about = (
    <>
      {t('user')}
      {facts && <State word={facts.online === 'yes' ? 'online' : 'offline'} />}
      {facts?.ban === 'yes' && <State word="banned" />}
      <a href={href('actor', { name: `user:${uid}` })}>{t('actorAndQueue')}</a>
    </>
  );
  return (
    <>
      <Heading icon="users" title={<Text value={uid} />} about={about}>
        <Filter
          param="channel"
          label={t('chatToCheck')}
          submit={t('check')}
          onText={(text) => text && go(chatOf(uid, text))}
        />
        {facts && <Controls user={user} facts={facts} />}
      </Heading>
      <Panel id="user" answer={answer}>
        {(table) => (
          <>
            {table.facts.exists === 'no' && <p class="notice">{t('noUserRecord')}</p>}
            <Facts
              table={table}
              items={[
                'name',
                'created',
                'last_seen',
                'last_logout',
                'devices',
                'push_devices',
                'ban',
                'send_ban',
                'allow_stranger',
                'system',
                'hide_presence',
                'hide_read_marks',
                quota('uploads_today', 'uploads_limit', 'number'),
                quota('uploaded_today', 'uploaded_limit', 'bytes'),
              ]}
            />
          </>
        )}
      </Panel>
      <Events user={user} />
      <Connections user={user} />
      <Choice tabs param="tab" value={tab} label={t('user')} options={tabs.map((x) => [x, t(x)])} />
      {tab === 'conversations' ? (
        <Conversations user={user} />
      ) : tab === 'devices' ? (
        <Devices user={user} />
      ) : tab === 'push' ? (
        <PushDevices user={user} />
      ) : tab === 'blocks' ? (
        <Blocks user={user} />
      ) : (
        <UidList channel={`${uid}/1`} list={tab} />
      )}
      <Tap actor={user} />
    </>
  );
}
