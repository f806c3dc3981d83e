/** The parameter `demo` lets the page connect even if `gateway.disable-json-rpc` is set. */
export class DemoSocket extends WebSocket {
  constructor(address: string) {
    const url = new URL(address);
    url.searchParams.set('demo', '');
    super(url);
  }
}
