// The group that the node chooses for the key exchange of TLS.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { connect } from 'node:tls';

import { clientApiOn } from '../support/client_api.mjs';
import { NodeProcess } from '../support/node_process.mjs';

test('the node prefers X25519, and still serves clients without it', async (t) => {
  const folder = mkdtempSync(join(tmpdir(), 'jindou-tls-'));
  t.after(() => rmSync(folder, { recursive: true }));
  // TLS 1.2 also needs the curve of the certificate among the client's groups.
  execFileSync('openssl', ['req', '-x509', '-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:P-384',
    '-nodes', '-subj', '/CN=im', '-keyout', 'key.pem', '-out', 'cert.pem'],
  { cwd: folder, stdio: 'ignore' });
  const node = await NodeProcess.startFor(t, clientApiOn, '--client-api.tls-on=true',
    `--gateway.tls-cert-file=${folder}/cert.pem`, `--gateway.tls-key-file=${folder}/key.pem`);
  const [host, port] = node.clientApi.split(':');
  for (const maxVersion of ['TLSv1.2', 'TLSv1.3'])
    for (const [ecdhCurve, chosen] of [['P-384:X25519', 'X25519'], ['P-384', 'secp384r1']]) {
      const socket = connect({ host, port, maxVersion, ecdhCurve, rejectUnauthorized: false });
      await once(socket, 'secureConnect');
      assert.equal(socket.getEphemeralKeyInfo().name, chosen, maxVersion);
      socket.destroy();
    }
});
