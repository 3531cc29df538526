// Bundles the CLI and the library into `dist/node`. Dependencies stay imports.

import { readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { type BuildOptions, build, type Metafile } from 'esbuild';
import { platform } from '#platform';
import { assert } from '../common/base/assert.js';

const { packagePath } = platform.files;

// The code is not minified, so stack traces keep their function names. The maps add the file and the line in `src`.
const common = {
  absWorkingDir: packagePath('.'),
  outdir: 'dist/node',
  entryNames: '[name]',
  bundle: true,
  platform: 'node',
  format: 'esm',
  target: 'node20.19',
  packages: 'external',
  alias: { '#platform': './src/common/platform/node/platform.ts' },
  sourcemap: true,
  sourcesContent: false,
  metafile: true,
} satisfies BuildOptions;

export async function writeNodeBundle(): Promise<void> {
  // Each `import()` becomes a chunk, so a command loads only its own code.
  const { metafile } = await build({ ...common, entryPoints: ['src/cli/main.ts', 'src/index.ts'], splitting: true });
  const scripts = new Set(findScripts(metafile));
  const names = new Set(['main.ts', 'index.ts']);
  for (const script of scripts) {
    const name = posix.basename(script);
    assert(!names.has(name), `two entry points of the bundle are called ${name}`);
    names.add(name);
    const result = await build({ ...common, entryPoints: [script] });
    for (const nested of findScripts(result.metafile)) scripts.add(nested);
  }
}

/**
 * Finds the scripts of worker threads and child processes, which esbuild does not follow. The bundle is one flat folder,
 * so a URL relative to a module stays valid only if it names a script next to that module.
 */
function findScripts({ inputs }: Metafile): string[] {
  return Object.keys(inputs).flatMap((source) => {
    const urls = readFileSync(packagePath(source), 'utf8').matchAll(/(?<!`)new URL\(\s*(.+?),\s*import\.meta\.url/g);
    return [...urls].map(([, argument = '']) => {
      const [, name] = /^'\.\/([\w-]+)\.js'$/.exec(argument) ?? [];
      assert(name !== undefined, `${source}: ${argument} does not exist in the bundle; use packagePath()`);
      return posix.join(posix.dirname(source), `${name}.ts`);
    });
  });
}
