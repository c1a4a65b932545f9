// Bundles the modules of the pages into wwwroot/assets. What several of them use becomes a file of its own.
import { build } from 'esbuild';
import { readdir, rm } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';

const from = name => fileURLToPath(new URL(name, import.meta.url));
const out = from('../wwwroot/assets/');
// The folder stays: ./run looks at the times of folders.
for (const old of await readdir(out)) if (old !== '.gitkeep') await rm(out + old);
const common = { bundle: true, minify: true, target: 'es2022', outdir: out, legalComments: 'linked', logLevel: 'warning' };
await Promise.all([
  // As an entry point, common.ts decides the order in which its modules run.
  build({
    ...common,
    entryPoints: ['common.ts', 'app.js', 'player.js', 'upload.js'].map(from),
    inject: [from('common.ts')],
    format: 'esm',
    splitting: true,
    chunkNames: 'part-[hash]',
  }),
  build({ ...common, entryPoints: [from('theme.js'), from('app.css')], format: 'iife' }),
]);
