// A small S3 bucket on loopback, for presigned PUT, GET, DELETE and list requests. It verifies
// their signatures, and lets pages of every origin make them.
import { createHash, createHmac } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { buffer } from 'node:stream/consumers';

export const keyId = 'test-key';
export const secret = 'test/secret+of-the-bucket';

/** Returns the options of a node for the bucket at `url`. With them, the node never connects to it. */
export const bucketOptions = (url, id = keyId, key = secret) => [`--files.bucket-url=${url}`,
  `--files.access-key-id=${id}`, `--files.secret-access-key=${key}`, '--files.delete-url='];

/** For tests that only ask for addresses. */
export const unusedBucket = bucketOptions('http://bucket.invalid/chat');

const hmac = (key, text) => createHmac('sha256', key).update(text).digest();
const encoded = (text) => encodeURIComponent(text)
  .replace(/[!'()*]/g, (x) => `%${x.charCodeAt(0).toString(16).toUpperCase()}`);

/** True if the request has a valid AWS Signature Version 4 in its query. */
export function isSigned({ method, headers }, { pathname, searchParams }) {
  const { 'X-Amz-Signature': signature, ...query } = Object.fromEntries(searchParams);
  const { 'X-Amz-Credential': credential = '', 'X-Amz-Date': time = '',
    'X-Amz-SignedHeaders': names = '', 'X-Amz-Expires': life } = query;
  const [id, ...scope] = credential.split('/');
  const signedAt = Date.parse(time.replace(/^(....)(..)(..T..)(..)/, '$1-$2-$3:$4:'));
  const request = [method, pathname,
    Object.keys(query).sort().map((x) => `${encoded(x)}=${encoded(query[x])}`).join('&'),
    ...names.split(';').map((x) => `${x}:${headers[x]}`), '', names, 'UNSIGNED-PAYLOAD'].join('\n');
  const text = ['AWS4-HMAC-SHA256', time, scope.join('/'),
    createHash('sha256').update(request).digest('hex')].join('\n');
  return id === keyId && Date.now() <= signedAt + life * 1_000
    && [...scope, text].reduce(hmac, `AWS4${secret}`).toString('hex') === signature;
}

/** The header that forbids a second upload, and the status of that upload, by `files.store`. */
const guards = { s3: ['if-none-match', 412], oss: ['x-oss-forbid-overwrite', 409],
  cos: ['x-cos-forbid-overwrite', 409], b2: [] };

export const reject = (res, status, code) =>
  res.writeHead(status).end(`<Error><Code>${code}</Code></Error>`);

export class Bucket {
  /** The bucket imitates this store, as far as the provider's documents describe it. */
  store = 's3';
  /** The CORS rule. Without `headers`, it allows those that the store needs. */
  cors = { origin: '*', methods: 'GET, PUT' };
  /** If false, the bucket accepts requests without a valid signature. */
  isPrivate = true;
  /** What it does with an unsigned `x-amz-copy-source`: 'reject', 'ignore' or 'obey'. */
  onCopySource = 'reject';
  /** What it does with a DELETE: 'obey', 'hide' with versioning, 'reject', or like a proxy 'ignore' and 'not-found'. */
  onDelete = 'obey';
  /** The keys of all signed DELETE requests, in their order. */
  deletions = [];
  /** A page of a listing has at most so many keys. */
  keysPerPage = 1_000;
  /** Maps a key to { type, body }. */
  objects = new Map();
  server = createServer((req, res) => this.serve(req, res).catch(() => res.destroy()));

  static async start() {
    const res = new Bucket();
    await once(res.server.listen(0, '127.0.0.1'), 'listening');
    res.url = `http://127.0.0.1:${res.server.address().port}/chat`;
    return res;
  }

  get options() { return bucketOptions(this.url); }

  /** With these options, the node also deletes files. */
  get deletingOptions() { return [...this.options, `--files.delete-url=${this.url}`]; }

  async stop() {
    this.server.close().closeAllConnections();
    await once(this.server, 'close');
  }

  async serve(req, res) {
    const body = await buffer(req);
    const url = new URL(req.url, this.url);
    const key = url.pathname.slice('/chat/'.length);
    const { origin, methods, headers = `content-type, ${guards[this.store][0]}` } = this.cors;
    res.setHeader('access-control-allow-origin', origin);
    if (req.method === 'OPTIONS')
      return res.writeHead(204,
        { 'access-control-allow-methods': methods, 'access-control-allow-headers': headers }).end();
    if (this.isPrivate && !isSigned(req, url))
      return reject(res, 403, 'SignatureDoesNotMatch');
    if (req.method === 'DELETE')
      return this.delete(key, res);
    if (url.searchParams.has('list-type'))
      return key === '' ? this.list(url.searchParams, res) : reject(res, 404, 'NoSuchKey');
    return req.method === 'PUT' ? this.put(key, req.headers, body, res) : this.get(key, url, res);
  }

  put(key, headers, body, res) {
    const [guard, status] = guards[this.store];
    if (headers['if-none-match'] && ['oss', 'b2'].includes(this.store))
      return reject(res, 400, 'NotImplemented');
    if (this.objects.has(key) && headers[guard])
      return res.writeHead(status).end();
    const source = this.onCopySource !== 'ignore' && headers['x-amz-copy-source'];
    if (source && this.onCopySource === 'reject')
      return reject(res, 403, 'AccessDenied');
    const stored = source ? this.objects.get(source.replace(/^\/?chat\//, ''))
      : { type: headers['content-type'], body };
    if (!stored)
      return reject(res, 404, 'NoSuchKey');
    this.objects.set(key, stored);
    return res.end();
  }

  delete(key, res) {
    this.deletions.push(key);
    if (this.onDelete === 'reject')
      return reject(res, 403, 'AccessDenied');
    if (this.onDelete === 'hide')
      res.setHeader('x-amz-delete-marker', 'true');
    if (['obey', 'hide'].includes(this.onDelete))
      this.objects.delete(key);
    return res.writeHead(this.onDelete === 'not-found' ? 404 : 204).end();
  }

  list(query, res) {
    const keys = [...this.objects.keys()].sort()
      .filter((x) => x.startsWith(query.get('prefix') ?? '') && x > (query.get('start-after') ?? ''));
    const page = keys.slice(0, Math.min(this.keysPerPage, Number(query.get('max-keys') ?? 1_000)));
    return res.end(`<ListBucketResult><IsTruncated>${page.length < keys.length}</IsTruncated>${
      page.map((x) => `<Contents><Key>${x}</Key></Contents>`).join('')}</ListBucketResult>`);
  }

  get(key, url, res) {
    const stored = this.objects.get(key);
    if (this.store === 'oss' && url.searchParams.has('response-content-type'))
      return reject(res, 400, 'InvalidRequest');
    if (!stored)
      return reject(res, 404, 'NoSuchKey');
    res.setHeader('content-type', stored.type);
    res.setHeader('etag', `"${createHash('md5').update(stored.body).digest('hex')}"`);
    for (const [name, value] of url.searchParams)
      if (name.startsWith('response-'))
        res.setHeader(name.slice('response-'.length), value);
    if (res.req.headers.range !== 'bytes=0-0')
      return res.end(stored.body);
    const bytes = Buffer.from(stored.body);
    if (bytes.length === 0)
      return reject(res, 416, 'InvalidRange');
    return res.writeHead(206, { 'content-range': `bytes 0-0/${bytes.length}` }).end(bytes.subarray(0, 1));
  }
}
