import { afterAll, describe, expect, test } from 'vitest';
import { assertDefined } from '../../../../src/common/base/assert.ts';
import { gradeAndDiagnose } from '../../../../src/course/challenge/diagnose-verdict.ts';
import { gradeCode } from '../../../../src/course/challenge/grade-code.ts';
import { withoutSolutions } from '../../../../src/course/challenge/public-source.ts';
import { checkSubtests } from '../../../../src/course/challenge/skipped-subtests.ts';
import { validateChallenge } from '../../../../src/course/challenge/soundness.ts';
import { type LoadedScenario, loadFile } from '../../../../src/simulator/load/load.ts';
import { openServer } from '../../../support/server.ts';

const server = openServer();
afterAll(() => server.close());

const deposits = 'CREATE TABLE deposits (event_id text PRIMARY KEY);';
const accounts = 'CREATE TABLE accounts (id text, balance integer, note text);';
const seed = "INSERT INTO accounts (id, balance) VALUES ('ann', 100), ('bob', 5);";
const starter = `${accounts} ${seed}`;
const code = 'INSERT INTO deposits VALUES (:event_id) ON CONFLICT DO NOTHING\ncommit offset';

const loadText = (text: string) => loadFile({ target: 'bank', path: 'bank.yaml', name: 'bank.yaml', text }, 'en');

interface Variation {
  readonly start?: string;
  readonly solution?: string;
  readonly rows?: object;
  readonly invariants?: readonly object[];
  /** More keys of `challenge`. */
  readonly keys?: object;
}

/** By default, no invariant reads `accounts`, so only the rule about initial rows decides. */
function load({ start = starter, solution = start, rows = {}, invariants = [], keys = {} }: Variation = {}) {
  const scenario = {
    id: 'bank',
    databases: { bank: { schema: `${deposits} ${start}`, rows } },
    topics: { deposits: { partitions: 1, records: [{ value: { event_id: 'd1' } }] } },
    groups: { ledger: { topic: 'deposits', reset: 'earliest' } },
    processes: { ledger: { program: 'handler', database: 'bank', group: 'ledger', code: 'commit offset' } },
    invariants: [{ 'once-per-fact': { table: 'bank.deposits', fact: 'event_id', topic: 'deposits' } }, ...invariants],
    steps: [{ run: 'ledger' }, { advance: '1h' }],
    challenge: {
      goal: 'Store each deposit once.',
      'max-faults': 0,
      solution: { schema: { bank: `${deposits} ${solution}` }, code: { ledger: code } },
      ...keys,
    },
  };
  return loadText(JSON.stringify(scenario));
}

/** Returns the kind of the result, or the row that an error names. */
async function grade(loaded: LoadedScenario, schema: string): Promise<string> {
  const result = await gradeAndDiagnose(
    loaded,
    { 'schema:bank': `${deposits} ${schema}`, 'code:ledger': code },
    server,
  );
  return result.kind === 'mistake' ? (/\((.*)\), but/.exec(result.why.en)?.[1] ?? result.why.en) : result.kind;
}

const bank = load();
const ann = 'id = ann, balance = 100, note = NULL';
const bob = 'id = bob, balance = 5, note = NULL';

test('the error names the table and the row', async () => {
  expect(await gradeCode(bank, { 'schema:bank': deposits + accounts, 'code:ledger': code }, server)).toEqual({
    kind: 'mistake',
    part: 'schema:bank',
    line: null,
    changesInitialRows: true,
    why: {
      en: `keep the challenge's initial rows: accounts must start with the row (${ann}), but your schema removes or changes it`,
      ru: `исходные строки задачи нужно сохранить: в accounts с самого начала должна быть строка (${ann}), а ваша схема удаляет или меняет её`,
    },
  });
});

test.each([
  ['omits a row', `${accounts} INSERT INTO accounts VALUES ('ann', 100);`, bob],
  ['deletes a row', `${starter} DELETE FROM accounts WHERE id = 'bob';`, bob],
  ['updates a row', `${starter} UPDATE accounts SET balance = 6 WHERE id = 'bob';`, bob],
  ['fills a NULL', starter.replace('note text', "note text DEFAULT 'closed'"), ann],
  ['truncates the table', `${starter} TRUNCATE accounts;`, ann],
  ['deletes in dynamic SQL', `${starter} DO $$ BEGIN EXECUTE 'DELETE FROM acc' || 'ounts'; END $$;`, ann],
  ['drops the table', `${starter} DROP TABLE accounts;`, ann],
  ['renames the table', `${starter} ALTER TABLE accounts RENAME TO old; ${accounts}`, ann],
  [
    'puts a view in its place',
    `${starter} ALTER TABLE accounts RENAME TO old; CREATE VIEW accounts AS TABLE old;`,
    ann,
  ],
  ['drops a column with values', `${starter} ALTER TABLE accounts DROP balance;`, ann],
  ['adds a column and a key', `${starter} ALTER TABLE accounts ADD version integer DEFAULT 0, ADD UNIQUE (id);`, 'won'],
  ['reorders the columns', `CREATE TABLE accounts (note text, balance integer, id text); ${seed}`, 'won'],
  ['widens a type', starter.replace('integer', 'numeric(10, 2)'), 'won'],
  ['drops an empty column', `${starter} ALTER TABLE accounts DROP note;`, 'won'],
  ['adds rows and tables', `${starter} INSERT INTO accounts VALUES ('al', 0); CREATE TABLE inbox (id text);`, 'won'],
  ['inserts the rows in another way', `${accounts} INSERT INTO accounts VALUES ('bob', 5), ('ann', 50 * 2);`, 'won'],
])('a schema that %s', async (_, schema, expected) => {
  expect(await grade(bank, schema)).toBe(expected);
});

test('a trigger cannot discard the rows of the key "rows"', async () => {
  const loaded = load({ start: accounts, rows: { accounts: [{ id: 'ann', balance: 100 }] } });
  const discard = `CREATE FUNCTION discard() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RETURN NULL; END $$;
    CREATE TRIGGER discard BEFORE INSERT ON accounts FOR EACH ROW EXECUTE FUNCTION discard();`;
  const withKey = accounts.replace('id text', 'id text PRIMARY KEY');
  expect([await grade(loaded, accounts + discard), await grade(loaded, withKey)]).toEqual([ann, 'won']);
});

test('each of two equal rows must stay', async () => {
  expect(await grade(load({ start: starter + seed }), starter)).toBe(ann);
});

test('generated values do not count as changes', async () => {
  const columns =
    'id serial, uid uuid DEFAULT gen_random_uuid(), luck float DEFAULT random(), at timestamptz DEFAULT now()';
  const start = `CREATE TABLE jobs (${columns}); INSERT INTO jobs DEFAULT VALUES; INSERT INTO jobs DEFAULT VALUES;`;
  const loaded = load({ start });
  const withToken = start.replace('id serial', 'token uuid DEFAULT gen_random_uuid(), id bigserial');
  // The second grading starts after the first one has advanced the clock.
  expect([await grade(loaded, withToken), await grade(loaded, withToken)]).toEqual(['won', 'won']);
  expect(await grade(loaded, `${start} DELETE FROM jobs WHERE id = 2;`)).toMatch(/^id = 2, at = /);
});

describe("what the author's solution does not keep", () => {
  const start = `${starter} CREATE TABLE progress (last_id integer); INSERT INTO progress VALUES (0);`;
  const solution = "CREATE TABLE accounts (id text); INSERT INTO accounts VALUES ('ann');";
  const loaded = load({ start, solution });
  const gradeAll = async (challenge: LoadedScenario) => [
    await grade(challenge, solution),
    await grade(challenge, starter),
    await grade(challenge, accounts),
  ];
  const expected = ['won', 'won', 'id = ann'];

  test('is not required', async () => {
    expect(await gradeAll(loaded)).toEqual(expected);
  });

  test('is not required by a copy without the solution either', async () => {
    const challenge = assertDefined(loaded.scenario.challenge, 'challenge');
    const copy = withoutSolutions(loaded.file.text, challenge, await checkSubtests(loaded, server));
    expect(await gradeAll(loadText(copy))).toEqual(expected);
  });
});

test('an entry of must-lose may remove the initial rows', async () => {
  const empty = { schema: { bank: deposits + accounts }, code: { ledger: code } };
  expect(await validateChallenge(load({ keys: { 'must-lose': { empty } } }), server)).toEqual([]);
});

describe('while the code runs', () => {
  const credit = `BEGIN
INSERT INTO deposits VALUES (:event_id) ON CONFLICT DO NOTHING
if row
  UPDATE accounts SET balance = balance + 10 WHERE id = 'ann'
end
COMMIT
commit offset`;
  const start = `${starter} CREATE TABLE jobs (id integer); INSERT INTO jobs VALUES (1);`;
  const invariant = {
    name: 'credited',
    sql: "SELECT 1 FROM accounts WHERE id = 'ann' AND balance <> 110",
    message: 'No.',
  };
  const loaded = load({ start, invariants: [invariant], keys: { solution: { code: { ledger: credit } } } });
  const gradeLines = async (challenge: LoadedScenario, lines: string) => {
    const result = await gradeAndDiagnose(challenge, { 'code:ledger': lines }, server);
    return result.kind === 'mistake' ? result.why.en.replace(/.* reads /, '') : result.kind;
  };
  const erased = (column: string) => `accounts.${column}, but your code deletes its rows or sets it to NULL`;
  const replaced = 'accounts.id, but your code replaces its initial values';

  test.each([
    [`DELETE FROM accounts\n${code}`, erased('id')],
    [`TRUNCATE accounts\n${code}`, erased('id')],
    [`UPDATE accounts SET balance = NULL\n${code}`, erased('balance')],
    [`UPDATE accounts SET id = upper(id)\n${code}`, replaced],
    [credit, 'won'],
    [`UPDATE accounts SET note = 'seen'\nDELETE FROM jobs\n${credit}`, 'won'],
    [`DELETE FROM accounts WHERE id = 'ann'\nINSERT INTO accounts VALUES ('ann', 110)\n${code}`, 'won'],
  ])('%j', async (lines, expected) => {
    expect(await gradeLines(loaded, lines)).toBe(expected);
  });

  test('a copy without the solution has the same rule', async () => {
    const challenge = assertDefined(loaded.scenario.challenge, 'challenge');
    const copy = loadText(withoutSolutions(loaded.file.text, challenge, await checkSubtests(loaded, server)));
    const results = [await gradeLines(copy, `DELETE FROM accounts\n${code}`), await gradeLines(copy, credit)];
    expect(results).toEqual([erased('id'), 'won']);
  });

  test("what the author's solution deletes may be deleted", async () => {
    const lines = `DELETE FROM accounts\n${code}`;
    const deleting = load({ invariants: [invariant], keys: { solution: { code: { ledger: lines } } } });
    expect(await gradeLines(deleting, `TRUNCATE accounts\n${code}`)).toBe('won');
  });
});
