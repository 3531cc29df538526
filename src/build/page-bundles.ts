// Bundles `src/page`: the plain player into `dist/page`, and the playground into `dist/lab` (its former name).

import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { type BuildOptions, build, type Metafile, type Plugin } from 'esbuild';
import { assertDefined } from '../common/base/assert.ts';

const root = fileURLToPath(new URL('../../', import.meta.url));
const playgroundFolder = 'dist/lab/assets';
/** The folder of the package that holds a file. It skips the inputs that esbuild marks as `(disabled)`. */
const packageFolderPattern = /^[^(]*node_modules\/(?:@[^/]+\/)?[^/]+/;

const commonOptions = {
  absWorkingDir: root,
  bundle: true,
  minify: true,
  charset: 'utf8',
  // esbuild lowers only syntax. `lib` in src/page/tsconfig.json limits the built-ins to what these browsers have.
  target: ['chrome119', 'firefox125', 'safari17.4'],
  metafile: true,
} satisfies BuildOptions;

const browserPlatform: Plugin = {
  name: 'browser-platform',
  setup: ({ onResolve }) =>
    onResolve({ filter: /^#platform$/ }, () => ({ path: join(root, 'src/page/playground/worker/platform.ts') })),
};

export async function writePageBundles(): Promise<void> {
  const [page, workers] = await Promise.all([
    // Each `import()` of the page becomes a file that loads on demand.
    bundlePlayground({ lab: 'src/page/playground/main.tsx' }, { format: 'esm', splitting: true }),
    // PGlite stays out of the bundles: a site gets its files from the installed package.
    bundlePlayground(
      { simulator: 'src/page/playground/worker/simulator.ts', postgres: 'src/page/playground/worker/postgres.ts' },
      {
        format: 'iife',
        // The workers never load the first two: cli-table3 works without colors, and `pg` is for --postgres.
        external: ['@colors/colors', 'pg', '@electric-sql/pglite'],
        define: { 'import.meta.url': '"file:///"' },
      },
    ),
    bundleScript('src/page/main.tsx', 'dist/page/player.js'),
    bundleScript('src/page/verification/main.tsx', 'dist/page/verification.js'),
    bundleScript('src/page/course/course.ts', 'dist/page/course.js'),
    bundleScript('src/page/site/service-worker.ts', 'dist/lab/service-worker.js'),
  ]);
  write(join(root, playgroundFolder, 'licences.txt'), collectLicenses(page, workers).join('\n\n---\n\n'));
  const { imports } = assertDefined(page.outputs[`${playgroundFolder}/lab.js`], 'playground entry point');
  const chunks = imports.filter(({ kind }) => kind === 'import-statement').map(({ path }) => basename(path));
  await bundleScript('src/page/site/loader.ts', 'dist/lab/loader.js', { FIRST_CHUNKS: JSON.stringify(chunks) });
}

/**
 * Bundles a classic script, because browsers do not load modules from `file://`. The licenses are embedded, because
 * users share the page as a single file.
 */
async function bundleScript(entry: string, outfile: string, define: Record<string, string> = {}): Promise<void> {
  const { outputFiles, metafile } = await build({
    ...commonOptions,
    entryPoints: [entry],
    outfile,
    define,
    format: 'iife',
    write: false,
  });
  const notices = collectLicenses(metafile).map((licence) => `/*! ${licence}\n*/\n`);
  for (const { path, text } of outputFiles) write(path, path.endsWith('.js') ? notices.join('') + text : text);
}

async function bundlePlayground(entryPoints: Record<string, string>, options: BuildOptions): Promise<Metafile> {
  const { outputFiles, metafile } = await build({
    ...commonOptions,
    entryPoints,
    outdir: playgroundFolder,
    ...options,
    metafile: true,
    plugins: [browserPlatform],
    banner: { js: '/*! Licences: see licences.txt */' },
    write: false,
  });
  // lab.css already has the styles of the files that load on demand.
  for (const { path, text } of outputFiles) if (path.endsWith('.js') || basename(path) === 'lab.css') write(path, text);
  return metafile;
}

/** The name and the license of each bundled package. */
export function collectLicenses(...bundles: Metafile[]): string[] {
  const folders = bundles
    .flatMap(({ inputs }) => Object.keys(inputs))
    .flatMap((path) => packageFolderPattern.exec(path) ?? []);
  return [...new Set(folders)].sort().map((folder) => {
    const read = (file: string) => readFileSync(join(root, folder, file), 'utf8');
    const licence = readdirSync(join(root, folder)).find((name) => /^licen[cs]e/i.test(name));
    return `${JSON.parse(read('package.json')).name}\n\n${read(assertDefined(licence, `licence in ${folder}`)).trim()}`;
  });
}

function write(path: string, text: string): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
}
