// The help desk of a shop: its tickets, in tabs by their labels.
import { type ReactElement, useCallback, useState } from 'react';

import { call, type Market, user } from './api';
import { Chat } from './chat';

const groupType = 2;
const tabs = Object.entries({ Waiting: ['waiting'], Mine: ['open', `agent:${user}`], Closed: ['closed'], All: [] })
  .map(([title, labels]) => ({ title, labels }));

export function DeskPage({ market: { server, shop, listings, colleagues } }: { market: Market }): ReactElement {
  const [listing, setListing] = useState('');
  const [group, setGroup] = useState<string>();
  const [failure, setFailure] = useState<Error>();
  const findPeople = useCallback((text: string) =>
    colleagues.filter((x) => x.name.toLowerCase().includes(text.toLowerCase())), [colleagues]);
  const action = (name: string, text: string, query = {}): ReactElement => (
    <button key={text} disabled={!group}
      onClick={() => group && call('POST', name, { group, ...query }).then(() => setFailure(undefined), setFailure)}>{text}</button>
  );
  const leave = (): void => {
    if (confirm('Erase all tickets and staff of this shop?'))
      call('POST', 'leave').then(() => location.assign('/'), setFailure);
  };
  return (
    <main>
      <nav aria-label="Tickets">
        <select aria-label="Listing" value={listing} onChange={(x) => setListing(x.target.value)}>
          <option value="">All listings</option>
          {listings.filter((x) => x.shop === shop)
            .map((x) => <option key={x.id} value={`listing:${x.id}`}>{x.title}</option>)}
        </select>
        {action('assign', 'Take over', { agent: user })}
        {colleagues.map((x) => action('assign', `Give to ${x.name}`, { agent: x.uid }))}
        {action('offer', 'Offer 10% off')}{action('close', 'Close ticket')}{action('reopen', 'Reopen')}
      </nav>
      {failure && <p role="alert">{failure.message}</p>}
      <Chat server={server} tabs={tabs} labels={listing} findPeople={findPeople}
        onjindou-open={({ detail: { chat } }) => setGroup(chat?.type === groupType ? chat.id : undefined)} />
      <button className="leave" onClick={leave}>Leave the marketplace</button>
    </main>
  );
}
