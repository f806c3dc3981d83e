// An S3 bucket on loopback for off-site backups. It verifies signatures, and can have outages.
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';

import { isSigned, keyId, reject, secret } from './bucket.mjs';
import { binFolder, eventually } from './node_process.mjs';
import { ask } from './shell.mjs';

/**
 * Makes a key file in `folder`, and returns its path.
 * @param {string} folder
 */
export function backupKey(folder, name = 'backup.key') {
  const path = join(folder, name);
  execFileSync(join(binFolder, 'jindou-node'), ['--make-backup-key', path]);
  return path;
}

/**
 * Waits until the off-site copy has all messages and files that the node has acknowledged.
 * @param {import('./node_process.mjs').NodeProcess} node
 * @param {number} time The node's clock, in ms since 1970.
 */
export const safeOffsite = (node, time = Date.now()) => eventually(async () => {
  const x = (await ask(node, 'backups', 'look')).rows.find((row) => row.node === (node.id ?? row.node));
  return x?.offsite === 'ok' && Date.parse(x.offsite_until) >= time && x.files_waiting === 0;
}, 'the off-site copy', 180_000);

export class BackupBucket {
  /** @type {Map<string, Buffer>} */
  objects = new Map();
  /** @type {{ method: string, key: string }[]} All requests, also rejected ones. A listing has the method LIST. */
  requests = [];
  /** @type {'reset' | 'hang' | 'error' | 'full' | undefined} A full bucket rejects only uploads. */
  outage;
  /** @type {(request: { method: string, key: string }) => unknown} A request waits for its result. */
  before = () => {};
  /** A page of a listing has at most so many keys. */
  keysPerPage = 1_000;
  /** The path of the bucket. It is '/' for a bucket whose name is in the host. */
  root = '/backups/';
  /** With 10, one request in ten fails, in several ways. Which ones is the same in each run. */
  failsOneIn = Infinity;
  /** How many requests have failed because of `failsOneIn`. */
  failures = 0;
  /** If it is set, the bucket rejects a signature for another region. */
  region = '';
  /** If true, the read of a missing object gets status 403, as from Ceph. */
  deniesMissing = false;
  /** @type {'on' | 'locked' | undefined} A locked bucket lets nobody delete a version. */
  versioning;
  /** @type {Map<string, { body?: Buffer, at: Date }>} The objects below a delete marker. The marker can outlive `body`. */
  hidden = new Map();
  server = createServer((req, res) => this.serve(req, res).catch(() => res.destroy()));

  /** @param {{ after: (f: () => unknown) => void }} t Stops the bucket at its end. */
  static async start(t) {
    const res = new BackupBucket();
    const folder = mkdtempSync(join(tmpdir(), 'jindou-backup-key-'));
    t.after(() => {
      res.server.close().closeAllConnections();
      rmSync(folder, { recursive: true });
    });
    res.keyFile = backupKey(folder);
    await once(res.server.listen(0, '127.0.0.1'), 'listening');
    res.origin = `http://127.0.0.1:${res.server.address().port}`;
    return res;
  }

  get url() { return this.origin + this.root.slice(0, -1); }

  /** All that a restore needs besides the address. */
  get accessOptions() {
    return [`--backup.key-file=${this.keyFile}`, `--backup.access-key-id=${keyId}`, `--backup.secret-access-key=${secret}`];
  }

  get options() { return [`--backup.url=${this.url}`, ...this.accessOptions]; }

  /** Returns the names that match, in their order. */
  names(pattern = /^/) { return [...this.objects.keys()].filter((x) => pattern.test(x)).sort(); }

  async serve(req, res) {
    const url = new URL(req.url, this.origin);
    const key = url.pathname.slice(this.root.length);
    const request = { method: url.searchParams.has('list-type') || url.searchParams.has('versions') ? 'LIST' : req.method, key };
    const number = this.requests.push(request);
    const body = await buffer(req);
    await this.before(request);
    // The client of a request that hangs learns of the end of the outage at once.
    if (this.outage === 'hang') {
      await eventually(() => this.outage !== 'hang' || res.closed, 'the end of the outage', 600_000);
      return res.destroy();
    }
    if (this.outage === 'reset')
      return res.destroy();
    if (this.outage === 'error')
      return reject(res, 503, 'SlowDown');
    if (!isSigned(req, url))
      return reject(res, 403, 'SignatureDoesNotMatch');
    if (!url.pathname.startsWith(this.root))
      return reject(res, 404, 'NoSuchBucket');
    if (this.region && !url.searchParams.get('X-Amz-Credential').includes(`/${this.region}/`))
      return res.writeHead(400).end(`<Error><Code>AuthorizationQueryParametersError</Code><Region>${this.region}</Region></Error>`);
    if (req.method === 'PUT' && req.headers['content-md5'] !== createHash('md5').update(body).digest('base64'))
      return reject(res, 400, 'InvalidRequest');
    const chance = createHash('sha256').update(String(number)).digest().readUInt32BE();
    if (chance < 2 ** 32 / this.failsOneIn)
      return this.fail(request, url.searchParams, body, res);
    return this.answer(request, url.searchParams, body, res);
  }

  fail(request, query, body, res) {
    const kind = this.failures++ % 5;
    if (kind < 3)
      return reject(res, ...[[503, 'SlowDown'], [500, 'InternalError'], [429, 'TooManyRequests']][kind]);
    // The connection breaks before the request has its effect, or after it.
    res.destroy();
    return kind === 4 && this.answer(request, query, body, res);
  }

  answer({ method, key }, query, body, res) {
    if (method === 'LIST' && key === '')
      return query.has('versions') ? this.listVersions(query, res) : this.list(query, res);
    if (this.versioning)
      res.setHeader('x-amz-version-id', 'version');
    if (method === 'PUT' && this.outage === 'full')
      return reject(res, 403, 'QuotaExceeded');
    if (method === 'PUT') {
      this.objects.set(key, body);
      return res.end();
    }
    if (method === 'DELETE')
      return query.has('versionId') ? this.deleteVersion(key, query.get('versionId'), res) : this.delete(key, res);
    if (this.objects.has(key))
      return res.end(this.objects.get(key));
    return this.deniesMissing ? reject(res, 403, 'AccessDenied') : reject(res, 404, 'NoSuchKey');
  }

  delete(key, res) {
    if (this.versioning) {
      this.hidden.set(key, { body: this.objects.get(key) ?? this.hidden.get(key)?.body, at: new Date() });
      res.setHeader('x-amz-delete-marker', 'true');
    }
    this.objects.delete(key);
    return res.writeHead(204).end();
  }

  deleteVersion(key, id, res) {
    if (this.versioning === 'locked')
      return reject(res, 403, 'AccessDenied');
    const x = this.hidden.get(key) ?? {};
    if (id === 'marker' && this.hidden.delete(key) && x.body)
      this.objects.set(key, x.body);
    delete x.body;
    return res.writeHead(204).end();
  }

  listVersions(query, res) {
    const entry = (kind, key, id, isLatest, at = new Date()) => (key.startsWith(query.get('prefix'))
      ? `<${kind}><Key>${key}</Key><VersionId>${id}</VersionId><IsLatest>${isLatest}</IsLatest><LastModified>${at.toISOString()}</LastModified></${kind}>`
      : '');
    return res.end(`<ListVersionsResult>${[
      ...this.names().map((key) => entry('Version', key, 'version', true)),
      ...[...this.hidden].map(([key, x]) => entry('DeleteMarker', key, 'marker', true, x.at)
        + (x.body ? entry('Version', key, 'version', false) : '')),
    ].join('')}</ListVersionsResult>`);
  }

  list(query, res) {
    const after = atob(query.get('continuation-token') ?? '');
    const keys = this.names().filter((x) => x.startsWith(query.get('prefix') ?? '') && x > after);
    const page = keys.slice(0, this.keysPerPage);
    const hasMore = page.length < keys.length;
    return res.end(`<ListBucketResult><IsTruncated>${hasMore}</IsTruncated>${
      hasMore ? `<NextContinuationToken>${btoa(page.at(-1))}</NextContinuationToken>` : ''}${
      page.map((x) => `<Contents><Key>${x}</Key><Size>${this.objects.get(x).length}</Size></Contents>`).join('')
    }</ListBucketResult>`);
  }
}
