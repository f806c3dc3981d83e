// Writes the minified bundles of the package to build/bundle, unless they are up to date.
import { mkdirSync, readdirSync, renameSync, statSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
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
  const { buildSync } = await import('esbuild');
  const { minify } = await import('terser');
  const { innerNames } = await import('./inner_names.mjs');
  const options = { entryPoints: [entry], outdir: folder, write: false, bundle: true, minify: true,
    target: 'es2020', mangleProps: RegExp(`^(${innerNames(entry).join('|')})$`) };
  const { outputFiles } = buildSync(
    { ...options, format: 'esm', splitting: true, chunkNames: '[name]', sourcemap: 'external' });
  const texts = new Map(outputFiles.map((x) => [basename(x.path), x.text]));
  mkdirSync(folder, { recursive: true });
  for (const [name, text] of [...texts].filter(([x]) => x.endsWith('.js'))) {
    const url = `${name}.map`;
    // After esbuild, terser saves another 3 percent.
    const { code, map } = await minify(text, { module: true, ecma: 2020,
      compress: { passes: 2, hoist_funs: true, pure_getters: true },
      sourceMap: { content: texts.get(url), includeSources: true, url } });
    write(url, map);
    write(name, code);
  }
  write('index.cjs', buildSync({ ...options, format: 'cjs' }).outputFiles[0].text);
}
