// Writes the minified bundles of the package to build/bundle, unless they are up to date.
import { mkdirSync, readdirSync, renameSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const root = fileURLToPath(new URL('..', import.meta.url));
const entry = join(root, 'src/index.ts');
const folder = join(root, 'build/bundle');

const timeOf = (...path) => statSync(join(...path), { throwIfNoEntry: false })?.mtimeMs ?? 0;

const isStale = () => ['src', 'tools'].some((name) =>
  readdirSync(join(root, name), { recursive: true })
    .some((x) => timeOf(root, name, x) >= timeOf(folder, 'index.cjs')));

/** Two tests can build at the same time, so a file appears only when it is complete. */
function write(name, text) {
  const draft = join(root, 'build', `${process.pid}.part`);
  writeFileSync(draft, text);
  renameSync(draft, join(folder, name));
}

if (isStale()) {
  const { buildSync, transformSync } = await import('esbuild');
  const { minify } = await import('terser');
  const { innerNames } = await import('./inner_names.mjs');
  const target = 'es2020';
  const { outputFiles: [map, script] } = buildSync({
    entryPoints: [entry], outdir: folder, write: false, sourcemap: 'external', bundle: true,
    format: 'esm', target, minify: true, mangleProps: RegExp(`^(${innerNames(entry).join('|')})$`),
  });
  // After esbuild, terser saves another 3 percent.
  const small = await minify(script.text, { module: true, ecma: 2020, compress: { passes: 2 },
    sourceMap: { content: map.text, includeSources: true, url: 'index.js.map' } });
  mkdirSync(folder, { recursive: true });
  write('index.js.map', small.map);
  write('index.js', small.code);
  write('index.cjs',
    transformSync(small.code, { format: 'cjs', target, minifyWhitespace: true }).code);
}
