// A product's web server, on another origin than the node. Its pages show <jindou-chat>.
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';

import { ChatTab } from './chat_page.mjs';
import { settle } from './settle.mjs';

const types = { html: 'text/html; charset=utf-8', css: 'text/css', js: 'text/javascript' };

export class HostSite {
  #files = new Map();
  #sources = new Map();
  #pages = 0;
  /** Maps the uid in `/token?uid=` to the user who really gets the token. */
  aliases = new Map();
  /** Maps further paths to functions that write their responses. */
  routes = new Map();
  /** Further sources for `connect-src`. */
  connects = [];
  /** The same for `img-src` and `media-src`. */
  images = [];

  /** `node` needs `signerOptions`. */
  static async start(node) {
    const site = Object.assign(new HostSite(), { node, api: `http://${node.clientApi}` });
    site.server = createServer((request, response) =>
      site.#serve(new URL(request.url, site.origin), response).catch(() => response.destroy()));
    await once(site.server.listen(0, '127.0.0.1'), 'listening');
    site.origin = `http://127.0.0.1:${site.server.address().port}`;
    return site;
  }

  close() {
    this.server.close().closeAllConnections();
  }

  /** Returns the markup of an element for the user `uid`. An empty one is not logged in. */
  element(uid, attributes = '') {
    return `<jindou-chat server="${this.api}" token-url="/token?uid=${uid}" ${attributes}></jindou-chat>`;
  }

  /**
   * Opens a page with a strict policy, whose `script-src` is `sources`. The script `js` runs before
   * `script` defines the element. The page gets no push of a message that was sent before.
   */
  async open(t, browser, { html, css = '', js = '', script = `${this.api}/jindou-chat.js`,
    sources = `'self' ${this.api}` }, options) {
    const name = `/page${this.#pages += 1}`;
    this.#sources.set(`${name}.html`, sources);
    this.#files.set(`${name}.css`, css).set(`${name}.js`, js).set(`${name}.html`, `<!doctype html>
      <html lang="en"><title>Shop</title><meta name="viewport" content="width=device-width">
      <link rel="stylesheet" href="${name}.css">
      <script type="module" src="${name}.js"></script>
      <script type="module" src="${script}"></script><body>${html}`);
    const [tab] = await Promise.all([ChatTab.open(t, browser, options), settle(this.node)]);
    await tab.page.goto(`${this.origin}${name}.html`);
    return tab;
  }

  async #serve({ pathname, searchParams }, response) {
    if (this.routes.has(pathname))
      return this.routes.get(pathname)(response);
    if (pathname === '/token') {
      const uid = searchParams.get('uid');
      if (!uid)
        return response.writeHead(401).end();
      const token = readFileSync(join(this.node.dataFolder, 'demo.secret'), 'utf8').trim();
      const signed = await fetch(`http://${this.node.http}/demo/token`, { method: 'POST',
        headers: { token }, body: JSON.stringify({ uid: this.aliases.get(uid) ?? uid }) });
      return response.writeHead(signed.status).end(await signed.text());
    }
    if (!this.#files.has(pathname))
      return response.writeHead(404).end();
    return response.writeHead(200, { 'Content-Type': types[pathname.split('.')[1]],
      'Content-Security-Policy': `default-src 'none'; script-src ${this.#sources.get(pathname) ?? "'none'"}; `
        + `style-src 'self'; img-src data: blob: ${this.images.join(' ')}; `
        + `media-src blob: ${this.images.join(' ')}; `
        + `connect-src 'self' ${this.api} ws://${this.node.ws} ${this.connects.join(' ')}; `
        + "form-action 'none'; require-trusted-types-for 'script'; trusted-types 'none'",
    }).end(this.#files.get(pathname));
  }
}
