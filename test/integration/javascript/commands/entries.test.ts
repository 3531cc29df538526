import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { exploreScenario, runScenario } from '../../../../src/index.ts';
import { type CliResult, cli, inFolder } from '../../../support/cli.ts';
import { root } from '../../../support/pages.ts';
import { writeFiles } from '../../../support/write-files.ts';

const reports = `
id: reports
databases:
  app:
    schema: CREATE TABLE reports (day int)
processes:
  reporter: { program: poller, database: app }
invariants:
  - name: one-report
    sql: SELECT day FROM reports GROUP BY day HAVING count(*) > 1
    message: A day has two reports.
steps:
  - run: { process: reporter, until: idle }
`;

const files = {
  'reports.yaml': reports,
  'api.yaml': reports.replace('processes:', 'processes:\n  api: { program: endpoint, database: app }'),
  'main.cjs': `const pool = new (require('pg').Pool)();
    pool.query('INSERT INTO reports VALUES (1)');
    require('http').createServer().listen(0);`,
  'lost.yaml': `${reports}    fault: { sql: lost-request }\n`,
  'idle.cjs': "new (require('pg').Pool)().query('SELECT 1');",
  'broken.cjs': "require('./missing.cjs');",
  'reporter.mjs': 'export const reporter = () => {};',
  'api.mjs': 'export const api = () => () => {};',
};

function withFiles<T>(use: (run: (command: string) => Promise<CliResult>, cwd: string) => Promise<T>): Promise<T> {
  return inFolder((cwd) => {
    writeFiles(cwd, files);
    symlinkSync(join(root, 'node_modules'), join(cwd, 'node_modules'), 'junction');
    return use((command) => cli(command.split(' '), { cwd }), cwd);
  });
}

test('the commands that explore prints repeat the failure of an entry', () =>
  withFiles(async (run) => {
    const search = await run(
      'explore reports.yaml --quick --entry reporter=main.cjs --faults crash-after --save saved.yaml',
    );
    const commands = (search.out + search.err).match(/run \w+\.yaml .*main\.cjs/g) ?? [];
    expect([search.code, commands.length], search.out + search.err).toEqual([1, 2]);
    for (const command of commands)
      expect(await run(command)).toMatchObject({ code: 0, out: expect.stringContaining('A day has two reports.') });
  }));

test('a pass names its assumptions, and the thorough search', () =>
  withFiles(async (run) => {
    const { code, out } = await run('explore reports.yaml --quick --entry reporter=main.cjs --faults none');
    expect(code).toBe(0);
    expect(out).toContain('a service gets no HTTP requests');
    expect(out).toContain('--thorough --faults none --entry reporter=main.cjs');
  }));

test('a crash after a fault is a warning', () =>
  withFiles(async (run, cwd) => {
    const warning = expect.stringContaining('Warning: after a fault, reporter (main.cjs:2) crashes');
    const search = 'explore reports.yaml --quick --entry reporter=main.cjs --faults lost-request';
    expect(await run(search)).toMatchObject({ code: 0, out: warning, err: '' });
    expect(JSON.parse((await run(`${search} --format json`)).out).crashWarnings).toMatchObject([
      { process: 'reporter', location: 'main.cjs:2' },
    ]);
    expect(await run('test lost.yaml --entry reporter=main.cjs')).toMatchObject({ code: 0, err: warning });
    const { notes } = await runScenario(join(cwd, 'lost.yaml'), { entries: { reporter: join(cwd, 'main.cjs') } });
    expect(notes).toEqual(warning);
  }));

test('a service that writes nothing gets a hint about its routes', () =>
  withFiles(async (run) => {
    const { code, out } = await run('explore reports.yaml --quick --entry reporter=idle.cjs --faults none');
    expect([code, out.replaceAll('\n', ' ')]).toEqual([3, expect.stringContaining('An entry gets no HTTP requests')]);
  }));

test.each(['run', 'test', 'validate'])('%s takes an entry together with a module', (command) =>
  withFiles(async (run) => {
    expect(await run(`${command} api.yaml --entry reporter=main.cjs --module api.mjs`)).toMatchObject({ code: 0 });
  }),
);

test.each([
  ['run reports.yaml', 'pass --entry NAME=FILE or --module FILE'],
  ['run reports.yaml --entry main.cjs', 'Expected a process and its main file'],
  ['run reports.yaml --entry reporter=none.cjs', '--entry: there is no file none.cjs'],
  ['run reports.yaml --entry reporter=.', '--entry: . is a folder'],
  ['run reports.yaml --entry reportr=main.cjs', 'no handler or poller "reportr"; did you mean "reporter"?'],
  ['validate reports.yaml --entry reportr=main.cjs --lang ru', 'может быть, "reporter"?'],
  ['explore reports.yaml --quick --entry reporter=broken.cjs', './missing.cjs'],
  ['run api.yaml --entry api=main.cjs', '"api" is an endpoint'],
  ['run duplicate-900 --entry history=main.cjs', '"history" runs the built-in program history'],
  ['run reports.yaml --entry reporter=main.cjs --entry reporter=main.cjs', '"reporter" is given twice'],
  ['run reports.yaml --entry reporter=main.cjs --module reporter.mjs', '"reporter" is given twice'],
  ['run reports.yaml --entry reporter=main.cjs --module api.mjs', '--module: no export has the name'],
])('%s is a usage error', (command, message) =>
  withFiles(async (run) => {
    expect(await run(command)).toMatchObject({ code: 2, err: expect.stringContaining(message) });
  }),
);

test('the library searches and replays an entry', () =>
  withFiles(async (_, cwd) => {
    const entries = { reporter: pathToFileURL(join(cwd, 'main.cjs')) };
    const { violated, counterexample, text } = await exploreScenario(
      { yaml: reports },
      { entries, faults: ['crash-after'], quick: true },
    );
    expect(violated).toEqual(['one-report']);
    expect(text).toContain('runScenario(scenario, { entries, replay:');
    const replayed = await runScenario({ yaml: reports }, { entries, replay: counterexample?.token ?? '' });
    expect(JSON.stringify(replayed.trace)).toContain('A day has two reports.');
  }));

test('the library rejects a wrong entry', () =>
  withFiles(async (_, cwd) => {
    await expect(runScenario({ yaml: reports }, { entries: { reportr: join(cwd, 'main.cjs') } })).rejects.toMatchObject(
      {
        name: 'ScenarioError',
        message: 'entries: there is no handler or poller "reportr"; did you mean "reporter"?',
      },
    );
    await expect(runScenario({ yaml: reports }, { entries: { reporter: 1 as never } })).rejects.toThrow(TypeError);
  }));
