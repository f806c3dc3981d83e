// The long checks of `make release-check`, and what they need. release-check.mjs runs them, in
// this order as far as their locks allow. docs/design/verification.md says what each one shows.
import { resolve } from 'node:path';

const folder = resolve('build/release-check');

/**
 * What a machine must have, because no script installs it.
 * @type {Record<string, import('./release-check.mjs').Tool>}
 */
export const tools = {
  root: { probe: '[ "$(id -u)" = 0 ]', advice: 'Run this command as root.' },
  history: { probe: 'git cat-file -e 132d5bd', advice: 'Run `git fetch --unshallow`.' },
  caddy: { probe: 'command -v caddy', advice: 'Run `apt-get install caddy`.' },
  nginx: { probe: 'command -v nginx', advice: 'Run `apt-get install nginx`.' },
  Helm: { probe: 'command -v helm',
    advice: 'Put Helm 3 or 4 on the PATH (https://github.com/helm/helm/releases).' },
  weed: { probe: 'command -v weed',
    advice: 'Put SeaweedFS on the PATH (https://github.com/seaweedfs/seaweedfs/releases).' },
  compose: { probe: '${COMPOSE:-docker compose} version || docker-compose version',
    advice: 'Install Docker Compose 2.24.4 or later, or set COMPOSE to its program.'
      + ' It needs no Docker engine.' },
  Maven: { probe: 'command -v mvn',
    advice: 'Put Maven 3.10 (https://maven.apache.org) and Java 25 (https://adoptium.net) on the PATH.' },
  Go: { probe: 'command -v go', advice: 'Put Go 1.27 on the PATH (https://go.dev/dl).' },
  GCC: { probe: '[ "$(g++ -dumpversion | cut -d . -f 1)" -ge 16 ]',
    advice: 'Put GCC 16 on the PATH, as `g++` (https://gcc.gnu.org).' },
  Dart: { probe: 'command -v dart || command -v micromamba',
    advice: 'Put Dart 3.7 or later on the PATH, or micromamba, which then installs it.' },
  'x86-64': { probe: '[ "$(uname -m)" = x86_64 ]',
    advice: 'The shell of Hermes exists only for that processor, and the check of arm64 compares with it.' },
  V2: { probe: '[ -x "$V2" ]',
    advice: 'Set V2 to the program of WuKongIM v2.2.5 (tests/move_live/README.md).' },
};

/** What the programs and pages are made of. A new folder counts until this list leaves it out. */
const product = ['.', ':!*.md', ':!docs', ':!examples', ':!tests', ':!.ci', ':!.github', ':!.clang-*',
  ':!Makefile', ':!scripts/bench', ':!scripts/checks', ':!scripts/docs', ':!scripts/lint', ':!scripts/test*',
  ':!scripts/release/release-check*'];
const cppTests = ['tests/*.[ch]pp', 'tests/*.cmake', 'tests/CMakeLists.txt', 'tests/golden'];
const manual = ['README.md', 'docs'];

/** The inputs of a check that runs `paths`, which import the shared modules of tests/e2e. */
const runs = (...paths) =>
  [...paths, 'tests/e2e/support', 'tests/e2e/package*.json', 'tests/requirements.txt',
    'scripts/docs/api-reference.mjs'];
/** The same for a check that follows the manual in a Debian root. */
const follows = (...paths) =>
  runs(...paths, ...manual, 'tests/deployments', 'scripts/checks/debian-root.sh');
/** The end-to-end tests also run the examples, the scripts and the code of the manual. */
const endToEnd = ['.', ':!CHANGELOG.md', ':!CONTRIBUTING.md', ':!tests/unit', ':!scripts/release/release-check*'];

// The locks:
//   compiler  starts compilers, which share the build folders and need much memory
//   npm       builds or reads the npm packages in `sdk`, or the web console
//   exported  uses the sources that export-release.sh writes
//   weed      starts SeaweedFS, whose sockets in /tmp have the same names in all network namespaces
//   all       runs alone, because it installs packages or checks a promised time

/**
 * What several checks share. Each build is quick if its result is up to date.
 * @type {Record<string, import('./release-check.mjs').Step>}
 */
export const builds = {
  install: { minutes: 30, needs: ['GCC'], locks: ['all'], inputs: ['scripts/install.sh', 'tests/requirements.txt'],
    run: `for x in test sanitizers lint package root archive images firefox; do
        scripts/install.sh "$x"
      done
      scripts/build/npm-install.sh tests/e2e
      scripts/build/python-install.sh` },
  // It only gives its inputs to the steps that compile.
  product: { minutes: 1, needs: ['install'], inputs: product, run: 'true' },
  programs: { minutes: 90, needs: ['product'], locks: ['compiler', 'npm'],
    inputs: ['tests/CMakeLists.txt', 'tests/*/preload/*', 'tests/benchmarks/*pp'],
    run: 'scripts/build/build-with-console.sh --package programs bad_names failing_disk bad_machine slow_disk'
      + ' random_pauses failing_services',
    gives: { JINDOU_BIN_DIR: resolve('build/package/bin') } },
  'debian-root': { minutes: 30, needs: ['root', 'install'], inputs: ['scripts/checks/debian-root.sh'],
    run: `[ ! -d "$BASE" ] || exit 0
      rm -rf --one-file-system "$BASE.new"
      mkdir "$BASE.new"
      env -u BASE scripts/checks/debian-root.sh "$BASE.new"
      mv "$BASE.new" "$BASE"`,
    gives: { BASE: resolve(process.env.BASE || `${folder}/debian-root`) } },
  'release-files': { minutes: 30, needs: ['programs'], locks: ['compiler', 'npm'],
    inputs: runs('tests/e2e/libraries/packages.test.mjs', 'configs/archive'),
    run: `files=$(scripts/release/release.sh)
      (cd "$files" && sha256sum --check --strict SHA256SUMS)
      JINDOU_LIBRARIES=$files node --test tests/e2e/libraries/packages.test.mjs
      cp "$files"/*.deb "$PACKAGE"
      cp "$files"/*.tar.gz "$ARCHIVE"`,
    gives: { PACKAGE: `${folder}/jindou.deb`, ARCHIVE: `${folder}/jindou.tar.gz` } },
  'previous-release': { minutes: 90, needs: ['history', 'install'], inputs: ['scripts/release/export-release.sh'],
    locks: ['compiler', 'exported'], run: 'scripts/release/release-package.sh' },
  'first-release': { minutes: 90, needs: ['history', 'install'], locks: ['compiler'], inputs: [],
    run: 'scripts/release/release-package.sh 0.1.0' },
  'sanitize-build': { minutes: 120, needs: ['product'], locks: ['compiler'], inputs: cppTests,
    run: 'scripts/build.sh sanitize' },
};

const packaged = ['release-files', 'debian-root'];

/**
 * The limits only end a hang. Those of checks that compile include a build from nothing.
 * @type {Record<string, import('./release-check.mjs').Step>}
 */
export const checks = {
  package: { minutes: 30, needs: packaged, run: 'scripts/checks/deb-test.sh',
    inputs: ['scripts/checks/deb-test.sh', 'scripts/checks/unit-test.sh', ...manual] },
  archive: { minutes: 20, needs: packaged, run: 'scripts/checks/archive-test.sh',
    inputs: follows('scripts/checks/archive-test.sh') },
  arm64: { minutes: 180, needs: ['programs', 'x86-64'], locks: ['all'], run: 'scripts/checks/arm64-test.sh',
    inputs: runs('scripts/checks/arm64-test.sh', 'tests/deployments/arm64', 'tests/e2e/storage/golden_data.test.mjs',
      'tests/e2e/clients/element.test.mjs', 'tests/runner', ...cppTests) },
  e2e: { minutes: 70, needs: ['programs'], locks: ['npm'], inputs: endToEnd,
    run: 'scripts/test.sh --stage clients' },
  pauses: { minutes: 120, needs: ['programs'], locks: ['npm'], inputs: endToEnd,
    run: 'RUNS=1 scripts/checks/pauses-test.sh' },
  images: { minutes: 60, needs: [...packaged, 'compose'], run: 'scripts/checks/image-test.sh',
    inputs: follows('scripts/checks/image*', 'tests/golden/v2-move') },
  production: { minutes: 90, needs: [...packaged, 'compose', 'weed'],
    run: 'scripts/checks/production-test.sh',
    inputs: follows('scripts/checks/production-test.sh', 'scripts/checks/images.sh', 'examples', 'configs') },
  backup: { minutes: 30, needs: [...packaged, 'weed'], locks: ['weed'], run: 'scripts/checks/backup-test.sh',
    inputs: follows('scripts/checks/backup-test.sh') },
  year: { minutes: 30, needs: [...packaged, 'first-release'],
    run: 'MESSAGES=40000 scripts/checks/year.sh', inputs: follows('scripts/checks/year.sh') },
  proxies: { minutes: 20, needs: ['release-files', 'root', 'caddy', 'nginx'],
    run: 'scripts/checks/proxy-test.sh', inputs: follows('scripts/checks/proxy-test.sh') },
  helm: { minutes: 35, needs: ['programs', 'root', 'Helm'], run: 'scripts/checks/helm-test.sh',
    inputs: runs('scripts/checks/helm-test.sh', 'tests/deployments/helm', 'docs/operate/kubernetes.md') },
  'cluster-manual': { minutes: 20, needs: ['programs', 'root'], run: 'scripts/checks/cluster-manual.sh',
    inputs: follows('scripts/checks/cluster-manual.sh') },
  upgrade: { minutes: 20, needs: ['programs', 'previous-release'], run: 'scripts/checks/upgrade-test.sh',
    inputs: runs('scripts/checks/upgrade-test.sh', 'tests/cluster/*.mjs') },
  restore: { minutes: 90, needs: ['programs', 'previous-release', 'weed'], locks: ['weed'],
    run: 'scripts/checks/restore-campaign.sh',
    inputs: runs('scripts/checks/restore-campaign.sh', 'tests/e2e/storage/restore_campaign*.mjs', 'tests/cluster/*.mjs') },
  crash: { minutes: 90, needs: ['product'], locks: ['compiler'], run: 'scripts/checks/crash.sh 100',
    inputs: ['scripts/checks/crash.sh', ...cppTests] },
  power: { minutes: 90, needs: ['product'], locks: ['compiler'], run: 'scripts/checks/power.sh 300',
    inputs: ['scripts/checks/power.sh', ...cppTests] },
  fuzz: { minutes: 90, needs: ['product'], locks: ['compiler'], run: 'scripts/checks/fuzz.sh 10',
    inputs: ['scripts/checks/fuzz.sh', 'tests/fuzz', ...cppTests] },
  // Its lists of differences copy files from anywhere.
  compatibility: { minutes: 90, needs: ['programs', 'history'], locks: ['exported'], inputs: endToEnd,
    run: 'scripts/checks/compatibility-test.sh' },
  model: { minutes: 30, needs: ['programs'], run: 'SEEDS=3 ROUNDS=6 scripts/checks/model-campaign.sh',
    inputs: runs('scripts/checks/model-campaign.sh', 'tests/cluster/*.mjs') },
  customer: { minutes: 180, needs: ['programs'], locks: ['npm'], run: 'scripts/checks/customer-test.sh',
    inputs: runs('scripts/checks/customer-test.sh', 'tests/e2e/libraries/leaving_customer.test.mjs', 'docs/back-end/tenants.md') },
  'api-fuzz': { minutes: 60, needs: ['programs'], run: 'scripts/checks/api-fuzz.sh 12',
    inputs: runs('scripts/checks/api-fuzz.sh', 'tests/e2e/api_fuzz') },
  'generated-clients': { minutes: 20, needs: ['programs', 'Maven', 'Go'], run: 'scripts/checks/generated-clients.sh',
    inputs: runs('scripts/checks/generated-clients.sh', 'tests/generated_clients') },
  push: { minutes: 20, needs: ['programs', 'root', 'caddy', 'nginx'], run: 'scripts/checks/push-test.sh',
    inputs: follows('scripts/checks/push-test.sh', 'tests/e2e/firefox') },
  frameworks: { minutes: 20, needs: ['programs'], locks: ['npm'], run: 'scripts/checks/frameworks-test.sh',
    inputs: runs('scripts/checks/frameworks-test.sh', 'tests/frameworks', 'tests/e2e/frameworks') },
  expo: { minutes: 30, needs: ['install'], locks: ['npm'], run: 'scripts/checks/expo-test.sh',
    inputs: ['scripts/checks/expo-test.sh', 'scripts/build', 'sdk', 'examples/expo', 'tests/phones/expo', ':!*.md'] },
  hosts: { minutes: 30, needs: ['Maven', 'Dart'], run: 'scripts/checks/hosts-test.sh',
    inputs: ['scripts/checks/hosts-test.sh', 'sdk/hosts', 'tests/phones', ':!*.md'] },
  hermes: { minutes: 15, needs: ['programs', 'x86-64'], locks: ['npm'], inputs: runs('tests/hermes'),
    run: 'cd tests/hermes; npm ci --ignore-scripts --no-audit --no-fund; npm test' },
  'move-live': { minutes: 70, needs: ['programs', 'V2'], run: 'scripts/checks/move-live.sh "$V2"',
    inputs: runs('scripts/checks/move-live.sh', 'tests/move_live') },
  // `make test-all` has the seeds below 1,000.
  cluster: { minutes: 120, needs: ['product'], locks: ['all'],
    inputs: runs('scripts/checks/cluster-campaign.sh', 'tests/cluster/*.mjs', ...cppTests),
    run: 'FIRST=1001 CORES=5000 A=5000 B=500 C=100 X=0 MUTANTS=0 ROUNDS=10'
      + ' scripts/checks/cluster-campaign.sh' },
  // A unit test reads the manual's table of options.
  'sanitize-unit': { minutes: 90, needs: ['sanitize-build'], locks: ['compiler'],
    inputs: ['scripts/test.sh', 'docs/wukongim/differences.md'], run: 'scripts/test.sh --stage sanitize_unit' },
  'sanitize-e2e': { minutes: 30, needs: ['sanitize-build'], locks: ['compiler'],
    inputs: ['scripts/test.sh'], run: 'scripts/test.sh --stage sanitize_e2e' },
  'sanitize-clients': { minutes: 70, needs: ['sanitize-build'], locks: ['compiler', 'npm'], inputs: endToEnd,
    run: 'scripts/test.sh --stage sanitize_clients' },
  gcc: { minutes: 180, needs: ['product'], locks: ['compiler'], run: 'scripts/checks/gcc-test.sh',
    inputs: ['scripts/checks/gcc-test.sh', 'docs/wukongim/differences.md', ...cppTests] },
  tsan: { minutes: 120, needs: ['programs'], locks: ['all'], run: 'scripts/checks/tsan.sh',
    inputs: runs('scripts/checks/tsan.sh', 'tests/races') },
  lint: { minutes: 240, needs: ['history', 'install'], locks: ['compiler', 'npm'], inputs: ['.', ':!*.md'],
    run: 'scripts/lint/lint.sh --all' },
};

/** These would make a check test something else than the sources, or less of them. */
export const ignoredVariables = ['ARCHIVE', 'FROM', 'JINDOU_BIN_DIR', 'NODES', 'OLD', 'PACKAGE'];
