// The address of a page is `#/PAGE?PARAMETERS`. Names are parameters, so they need no other
// escaping, and they never reach the logs of a proxy.
import { Store } from '../store';

export const pageNames = [
  'overview',
  'pools',
  'actor',
  'users',
  'user',
  'channels',
  'channel',
  'messages',
  'message',
  'cluster',
  'node',
  'group',
  'operations',
  'search',
  'rejections',
  'connections',
  'reports',
  'chat',
] as const;

const paramNames = [
  'uid',
  'name',
  'id',
  'channel',
  'seq',
  'text',
  'to',
  'node',
  'pool',
  'sort',
  'since',
  'tab',
  'prefix',
  'type',
  'filter',
  'after',
  'user',
  'device',
  'address',
  'flag',
  'idle',
  'reason',
  'kind',
  'reporter',
  'target',
] as const;

export type PageName = (typeof pageNames)[number];
export type Param = (typeof paramNames)[number];
export type Params = Partial<Record<Param, string>>;

export interface Route {
  /** Undefined if there is no such page. */
  page?: PageName;
  params: Params;
}

function readRoute(): Route {
  const [, name, query] = /^#?\/?([^?]*)\??(.*)$/s.exec(location.hash) ?? [];
  const given = new URLSearchParams(query);
  return {
    page: name ? pageNames.find((x) => x === name) : 'overview',
    params: Object.fromEntries(paramNames.map((x) => [x, given.get(x) || undefined])),
  };
}

export const route = new Store(readRoute());
addEventListener('hashchange', () => route.set(readRoute()));

export function href(page: PageName, params: Params = {}): string {
  const given = Object.entries(params).filter((x): x is [string, string] => !!x[1]);
  const query = new URLSearchParams(given).toString();
  return `#/${page}${query && '?'}${query}`;
}

/** Returns the address of the current page with some other parameters. */
export const hrefWith = (params: Params) =>
  href(route.value.page ?? 'overview', { ...route.value.params, ...params });

export function go(address: string) {
  location.hash = address;
}

/** Like `go`, but the back button skips the current address. */
export const replace = (address: string) => location.replace(address);
