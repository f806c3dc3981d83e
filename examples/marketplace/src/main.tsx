// The pages of the marketplace: one for each listing, and the inbox.
import { type ReactElement, StrictMode, useEffect, useState, useSyncExternalStore } from 'react';
import { createRoot } from 'react-dom/client';

import { Chat } from './chat';

interface Listing {
  readonly id: string;
  readonly emoji: string;
  readonly title: string;
  readonly price: number;
  readonly seller: string;
}

interface Shop {
  readonly server: string;
  readonly users: readonly string[];
  readonly listings: readonly Listing[];
}

const user = new URLSearchParams(location.search).get('user') ?? 'alice';

async function call<Result>(method: string, name: string, listing = ''): Promise<Result> {
  const response = await fetch(`/api/${name}?${new URLSearchParams({ user, listing })}`, { method });
  if (!response.ok)
    throw new Error(`The request has failed with status ${response.status}.`);
  return await response.json() as Result;
}

function ListingPage({ server, listing }: { server: string; listing: Listing }): ReactElement {
  const [group, setGroup] = useState<string>();
  const [failure, setFailure] = useState<Error>();
  const mine = listing.seller === user;
  useEffect(() => {
    if (!mine)
      call<{ group: string }>('POST', 'chat', listing.id).then((x) => setGroup(x.group), setFailure);
  }, [listing.id, mine]);
  return (
    <div className="listing">
      <article>
        <div className="photo" aria-hidden>{listing.emoji}</div>
        <h2>{listing.title}</h2>
        <p>€{listing.price}, sold by {listing.seller}</p>
        {mine
          ? <p>The questions of buyers are in your inbox.</p>
          : <button onClick={() => call('POST', 'order', listing.id).catch(setFailure)}>Buy</button>}
        {failure && <p role="alert">{failure.message}</p>}
      </article>
      {group && <Chat server={server} user={user} group={group} />}
    </div>
  );
}

function onHashChange(listener: () => void): () => void {
  addEventListener('hashchange', listener);
  return () => removeEventListener('hashchange', listener);
}

function App({ shop: { server, users, listings } }: { shop: Shop }): ReactElement {
  const page = useSyncExternalStore(onHashChange, () => location.hash.slice(1) || listings[0].id);
  const [unread, setUnread] = useState(0);
  const listing = listings.find(({ id }) => id === page);
  const link = (href: string, text: string, current: boolean): ReactElement =>
    <a key={href} href={href} aria-current={current || undefined}>{text}</a>;
  return (
    <>
      <header>
        <h1>Marketplace</h1>
        <nav aria-label="Users">{users.map((x) => link(`?user=${x}`, x, x === user))}</nav>
      </header>
      <nav aria-label="Pages">
        {listings.map((x) => link(`#${x.id}`, x.title, x === listing))}
        {link('#inbox', unread > 0 ? `Inbox (${unread})` : 'Inbox', !listing)}
      </nav>
      <main>
        {listing && <ListingPage key={listing.id} server={server} listing={listing} />}
        {/* The inbox stays in the page, so that it reports the unread count on every page. */}
        <div id="inbox-page" hidden={Boolean(listing)}>
          <Chat server={server} user={user} onUnread={setUnread} />
        </div>
      </main>
    </>
  );
}

const root = createRoot(document.getElementById('root') as HTMLElement);
call<Shop>('GET', 'shop').then(
  (shop) => root.render(<StrictMode><App shop={shop} /></StrictMode>),
  (error: Error) => root.render(<p role="alert">{error.message}</p>));
