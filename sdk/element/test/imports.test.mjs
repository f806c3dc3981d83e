// What the first load and the parts may import.
import assert from 'node:assert/strict';
import { it } from 'node:test';
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';

it('has no Preact in a part, and no part in the first load', async () => {
  const options = { absWorkingDir: fileURLToPath(new URL('..', import.meta.url)), outdir: 'build',
    bundle: true, external: ['jindou-styles'], metafile: true, write: false };
  const filesOf = async (entryPoints) => Object.keys((await build(
    { ...options, entryPoints, define: { PARTS_FOLDER: '"./"', FILE_CODE_APART: 'true' } })).metafile.inputs);
  const parts = ['src/text/markdown.ts', 'src/text/typed.ts', 'src/text/emojis.ts', 'src/parts/pictures.ts',
    'src/desk/desk.tsx', 'src/frame/contrast.ts', 'src/conversation/files/viewer.tsx',
    'src/conversation/files/voice_player.tsx',
    'src/text/link_previews.ts', 'src/conversation/files/recorder.ts', '../client/src/cards.ts',
    'src/conversation/presses.ts', '../client/src/threads.ts', '../client/src/sync/send_file.ts'];
  assert.deepEqual((await filesOf(parts)).filter((x) => x.includes('preact')), []);
  assert.deepEqual((await filesOf(['src/main.ts'])).filter((x) => parts.includes(x)), []);
});
