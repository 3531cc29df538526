import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { limits } from '../../../../src/common/base/limits.ts';
import { statementFrame } from '../../../../src/common/text/statement-frame.ts';
import type { PgliteServer } from '../../../../src/servers/postgres/pglite/pglite-server.ts';
import { wordings } from '../../../../src/simulator/messages/wordings.ts';
import { renderJson, traceDocument } from '../../../../src/simulator/report/json-trace.ts';
import { renderText } from '../../../../src/simulator/report/run-report/render.ts';
import { differenceLines } from '../../../../src/simulator/stored/problems/difference.ts';
import { loadValidScenario, play } from '../../../support/play.ts';
import { openServer } from '../../../support/server.ts';
import { actorWorld } from '../../../support/story.ts';

function lines(expected: readonly string[], found: readonly string[]): string[] {
  return differenceLines(
    { kind: 'expectation', line: 7, subject: 'db.notes', expected, found, met: false },
    wordings.en,
    limits.report,
  );
}

describe('a difference', () => {
  test.each([
    [['a'], ['b'], 'line 7: db.notes: expected a, found b'],
    [['a'], [], 'line 7: db.notes: expected a, found -'],
    [[], ['b'], 'line 7: db.notes: expected -, found b'],
  ])('of %j and %j is one sentence', (expected, found, sentence) => {
    expect(lines(expected, found)).toEqual([sentence]);
  });

  test.each([
    [['a', 'b'], ['a'], ['  a', '- b']],
    [['a'], ['a', 'b'], ['  a', '+ b']],
    [
      ['a', 'b', 'c'],
      ['a', 'x', 'c'],
      ['  a', '- b', '+ x', '  c'],
    ],
    [
      ['a', 'b'],
      ['b', 'a'],
      ['- a', '  b', '+ a'],
    ],
    [['a', 'b'], [], ['- a', '- b']],
    [[], ['a', 'b'], ['+ a', '+ b']],
    [
      ['a', 'a', 'b'],
      ['a', 'b', 'b'],
      ['  a', '- a', '  b', '+ b'],
    ],
    [
      ['a', 'b', 'c', 'd'],
      ['b', 'x', 'd'],
      ['- a', '  b', '- c', '+ x', '  d'],
    ],
  ])('of %j and %j keeps the common parts', (expected, found, rest) => {
    expect(lines(expected, found)).toEqual(['line 7: db.notes (- expected, + found):', ...rest]);
  });

  test('prints NULL in one way that cannot be confused with a string', () => {
    expect(lines(['["1",null,"null"]'], ['{note: null, "a": "x null \\" null"}'])).toEqual([
      'line 7: db.notes: expected ["1",NULL,"null"], found {note: NULL, "a": "x null \\" null"}',
    ]);
    expect(lines(['~'], ['e1'])).toEqual(['line 7: db.notes: expected NULL, found e1']);
  });

  test.each([
    ['offset of g in t-0', 'offset группы g в партиции 0 топика t'],
    ['lag of g in t-0', 'lag группы g в партиции 0 топика t'],
    ['members of g', 'участники группы g'],
  ])('names %s in Russian', (subject, russian) => {
    const event = { kind: 'expectation', line: 7, subject, expected: ['1'], found: ['2'], met: false } as const;
    expect(differenceLines(event, wordings.ru, limits.report)).toEqual([
      `строка 7: ${russian}: ожидалось 1, получено 2`,
    ]);
  });

  const many = (count: number, prefix = 'row') => Array.from({ length: count }, (_, index) => `${prefix} ${index}`);

  test('is truncated if it is too long', () => {
    const shown = limits.report.differences;
    expect(lines(many(shown), [])).toEqual([
      'line 7: db.notes (- expected, + found):',
      ...many(shown).map((row) => `- ${row}`),
    ]);
    expect(lines(many(shown + 3), [])).toEqual([
      'line 7: db.notes (- expected, + found):',
      ...many(shown).map((row) => `- ${row}`),
      '... 3 more',
    ]);
  });

  test('stays visible regardless of how much identical context surrounds it', () => {
    const rows = many(100);
    expect(lines([...rows.slice(0, 50), 'a', ...rows.slice(50)], rows.with(98, 'b'))).toEqual([
      'line 7: db.notes (- expected, + found):',
      '  ...',
      '  row 47',
      '  row 48',
      '  row 49',
      '- a',
      '  row 50',
      '  row 51',
      '  row 52',
      '  ...',
      '  row 95',
      '  row 96',
      '  row 97',
      '- row 98',
      '+ b',
      '  row 99',
    ]);
  });

  test('between very large values is found from their common prefix and suffix', () => {
    const rows = many(Math.ceil(Math.sqrt(limits.report.comparedPairs)) + 1);
    const changed = rows.with(2, 'other');
    expect(lines(rows, changed).filter((line) => /^[-+] /.test(line))).toEqual(['- row 2', '+ other']);
  });
});

describe('the SQL code frame', () => {
  test.each([
    ['SELECT nope', 8, 80, ['SELECT nope', '       ^']],
    ['SELECT 1,\n  nope,\n  3', 13, 80, ['  nope,', '  ^']],
    ['SELECT 1,\r\n\tnope', 13, 80, [' nope', ' ^']],
    ["SELECT '🎫', nope", 13, 80, ["SELECT '🎫', nope", '             ^']],
    ['SELECT nope', 12, 80, ['SELECT nope', '           ^']],
    [
      `SELECT ${'x'.repeat(100)}, nope`,
      110,
      40,
      [`${'x'.repeat(7)}, nope`.padStart(14, 'x').slice(-14), '          ^'],
    ],
  ])('of %j at %i in %i columns', (statement, position, columns, frame) => {
    expect(statementFrame(statement, position, columns)).toEqual(frame);
  });
});

describe('an expectation that is not met', () => {
  let server: PgliteServer;
  beforeAll(() => {
    server = openServer();
  });
  afterAll(() => server.close());

  const text = `${actorWorld(`  - A: INSERT INTO notes VALUES (1, 'a'), (2, 'b')
  - A: SELECT id FROM notes ORDER BY id
    expect:
      count: 3
      rows: [[1], [3]]
  - A: SELECT nope FROM notes`)}
end:
  tables:
    db.notes: [{id: 1, note: a}, {id: 2, note: x}, {id: 3, note: c}]
`;
  const shown = {
    count: 'line 18: count: expected 3, found 2',
    rows: ['line 19: rows (- expected, + found):', '  ["1"]', '- ["3"]', '+ ["2"]'],
    error: 'line 20: no error expected, found 42703',
    table: [
      'line 23: db.notes (- expected, + found):',
      '  {id: "1", note: "a"}',
      '- {id: "2", note: "x"}',
      '- {id: "3", note: "c"}',
      '+ {id: "2", note: "b"}',
    ],
  };

  test('is reported with its line, at its step or at the end of the run', async () => {
    const scenario = loadValidScenario(text);
    const run = await play(server, text);
    const printed = renderText(
      { scenario, runs: [run], options: { target: 'acts', variant: null, lang: 'en' } },
      { columns: 80, color: 0, tables: 'none' },
    );
    await expect(printed.slice(printed.indexOf('\n2 '))).toMatchFileSnapshot('unmet.txt');
  });

  test('is repeated in the summary with its branch, limited to the first ten and truncated if long', async () => {
    const steps = Array.from(
      { length: 12 },
      (_, index) => `  - A: SELECT ${index}\n    expect: {rows: [[${'9'.repeat(80)}]]}`,
    );
    const yaml = actorWorld(steps.join('\n'));
    const scenario = loadValidScenario(yaml);
    const one = await play(server, yaml);
    const runs = [
      { ...one, branch: { ...one.branch, name: 'first' } },
      { ...one, verdict: 'as-expected' as const },
    ];
    const twice = { ...scenario, branches: runs.map(({ branch }) => branch) };
    const options = { target: 'acts', variant: null, lang: 'en' } as const;
    const printed = renderText({ scenario: twice, runs, options }, { columns: 80, color: 0, tables: 'none' });
    const end = printed.slice(printed.indexOf('\nThe run did not end'));
    expect(end).toContain('\n   branch first, step 10, line ');
    expect(end).toContain(`${'9'.repeat(57)}…`);
    expect(end).not.toContain('branch first, step 11,');
    expect(end).toContain('\n   ... 2 more\n');
    expect(printed).toMatch(/^ {3}1 {2}first +not as expected$/m);
  });

  test('does not mention invariants if there are none', async () => {
    const yaml = actorWorld('  - A: SELECT 1\n    expect: {count: 1}');
    const options = { target: 'acts', variant: null, lang: 'en' } as const;
    const report = { scenario: loadValidScenario(yaml), runs: [await play(server, yaml)], options };
    const printed = renderText(report, { columns: 80, color: 0, tables: 'none' });
    expect(printed).not.toMatch(/invariant/i);
    expect(printed).toContain('The run ended as expected.');
  });

  test('is a problem in the JSON, with its line and its text', async () => {
    const scenario = loadValidScenario(text);
    const report = {
      scenario,
      runs: [await play(server, text)],
      options: { target: 'acts', variant: null, lang: 'en' },
    } as const;
    expect(traceDocument(report).problems).toEqual([
      { code: 'expectation', line: 18, text: shown.count },
      { code: 'expectation', line: 19, text: shown.rows.join('\n') },
      { code: 'expectation', line: 20, text: shown.error },
      { code: 'expectation', line: 23, text: shown.table.join('\n') },
    ]);
    expect(JSON.parse(renderJson(report)).verdict).toBe('not-as-announced');
  });
});
