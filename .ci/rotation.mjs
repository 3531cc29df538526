// Chooses the slow tests of one CI run: those that guard a verdict or a promise, and one share of the others.
// `node .ci/rotation.mjs [SHARE]` prints the choice, one `LANE NAME` to a line.
import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { fileURLToPath } from 'node:url';

const root = new URL('../', import.meta.url);

export const shareCount = 20;

export const always = [
  'test/lessons/mutants/mutants.test.ts',
  'test/output/report/transcripts.test.ts',
  'test/project/package.test.ts',
  'test/releases/releases.test.ts',
  'test/releases/service.test.ts',
  'test/servers/postgres/pglite/conformance.test.ts',
  'test/servers/postgres/server/conformance.test.ts',
  'test/servers/wire/postgres-proxy/faults.test.ts',
  'test/servers/wire/postgres-proxy/real-errors.test.ts',
  'test/servers/wire/postgres-proxy/statements.test.ts',
];

/** Parts of `test/outside`, which `.ci/run` knows by these names. */
export const outside = ['bench', 'clients', 'pages'];

/** Rough seconds on two cores, for what takes much longer than the usual file. They only balance the shares. */
export const seconds = {
  bench: 60,
  clients: 40,
  pages: 100,
  'test/app/challenge/attack.test.ts': 150,
  'test/cli/commands/challenge/mend.test.ts': 50,
  'test/cli/commands/commands.test.ts': 30,
  'test/cli/commands/verify/loop.test.ts': 50,
  'test/lessons/played.test.ts': 60,
  'test/project/docs/verify-commands.test.ts': 40,
  'test/servers/postgres/pglite/limits.test.ts': 30,
  'test/servers/postgres/pglite/pglite-server.test.ts': 30,
  'test/simulator/explore/correct-variants.test.ts': 20,
  'test/simulator/explore/search/explorer.test.ts': 30,
  'test/simulator/explore/stateless/own-programs.test.ts': 20,
  'test/simulator/explore/time.test.ts': 35,
  'test/simulator/explore/transactions.test.ts': 20,
  'test/simulator/explore/wrong-variants.test.ts': 40,
  'test/simulator/grade/grade.test.ts': 25,
  'test/simulator/invariants/row-records.test.ts': 25,
  'test/verify/busy/consumers.test.ts': 110,
  'test/verify/busy/outcomes.test.ts': 85,
  'test/verify/busy/requests.test.ts': 70,
  'test/verify/cases/clean-run.test.ts': 60,
  'test/verify/cases/doubles.test.ts': 70,
  'test/verify/cases/outcomes.test.ts': 70,
  'test/verify/cases/right.test.ts': 70,
  'test/verify/cdc.test.ts': 100,
  'test/verify/company.test.ts': 100,
  'test/verify/ending.test.ts': 25,
  'test/verify/launch/isolation.test.ts': 40,
  'test/verify/running-copies.test.ts': 50,
  'test/verify/two-databases.test.ts': 100,
  'test/verify/verify.test.ts': 115,
};
const usualSeconds = 5;

/** The test files that import `test/support/slow.ts`, also through other files. */
export function slowFiles() {
  const files = readdirSync(new URL('test', root), { recursive: true, encoding: 'utf8' })
    .map((name) => `test/${name.replaceAll('\\', '/')}`)
    .filter((path) => path.endsWith('.ts') && !/^test\/project\/example\/|\/node_modules\//.test(path));
  const importsOf = (path) =>
    [...readFileSync(new URL(path, root), 'utf8').matchAll(/(?:from|import) '(\.[^']*)\.js'/g)].map(([, name]) =>
      posix.join(posix.dirname(path), `${name}.ts`),
    );
  const imports = files.map((path) => [path, importsOf(path)]);
  const slow = new Set(['test/support/slow.ts']);
  for (const imported of slow) for (const [path, names] of imports) if (names.includes(imported)) slow.add(path);
  return [...slow].filter((path) => path.endsWith('.test.ts')).sort();
}

/** The longest first, each to the share that has the least so far. */
export function shares() {
  const secondsOf = (name) => seconds[name] ?? usualSeconds;
  const names = [...slowFiles().filter((path) => !always.includes(path)), ...outside];
  const all = Array.from({ length: shareCount }, () => ({ names: [], total: 0 }));
  for (const name of names.sort((one, other) => secondsOf(other) - secondsOf(one))) {
    const least = all.reduce((best, each) => (each.total < best.total ? each : best));
    least.names.push(name);
    least.total += secondsOf(name);
  }
  return all.map(({ names: own }) => own);
}

/** Commits in a row get the shares in a row. A shallow clone cannot count its commits, so there the hash chooses. */
function shareOfCommit() {
  const git = (...args) => execFileSync('git', args, { cwd: root, encoding: 'utf8', stdio: 'pipe' }).trim();
  try {
    const isShallow = git('rev-parse', '--is-shallow-repository') === 'true';
    const number = isShallow ? `0x${git('rev-parse', 'HEAD').slice(0, 8)}` : git('rev-list', '--count', 'HEAD');
    return (Number(number) % shareCount) + 1;
  } catch {
    return 1;
  }
}

/** A test that verifies services starts several side by side, so such files run one at a time. */
export function laneOf(name) {
  if (outside.includes(name)) return 'outside';
  const verifies = /^test\/(?:cli\/commands\/)?verify\/|\/verify-commands\./.test(name);
  return verifies ? 'alone' : 'together';
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const share = process.argv[2] === undefined ? shareOfCommit() : Number(process.argv[2]);
  const chosen = shares()[share - 1];
  if (!chosen) {
    process.stderr.write(`Expected a share from 1 to ${shareCount}.\n`);
    process.exit(2);
  }
  process.stderr.write(`The slow tests of share ${share} of ${shareCount}: ${chosen.join(', ')}\n`);
  for (const name of [...always, ...chosen]) process.stdout.write(`${laneOf(name)} ${name}\n`);
}
