// The pages of a buyer: one for each listing, and the inbox. The staff of a shop get its help desk.
import { type ReactElement, StrictMode, useEffect, useState, useSyncExternalStore } from 'react';
import { createRoot } from 'react-dom/client';

import { call, type Listing, type Market, user } from './api';
import { Chat, type OpenTicket, useTicket } from './chat';
import { DeskPage } from './desk';

function ListingPage({ server, listing }: { server: string; listing: Listing }): ReactElement {
  const [group, setGroup] = useState<string>();
  const [failure, setFailure] = useState<Error>();
  const [key] = useState(() => crypto.getRandomValues(new Uint32Array(4)).join('_'));
  const [isOrdered, setOrdered] = useState(false);
  const [open, setOpen] = useState<OpenTicket>();
  const isClosed = useTicket(open)?.closed;
  const post = async (name: 'chat' | 'order'): Promise<void> => {
    setFailure(undefined);
    setGroup((await call<{ group: string }>('POST', name, { listing: listing.id, key })).group);
  };
  const ask = (): Promise<void> => post('chat').catch(setFailure);
  const buy = (): Promise<void> => post('order').then(() => setOrdered(true), setFailure);
  useEffect(() => {
    call<{ group?: string }>('GET', 'chat', { listing: listing.id })
      .then((x) => setGroup((known) => known ?? x.group), setFailure);
  }, [listing.id]);
  return (
    <div className="listing">
      <article>
        <div className="photo" aria-hidden>{listing.emoji}</div>
        <h2>{listing.title}</h2>
        <p>€{listing.price}, sold by {listing.shop}</p>
        <button disabled={isOrdered} onClick={buy}>{isOrdered ? 'Ordered' : 'Buy'}</button>
        {(!group || isClosed) && <button onClick={ask}>{group ? 'Ask again' : 'Ask a question'}</button>}
        {failure && <p role="alert">{failure.message}</p>}
      </article>
      {group && <Chat server={server} group={group}
        onjindou-open={({ detail: { chat }, target }) => setOpen(chat && { chat, client: target.chat })} />}
    </div>
  );
}

function onHashChange(listener: () => void): () => void {
  addEventListener('hashchange', listener);
  return () => removeEventListener('hashchange', listener);
}

const link = (href: string, text: string, current: boolean): ReactElement =>
  <a key={href} href={href} aria-current={current || undefined}>{text}</a>;

function BuyerPages({ market: { server, listings } }: { market: Market }): ReactElement {
  const page = useSyncExternalStore(onHashChange, () => location.hash.slice(1) || listings[0]?.id);
  const [unread, setUnread] = useState(0);
  const listing = listings.find(({ id }) => id === page);
  return (
    <main>
      <nav aria-label="Pages">
        {listings.map((x) => link(`#${x.id}`, x.title, x === listing))}
        {link('#inbox', unread > 0 ? `Inbox (${unread})` : 'Inbox', !listing)}
      </nav>
      {listing && <ListingPage key={listing.id} server={server} listing={listing} />}
      {/* The inbox stays in the page, so that it reports the unread count on every page. */}
      <div id="inbox-page" hidden={Boolean(listing)}>
        <Chat server={server} onjindou-unread={(event) => setUnread(event.detail.count)} />
      </div>
    </main>
  );
}

function App({ market }: { market: Market }): ReactElement {
  return (
    <>
      <header>
        <h1>Marketplace</h1>
        <nav aria-label="Users">{market.users.map((x) => link(`?user=${x}`, x, x === user))}</nav>
      </header>
      {market.shop ? <DeskPage market={market} /> : <BuyerPages market={market} />}
    </>
  );
}

const root = createRoot(document.getElementById('root') as HTMLElement);
call<Market>('GET', 'market').then(
  (market) => root.render(<StrictMode><App market={market} /></StrictMode>),
  (error: Error) => root.render(<p role="alert">{error.message}</p>));
