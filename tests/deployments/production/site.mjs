// What every production set-up must do, seen from outside.
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import http from 'node:http';
import http2 from 'node:http2';
import https from 'node:https';
import { buffer } from 'node:stream/consumers';

import { becomes, ChatTab } from '../../e2e/support/chat_page.mjs';
import { launchBrowser } from '../../e2e/support/console.mjs';

const chat = { channel_id: 'bob', channel_type: 1 };

/** The client can remove metadata from the beginning of a photo. */
const digestOf = (bytes) => createHash('sha256').update(bytes.subarray(-9_000_000)).digest('hex');

/** Returns the ports in the text of /proc/net/tcp that do not listen on 127.0.0.1. */
export const publicPortsIn = (table) => new Set([...table.matchAll(/: (\w+):(\w+) \S+ 0A /g)]
  .filter((x) => x[1] !== '0100007F').map((x) => parseInt(x[2], 16)));

/** True if the node on `machine` has written more than 1 MiB of an unfinished upload. */
export const uploadHasBegun = async (machine) =>
  await machine.must('find', '/var/lib/jindou/files/.incoming', '-size', '+1M') !== '';

/** Returns a JPEG file of about 10 MB. Noise cannot be compressed. */
async function takePhoto({ page }) {
  const url = await page.evaluate(`{
    const canvas = Object.assign(document.createElement('canvas'), { width: 4000, height: 3000 });
    const pixels = new ImageData(4000, 3000);
    for (let i = 0; i < pixels.data.length; i += 1)
      pixels.data[i] = i % 4 === 3 ? 255 : Math.random() * 256;
    canvas.getContext('2d').putImageData(pixels, 0, 0);
    canvas.toDataURL('image/jpeg', 0.91);
  }`);
  return { name: 'photo.jpg', mimeType: 'image/jpeg', buffer: Buffer.from(url.split(',')[1], 'base64') };
}

export class Site {
  /** `ca` must have signed the certificate of the site. `filesOrigin` is that of a provider's bucket. */
  constructor(url, ca, filesOrigin = new URL(url).origin) {
    Object.assign(this, { url, origin: new URL(url).origin, ca, filesOrigin });
  }

  /** Takes a URL, or a path below the site. Sends it as it is, which `fetch` would not do. */
  async request(method, target, { headers, body } = {}) {
    const url = target.startsWith('/') ? this.url + target : target;
    const origin = url.startsWith(this.filesOrigin) ? this.filesOrigin : this.origin;
    const request = (origin.startsWith('https') ? https : http).request(origin,
      { method, path: url.replace(origin, ''), headers, ca: this.ca, agent: false });
    const [response] = await once(request.end(body), 'response');
    return { status: response.statusCode, headers: response.headers, body: await buffer(response) };
  }

  async call(token, path, fields) {
    const { status, body } = await this.request('POST', `/client${path}`,
      { headers: { authorization: `Bearer ${token}` }, body: JSON.stringify(fields) });
    assert.equal(status, 200, `${body}`);
    return JSON.parse(body);
  }

  /**
   * Logs alice and bob in, each with a login link or a password, and opens their chat. They share no
   * storage. Chromium does not know the authority, which `request` checks.
   */
  async openTabs(t, logins) {
    const browser = await launchBrowser();
    const tabs = [];
    try {
      for (const [i, [user, to]] of [['alice', 'bob'], ['bob', 'alice']].entries()) {
        const tab = await ChatTab.open(t, browser, { ignoreHTTPSErrors: true });
        await (logins[i].startsWith(`${this.url}/`) ? tab.page.goto(`${logins[i]}&to=${to}`)
          : tab.logIn(`${this.url}/#user=${user}&to=${to}`, logins[i]));
        await tab.is('online');
        tabs.push(tab);
      }
    } finally {
      t.after(() => browser.close());
    }
    return tabs;
  }

  /** Returns the digest of the photo. */
  async sendPhoto([alice, bob]) {
    const photo = await takePhoto(alice);
    assert.ok(photo.buffer.length >= 10_000_000, `${photo.buffer.length}`);
    await bob.say('Show me');
    await alice.endsWith('Show me');
    const sent = await bob.page.locator('.photo').count();
    await alice.page.setInputFiles('[type=file]', photo);
    await alice.shows('.uploads', photo.name);
    await alice.page.click('.send');
    await becomes(() => bob.page.locator('.photo').count(), sent + 1);
    await this.showsPhoto(bob, digestOf(photo.buffer), sent);
    assert.deepEqual([...alice.problems, ...bob.problems], []);
    assert.deepEqual([...alice.urls, ...bob.urls].filter((x) =>
      x.startsWith('http') && ![this.origin, this.filesOrigin].includes(new URL(x).origin)), []);
    return digestOf(photo.buffer);
  }

  async showsPhoto(tab, digest, index) {
    const loads = (image) => becomes(() => image.evaluate((x) => x.naturalWidth > 0), true);
    const thumbnail = tab.page.locator('.photo').nth(index);
    await thumbnail.click();
    const original = tab.page.locator('dialog a.link[href]');
    const url = await original.getAttribute('href');
    await loads(tab.page.locator(`.viewed[src="${url}"]`));
    assert.equal(digestOf((await this.request('GET', url)).body), digest);
    await tab.page.keyboard.press('Escape');
    await loads(thumbnail.locator('img'));
  }

  /** Checks the photos of the chat in new tabs. Then sends another, and adds it to `digests`. */
  async showsOldAndNewPhotos(t, logins, digests) {
    const tabs = await this.openTabs(t, logins);
    for (const [i, digest] of digests.entries())
      await this.showsPhoto(tabs[1], digest, i);
    digests.push(await this.sendPhoto(tabs));
  }

  /** Sends a picture without a browser, with the manager API of `machine`. Returns its digest. */
  async postPicture(token, machine) {
    const body = readFileSync(new URL('../../../docs/images/chat.png', import.meta.url));
    const { key, url, headers } = await this.announce(token, 'image/png', body.length);
    assert.equal((await this.request('PUT', url, { headers, body })).status, 200);
    const payload = btoa(JSON.stringify({ type: 2, url: key, name: 'chat.png', size: body.length }));
    await machine.must('sh', '-ec', `wget -qO- --header "token: $(cat /var/lib/jindou/manager.token)" \\
      --post-data "$0" 127.0.0.1:5001/message/send`, JSON.stringify({ ...chat, from_uid: 'alice', payload }));
    return digestOf(body);
  }

  /** Asks for the addresses of a new file as alice. `link` is the one for downloading it. */
  async announce(token, type, size, more) {
    const upload = await this.call(token, '/file/upload', { ...chat, size, content_type: type, ...more });
    const { files } = await this.call(token, '/file/link', { ...chat, keys: [upload.key] });
    return { ...upload, link: files[0].url };
  }

  /** Both limits of a proxy are off: it neither rejects a large body nor waits for its end. */
  async checkLargeUpload(token, hasBegun) {
    const { bytes_max: size } = await this.call(token, '/file/limits', {});
    const { url, headers, link } = await this.announce(token, 'video/mp4', size);
    const request = https.request(url, { method: 'PUT', headers, ca: this.ca, agent: false });
    request.write(Buffer.alloc(size - 4));
    await becomes(hasBegun, true);
    const [response] = await once(request.end('last'), 'response');
    assert.equal(response.resume().statusCode, 200);
    const part = await this.request('GET', link, { headers: { range: `bytes=${size - 4}-` } });
    assert.deepEqual([part.status, `${part.body}`], [206, 'last']);
    // The node rejects a repeated upload before its body. A browser must see that, and no 502.
    for (let i = 0; i < 5; i += 1)
      assert.equal(await this.putWithHttp2(url, headers, Buffer.alloc(size)), 412);
  }

  async putWithHttp2(url, headers, body) {
    const session = http2.connect(this.origin, { ca: this.ca, maxSessionMemory: 1_000 });
    try {
      const request = session.request({ ...headers, ':method': 'PUT', ':path': url.replace(this.origin, '') });
      request.end(body);
      return (await once(request, 'response', { signal: AbortSignal.timeout(30_000) }))[0][':status'];
    } finally {
      session.destroy();
    }
  }

  /** Uploads a file with the headers `more` besides the signed ones, and returns its link. */
  async upload(token, type, body, more = {}) {
    const { url, headers, link } = await this.announce(token, type, body.length);
    for (const expected of [200, 412]) {
      const { status } = await this.request('PUT', url, { headers: { ...headers, ...more }, body });
      assert.equal(status, expected, JSON.stringify(more));
    }
    return link;
  }

  /** The proxy drops these headers, so the result is the same with every version of the store. */
  async checkUnsignedHeaders(token) {
    const other = await this.upload(token, 'text/plain', 'the file of another user');
    const plain = await this.request('GET', other);
    for (const more of [
      { 'x-amz-copy-source': new URL(other).pathname },
      { 'x-amz-content-sha256': 'STREAMING-UNSIGNED-PAYLOAD-TRAILER', 'content-encoding': 'aws-chunked' },
      { 'x-amz-meta-note': 'bytes beyond the size', 'x-amz-tagging': 'a=b', 'x-amz-acl': 'public-read' },
      { 'x-amz-website-redirect-location': '/demo/', 'x-amz-storage-class': 'GLACIER' },
      { 'x-amz-server-side-encryption-customer-algorithm': 'AES256' },
      { 'content-encoding': 'gzip', 'content-language': 'en', 'expires': '0', 'seaweed-note': 'a' },
      { 'x-seaweedfs-principal': 'admin', 'authorization': 'AWS a:b', 'x-forwarded-prefix': '/a' },
    ]) {
      const link = await this.upload(token, 'text/plain', 'hello', more);
      for (const headers of [{}, more]) {
        const got = await this.request('GET', link, { headers });
        assert.deepEqual([`${got.body}`, Object.keys(got.headers).sort()],
          ['hello', Object.keys(plain.headers).sort()], JSON.stringify(more));
      }
    }
    // Players and caches need these two headers.
    const part = await this.request('GET', other, { headers: { range: 'bytes=4-7' } });
    assert.deepEqual([part.status, `${part.body}`], [206, 'file']);
    const cached = await this.request('GET', other, { headers: { 'if-none-match': plain.headers.etag } });
    assert.equal(cached.status, 304);
  }

  async checkUnsignedParameters(token) {
    const link = await this.upload(token, 'text/plain', 'hello');
    const { url, headers } = await this.announce(token, 'text/plain', 5);
    for (const more of ['&a;tagging', '&a;acl', '&a;uploadId=1;partNumber=1', '&tagging', '#&a;acl',
      '&response-content-type=a;acl']) {
      const responses = [await this.request('GET', link + more),
        await this.request('PUT', url + more, { headers, body: 'hello' })];
      // An error of the store has a code, and one of the proxy has none.
      assert.deepEqual(responses.map((x) => [x.status, x.body.includes('<Code>')]),
        [[404, false], [404, false]], more);
    }
  }

  async checkFiles(token, { page }) {
    const markup = '<script>document.title = "ran"</script>';
    const disguised = await this.upload(token, 'image/png', markup);
    const { status, headers } = await this.request('GET', disguised);
    assert.deepEqual([status, headers['x-content-type-options'], headers['content-security-policy']],
      [200, 'nosniff', "sandbox allow-same-origin; default-src 'none'; media-src 'self'"]);
    const other = await page.context().newPage();
    await other.goto(disguised);
    assert.notEqual(await other.title(), 'ran');

    // The sandbox must not prevent a download that the user has asked for.
    const link = await this.upload(token, 'text/html', markup);
    const [download] = await Promise.all([page.waitForEvent('download'),
      page.evaluate(`Object.assign(document.createElement('a'),
        { href: ${JSON.stringify(link)}, target: '_blank' }).click()`)]);
    assert.equal(readFileSync(await download.path(), 'utf8'), markup);

    const unsigned = link.split('?')[0];
    for (const method of ['GET', 'PUT', 'DELETE'])
      assert.ok([403, 404, 405].includes((await this.request(method, unsigned)).status), method);
    const preflight = await this.request('OPTIONS', unsigned, { headers: { origin: this.origin,
      'access-control-request-method': 'PUT', 'access-control-request-headers': 'if-none-match' } });
    assert.ok(['*', this.origin].includes(preflight.headers['access-control-allow-origin']));
  }

  async checkScript() {
    for (const path of ['/jindou-chat.js', '/client/jindou-chat.js']) {
      const { status, headers } = await this.request('GET', path,
        { headers: { 'accept-encoding': 'gzip' } });
      assert.deepEqual([status, headers['content-encoding'], headers['access-control-allow-origin']],
        [200, 'gzip', '*'], path);
    }
  }

  /** Resolves to the status of a call of the manager API. */
  async managerStatus(token) {
    return (await this.request('POST', '/manager/user/token',
      { headers: token && { token }, body: '{"uid":"eve","token":"t"}' })).status;
  }

  /** Not even the right manager token reaches the manager API, or the signer. */
  async checkClosedPaths(token) {
    const requests = [['GET', '/connz'], ['GET', '/metrics'], ['GET', '/console/'],
      ['POST', '/demo/token'], ...['', '/client', '/demo', '/demo/..',
        '/demo/%2e%2e', '/client/..', '/manager'].map((x) => ['POST', `${x}/user/token`])];
    for (const [method, path] of requests) {
      const { status } = await this.request(method, path,
        { headers: { token }, body: method === 'POST' ? '{"uid":"eve","token":"t"}' : undefined });
      assert.equal(status, 404, path);
    }
    for (const path of ['/files', '/files/'])
      assert.ok((await this.request('GET', path, { headers: { token } })).status >= 300, path);
  }

  async checkRedirectToTls() {
    const redirect = await fetch(this.origin.replace('https', 'http'), { redirect: 'manual' });
    assert.equal(redirect.headers.get('location'), `${this.origin}/`);
  }
}
