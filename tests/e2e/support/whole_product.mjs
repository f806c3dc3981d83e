// Starts a single node or a cluster with every feature on, and the stand-ins that they need.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { BackEnd } from './back_end.mjs';
import { Bucket } from './bucket.mjs';
import { Cluster, freeAddresses } from './cluster.mjs';
import { secretFile } from './jwt.mjs';
import { NodeProcess } from './node_process.mjs';
import { PushProviders } from './push_providers.mjs';

/**
 * Starts `size` nodes, which end with the test `t`. `prepare` gets each node before its start.
 * Returns { nodes, backEnd, providers, jwt, folder }, and `cluster` if there is one.
 */
export async function startWholeProduct(t, size, { options = [], prepare = () => {} } = {}) {
  const folder = mkdtempSync(join(tmpdir(), 'jindou-product-'));
  const backEnd = await BackEnd.start(t);
  const providers = await PushProviders.start();
  const bucket = size > 1 ? await Bucket.start() : undefined;
  const jwt = secretFile(folder);
  const shared = [...backEnd.options, ...providers.options(undefined, { delay: '0s' }), jwt.option,
    ...bucket?.deletingOptions ?? [], `--alerts.webhook-url=${backEnd.url}`,
    `--webhook.veto-addr=${backEnd.url}`, '--cluster.groups=4',
    '--backup.free-bytes-min=0', '--retention.expire-on=true', ...options];
  const own = (await freeAddresses(size)).map((address, i) => [`--node.public-url=http://${address}`,
    `--client-api.addr=${address}`, `--backup.dir=${join(folder, `backups${i}`)}`]);
  const cluster = size > 1 ? await Cluster.plan(shared, size) : undefined;
  cluster?.nodes.forEach((x, i) => x.more.push(...own[i]));
  const nodes = cluster?.nodes ?? [new NodeProcess([...shared, ...own[0]])];
  t.after(async () => {
    await Promise.all(nodes.filter((x) => x.child && !x.exit).map((x) => x.kill()));
    await Promise.all(nodes.map((x) => x.discard()));
    providers.close();
    await bucket?.stop();
    rmSync(folder, { recursive: true, force: true });
  });
  nodes.forEach(prepare);
  await (cluster ?? nodes[0]).run();
  return { nodes, cluster, backEnd, providers, jwt, folder };
}
