// Runs PostgreSQL's isolation suite on the backend module. See docs/development/testing.md.
import { execFile, fork } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { PGlite } from '@electric-sql/pglite';
import pg from 'pg';
import { globSync } from 'tinyglobby';

const usage = `Usage: npm run test:isolation -- PATH [SPEC...] [--tester FILE] [--native URL]

  PATH           src/test/isolation in PostgreSQL's source
  --tester FILE  the isolationtester program (default: Debian's)
  --native URL   a PostgreSQL 19 server, for the specs that differ from their expected file.
                 It needs a superuser, who creates and drops the database isolation_regression`;

const specMilliseconds = 600_000;
const nativeDatabase = 'isolation_regression';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { tester: { type: 'string' }, native: { type: 'string' } },
});
const [suite, ...chosen] = positionals;
const tester =
  values.tester ??
  globSync('/usr/lib/postgresql/*/lib/pgxs/src/test/isolation/isolationtester', { absolute: true }).sort().at(-1);
if (!suite || !existsSync(join(suite, 'specs')) || !tester || !existsSync(tester)) {
  console.error(usage);
  process.exit(2);
}

/** The output of isolationtester for one spec, as pg_isolation_regress collects it. */
function runTester(spec, url) {
  const env = { ...process.env, PGAPPNAME: `isolation/${spec}` };
  const args = ['-c', '"$0" "$1" < "$2" 2>&1', tester, url, join(suite, 'specs', `${spec}.spec`)];
  return new Promise((resolve) => {
    execFile('sh', args, { env, timeout: specMilliseconds, maxBuffer: 2 ** 28 }, (_error, output) => resolve(output));
  });
}

async function runEmbedded(spec, archive) {
  const server = fork(new URL('server.mjs', import.meta.url), [archive], { execArgv: ['--stack-size=6000'] });
  const [port] = await once(server, 'message', { signal: AbortSignal.timeout(specMilliseconds) });
  const output = await runTester(spec, `postgres://postgres@127.0.0.1:${port}/postgres`);
  const hasCrashed = !(await answers(port));
  server.kill('SIGKILL');
  return { output, hasCrashed };
}

async function answers(port) {
  const client = new pg.Client({ host: '127.0.0.1', port, user: 'postgres', connectionTimeoutMillis: 60_000 });
  client.on('error', () => {});
  try {
    await client.connect();
    await client.query('SELECT 1');
    return true;
  } catch {
    return false;
  }
}

async function runNative(spec) {
  const admin = new pg.Client(values.native);
  await admin.connect();
  await admin.query(`CREATE DATABASE ${nativeDatabase} TEMPLATE template0 LOCALE 'C'`);
  try {
    await admin.query(`ALTER DATABASE ${nativeDatabase} SET datestyle = 'Postgres, MDY'`);
    const url = new URL(values.native);
    url.pathname = nativeDatabase;
    return await runTester(spec, url.href);
  } finally {
    await admin.query(`DROP DATABASE ${nativeDatabase} WITH (FORCE)`);
    await admin.end();
  }
}

function expectedOutputs(spec) {
  const folder = join(suite, 'expected');
  const names = readdirSync(folder).filter((name) => name.replace(/(?:_\d)?\.out$/, '') === spec);
  return names.map((name) => readFileSync(join(folder, name), 'utf8'));
}

async function classify(spec, archive, folder) {
  const { output, hasCrashed } = await runEmbedded(spec, archive);
  writeFileSync(join(folder, `${spec}.out`), output);
  if (hasCrashed) return 'crashed';
  if (expectedOutputs(spec).includes(output)) return 'match the expected file';
  if (!values.native) return 'differ';
  const native = await runNative(spec);
  writeFileSync(join(folder, `${spec}.native.out`), native);
  return native === output ? 'match the native server' : 'differ';
}

async function writeArchive(path) {
  const pglite = await PGlite.create({ initDbStartParams: ['--wal-segsize=1'] });
  await pglite.exec('CHECKPOINT');
  writeFileSync(path, new Uint8Array(await (await pglite.dumpDataDir('none')).arrayBuffer()));
  await pglite.close();
}

const folder = mkdtempSync(join(tmpdir(), 'inbox-sim-isolation-'));
const archive = join(folder, 'data.tar');
await writeArchive(archive);
const all = readdirSync(join(suite, 'specs')).flatMap((name) => /^(.*)\.spec$/.exec(name)?.[1] ?? []);
const results = { 'match the expected file': [], 'match the native server': [], differ: [], crashed: [] };
for (const spec of chosen.length > 0 ? chosen : all) {
  const result = await classify(spec, archive, folder);
  results[result].push(spec);
  console.log(`${spec.padEnd(45)} ${result}`);
}
console.log(`\nThe output is in ${folder}`);
for (const [result, specs] of Object.entries(results)) console.log(`${specs.length} ${result}`);
process.exitCode = results.crashed.length > 0 ? 1 : 0;
