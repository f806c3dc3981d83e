// In a circle of imports, a module can run before a constant that it needs has its value.
import assert from 'node:assert/strict';
import { it } from 'node:test';
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';

/** Returns each circle as a text. `inputs` has the imports of each file. */
function circlesIn(inputs) {
  const circles = [];
  const visited = new Set();
  function visit(file, trail) {
    if (trail.includes(file))
      circles.push([...trail.slice(trail.indexOf(file)), file].join(' > '));
    if (visited.has(file))
      return;
    visited.add(file);
    inputs[file]?.imports.forEach((x) => visit(x.path, [...trail, file]));
  }
  Object.keys(inputs).forEach((x) => visit(x, []));
  return circles;
}

it('finds a circle of imports', () => {
  const importing = (path) => ({ imports: [{ path }] });
  assert.deepEqual(circlesIn({ a: importing('b'), b: importing('c'), c: importing('b') }),
    ['b > c > b']);
});

it('has no circle of imports', async () => {
  const { metafile: { inputs } } = await build({
    absWorkingDir: fileURLToPath(new URL('..', import.meta.url)),
    entryPoints: ['src/main.ts', 'src/login/main.tsx', 'src/embed/main.ts'], outdir: 'build',
    bundle: true, packages: 'external', metafile: true, write: false,
  });
  assert.ok(inputs['src/parts/dialog.tsx'].imports.some((x) => x.path === 'src/frame/session.ts'));
  assert.deepEqual(circlesIn(inputs), []);
});

it('has no Preact in a part, and no part in the first load', async () => {
  const options = { absWorkingDir: fileURLToPath(new URL('..', import.meta.url)), outdir: 'build',
    bundle: true, external: ['jindou-styles'], metafile: true, write: false };
  const filesOf = async (entryPoints) => Object.keys((await build(
    { ...options, entryPoints, define: { PARTS_FOLDER: '"./"', FILE_CODE_APART: 'true' } })).metafile.inputs);
  const parts = ['src/text/markdown.ts', 'src/text/typed.ts', 'src/text/emojis.ts', 'src/parts/pictures.ts',
    'src/text/link_previews.ts', 'src/conversation/files/recorder.ts', '../client/src/cards.ts',
    '../client/src/threads.ts', '../client/src/sync/send_file.ts'];
  assert.deepEqual((await filesOf(parts)).filter((x) => x.includes('preact')), []);
  assert.deepEqual((await filesOf(['src/main.ts'])).filter((x) => parts.includes(x)), []);
});
