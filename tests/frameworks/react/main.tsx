import '@jindou/element';
import type {} from '@jindou/element/react';
import { StrictMode, useState } from 'react';
import { createRoot } from 'react-dom/client';

const query = new URLSearchParams(location.search);

function App() {
  const [unread, setUnread] = useState(0);
  return (
    <>
      <output>{unread}</output>
      <jindou-chat
        server={query.get('server') ?? ''}
        getToken={() => query.get('token')}
        chatTitle={(x) => `Order of ${x.name}`}
        texts={{ chats: 'Orders' }}
        popup={false}
        onjindou-unread={(event) => setUnread(event.detail.count)}
      />
    </>
  );
}

// @ts-expect-error A token is a text.
export const wrong = <jindou-chat getToken={() => 1} />;

createRoot(document.getElementById('app')!).render(<StrictMode><App /></StrictMode>);
