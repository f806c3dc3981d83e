// Creates test certificates for mutual TLS.
import { execFileSync } from 'node:child_process';

/**
 * For each name, creates the CA certificate NAME.pem, and a certificate
 * NAME-me.pem that this CA has signed. The keys are NAME.key and NAME-me.key.
 */
export function makeCertificates(folder, ...names) {
  const ssl = (...args) => execFileSync('openssl', args,
    { cwd: folder, stdio: 'ignore' });
  const key = ['-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:P-256', '-nodes'];
  for (const ca of names) {
    ssl('req', '-x509', ...key, '-subj', `/CN=${ca}`, '-keyout', `${ca}.key`,
      '-out', `${ca}.pem`);
    ssl('req', ...key, '-subj', '/CN=me', '-keyout', `${ca}-me.key`, '-out',
      `${ca}-me.csr`);
    ssl('x509', '-req', '-in', `${ca}-me.csr`, '-CA', `${ca}.pem`, '-CAkey',
      `${ca}.key`, '-CAcreateserial', '-out', `${ca}-me.pem`);
  }
}
