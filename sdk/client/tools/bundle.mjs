// Writes the minified bundles of the package to the folder build, unless they are up to date.
import { execFileSync } from 'node:child_process';
import { mkdirSync, readdirSync, renameSync, statSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';

const root = join(import.meta.dirname, '..');
const entry = join(root, 'src/index.ts');
const folder = join(root, 'build/bundle');

const timeOf = (...path) => statSync(join(...path), { throwIfNoEntry: false })?.mtimeMs ?? 0;

const isStale = () => ['src', 'tools'].some((name) =>
  readdirSync(join(root, name), { recursive: true })
    .some((x) => timeOf(root, name, x) >= timeOf(folder, 'index.cjs')));

/** Two tests can build at the same time, so a file appears only when it is complete. */
function write(name, text) {
  const draft = join(root, 'build', `${process.pid}.part`);
  mkdirSync(dirname(join(folder, name)), { recursive: true });
  writeFileSync(draft, text);
  renameSync(draft, join(folder, name));
}

if (isStale()) {
  const { buildSync } = await import('esbuild');
  const options = { entryPoints: [entry], outdir: folder, write: false, bundle: true, minify: true,
    target: 'es2020' };
  // Browsers load this one, and its source map has the true names.
  const privateNames = execFileSync(process.execPath, [join(root, 'tools/private-names.mjs')]);
  const { outputFiles } = buildSync({ ...options, format: 'esm', splitting: true,
    chunkNames: '[name]', sourcemap: true, mangleProps: new RegExp(String(privateNames)) });
  outputFiles.forEach((x) => write(basename(x.path), x.text));
  // A mini-program cannot load a file later, and its `globalThis` can be undefined.
  const mini = { ...options, entryPoints: [join(root, 'src/mini.ts')], target: 'es2017',
    define: { globalThis: 'jindouGlobals' },
    banner: { js: 'var jindouGlobals = typeof globalThis === "object" && globalThis || {};' } };
  write('mini.mjs', buildSync({ ...mini, format: 'esm' }).outputFiles[0].text);
  const miniForRequire = buildSync({ ...mini, format: 'cjs' }).outputFiles[0].text;
  write('mini.cjs', miniForRequire);
  // WeChat's tools ignore `exports`. They copy the folder that `miniprogram` names.
  write('../miniprogram/mini.js', miniForRequire);
  const push = { ...options, entryPoints: [join(root, 'src/web_push.ts')], format: 'cjs' };
  write('web_push.cjs', buildSync(push).outputFiles[0].text);
  for (const name of ['cards', 'threads']) {
    const part = { ...options, entryPoints: [join(root, `src/${name}.ts`)] };
    write(`${name}.mjs`, buildSync({ ...part, format: 'esm' }).outputFiles[0].text);
    write(`${name}.cjs`, buildSync({ ...part, format: 'cjs' }).outputFiles[0].text);
  }
  write('index.cjs', buildSync({ ...options, format: 'cjs' }).outputFiles[0].text);
}
