import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Ajv } from 'ajv';
import { afterAll, describe, expect, test } from 'vitest';
import { type DatabaseServer, EngineBroken, type Session } from '../../../../../src/servers/postgres/database.ts';
import { traceSchema } from '../../../../../src/simulator/json-trace/document-schema.ts';
import { type CliResult, cli, inFolder } from '../../../../support/cli.ts';
import { play, smallWorld } from '../../../../support/play.ts';
import { openServer } from '../../../../support/server.ts';
import { withSlowRows } from '../../../../support/slow.ts';

const endless = 'SELECT count(*) FROM generate_series(1, 1000000000000)';

const server = openServer();
afterAll(() => server.close());

/** A scenario with one actor and its database. */
function scenario(steps: string, { schema = 'CREATE TABLE t(id int PRIMARY KEY)', rest = '' } = {}): string {
  return `id: own
title: own
teaches: own
databases:
  shop:
    schema: ${JSON.stringify(schema)}
${rest}
actors: {A: {database: shop}}
steps:
${steps}
end: {tables: {shop.t: [[1]]}}
`;
}

function run(text: string, ...flags: string[]): Promise<CliResult> {
  return inFolder(async (folder) => {
    writeFileSync(join(folder, 'own.yaml'), text);
    return cli(['run', 'own.yaml', '--tables', 'none', ...flags], { cwd: folder });
  });
}

const stopping = scenario(`  - A: INSERT INTO t VALUES (1)\n  - A: ${endless}\n  - A: SELECT 1`);

describe('a run that reaches a limit', () => {
  test('names the step, the limit and the flag that raises it, and reports the earlier steps', {
    tags: 'slow',
  }, async () => {
    const { code, out, err } = await run(stopping, '--statement-timeout', '1s');
    expect({ code, err }).toEqual({ code: 3, err: '' });
    expect(out).toMatch(/1 {2}A inserts into t +1 row\n {3}INSERT INTO t VALUES \(1\)\n/);
    expect(out).toContain('\n   a statement took longer than 1s (--statement-timeout raises the limit)\n');
    expect(out).toContain('   line 11: step 2 was stopped: a statement took longer than 1s\n');
    expect(out).not.toContain('SELECT 1\n');
    expect(out).not.toContain('shop.t: expected');
    expect(out).toContain('The run is inconclusive.');
  });

  test('says it in Russian and as JSON', { tags: 'slow' }, async () => {
    const { code, out } = await run(stopping, '--statement-timeout', '1s', '--lang', 'ru', '--format', 'json');
    const document = JSON.parse(out) as Record<string, unknown[]>;
    const { problems, verdict, steps } = document;
    const fits = new Ajv({ strict: false }).compile(traceSchema);
    expect(fits(document), JSON.stringify(fits.errors)).toBe(true);
    expect({ code, problems, verdict, taken: steps?.length }).toEqual({
      code: 3,
      verdict: 'inconclusive',
      taken: 2,
      problems: [
        {
          code: 'stopped',
          line: 11,
          text: 'строка 11: шаг 2 остановлен: запрос выполнялся дольше 1s (--statement-timeout поднимает предел)',
        },
      ],
    });
  });

  withSlowRows(test, { except: ['SELECT * FROM generate_series(1, 11)'] }).each([
    [['--max-rows', '10'], 'SELECT * FROM generate_series(1, 11)', 'more than 10 rows (--max-rows raises the limit)'],
    [
      ['--scenario-timeout', '1s'],
      endless,
      'the SQL of this scenario took longer than 1s (--scenario-timeout raises the limit)',
    ],
    [
      ['--memory-limit', '700'],
      "SELECT array_agg(repeat(repeat('x', 1000), 1000) || g) FROM generate_series(1, 100000) g",
      'more than 700 MiB of memory (--memory-limit raises the limit)',
    ],
  ])('%j', async (flags, statement, words) => {
    const { code, out } = await run(scenario(`  - A: ${JSON.stringify(statement)}`), ...flags);
    expect(code).toBe(3);
    expect(out.replace(/\s+/g, ' ')).toContain(words);
  });

  test('the flag raises the limit', async () => {
    const steps = '  - A: INSERT INTO t VALUES (1)\n  - A: SELECT * FROM generate_series(1, 10001)';
    expect((await run(scenario(steps))).code).toBe(3);
    expect((await run(scenario(steps), '--max-rows', '20000')).code).toBe(0);
  });

  test('an unmet expectation before the stop decides the exit code', async () => {
    const steps =
      '  - A: INSERT INTO t VALUES (1)\n    expect: {count: 2}\n  - A: SELECT * FROM generate_series(1, 11)';
    const { code, out } = await run(scenario(steps), '--max-rows', '10');
    expect([code, out]).toEqual([1, expect.stringContaining('step 2 was stopped')]);
  });

  test('reports a definition that never finishes, and runs no steps', { tags: 'slow' }, async () => {
    const schema = 'CREATE TABLE t(id int); DO $$ BEGIN LOOP END LOOP; END $$';
    const { code, err } = await run(scenario('  - A: SELECT 1', { schema }), '--statement-timeout', '1s');
    expect(code).toBe(3);
    expect(err).toBe(
      'inbox-sim: own.yaml:5: databases: shop: a statement took longer than 1s (--statement-timeout raises the limit)\n',
    );
  });

  test.each([
    ['--statement-timeout', '0s'],
    ['--scenario-timeout', 'soon'],
    ['--memory-limit', '1'],
    ['--max-rows', '0'],
    ['--max-rows', '1e3'],
  ])('rejects %s %s', async (...flags) => {
    const { code, err } = await cli(['run', 'duplicate-900', ...flags]);
    expect([code, err]).toEqual([2, expect.stringContaining(`argument '${flags[1]}' is invalid.`)]);
  });
});

describe('in one process', { tags: 'slow' }, () => {
  test('the next scenario gets a clean server', async () => {
    server.setLimits({ statementMilliseconds: 1000 });
    const stopped = await play(server, stopping);
    expect(stopped.verdict).toBe('inconclusive');
    expect(stopped.trace.filter(({ kind }) => kind === 'run-stopped' || kind === 'run-ended')).toEqual([
      { kind: 'run-stopped', step: 2, line: 11, why: 'statement-time', limit: 1000 },
    ]);
    expect((await play(server, scenario('  - A: INSERT INTO t VALUES (1)'))).verdict).toBe('as-expected');
    expect((await play(server, stopping)).verdict).toBe('inconclusive');
  });
});

/** Wraps `server`, so that its PostgreSQL breaks at the first matching statement. */
function breaking(server: DatabaseServer, statement: RegExp): DatabaseServer {
  const broken = (session: Session): Session =>
    new Proxy(session, {
      get: (target, name) => {
        if (name !== 'execute') {
          const member: unknown = Reflect.get(target, name);
          return typeof member === 'function' ? member.bind(target) : member;
        }
        return async (text: string, parameters?: readonly (string | null)[]) => {
          if (statement.test(text)) throw new EngineBroken('PostgreSQL answers nonsense');
          return target.execute(text, parameters);
        };
      },
    });
  return {
    createDatabase: async (name, definition) => {
      const database = await server.createDatabase(name, definition);
      return {
        name,
        initial: database.initial,
        describe: database.describe,
        session: (session) => broken(database.session(session)),
        driverSession: (session) => database.driverSession(session),
        tables: () => database.tables(),
      };
    },
    createReplica: (name, primary) => server.createReplica(name, primary),
    setClock: (now) => server.setClock(now),
    inspect: (sessions) => server.inspect(sessions),
    save: () => server.save(),
    restore: (state) => server.restore(state),
    reset: () => server.reset(),
    close: () => server.close(),
  };
}

describe('an unresponsive PostgreSQL', () => {
  test('makes the run inconclusive after a user statement', async () => {
    const own = scenario('  - A: INSERT INTO t VALUES (1)\n  - A: SELECT 1');
    const { verdict, trace } = await play(breaking(server, /SELECT 1/), own);
    expect(verdict).toBe('inconclusive');
    expect(trace.slice(-2)).toEqual([
      { kind: 'run-stopped', step: 2, line: 11, why: 'broken', limit: null },
      { kind: 'step-ended', step: 2, uncommitted: [] },
    ]);
  });

  test('is an internal error after a simulator statement', async () => {
    const ours = smallWorld('  - publisher: {produce: e1}\n  - run: p');
    await expect(play(breaking(server, /history_events/), ours)).rejects.toThrow(EngineBroken);
  });
});

/** The last step changes a protected setting. */
const refused = scenario(
  '  - A: BEGIN\n  - A: SELECT id FROM t\n  - B: SELECT set_config(lower($$SEARCH_PATH$$), $$x$$, false)',
).replace('actors: {A: {database: shop}}', 'actors: {A: {database: shop}, B: {database: shop}}');

test('the error for SQL that the engine rejects is translated into Russian', async () => {
  const { code, out, err } = await run(refused, '--lang', 'ru');
  expect(code).toBe(2);
  expect(out).toContain(
    '\n3  B выполняет запрос\n   SELECT set_config(lower($$SEARCH_PATH$$), $$x$$, false)\n   B изменил настройку search_path',
  );
  expect(out).toMatch(/\n\nПрогон остановлен на шаге 3; ничего не проверено\.\n$/);
  expect(err).toMatch(/^inbox-sim: own\.yaml:12: шаг 3: B изменил настройку search_path/);
});

test('a stopped run writes its partial report to the file', async () => {
  await inFolder(async (folder) => {
    writeFileSync(join(folder, 'own.yaml'), refused);
    const { code } = await cli(['run', 'own.yaml', '--out', 'report.txt'], { cwd: folder });
    expect([code, readFileSync(join(folder, 'report.txt'), 'utf8')]).toEqual([
      2,
      expect.stringContaining('The run stopped at step 3; nothing was checked.'),
    ]);
  });
});

describe('SQL that PostgreSQL rejects', () => {
  test.each([
    [
      'a definition',
      { schema: 'CREATE TABLE t(id int);\nCREATE TABLE u(\n  id itn\n)' },
      'own.yaml:5: databases: shop: PostgreSQL says: type "itn" does not exist\n    id itn\n       ^\n',
    ],
    [
      'a row',
      { rest: '    rows:\n      t: [[1], [x]]' },
      'own.yaml:8: databases: shop: rows: t: PostgreSQL says: invalid input syntax for type integer: "x"\n',
    ],
    [
      'a role of a missing column',
      { rest: '    roles: {effect: {table: t, event: event_id}}' },
      'own.yaml:5: databases: shop: roles: t has no column "event_id"; it has id\n',
    ],
    [
      'the query of an invariant',
      { rest: 'invariants: [{name: none, sql: SELECT nope FROM t, message: none}]' },
      'own.yaml:7: invariants: none: PostgreSQL says: column "nope" does not exist\n  SELECT nope FROM t\n         ^\n',
    ],
  ])("%s: file, line, subject, PostgreSQL's message and the position", async (_, parts, message) => {
    const { code, out, err } = await run(scenario('  - A: SELECT 1', parts));
    expect([code, err]).toEqual([2, `inbox-sim: ${message}`]);
    // An invariant is queried after the steps. Without databases, the report does not even begin.
    if (message.includes(': databases: ')) expect(out).toBe('');
    else {
      expect(out.replace(/\s+/g, ' ')).toContain('own.yaml:7: invariants: none: PostgreSQL rejects this SQL');
      expect(out).toMatch(/\n\nThe run stopped after the steps; nothing was checked\.\n$/);
    }
  });

  test('a file next to the scenario: its name and the line', async () => {
    await inFolder(async (folder) => {
      writeFileSync(join(folder, 'own.yaml'), scenario('  - A: SELECT 1', { schema: './own.sql' }));
      writeFileSync(join(folder, 'own.sql'), 'CREATE TABLE t(id int);\nCREATE TABLE u(\n  id itn\n)');
      const { code, err } = await cli(['run', 'own.yaml'], { cwd: folder });
      const message =
        'own.yaml:5: databases: shop: ./own.sql:3: PostgreSQL says: type "itn" does not exist\n  CREATE TABLE u(\n    id itn\n       ^\n';
      expect([code, err]).toEqual([2, `inbox-sim: ${message}`]);
    });
  });

  test('in Russian', async () => {
    const parts = { rest: '    roles: {effect: {table: t, event: event_id}}' };
    const { err } = await run(scenario('  - A: SELECT 1', parts), '--lang', 'ru');
    expect(err).toBe('inbox-sim: own.yaml:5: databases: shop: roles: в t нет столбца "event_id"; есть id\n');
  });
});

describe('an error that the scenario does not expect', () => {
  const steps =
    '  - A: SELECT nope FROM t\n  - A: INSERT INTO t VALUES (1)\n  - A: SELECT none\n    expect: {error: 42703}';

  test("is noted on stderr with PostgreSQL's message", async () => {
    const { code, err } = await run(scenario(steps));
    expect(code).toBe(1);
    expect(err).toBe(
      'own.yaml:10: step 1: PostgreSQL says: column "nope" does not exist\n  SELECT nope FROM t\n         ^\n',
    );
  });

  test('in Russian, and with JSON output', async () => {
    const { out, err } = await run(scenario(steps), '--lang', 'ru', '--format', 'json');
    expect(err).toContain('own.yaml:10: шаг 1: PostgreSQL сообщает: column "nope" does not exist\n');
    expect(out).not.toContain('does not exist');
  });

  test('is noted for a program too, if its statements do not fit the tables', async () => {
    const { err } = await run(`id: misfit
title: misfit
teaches: misfit
databases: {history: {schema: CREATE TABLE inbox(id text)}}
topics: {t: {partitions: 1}}
events: {e1: {topic: t, key: k, value: {event_id: e1, ticket_id: k, from_status: open, to_status: closed, changed_at: "2026-10-03T08:00:00Z"}}}
groups: {g: {topic: t, reset: earliest}}
processes: {p: {program: history, group: g, database: history}}
invariants: [no-lost-event]
steps:
  - publisher: {produce: e1}
  - run: p
`);
    expect(err).toBe('own.yaml:12: step 2: PostgreSQL says: column "event_id" of relation "inbox" does not exist\n');
  });
});
