// The help desk of a shop: its tickets, in tabs by their labels.
import { type ReactElement, useCallback, useState } from 'react';

import { call, type Market, user } from './api';
import { Chat, type OpenTicket, useTicket } from './chat';

const groupType = 2;
const tabs = Object.entries({ Waiting: ['waiting'], Mine: ['open', `agent:${user}`], Closed: ['closed'], All: [] })
  .map(([title, labels]) => ({ title, labels }));

export function DeskPage({ market: { server, shop, listings, colleagues } }: { market: Market }): ReactElement {
  const [listing, setListing] = useState('');
  const [open, setOpen] = useState<OpenTicket>();
  const ticket = useTicket(open);
  const isActive = ticket?.closed === false;
  const [failure, setFailure] = useState<Error>();
  const findPeople = useCallback((text: string) =>
    colleagues.filter((x) => x.name.toLowerCase().includes(text.toLowerCase())), [colleagues]);
  // `detail` is 2 for the second half of a double click.
  const action = (name: string, text: string, isPossible: boolean, query = {}): ReactElement => (
    <button key={text} disabled={!isPossible} onClick={({ detail }) => open && detail < 2
      && call('POST', name, { group: open.chat.id, ...query }).then(() => setFailure(undefined), setFailure)}>{text}</button>
  );
  const assign = (text: string, agent: string): ReactElement =>
    action('assign', text, isActive && ticket.agent !== agent, { agent, from: ticket?.agent ?? '' });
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
        {assign('Take over', user)}
        {colleagues.map((x) => assign(`Give to ${x.name}`, x.uid))}
        {action('offer', 'Offer 10% off', isActive)}
        {action('close', 'Close ticket', isActive)}
        {action('reopen', 'Reopen', ticket?.closed === true)}
      </nav>
      {failure && <p role="alert">{failure.message}</p>}
      {/* A deleted ticket would still wait, but this agent would no longer see it. */}
      <Chat server={server} tabs={tabs} labels={listing} without="delete-chat" findPeople={findPeople}
        onjindou-open={({ detail: { chat }, target }) =>
          setOpen(chat?.type === groupType ? { chat, client: target.chat } : undefined)} />
      <button className="leave" onClick={leave}>Leave the marketplace</button>
    </main>
  );
}
