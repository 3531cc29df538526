import { afterAll, expect, test } from 'vitest';
import { assertDefined } from '../../../../src/common/base/assert.ts';
import { buildScreens, collapseRoutines, findScreen } from '../../../../src/page/player/screens.ts';
import { traceDocument } from '../../../../src/simulator/report/json-trace.ts';
import { renderText } from '../../../../src/simulator/report/run-report/render.ts';
import { runAllBranches } from '../../../../src/simulator/suite/run-all-branches.ts';
import { loadValidScenario } from '../../../support/play.ts';
import { openServer } from '../../../support/server.ts';
import { actorWorld } from '../../../support/story.ts';

const server = openServer();
afterAll(() => server.close());

const insert = (more = '', actor = 'A') => `{${actor}: "INSERT INTO notes VALUES (1) ON CONFLICT DO NOTHING", ${more}}`;
const handle = (statement: string) =>
  `{A: {fetch: 1}}, {A: BEGIN}, ${statement}, {A: COMMIT}, {A: {commit-offset: {partition: 0, offset: 1}}}`;

async function show(steps: string, { rest = 'end: {log: {t: {0: [e1]}}}', target = 'acts' } = {}) {
  const scenario = loadValidScenario(
    actorWorld(`  [{w: {produce: e1}, say: Hello}, ${steps}]`, { actors: '  B: {database: db}', rest }),
  );
  const runs = await runAllBranches(scenario, server, { withPicture: true, forReport: true });
  const report = { scenario, runs, options: { target, variant: null, lang: 'en' } } as const;
  const picture = assertDefined(traceDocument(report).picture, 'a picture');
  const text = (sql = false) => renderText(report, { columns: 80, color: 0, tables: 'changed', sql });
  const onPage = (picture.routines ?? []).map(({ first, last }) =>
    [first, last].map((at) => picture.moments[at - 1]?.step).join('–'),
  );
  expect(text().match(/^\d+–\d+/gm) ?? []).toEqual(onPage);
  return { picture, text, routines: onPage, verdict: runs[0]?.verdict };
}

test('the terminal prints a routine under one heading, and --sql expands it', async () => {
  const { text } = await show(handle(insert()));
  expect(
    text()
      .split('\n\n')
      .find((block) => block.startsWith('2–6')),
  ).toMatchInlineSnapshot(`
    "2–6 A reads e1, saves its changes and commits the offset
       fetch: e1 at offset 0 · begin · INSERT INTO notes: 1 row · commit ·
         commit-offset 1
       notes
         id  note
       + 1   NULL
       Kafka partition 0  [0: e1] · committed offset 1
       To see these steps one by one, add --sql."
  `);
  expect(text(true).match(/^\d\S*/gm)).toEqual(['1', '2', '3', '4', '5', '6']);
});

test('every link to a moment still opens that moment', async () => {
  const { moments, routines = [] } = (await show(handle(insert()))).picture;
  const all = buildScreens([moments]);
  expect(collapseRoutines(all, routines).map(({ id }) => id)).toEqual(['0', '1', '2-6', 'end']);
  const opened = all.map(({ id }) => {
    const screens = collapseRoutines(all, routines, id);
    return screens[findScreen(screens, id)];
  });
  expect(opened).toEqual(all);
  expect(all[findScreen(all, '2-6')]?.id).toBe('6');
});

const noNotes =
  'invariants: [{name: no-notes, sql: SELECT id FROM notes, message: A note exists.}]\nend: {violates: [no-notes]}';

test.each([
  ['a remark', handle(insert('say: Look')), {}],
  ['a question', handle(insert('ask: Why')), {}],
  ['a fault', `{A: BEGIN}, ${insert()}, {A: COMMIT, fault: lost-reply}`, {}],
  ['an error', '{A: BEGIN}, {A: "INSERT INTO notes VALUES (NULL)", expect: {error: "23502"}}, {A: ROLLBACK}', {}],
  ['a wait', `{B: BEGIN}, ${insert('', 'B')}, {A: BEGIN}, ${insert()}, {B: COMMIT}, {A: COMMIT}`, {}],
  ['a race', `{B: BEGIN}, {B: INSERT INTO notes VALUES (2)}, ${handle(insert())}, {B: COMMIT}`, {}],
  ['a violation', handle(insert()), { rest: noNotes }],
  ['another actor', handle(insert('', 'B')), {}],
  ['a file that is not a lesson', handle(insert()), { target: 'acts.yaml' }],
])('%s is never collapsed', async (_, steps, options) => {
  expect(await show(steps, options)).toMatchObject({ routines: [], verdict: 'as-expected' });
});

test('a statement other than a plain INSERT is shown once before it is collapsed', async () => {
  const transaction = '{A: BEGIN}, {A: DELETE FROM notes}, {A: COMMIT}';
  expect((await show(`${transaction}, ${transaction}`)).routines).toEqual(['5–7']);
});

test("an ending states a custom invariant's message once", async () => {
  const { text, picture } = await show('{A: "INSERT INTO notes VALUES (1), (2), (3)"}', { rest: noNotes });
  expect(
    text()
      .split('as expected:')[1]
      ?.match(/A note exists/g),
  ).toHaveLength(1);
  expect(
    picture.end.invariants.flatMap((invariant) => [invariant.text, ...invariant.evidence]).map(({ ru }) => ru),
  ).toMatchInlineSnapshot(`
    [
      "A note exists.",
      "Шаг 2: проверочный запрос вернул id=1.",
      "Шаг 2: проверочный запрос вернул id=2.",
      "Шаг 2: проверочный запрос вернул id=3.",
    ]
  `);
});

test('a moment is labeled by its statement, even if it is skipped or has no table', async () => {
  const { picture } = await show(
    `{A: BEGIN}, {A: SAVEPOINT s}, {A: SELECT id FROM notes, as: found}, ${insert('each: found')}, {A: "WITH one AS (SELECT 1) INSERT INTO notes TABLE one"}, {A: ROLLBACK TO s}`,
  );
  expect(picture.moments.slice(2).map(({ label, text }) => `${label.en}: ${text.en}`)).toMatchInlineSnapshot(`
    [
      "SAVEPOINT: A runs SAVEPOINT.",
      "SELECT: A runs SELECT FROM notes → no rows.",
      "no INSERT: A skips INSERT INTO notes, because an earlier step returned nothing.",
      "INSERT: A runs WITH … INSERT INTO notes → 1 row.",
      "ROLLBACK: A runs ROLLBACK TO SAVEPOINT.",
    ]
  `);
});
