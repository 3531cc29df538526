import { execFileSync } from 'node:child_process';
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { homedir, tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';

export const root = fileURLToPath(new URL('../../..', import.meta.url));
export const benchFolder = fileURLToPath(new URL('.', import.meta.url));

/** A folder that is removed when the process ends, also by Ctrl-C. */
export function temporaryFolder() {
  const folder = mkdtempSync(join(tmpdir(), 'inbox-sim-bench-'));
  process.on('exit', () => rmSync(folder, { recursive: true, force: true }));
  process.on('SIGINT', () => process.exit(130));
  return folder;
}

/** Builds an earlier commit of this repository, once, and returns its folder. */
export function buildCommit(commit) {
  const folder = join(process.env.XDG_CACHE_HOME || join(homedir(), '.cache'), 'inbox-sim-bench', commit);
  const marker = join(folder, 'built');
  if (existsSync(marker)) return folder;
  mkdirSync(folder, { recursive: true });
  const input = execFileSync('git', ['archive', commit], { cwd: root, maxBuffer: 2 ** 30 });
  execFileSync('tar', ['-x'], { cwd: folder, input });
  execFileSync('npm', ['ci'], { cwd: folder, stdio: ['ignore', 2, 2] });
  writeFileSync(marker, '');
  return folder;
}

/** Returns a copy of the bench whose relative imports lead to `checkout`, so that the same code measures both. */
export function benchFor(checkout) {
  const copy = temporaryFolder();
  for (const name of ['bin', 'dist', 'examples', 'node_modules', 'scenarios', 'src'])
    symlinkSync(join(checkout, name), join(copy, name));
  for (const name of [relative(root, benchFolder), 'test/support/kafka/clients', 'test/support/programs'])
    cpSync(join(root, name), join(copy, name), { recursive: true });
  return join(copy, relative(root, benchFolder));
}

/** By the `needs` of a measurement: why `checkout` cannot take it, or null if it can. */
export function obstaclesIn(checkout) {
  const sources = readdirSync(benchFolder)
    .filter((name) => name.endsWith('.mjs'))
    .map((name) => readFileSync(join(benchFolder, name), 'utf8'));
  const modules = sources.flatMap((text) => text.match(/(?<=from '[./]+src\/)[^']+/g) ?? []);
  const missing = modules.find((path) => !existsSync(join(checkout, 'src', path)));
  const missingModule = missing ? `these figures import modules, and the other checkout has no ${missing}` : null;
  const help = (command) => execFileSync(process.execPath, [join(checkout, 'bin/inbox-sim.js'), command, '--help']);
  return {
    modules: existsSync(join(checkout, 'out')) ? 'Node cannot run the sources of the other checkout' : missingModule,
    solution: help('run').includes('--solution') ? null : 'the other checkout has no run --solution',
    culprit: existsSync(join(checkout, 'src/course/challenge/culprit'))
      ? null
      : 'the other checkout finds no faulty line',
    thorough: help('explore').includes('--thorough') ? null : 'the other checkout has no explore --thorough',
    conditions: help('explore').includes('--quick') ? null : 'the other checkout tests no condition by default',
    workers: help('explore').includes('--workers') ? null : 'the other checkout has no explore --workers',
    depth: help('explore').includes('--depth') ? null : 'the other checkout has no explore --depth',
    programs: help('explore').includes('--module') ? null : 'the other checkout has no explore --module',
    entries: help('explore').includes('--entry') ? null : 'the other checkout has no explore --entry',
    servers: existsSync(join(checkout, 'dist/node/servers.js')) ? null : 'the other checkout has no inbox-sim/servers',
    quick: help('verify').includes('--quick') ? null : 'the other checkout has an older verify, without --quick',
  };
}
