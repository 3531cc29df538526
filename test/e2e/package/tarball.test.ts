import { spawn } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { publint } from 'publint';
import { formatMessage } from 'publint/utils';
import { globSync } from 'tinyglobby';
import { describe, expect, inject, test } from 'vitest';
import { examples, goModuleFiles, serviceFiles } from '../../../src/cli/new/examples.ts';
import { type CliResult, ended } from '../../support/cli.ts';
import { springFiles } from '../../support/examples/spring-files.ts';
import { userEnv } from '../../support/npm.ts';
import { readRelativeLinks } from '../../support/pages.ts';
import { toForwardSlashes } from '../../support/paths.ts';
import { importsOf, isPackage, packageOf } from '../../support/sources/imports.ts';
import { readSources } from '../../support/sources/source.ts';

const root = fileURLToPath(new URL('../../..', import.meta.url));

/** Runs a command as a user would, without the environment of the test runner. */
function run(command: string, args: readonly string[], cwd: string): Promise<CliResult> {
  return ended(spawn(command, args, { cwd, env: { ...userEnv, CI: 'true' }, stdio: ['ignore', 'pipe', 'pipe'] }));
}

/** The same for a development tool of this repository. */
function tool(name: string, args: readonly string[], cwd: string): Promise<CliResult> {
  return run(join(root, 'node_modules/.bin', name), args, cwd);
}

function manifest(folder: string): Manifest {
  return JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as Manifest;
}

interface Manifest {
  readonly version: string;
  readonly dependencies: Readonly<Record<string, string>>;
  readonly peerDependencies?: Readonly<Record<string, string>>;
  readonly devDependencies: Readonly<Record<string, string>>;
}

const example = join(root, 'test/e2e/package/example');
const project = inject('exampleProject');
const { path: tarball, files } = inject('tarball');

describe('the packed package', () => {
  test('declares its entry point and no internal types', () => {
    const declared = files.filter((path) => path.endsWith('.d.ts')).map(dirname);
    expect([...new Set(declared)].sort()).toEqual([
      'dist/types',
      'dist/types/common/api',
      'dist/types/common/base',
      'dist/types/common/model',
      'dist/types/javascript',
      'dist/types/library/explore',
      'dist/types/library/scenario',
      'dist/types/serve',
      'dist/types/simulator/json-trace',
      'dist/types/simulator/picture',
      'dist/types/simulator/trace',
      'dist/types/verify/api',
    ]);
    expect(files.filter((path) => /^(test|src|out)\//.test(path))).toEqual([]);
  });

  test('includes everything that the build writes for it, and all lessons', () => {
    const needed = globSync(['bin', 'dist', 'scenarios', 'course.yaml'], { cwd: root });
    expect(needed.filter((path) => !files.includes(path))).toEqual([]);
  });

  test('includes every page of the docs', () => {
    const pages = readdirSync(join(root, 'docs'), { recursive: true, encoding: 'utf8' })
      .filter((name) => name.endsWith('.md'))
      .map((name) => `docs/${toForwardSlashes(name)}`);
    expect(pages).not.toEqual([]);
    expect(files).toEqual(expect.arrayContaining(pages));
  });

  test('includes every file that its pages link to', () => {
    const isShipped = (target: string) => files.some((path) => `${path}/`.startsWith(target.replace(/\/?$/, '/')));
    const pages = files.filter((path) => path.endsWith('.md'));
    const links = pages.flatMap((page) => readRelativeLinks(page).map(({ file }) => ({ page, file })));
    expect(links).not.toEqual([]);
    expect(links.filter(({ file }) => !isShipped(file))).toEqual([]);
  });

  test('passes the smoke test of the Windows and macOS jobs', { tags: 'slow' }, async () => {
    const { code, out, err } = await run(process.execPath, ['.ci/smoke.mjs', dirname(tarball)], root);
    expect({ code, totals: out.split('\n').at(-2) }, out + err).toEqual({ code: 0, totals: '11 passed, 0 failed' });
  });

  test('includes the files of the examples and no build output', () => {
    const sources = Object.entries(examples).flatMap(([name, example]) =>
      [...example.files, ...(name === 'go' ? goModuleFiles : [])].map((file) => `examples/${name}/${file}`),
    );
    sources.push(
      ...serviceFiles.map((file) => `examples/service-go/${file}`),
      ...springFiles.map((file) => `examples/service-spring/${file}`),
    );
    expect(files.filter((path) => path.startsWith('examples/')).sort()).toEqual(sources.sort());
  });

  test('includes only the page bundles and their licenses, and no build script', () => {
    expect(files.filter((path) => /^dist\/(page\/|build[./])/.test(path)).sort()).toEqual(
      ['course.css', 'course.js', 'player.css', 'player.js', 'verification.css', 'verification.js'].map(
        (name) => `dist/page/${name}`,
      ),
    );
    const licence = readFileSync(join(root, 'node_modules/preact/LICENSE'), 'utf8').trim();
    expect(readFileSync(join(project, 'node_modules/inbox-sim/dist/page/player.js'), 'utf8')).toContain(licence);
  });

  test('includes the playground, but no PGlite files or code', () => {
    const lab = files.filter((path) => path.startsWith('dist/lab/'));
    expect(lab).toContain('dist/lab/assets/postgres.js');
    expect(files.filter((path) => /\.(?:wasm|data|gz|cjs)$/.test(path))).toEqual(['dist/node/servers.cjs']);
    const hasEmscripten = (path: string) => readFileSync(join(root, path)).includes('__start_em_asm');
    const original = 'node_modules/@electric-sql/pglite/dist/index.cjs';
    expect([...lab, 'dist/node/servers.cjs', original].filter(hasEmscripten)).toEqual([original]);
  });

  test('declares every package that it imports', () => {
    // The project below has its own packages, which could hide an undeclared import.
    const imports = readSources(join(root, 'src'))
      .filter(({ path }) => !/^(page\/|build\/|build\.ts$)/.test(path))
      .flatMap(importsOf);
    const packages = imports.filter(isPackage);
    const { dependencies, peerDependencies } = manifest(root);
    const declared = { ...dependencies, ...peerDependencies };
    expect(packages.map(packageOf).filter((name) => !(name in declared))).toEqual([]);
  });

  test('passes publint without suggestions', async () => {
    const bytes = new Uint8Array(readFileSync(tarball));
    const { messages, pkg } = await publint({ pack: { tarball: bytes.buffer }, strict: true });
    expect(messages.map((message) => formatMessage(message, pkg, { color: false }))).toEqual([]);
  });

  test('passes arethetypeswrong as an ESM-only package', async () => {
    const { code, out, err } = await tool('attw', [tarball, '--profile', 'esm-only', '--no-color'], project);
    expect(code, out + err).toBe(0);
  });
});

describe('in a project', () => {
  test('the schemas are at the exported paths', async () => {
    const schema = readFileSync(join(project, 'node_modules/inbox-sim/dist/trace.schema.json'), 'utf8');
    expect((JSON.parse(schema) as { title: string }).title).toBe('inbox-sim run trace');
    const exported = fileURLToPath(import.meta.resolve('inbox-sim/scenario.schema.json'));
    expect(exported).toBe(join(root, 'dist/scenario.schema.json'));
    expect(fileURLToPath(import.meta.resolve('inbox-sim/service.schema.json'))).toBe(
      join(root, 'dist/service.schema.json'),
    );
  });

  test.each([
    ['nodenext', 'nodenext'],
    ['preserve', 'bundler'],
  ])('the types compile in a strict program: module %s, resolution %s', async (module, moduleResolution) => {
    const folder = join(inject('emptyProject'), 'types');
    mkdirSync(folder, { recursive: true });
    writeFileSync(join(folder, 'program.mts'), program);
    const compilerOptions = {
      module,
      moduleResolution,
      target: 'es2022',
      strict: true,
      exactOptionalPropertyTypes: true,
      skipLibCheck: false,
      noEmit: true,
      types: [],
    };
    writeFileSync(join(folder, 'tsconfig.json'), JSON.stringify({ compilerOptions, files: ['program.mts'] }));
    const { code, out, err } = await tool('tsc', ['-p', '.'], folder);
    expect({ code, out, err }).toEqual({ code: 0, out: '', err: '' });
  });
});

/** Valid uses of the library, and uses that the compiler must reject. */
const program = `
import { runScenario, ScenarioError, type ScenarioOptions, type ScenarioResult, type TraceDocument } from 'inbox-sim';
import { startKafka, startPostgres } from 'inbox-sim/servers';

export async function useServers(): Promise<string[]> {
  await using kafka = await startKafka({ topics: { orders: { partitions: 3 } } });
  await using postgres = await startPostgres();
  await kafka.inject({ operation: 'commit-offset', group: 'billing', fault: 'delay', duration: 5 }).fired();
  // @ts-expect-error: a produce has no group.
  kafka.inject({ operation: 'produce', group: 'billing', fault: 'delay' });
  // @ts-expect-error: an error needs a code.
  postgres.inject({ operation: 'commit', fault: 'error' });
  return kafka.brokers;
}

export async function use(variant?: string): Promise<readonly string[]> {
  const options: ScenarioOptions = { variant, statementTimeout: 1, scenarioTimeout: 2, memoryLimit: 256, maxRows: 4 };
  const result: ScenarioResult = await runScenario(new URL('./own.yaml', import.meta.url), options);
  const verdict: 'as-announced' | 'not-as-announced' | 'inconclusive' = result.verdict;
  const trace: TraceDocument = result.trace;
  const answered = trace.steps.flatMap(({ operations }) => operations.map(({ client, server }) => client + server));
  // @ts-expect-error: a result is read-only.
  result.text = '';
  // @ts-expect-error: there is no such option.
  await runScenario('duplicate-900', { variants: 'inbox' });
  return [verdict, result.id, result.variant ?? '', result.text, result.notes, ...result.problems, ...answered];
}

export function told(error: unknown): string {
  return error instanceof ScenarioError ? error.message : '';
}
`;

describe('the example', () => {
  test('requires the same versions as this repository', () => {
    const { version, dependencies, devDependencies } = manifest(root);
    expect(manifest(example).devDependencies).toEqual({ 'inbox-sim': `^${version}`, vitest: devDependencies.vitest });
    expect(manifest(example).dependencies).toEqual({ kafkajs: devDependencies.kafkajs, pg: dependencies.pg });
  });

  test('passes with the command, from the packed package', async () => {
    const { code, out, err } = await run('npm', ['run', '--silent', 'scenarios'], project);
    expect({ code, out, err }).toEqual({
      code: 0,
      out: '✓ ack-lost\n✓ delivered-twice\n✓ delivered-twice.no-inbox\n\n3 cases: 3 passed\n',
      err: '',
    });
  });

  test('passes with vitest, from the packed package', async () => {
    // servers.test.ts runs the tests that need a PostgreSQL server.
    const flags = ['--reporter=json', '--outputFile=report.json', '--test-timeout=60000'];
    const args = ['test', '--silent', '--', 'scenarios', ...flags];
    const { code, out, err } = await run('npm', args, project);
    expect(code, out + err).toBe(0);
    const { numPassedTests, numTotalTests, snapshot } = JSON.parse(
      readFileSync(join(project, 'report.json'), 'utf8'),
    ) as Report;
    const { matched, unchecked, total } = snapshot;
    expect({ numPassedTests, numTotalTests, snapshots: { matched, unchecked, total } }).toEqual({
      numPassedTests: 3,
      numTotalTests: 3,
      snapshots: { matched: 2, unchecked: 0, total: 2 },
    });
  });
});

/** The output of vitest's JSON reporter. */
interface Report {
  readonly numPassedTests: number;
  readonly numTotalTests: number;
  readonly snapshot: { readonly matched: number; readonly unchecked: number; readonly total: number };
}
