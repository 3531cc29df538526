// Bundles the CLI and the library into `dist/node`. Dependencies stay imports.

import { appendFileSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { posix } from 'node:path';
import { type BuildOptions, build, type Metafile } from 'esbuild';
import { platform } from '#platform';
import { assert } from '../common/base/assert.ts';
import { collectLicenses } from './page-bundles.ts';

const { packagePath } = platform.files;

/** Captures the first argument of a URL that is resolved against `import.meta.url`, unless a comment quotes it. */
const moduleRelativeUrlPattern = /(?<!`)new URL\(\s*(.+?),\s*import\.meta\.url/g;
/** Matches a quoted `./name.ts`, and captures the name. */
const siblingScriptPattern = /^'\.\/([\w-]+)\.ts'$/;
/** The extension in the URL of such a script, as esbuild prints it. */
const scriptExtensionPattern = /(?<=new URL\("\.\/[\w-]+)\.ts(?=", import)/g;

// The code is not minified, so stack traces keep their function names. The maps add the file and the line in `src`.
const commonOptions = {
  absWorkingDir: packagePath('.'),
  outdir: 'dist/node',
  entryNames: '[name]',
  bundle: true,
  platform: 'node',
  format: 'esm',
  target: 'node26',
  packages: 'external',
  sourcemap: true,
  sourcesContent: false,
  metafile: true,
} satisfies BuildOptions;

export async function writeNodeBundle(): Promise<void> {
  const entryPoints = [
    'src/cli/main.ts',
    'src/index.ts',
    'src/servers.ts',
    'src/library/explore/workers/subtest-worker.ts',
  ];
  // Each `import()` becomes a chunk, so a command loads only its own code.
  const { metafile } = await build({ ...commonOptions, entryPoints, splitting: true });
  const scripts = new Set(findScripts(metafile));
  const names = new Set(entryPoints.map((path) => posix.basename(path)));
  for (const script of scripts) {
    if (entryPoints.includes(script)) continue;
    const name = posix.basename(script);
    assert(!names.has(name), `two entry points of the bundle are called ${name}`);
    names.add(name);
    const result = await build({ ...commonOptions, entryPoints: [script] });
    for (const nested of findScripts(result.metafile)) scripts.add(nested);
  }
  await writeCommonJsServers();
  redirectScriptUrls();
}

/** Points the URLs of scripts at their bundles. No text moves, so the source maps stay valid. */
function redirectScriptUrls(): void {
  for (const name of readdirSync(packagePath('dist/node')).filter((file) => /\.c?js$/.test(file))) {
    const path = packagePath(`dist/node/${name}`);
    writeFileSync(path, readFileSync(path, 'utf8').replaceAll(scriptExtensionPattern, '.js'));
  }
}

/** By default, Jest cannot load an ES module. So this copy of `inbox-sim/servers` also embeds its ESM-only dependencies. */
async function writeCommonJsServers(): Promise<void> {
  const { metafile } = await build({
    ...commonOptions,
    entryPoints: ['src/servers.ts'],
    format: 'cjs',
    outExtension: { '.js': '.cjs' },
    packages: 'bundle',
    external: ['@electric-sql/pglite', 'fastest-levenshtein', 'lz4js', 'node-forge', 'pg', 'string-width'],
    charset: 'utf8',
    sourcemap: false,
    define: { 'import.meta': 'importMeta' },
    banner: { js: "'use strict';\nconst importMeta = { url: require('node:url').pathToFileURL(__filename).href };" },
  });
  const notices = collectLicenses(metafile).map((license) => `/*! ${license}\n*/\n`);
  appendFileSync(packagePath('dist/node/servers.cjs'), notices.join(''));
}

/**
 * Finds the scripts of worker threads and child processes, which esbuild does not follow. The bundle is one flat folder,
 * so a URL relative to a module stays valid only if it names a script next to that module.
 */
function findScripts({ inputs }: Metafile): string[] {
  return Object.keys(inputs).flatMap((source) => {
    const urls = readFileSync(packagePath(source), 'utf8').matchAll(moduleRelativeUrlPattern);
    return [...urls].map(([, argument = '']) => {
      const [, name] = siblingScriptPattern.exec(argument) ?? [];
      assert(name !== undefined, `${source}: ${argument} does not exist in the bundle; use packagePath()`);
      return posix.join(posix.dirname(source), `${name}.ts`);
    });
  });
}
