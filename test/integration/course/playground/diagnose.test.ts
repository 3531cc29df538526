import { afterAll, describe, expect, it } from 'vitest';
import { normalizeSource } from '../../../../src/common/yaml/normalize-source.ts';
import { diagnose } from '../../../../src/course/playground/diagnose.ts';
import { diagnoseRun } from '../../../../src/course/playground/diagnose-run.ts';
import { play } from '../../../../src/course/playground/play.ts';
import type { TextProblem } from '../../../../src/course/playground/text-problem.ts';
import { openServer } from '../../../support/server.ts';

const server = openServer();
afterAll(() => server.close());
const engine = async () => ({ server, description: null, warning: null, close: async () => {} });
const context = { lang: 'en', engine, signal: new AbortController().signal, onProgress() {} } as const;

const fromWindows = (text: string) => `\ufeff# Привет 😀\nid: a\n${text}`.replaceAll('\n', '\r\n');
const shop = 'databases: { d: { schema: CREATE TABLE t (id int) } }\nactors: { A: { database: d } }\n';

function underlined(text: string, problems: readonly TextProblem[]): string[] {
  for (const { message } of problems) expect(message.ru).not.toBe(message.en);
  return problems.map(
    ({ severity, span, message }) =>
      `${severity} «${span && normalizeSource(text).slice(span.start, span.end)}» ${message.en}`,
  );
}

describe('problems in a text', () => {
  it.each([
    [`${shop}steps:\n  - { say: "ё\t😀", crash: никто }`, /^error «никто» /],
    ['steps:\n\t- say: a', /^error «\t» .*tab/],
    [`${shop}steps:\n  - A: SELECT 1\n    label: spare\n    expect: { count: 1 }`, /^warning «spare» /],
  ])('are found by the loader in %j', async (rest, problem) => {
    const text = fromWindows(rest);
    expect(underlined(text, await diagnose({ source: { text } }))).toEqual([expect.stringMatching(problem)]);
  });

  it('are reported with a run, once for all branches', async () => {
    const text = fromWindows(`${shop}steps:
  - A: >-
      SELECT '😀',
      nope FROM t
branches:
  one: {}
  two:
    steps:
      - A: SELECT 1
        expect: { count: 2 }`);
    const { marks } = await play({ source: { text }, variant: null, branch: null, edits: [] }, context);
    expect(marks.steps).toEqual([
      { branch: 'one', lines: [6] },
      { branch: 'two', lines: [6, 13] },
    ]);
    expect(underlined(text, marks.problems)).toMatchInlineSnapshot(`
      [
        "error «nope» PostgreSQL says: column "nope" does not exist",
        "error «expect: { count: 2 }» branch two: count: expected 2, found 1",
      ]
    `);
  });

  it('in expectations are warnings, and the scenario runs with the remaining expectations', async () => {
    const text = fromWindows(`${shop}steps:
  - { A: INSERT INTO t VALUES (1), expect: { tables: { d.gone: [] }, count: 2 } }
  - check:
      log: { gone: { 0: [] } }
end:
  offsets: { nobody: { gone: { 0: 1 } } }
  tables: { d.t: [[5]] }`);
    const problems = underlined(text, await diagnose({ source: { text } }));
    expect(problems.map((problem) => problem.replace(/(?<=expectation\.).*/s, ''))).toEqual(
      ['d.gone', 'gone', 'nobody', 'gone'].map(
        (name) => `warning «${name}» The run continues without this expectation.`,
      ),
    );
    const { marks } = await play({ source: { text }, variant: null, branch: null, edits: [] }, context);
    expect(marks.steps).toEqual([{ branch: null, lines: [6, 7] }]);
    expect(marks.problems.map(({ message }) => message.en.split(/[:\n]/)[0])).toEqual(['count', 'd.t']);
  });

  it('in an expectation stay errors while another error stops the run', async () => {
    const text = fromWindows(`${shop}steps:\n  - crash: B\n  - check: { log: { gone: { 0: [] } } }`);
    expect((await diagnose({ source: { text } })).map(({ severity }) => severity)).toEqual(['error', 'error']);
  });

  it('point into a schema that PostgreSQL rejects', async () => {
    const text = fromWindows(`databases:
  d:
    schema: |
      CREATE TABLE a (id text DEFAULT '😀');
      CREATE TABLE b (
        id intt
      );`);
    expect(underlined(text, await diagnoseRun({ source: { text }, variant: 'gone' }, context))).toMatchInlineSnapshot(`
      [
        "error «intt» databases: d: PostgreSQL says: type "intt" does not exist",
      ]
    `);
  });

  it('point to the step that the engine rejects', async () => {
    const text = fromWindows(`${shop.replace('{ A:', '{ B: { database: d }, A:')}steps:
  - A: SELECT * FROM t
  - B: SELECT set_config(lower($$SEARCH_PATH$$), $$x$$, false)
  - A: SELECT 1`);
    expect(underlined(text, await diagnoseRun({ source: { text }, variant: null }, context))).toMatchInlineSnapshot(`
      [
        "error «B: SELECT set_config(lower($$SEARCH_PATH$$), $$x$$, false)» B changed search_path, which the simulator manages: it keeps each session's database and clock in settings. Do not change search_path.",
      ]
    `);
  });
});
