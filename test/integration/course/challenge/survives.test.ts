// `survives` grades a challenge that has ordinary inputs, and no hint of the bug.

import { afterAll, describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { withKeys } from '../../../../src/common/yaml/rewrite.ts';
import { applyPartTexts } from '../../../../src/course/challenge/edited-challenge.ts';
import { type GradingResult, gradeCode } from '../../../../src/course/challenge/grade-code.ts';
import { withoutSolutions } from '../../../../src/course/challenge/public-source.ts';
import { checkSubtests } from '../../../../src/course/challenge/skipped-subtests.ts';
import { SubtestPlan } from '../../../../src/course/challenge/subtest-plan.ts';
import { describeFoldedGoal, describeGoal } from '../../../../src/course/report/challenge/conditions.ts';
import { type LoadedScenario, loadFile, parseFile } from '../../../../src/simulator/load/load.ts';
import { readScenario } from '../../../../src/simulator/load/scenario-files.ts';
import type { FixChallenge } from '../../../../src/simulator/scenario/challenge.ts';
import { openServer } from '../../../support/server.ts';

const server = openServer();
afterAll(() => server.close());

const addSeats = 'UPDATE shows SET sold = sold + :seats';
const sell = (update = addSeats) => `BEGIN
INSERT INTO tickets VALUES (:event_id, :code) ON CONFLICT DO NOTHING
if row
${update}
end
COMMIT
commit offset`;
const lostUpdate = sell('SELECT sold FROM shows\nUPDATE shows SET sold = :sold + :seats');

const load = (text: string) => loadFile({ target: 'seats', path: 'seats', name: 'seats', text }, 'en');
const book = (number: number) =>
  `{ web: { produce: { topic: bookings, value: { event_id: b-${number}, code: c-${number}, show: dune, seats: 2 } } } }`;

function seats(survives: string | null, { keys = '', code = 'text', branches = '' } = {}): LoadedScenario {
  return load(`id: seats
${survives ? `survives: ${survives}` : ''}
databases:
  cinema:
    schema: |
      CREATE TABLE shows AS SELECT 'dune' AS show, 0 AS sold;
      CREATE TABLE tickets (event_id text PRIMARY KEY, code ${code});
topics: { bookings: { partitions: 1 } }
groups: { office: { topic: bookings, reset: earliest } }
processes: { office: { program: handler, database: cinema, group: office, code: commit offset } }
invariants:
  - counter-matches-events: { counter: cinema.shows.sold, topic: bookings, add: seats, key: show }
  - drained
branches: { main: { steps: [${book(1)}, { run: office }] }, ${branches} }
challenge: { goal: Count the seats., max-faults: 0, solution: { code: { office: ${JSON.stringify(sell())} } }, ${keys} }
`);
}

async function publish(loaded: LoadedScenario): Promise<LoadedScenario> {
  return load(withoutSolutions(loaded.file.text, loaded.scenario.challenge!, await checkSubtests(loaded, server)));
}

const grade = (loaded: LoadedScenario, code: string) => gradeCode(loaded, { 'code:office': code }, server);
const summarize = (result: GradingResult) => (result.kind === 'lost' ? `lost: ${result.condition}` : result.kind);

test('the goal lists the conditions', () => {
  expect(describeGoal(seats('all').scenario)).toMatchInlineSnapshot(`
    {
      "en": "Count the seats.
    The code must survive:
    - duplicates: the producer sends an event again
    - races: instances of office work at the same time
    - pauses: up to 25 hours pass at any line, or before a retry
    - outages: any write or call fails for an hour, up to 20 attempts
    - replay: Kafka delivers all records again, for up to 25 hours
    - backlog: up to a thousand events pile up",
      "ru": "Count the seats.
    Код должен выдержать:
    - дубли: продюсер отправляет событие ещё раз
    - гонки: инстансы office работают одновременно
    - паузы: на любой строке или перед ретраем проходит до 25 часов
    - отказы: целый час не удаётся сохранить или отправить данные, до 20 попыток
    - повторная доставка: в течение 25 часов Kafka выдаёт все записи заново
    - очередь: копится до тысячи событий",
    }
  `);
  expect(describeGoal(seats(null, { keys: 'outage: cinema.shows' }).scenario).en).toBe('Count the seats.');
});

test.each([
  ['', 'a crash, a lost request, a lost reply, or an error at any line'],
  ['faults: [crash-after], ', 'a crash after a request at any line'],
  ['faults: [lost-reply], max-faults: 2, ', 'a lost reply at any line, up to 2 in a run'],
])('with "%s", the goal names the faults that the search injects', (keys, faults) => {
  const { scenario } = load(seats(null).file.text.replace('max-faults: 0, ', keys));
  expect(describeGoal(scenario).en).toBe(`Count the seats.\nThe code must survive:\n- faults: ${faults}`);
});

test.each([
  ['save-boris', 'faults', 'duplicates pauses outages replay backlog data order'],
  ['move-the-commit', 'faults duplicates', 'pauses outages replay backlog data order'],
  ['two-billings', 'faults duplicates races', 'pauses outages replay backlog data order'],
  ['charge-the-card-once', 'faults duplicates races pauses outages replay backlog data order resend', undefined],
])('%s lists %s, and folds what the path has not taught', (id, listed, untaught) => {
  const { goal, folded } = describeFoldedGoal(loadFile(readScenario(id), 'en').scenario, id);
  expect(goal.en.match(/(?<=^- )\w+/gm)?.join(' ')).toBe(listed);
  expect(folded?.items.map(({ en }) => en.split(':')[0]).join(' ')).toBe(untaught);
});

test("a scripted branch and an author's race get no subtests, and a race is not searched twice", () => {
  const steps = `{ steps: [${book(1)}, ${book(2)}, { run: office }] }`;
  const loaded = seats('[races, outages]', {
    branches: `pair: ${steps}, long: ${steps}, race: ${steps}`,
    keys: 'instances: 2, scripted: long, searches: { race: { instances: { office: 3 } } }',
  });
  const { subtests } = new SubtestPlan(applyPartTexts(loaded, {}), loaded.scenario.challenge as FixChallenge);
  expect(subtests.map(({ name }) => name)).toMatchInlineSnapshot(`
    [
      "main/outages/writes",
      "main/races/office different",
      "main/races/office copy",
      "pair/races/office different",
      "main/outages/fallbacks",
    ]
  `);
});

test.each([
  [null, 'instances: 2', ['records-never-race']],
  ['pauses', 'searches: { main: { instances: { office: 2 } } }', ['records-never-race']],
  [null, 'instances: 2, searches: { main: { partitions: 2 } }', []],
  ['all', 'instances: 2', []],
  [null, '', []],
])('with survives: %s and "%s", only the author is warned of %j', (survives, keys, codes) => {
  const { file, warnings } = seats(survives, { keys });
  expect(parseFile(file)).toMatchObject({ warnings: codes.map((code) => ({ code })) });
  expect(warnings).toBe('');
});

describe('grading', { timeout: 60_000 }, () => {
  test('a win says what was tested', async () => {
    const results = [await grade(seats('all'), sell()), await grade(seats(null, { keys: 'instances: 2' }), lostUpdate)];
    expect(results.map((result) => result.kind === 'won' && result.tried.en)).toMatchInlineSnapshot(`
      [
        "Your code survived every order of operations, two concurrent instances, a pause of up to 25 hours, an outage of 20 attempts or an hour, a backlog, a duplicate a day later, and a replay of all records (at once and up to 25 hours later, also after a backlog of 25); it was not tested with faults or ids out of order.",
        "Your code survived every order of operations and two concurrent instances; it was not tested with faults, ids out of order, a late duplicate, or races between different records.",
      ]
    `);
  });

  test('a lost update loses, and the loss names its condition', async () => {
    expect(await grade(seats('all'), lostUpdate)).toMatchObject({
      condition: 'races',
      why: { en: expect.stringMatching(/^Failed condition: races\. Two instances of office/) },
    });
  });

  test.each(['races', 'backlog'])(
    'code that fails on invented inputs does not escape %s',
    { tags: 'slow' },
    async (condition) => {
      const loaded = seats(condition);
      for (const copy of [loaded, await publish(loaded)])
        expect(summarize(await grade(copy, sell('UPDATE shows SET sold = :seats')))).toBe(`lost: ${condition}`);
    },
  );

  test("a subtest that cannot test the author's solution counts for nobody", { tags: 'slow' }, async () => {
    const loaded = seats('backlog', { code: 'text UNIQUE' });
    const result = await grade(loaded, sell());
    expect(result).toMatchObject({
      tried: { en: expect.not.stringContaining('backlog') },
      untested: [{ en: expect.stringMatching(/^The condition "backlog" could not be tested\..* add a once-per-fact/) }],
    });
    expect(await grade(await publish(loaded), sell())).toEqual(result);
  });

  test("a cancellation without its order is tolerated, although the author's solution needs no pause", {
    tags: 'slow',
  }, async () => {
    const { text } = readScenario('release-the-reservation');
    const { branches, challenge } = parse(text);
    const { goal, solution } = challenge;
    const keys = {
      survives: 'pauses',
      branches: { main: branches.overtaken },
      challenge: { goal, solution, faults: 'crash-after' },
    };
    const texts = {
      'schema:warehouse': `${solution.schema.warehouse} CREATE TABLE started AS SELECT now();`,
      'code:warehouse': solution.code.warehouse,
    };
    expect(summarize(await gradeCode(load(withKeys(text, keys)), texts, server))).toBe('won');
  });

  test.each(['now()', 'current_date', ...['MI', 'MS'].map((unit) => `to_char(now(), '${unit}')`)])(
    'an idempotency key with %s loses',
    { tags: 'slow' },
    async (time) => {
      const { text } = readScenario('charge-the-card-once');
      const { branches, challenge } = load(text).scenario;
      const scripted = branches.slice(1).map(({ name }) => name);
      const loaded = load(
        withKeys(withKeys(text, { survives: 'pauses' }), { scripted, searches: null }, ['challenge']),
      );
      const code = challenge!.parts
        .find(({ id }) => id === 'code:billing')!
        .solution!.replace('DO NOTHING', `DO NOTHING RETURNING :order_id || ${time}::text AS token`)
        .replace('key :order_id', 'key :token');
      expect(summarize(await gradeCode(loaded, { 'code:billing': code }, server))).toBe('lost: pauses');
    },
  );
});
