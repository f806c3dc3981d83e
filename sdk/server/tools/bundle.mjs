// Writes the package as an ES module and as a CommonJS module to the folder build.
import { mkdirSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { buildSync } from 'esbuild';

const root = join(import.meta.dirname, '..');
mkdirSync(join(root, 'build'), { recursive: true });

for (const entry of ['index', 'testing']) {
  for (const [ending, format] of [['js', 'esm'], ['cjs', 'cjs']]) {
    // `testing` imports the main file, so that a program has only one class `JindouError`.
    const { outputFiles } = buildSync({ absWorkingDir: root, entryPoints: [`src/${entry}.ts`],
      write: false, bundle: true, target: 'es2022', platform: 'node', format, external: ['*/index.js'] });
    // Another test can import the package at the same time, so a file appears only when complete.
    const draft = join(root, 'build', `${process.pid}.part`);
    writeFileSync(draft, outputFiles[0].text.replace('"./index.js"', `"./index.${ending}"`));
    renameSync(draft, join(root, 'build', `${entry}.${ending}`));
  }
}
