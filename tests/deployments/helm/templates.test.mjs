// What Helm renders from the chart, and which values it rejects.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { test } from 'node:test';

import { chart, environmentOf, helm, render } from './chart.mjs';

const variables = async (values) => environmentOf((await render(values)).container, 'chat-jindou-0');
const existing = { secrets: { existingSecret: 'mine' }, peerTls: { existingSecret: 'my-tls' } };
const nodeSays = (flag, env) => execFileSync('/run/bin/jindou-node', [flag], { env, stdio: 'pipe' }).toString();

/** Starts a mock API server that has `objects`. Returns the arguments that make Helm use it. */
async function clusterWith(t, objects) {
  const list = (groupVersion, ...kinds) => ({ groupVersion, resources: kinds.map((kind) =>
    ({ kind, name: `${kind.toLowerCase()}s`, namespaced: true, verbs: ['get'] })) });
  const group = (name) => ({ name, versions: [{ groupVersion: `${name}/v1`, version: 'v1' }] });
  const pages = {
    '/version': { major: '1', minor: '34', gitVersion: 'v1.34.0' },
    '/api': { versions: ['v1'] },
    '/apis': { groups: [group('apps'), group('policy')] },
    '/api/v1': list('v1', 'Secret', 'Service'),
    '/apis/apps/v1': list('apps/v1', 'StatefulSet'),
    '/apis/policy/v1': list('policy/v1', 'PodDisruptionBudget'),
  };
  const owner = { 'meta.helm.sh/release-name': 'chat', 'meta.helm.sh/release-namespace': 'im' };
  for (const x of objects)
    pages[`/${x.apiVersion === 'v1' ? 'api' : 'apis'}/${x.apiVersion}/namespaces/im/`
      + `${x.kind.toLowerCase()}s/${x.metadata.name}`] = { ...x, metadata: { ...x.metadata,
      annotations: { ...x.metadata.annotations, ...owner } } };
  const server = createServer((request, response) => {
    const page = pages[request.url.split('?')[0]];
    response.writeHead(page ? 200 : 404, { 'content-type': 'application/json' });
    response.end(JSON.stringify(page ?? {}));
  }).listen(0, '127.0.0.1');
  t.after(() => server.close());
  await once(server, 'listening');
  writeFileSync('/run/kubeconfig', JSON.stringify({ 'current-context': 'mock',
    clusters: [{ name: 'mock', cluster: { server: `http://127.0.0.1:${server.address().port}` } }],
    contexts: [{ name: 'mock', context: { cluster: 'mock' } }] }), { mode: 0o600 });
  return { args: ['--kubeconfig=/run/kubeconfig', '--dry-run=server',
    '--disable-openapi-validation'] };
}

test('the chart passes helm lint', async () => {
  for (const set of ['replicaCount=3', 'replicaCount=1,maintenance=true',
    'replicaCount=7,backupVolume.enabled=true,clientTls.existingSecret=x,antiAffinity=required'])
    assert.match(await helm(['lint', '--strict', chart, '--set', set]), /0 chart\(s\) failed/);
});

test('the default image has the version of the node', async () => {
  const [, version] = nodeSays('--version').split(' ');
  assert.equal((await render()).container.image, `jindou:${version}`);
});

test('a pod that fails its liveness probe does not wait for the stop check', async () => {
  const { livenessProbe, readinessProbe } = (await render()).container;
  assert.equal(livenessProbe.terminationGracePeriodSeconds, 10);
  // Kubernetes rejects this field in a readiness probe.
  assert.equal(readinessProbe.terminationGracePeriodSeconds, undefined);
});

test('every option of the node can be set, or is rejected with its name', async () => {
  const fixed = /^(node\.(id|data-dir)|cluster\.(members|listen-addr|tls-.*)|gateway\.(tcp-addr|ws-addr|external-ip)|http\.(addr|manager-token-file)|monitor\.addr|inspection\.(addr|secret-dir))$/;
  const names = [...nodeSays('--help').matchAll(/^ {2}--([a-z-]+\.[a-z.-]+)$/gm)].map((x) => x[1]);
  assert.ok(names.length > 100);
  const variable = (name) => `JINDOU_${name.toUpperCase().replace(/[.-]/g, '_')}`;
  const free = names.filter((x) => !fixed.test(x));
  const got = await variables({ ...existing, options: Object.fromEntries(free.map((x) => [x, x])) });
  assert.deepEqual(free.map((x) => got[variable(x)]), free);
  await assert.rejects(render({ options: { node: { id: 7 } } }), /sets JINDOU_NODE_ID itself/);
  await assert.rejects(render({ extraEnv: [{ name: 'JINDOU_CLUSTER_MEMBERS', value: '' }] }),
    /sets JINDOU_CLUSTER_MEMBERS itself/);
  await assert.rejects(render({ options: { 'gateway.external-ip': 'x' } }), /Set route.tcp/);
});

test('the node reads numbers, booleans, lists and empty texts as they were given', async () => {
  const dump = nodeSays('--dump-config', await variables({ options: {
    storage: { 'free-bytes-min': 3221225472 },
    auth: { 'token-auth-on': false },
    log: { levels: { cluster: 'debug' }, level: null },
    gateway: { 'connections-per-ip-max': 0 },
    webhook: { 'focus-events': ['msg.notify', 'msg.offline'], 'secret-file': '' },
  } }));
  for (const line of ['free-bytes-min = 3221225472', 'token-auth-on = false', 'cluster = "debug"',
    'level = "info"', 'connections-per-ip-max = 0', 'focus-events = "msg.notify,msg.offline"',
    'secret-file = ""'])
    assert.ok(dump.includes(`\n${line}`), line);
});

test('a value stays text for Helm, YAML, Kubernetes and the shell', async () => {
  const text = '{{ .Release.Name }} $(POD_NAME) $$ `id` "a\' \\ #: é\n---\nkind: Pod';
  const [plain, odd] = [await render(existing), await render({ ...existing,
    options: { 'http.manager-uid': text }, podAnnotations: { note: text },
    clientService: { annotations: { note: text } }, route: { ws: 'ws://a/$(POD_NAME)"' } })];
  const got = environmentOf(odd.container, 'chat-jindou-0');
  assert.equal(got.JINDOU_HTTP_MANAGER_UID, text);
  assert.equal(got.JINDOU_GATEWAY_EXTERNAL_WS_ADDR, 'ws://a/$(POD_NAME)"');
  assert.equal(odd.set.spec.template.metadata.annotations.note, text);
  assert.ok(odd.ofKind('Service').some((x) => x.metadata.annotations?.note === text));
  assert.equal(odd.all.length, plain.all.length);
  assert.deepEqual([odd.container.command, odd.container.lifecycle],
    [plain.container.command, plain.container.lifecycle]);
});

test('every name of a release gives valid names', async () => {
  for (const release of ['123', 'true', 'a.b', 'jindou', `${'a'.repeat(51)}-b`]) {
    const { all, set } = await render(existing, { release });
    assert.ok(set.metadata.name.length <= 52);
    assert.equal(set.spec.selector.matchLabels['app.kubernetes.io/instance'], release);
    for (const x of all)
      assert.match(x.metadata.name, /^[a-z]([-a-z0-9]{0,61}[a-z0-9])$/);
  }
});

test('the schema rejects wrong values', async () => {
  for (const values of [{ replicaCount: 2 }, { replicaCount: 0 }, { replicas: 3 },
    { route: { tcp: 'ws://a:1' } }, { fullnameOverride: 'a b' }, { options: { 'A B': 1 } },
    { secrets: { existingSecret: 'a: b' } }])
    await assert.rejects(render(values), /schema/, JSON.stringify(values));
  await assert.rejects(render({ maintenance: true }), /needs replicaCount 1/);
});

test('only a cluster has a disruption budget', async () => {
  const { set, ofKind } = await render(existing);
  assert.deepEqual(ofKind('PodDisruptionBudget').map((x) => x.spec),
    [{ maxUnavailable: 1, selector: set.spec.selector }]);
  assert.equal(set.spec.podManagementPolicy, 'Parallel');
  assert.deepEqual((await render({ ...existing, replicaCount: 1 })).ofKind('PodDisruptionBudget'), []);
});

test('client TLS opens two more ports, which /route names', async () => {
  const { container, ofKind } = await render({ ...existing, clientTls: { existingSecret: 'web' },
    clientService: { ports: { wss: 443 } } });
  const got = environmentOf(container, 'chat-jindou-0');
  assert.equal(got.JINDOU_GATEWAY_EXTERNAL_WSS_ADDR, 'wss://chat-jindou.im.svc.cluster.local:443');
  assert.deepEqual(ofKind('Service').find((x) => x.metadata.name === 'chat-jindou').spec.ports.at(-1),
    { name: 'wss', port: 443, targetPort: 'wss' });
  assert.match(nodeSays('--dump-config', got), /wss-addr = "0.0.0.0:5210"/);
});

test('the client API uses the certificate of the clients, if there is one', async () => {
  const clientApi = { enabled: true };
  assert.equal((await variables({ clientApi })).JINDOU_CLIENT_API_TLS_ON, undefined);
  const got = await variables({ clientApi, clientTls: { existingSecret: 'web' } });
  assert.equal(got.JINDOU_CLIENT_API_TLS_ON, 'true');
});

test('a public URL opens the client API, and the node derives its addresses', async () => {
  const url = 'https://example.com/chat';
  for (const values of [{ publicUrl: url }, { publicUrl: url, clientApi: { enabled: true } },
    { options: { node: { 'public-url': url } } },
    { extraEnv: [{ name: 'JINDOU_NODE_PUBLIC_URL', value: url }] }]) {
    const { container, ofKind } = await render(values);
    assert.ok(container.ports.some((x) => x.name === 'client-api'));
    assert.ok(ofKind('Service')[0].spec.ports.some((x) => x.name === 'client-api'));
    const dump = nodeSays('--dump-config', environmentOf(container, 'chat-jindou-0'));
    assert.match(dump, /^addr = "0.0.0.0:5002"/m);
    assert.match(dump, /^external-ws-addr = "wss:..example.com.chat.socket"/m);
  }
  const got = await variables({ publicUrl: url, route: { ws: 'ws://a' },
    clientTls: { existingSecret: 'web' }, backupVolume: { enabled: true } });
  assert.deepEqual([got.JINDOU_GATEWAY_EXTERNAL_WS_ADDR, got.JINDOU_GATEWAY_EXTERNAL_WSS_ADDR,
    got.JINDOU_CLIENT_API_TLS_ON, got.JINDOU_BACKUP_DIR], ['ws://a', undefined, 'true', '/var/backups/jindou']);
});

test('all pods get the push keys of one Secret, which other users cannot read', async () => {
  const { set, container } = await render({ ...existing, push: { existingSecret: 'keys' } });
  assert.deepEqual(set.spec.template.spec.volumes.find((x) => x.name === 'push').secret,
    { secretName: 'keys', defaultMode: 0o440 });
  assert.equal(container.volumeMounts.find((x) => x.name === 'push').mountPath, '/etc/jindou/push');
});

test('all pods get the keys of the off-site copy from one Secret', async () => {
  const { set, container } = await render({ ...existing, backup: { existingSecret: 'off-site' },
    files: { existingSecret: 'pictures' } });
  const variable = (name) => container.env.find((x) => x.name === name);
  assert.deepEqual(set.spec.template.spec.volumes.find((x) => x.name === 'backup-key').secret,
    { secretName: 'off-site', defaultMode: 0o440, items: [{ key: 'backup.key', path: 'backup.key' }] });
  assert.equal(variable('JINDOU_BACKUP_KEY_FILE').value,
    `${container.volumeMounts.find((x) => x.name === 'backup-key').mountPath}/backup.key`);
  assert.deepEqual(['BACKUP', 'FILES'].map((x) => variable(`JINDOU_${x}_SECRET_ACCESS_KEY`).valueFrom.secretKeyRef),
    ['off-site', 'pictures'].map((name) => ({ name, key: 'secret-access-key' })));
});

test('the values of an older chart still work, and a bucket key has one source', async () => {
  const older = { publicUrl: null, clientApi: null, jwt: null, files: null, backup: null, push: null, moderation: null };
  assert.deepEqual((await render({ ...existing, ...older })).all, (await render(existing)).all);
  await assert.rejects(render({ files: { existingSecret: 'x' }, options: { 'files.access-key-id': 'y' } }),
    /sets JINDOU_FILES_ACCESS_KEY_ID itself/);
});

test('a second rendering changes nothing that Kubernetes would accept', async () => {
  assert.deepEqual((await render(existing)).all, (await render(existing)).all);
  const [first, second] = [await render(), await render()];
  assert.deepEqual(first.set, second.set);
  assert.deepEqual(first.ofKind('Secret').map((x) => x.immutable), [true, true]);
  assert.notDeepEqual(first.ofKind('Secret'), second.ofKind('Secret'));
});

test('an upgrade keeps the generated secrets', async (t) => {
  const secrets = (await render()).ofKind('Secret');
  const upgraded = await render({}, await clusterWith(t, secrets));
  assert.deepEqual(upgraded.ofKind('Secret'), secrets);
});

test('an upgrade changes the number of pods only after a confirmation', async (t) => {
  const { set } = await render(existing);
  const cluster = await clusterWith(t, [set]);
  const upgrade = (values) => render({ ...existing, ...values }, cluster);
  await upgrade({});
  await assert.rejects(upgrade({ replicaCount: 1, membersChangedTo: 3 }),
    /"member remove 3"\n.*"member remove 2"\nAfter each.*membersChangedTo=1/s);
  await assert.rejects(upgrade({ replicaCount: 5 }),
    /"member add 4 chat-jindou-3.chat-jindou-peers.im.svc.cluster.local:5400"\n.*"member add 5 /s);
  assert.equal((await upgrade({ replicaCount: 5, membersChangedTo: 5 })).set.spec.replicas, 5);
});
