import { ChatError } from '@jindou/client';
import { useEffect, useRef, useState } from 'preact/hooks';

import type { Label } from '../text/language';
import type { Link } from './fragment';
import { type CheckedLogin, checkLogin } from './log_in';
import { type Credentials, planFor } from './plan';
import { keptLogins, tabLogin } from './saved_logins';
import { loadSetup, type Setup, urlOf } from './setup';
import { Switches, useTexts } from './switches';

/** How a login has come about: without a question, after one, or with the form. */
export type Way = 'direct' | 'confirmed' | 'form';

interface Props {
  link: Link;
  /** The user whose login ends if this tab gets another one. */
  leaving?: string;
  onLogin: (login: CheckedLogin, way: Way) => void;
  /** The user does not want the login of the link. */
  onStay: (uid: string) => void;
}

/** What has become of a link. Without `setup`, the node is unreachable. */
interface Arrival {
  setup?: Setup;
  login?: CheckedLogin;
  other?: string;
  failure?: Label;
}

const isRejection = (error: unknown): error is ChatError =>
  error instanceof ChatError && !error.temporary;

function failureOf(error: unknown, kind: Credentials['kind']): Label {
  if (!isRejection(error)) return 'unreachable';
  if (error.status === 400) return 'invalidUid';
  return kind === 'secret' ? 'wrongSecret' : 'wrongToken';
}

interface FormProps {
  setup: Setup;
  user?: string;
  /** Why the form is needed. */
  reason?: Label;
  onLogin: (login: CheckedLogin) => void;
}

function LoginForm({ setup, user, reason, onLogin }: FormProps) {
  const t = useTexts();
  const [kind, setKind] = useState<'secret' | 'token'>(setup.signer_on ? 'secret' : 'token');
  const [uid, setUid] = useState(user ?? '');
  const [failure, setFailure] = useState(reason);
  const [busy, setBusy] = useState(false);
  const name = useRef<HTMLInputElement>(null);
  const password = useRef<HTMLInputElement>(null);
  // eslint-disable-next-line react-hooks/exhaustive-deps -- Typing a uid must not move the focus.
  useEffect(() => (uid ? password : name).current?.focus(), [kind]);

  async function submit(event: Event) {
    event.preventDefault();
    if (busy) return;
    setBusy(true);
    await checkLogin(setup, {
      uid: uid.trim(),
      kind,
      password: password.current?.value.trim() ?? '',
    }).then(onLogin, (error: unknown) => setFailure(failureOf(error, kind)));
    setBusy(false);
  }

  function switchKind() {
    setKind(kind === 'secret' ? 'token' : 'secret');
    setFailure(undefined);
  }

  return (
    <form onSubmit={(e) => void submit(e)}>
      <label class="field">
        {t('uid')}
        <input
          ref={name}
          name="uid"
          value={uid}
          placeholder="alice"
          required
          autocomplete="off"
          autocapitalize="none"
          spellcheck={false}
          onInput={(e) => setUid(e.currentTarget.value)}
        />
      </label>
      <label class="field">
        {t(kind)}
        <input
          ref={password}
          key={kind}
          name="password"
          type="password"
          autocomplete="off"
          required={kind === 'secret'}
          aria-describedby="hint"
        />
      </label>
      <p id="hint" class="hint">
        {t(kind === 'secret' ? 'secretHint' : 'tokenHint')}{' '}
        <code>{kind === 'secret' ? 'cat data/demo.secret' : 'POST /user/token'}</code>
      </p>
      {failure && (
        <p class="problem" role="alert">
          {t(failure)}
        </p>
      )}
      <button class="button primary" aria-busy={busy}>
        {t('logIn')}
      </button>
      {setup.signer_on ? (
        <button type="button" class="link" onClick={switchKind}>
          {t(kind === 'secret' ? 'useToken' : 'useSecret')}
        </button>
      ) : (
        <p class="hint">
          {t(setup.data_on || setup.client_api_urls.length === 0 ? 'basicHint' : 'linkHint')}
        </p>
      )}
    </form>
  );
}

/** Loads the setup, and checks the token of the link and the earlier logins of its user. */
async function arrive(link: Link): Promise<Arrival> {
  const setup = await loadSetup();
  const { attempts, other, failure } = planFor(link, tabLogin(), keptLogins.all());
  for (const credentials of attempts) {
    try {
      return { setup, other, login: await checkLogin(setup, credentials) };
    } catch (error) {
      if (!isRejection(error)) return { setup, other, failure: 'unreachable' };
      keptLogins.forget(credentials.uid, credentials.password);
    }
  }
  return { setup, other, failure };
}

export function Login({ link, leaving, onLogin, onStay }: Props) {
  const t = useTexts();
  const [arrival, setArrival] = useState<Arrival>();
  const [retries, setRetries] = useState(0);
  useEffect(() => {
    let isCurrent = true;
    setArrival(undefined);
    void arrive(link)
      .catch((): Arrival => ({ failure: 'unreachable' }))
      .then((x) => isCurrent && (x.login && !x.other ? onLogin(x.login, 'direct') : setArrival(x)));
    return () => {
      isCurrent = false;
    };
    // eslint-disable-next-line react-hooks/exhaustive-deps -- A link is checked once for each retry.
  }, [link, retries]);
  if (!arrival) return null;
  const { setup, login, other, failure } = arrival;
  return (
    <main class="login">
      <div class="switches">
        <Switches />
      </div>
      <section class="login-card">
        <img src={urlOf('icon.svg')} alt="" width="56" height="56" />
        <h1>{t('title')}</h1>
        {other && (
          <p role="status">{t(other === leaving ? 'replacesLogin' : 'otherLogin', other)}</p>
        )}
        {login ? (
          <button class="button primary" onClick={() => onLogin(login, 'confirmed')}>
            {t('continueAs', login.credentials.uid)}
          </button>
        ) : setup ? (
          <LoginForm
            setup={setup}
            user={link.user}
            reason={failure}
            onLogin={(x) => onLogin(x, 'form')}
          />
        ) : (
          <p class="problem" role="alert">
            {t('unreachable')}
          </p>
        )}
        {failure === 'unreachable' && (
          <button
            class={setup ? 'button' : 'button primary'}
            onClick={() => setRetries(retries + 1)}>
            {t('retry')}
          </button>
        )}
        {other && (
          <button class="button" onClick={() => onStay(other)}>
            {t('stayAs', other)}
          </button>
        )}
      </section>
    </main>
  );
}
