// The element in the modal dialog of a library. The query names it, and says where its button is.
import '@jindou/element';
import type {} from '@jindou/element/react';
import MuiDialog from '@mui/material/Dialog';
import * as Radix from '@radix-ui/react-dialog';
import 'bootstrap';
import 'bootstrap/dist/css/bootstrap.css';
import { useState } from 'react';
import { createRoot } from 'react-dom/client';

const query = new URLSearchParams(location.search);
const button = query.get('button');

const content = (
  <>
    {button !== 'after' && <button id="close">Close</button>}
    <jindou-chat
      server={query.get('server') ?? ''}
      getToken={() => query.get('token')}
      person="ben"
      style={{ width: 480, height: 450 }}>
      {button === 'slot' && <button slot="chat-bar" id="solve">Solve</button>}
    </jindou-chat>
    {button === 'after' && <button id="close">Close</button>}
  </>
);

function InRadix() {
  return (
    <Radix.Root>
      <Radix.Trigger>Open</Radix.Trigger>
      <Radix.Portal>
        <Radix.Overlay style={{ position: 'fixed', inset: 0 }} />
        <Radix.Content
          className="host-dialog"
          aria-describedby={undefined}
          style={{ position: 'fixed', top: '50%', left: '50%', transform: 'translate(-50%, -50%)' }}>
          <Radix.Title>Chat</Radix.Title>
          {content}
        </Radix.Content>
      </Radix.Portal>
    </Radix.Root>
  );
}

function InMui() {
  const [open, setOpen] = useState(false);
  return (
    <>
      <button onClick={() => setOpen(true)}>Open</button>
      <MuiDialog className="host-dialog" open={open} onClose={() => setOpen(false)}>{content}</MuiDialog>
    </>
  );
}

function InBootstrap() {
  return (
    <>
      <button data-bs-toggle="modal" data-bs-target=".modal">Open</button>
      <div className="modal host-dialog" tabIndex={-1}>
        <div className="modal-dialog"><div className="modal-content">{content}</div></div>
      </div>
      <button>Shop</button>
    </>
  );
}

const App = { Radix: InRadix, MUI: InMui }[query.get('library') ?? ''] ?? InBootstrap;
createRoot(document.getElementById('app')!).render(<App />);
