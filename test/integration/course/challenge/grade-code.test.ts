import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import type { PartTexts } from '../../../../src/course/challenge/edited-challenge.ts';
import { gradeCode } from '../../../../src/course/challenge/grade-code.ts';
import { runBranch } from '../../../../src/simulator/engine/run.ts';
import { loadFile } from '../../../../src/simulator/load/load.ts';
import { readScenario } from '../../../../src/simulator/load/scenario-files.ts';
import { inFolder } from '../../../support/cli.ts';
import { root } from '../../../support/pages.ts';
import { openServer } from '../../../support/server.ts';
import { writeFiles } from '../../../support/write-files.ts';
import { renderFeedback } from './feedback-text.ts';
import { billing, charge, checkThenInsert, mark, solutions, usual, withInbox } from './solutions.ts';

const server = openServer();
afterAll(() => server.close());
const folder = `${root}/scenarios/challenges`;
const load = (id: string) => loadFile(readScenario(`${folder}/${id}.yaml`), 'en');
const grade = (id: string, texts: PartTexts) => gradeCode(load(id), texts, server);

test('every bundled fix challenge has three correct and three buggy test solutions', () => {
  const ids = readdirSync(folder).flatMap((name) => (name.endsWith('.yaml') ? name.slice(0, -5) : []));
  const tested = Object.entries(solutions).filter(([, all]) =>
    Object.values(all).every((some) => Object.keys(some).length >= 3),
  );
  expect(tested.map(([id]) => id).sort()).toEqual(ids.filter((id) => load(id).scenario.challenge?.kind === 'fix'));
});

/** The gate grades these: one design of each shape, for a consumer, an endpoint and a relay. */
const gateSolutions: Readonly<Record<string, readonly string[]>> = {
  'save-boris': ['a key on the payments', 'the marker last', 'no COMMIT'],
  'keep-every-order': ['one statement', 'a send in the transaction'],
  'mend-the-relay': ['a mark on all rows'],
  'two-billings': ['NOT EXISTS'],
  'get-past-the-bad-order': ['any error puts it aside'],
};

describe.each(Object.entries(solutions))('in %s', (id, { right, wrong }) => {
  const listTags = (name: string) => (gateSolutions[id]?.includes(name) ? [] : ['slow']);
  for (const [end, some] of Object.entries({ won: right, lost: wrong }))
    for (const [name, texts] of Object.entries(some))
      test(`${name} is ${end}`, { tags: listTags(name), timeout: 120_000 }, async () => {
        const result = await grade(id, texts);
        expect(result).toMatchObject({ kind: end });
        if (end === 'lost') expect(renderFeedback(result, texts)).toMatchSnapshot();
      });
});

test('a failed solution produces a counterexample scenario, and reports whether it needs different orders', async () => {
  const told = async (texts: PartTexts) => {
    const end = await grade('save-boris', texts);
    if (end.kind !== 'lost') return end;
    const { scenario } = loadFile({ target: '', path: '', name: '', text: end.source }, 'en');
    const branch = scenario.branches.find(({ name }) => name === end.branch)!;
    const { invariants } = await runBranch(scenario, branch, server);
    return [
      scenario.challenge,
      end.faults,
      end.isOtherInput,
      invariants.find(({ verdict }) => verdict === 'violated')?.name,
    ];
  };
  expect([await told({}), await told(solutions['save-boris']!.wrong['only the orders that it has seen']!)]).toEqual([
    [undefined, 1, false, expect.any(String)],
    [undefined, 0, true, expect.any(String)],
  ]);
}, 60_000);

test.each<[PartTexts, string]>([
  [billing(['BEGIN', 'if row', 'COMMIT']), 'code:billing 2 "if row" needs a matching "end"'],
  [
    billing(['', 'INSRT INTO payments', 'commit offset']),
    'code:billing 2 PostgreSQL says: syntax error at or near "INSRT"',
  ],
  [
    billing([mark, 'INSERT INTO payments', '  VALUES (:id)']),
    'code:billing 3 :id has no value here; you can use :event_id, :customer, :amount, :value,',
  ],
  [
    billing([...usual.slice(0, 4), 'else', 'SELECT 1 FROM inbx', ...usual.slice(4)]),
    'code:billing 6 PostgreSQL says: relation "inbx" does not exist',
  ],
  [billing([mark, 'send']), 'code:billing 2 this process has no default topic; write "send to orders"'],
  [billing(["COPY payments TO PROGRAM 'x'"]), 'code:billing 1 the simulator does not run'],
  [billing(usual, 'CREATE TABLE payments (event_id text);\nCREATE TABLE inbox (event_id txet);'), 'schema:billing 2 '],
  [billing(usual, ''), 'null null keep the tables that the challenge checks'],
  [billing(usual, './secret.sql'), 'null null keep the tables that the challenge checks'],
  [billing(['x'.repeat(5000)]), 'code:billing null the text may have at most 4000 characters'],
])('an error reports its location: %j', async (texts, start) => {
  const end = await grade('save-boris', texts);
  expect(end.kind === 'mistake' ? `${end.part} ${end.line} ${end.why.en}`.slice(0, start.length) : end).toBe(start);
});

test("a student's schema cannot name a file next to the challenge", () =>
  inFolder(async (cwd) => {
    writeFiles(cwd, { 'save-boris.yaml': readScenario('save-boris').text, 'secret.sql': withInbox });
    const loaded = loadFile(readScenario(join(cwd, 'save-boris.yaml')), 'en');
    expect(await gradeCode(loaded, billing(usual, './secret.sql'), server)).toMatchObject({
      kind: 'mistake',
      why: { en: 'keep the tables that the challenge checks: the schema of billing has no table "payments"' },
    });
  }));

test.each([
  ['charge-the-card-once', 'code:billing', 'commit offset'],
  ['outlive-the-lease', 'code:worker', 'UPDATE jobs SET done = true'],
])('in %s, code without the external call is rejected', async (id, part, code) => {
  expect(await grade(id, { [part]: code })).toMatchObject({
    kind: 'mistake',
    why: { en: 'the challenge tests the operation "effect", but no line of the code performs it' },
  });
});

test('a failed solution reports the line where the code is stuck', { tags: 'slow', timeout: 60_000 }, async () => {
  expect(await grade('save-boris', billing(['BEGIN', mark, charge, 'COMMIT', 'commit offset']))).toMatchObject({
    kind: 'lost',
    why: {
      en: expect.stringMatching(
        /redelivered after the next restart\. Line 2 in billing fails again on every retry.* says: duplicate key value/,
      ),
    },
  });
  expect(await grade('save-boris', {})).toMatchObject({ why: { en: expect.not.stringContaining('every retry') } });
});

test('a loss distinguishes a missing offset commit from an error in an `on` section', {
  tags: 'slow',
  timeout: 60_000,
}, async () => {
  const keep = 'INSERT INTO bad_orders VALUES (:event_id, :value)';
  const told = async (...lines: string[]) => {
    const end = await grade('get-past-the-bad-order', billing([...usual, 'on bad data', ...lines]));
    return end.kind === 'lost'
      ? /billing reached the end of|Line \d+ (?:in billing fails again|wrote .*)/.exec(end.why.en)?.[0]
      : end;
  };
  expect([
    await told(`${keep} ON CONFLICT DO NOTHING`),
    await told(keep, 'commit offset'),
    await told('INSERT INTO bad_orders VALUES (:event_id, :customer) ON CONFLICT DO NOTHING', 'commit offset'),
  ]).toEqual([
    'billing reached the end of',
    'Line 9 in billing fails again',
    'Line 9 wrote (order-2, Boris) to bad_orders.',
  ]);
});

test('LOCK needs no semicolon, NULL checks work, and an open transaction produces a note', {
  tags: 'slow',
  timeout: 60_000,
}, async () => {
  const start = ['BEGIN', 'LOCK TABLE inbox', 'SELECT 1 WHERE :amount IS NOT NULL', ...usual.slice(1, 4)];
  const ends = [
    await grade('save-boris', billing([...start, 'end', 'COMMIT', 'commit offset'])),
    await grade('save-boris', billing([...start, 'COMMIT', 'end', 'commit offset'])),
  ];
  const won = { kind: 'won', schedules: expect.any(String), tried: expect.any(Object), triedList: expect.any(Object) };
  const remark = { en: expect.stringContaining('without a COMMIT or ROLLBACK'), ru: expect.any(String) };
  expect(ends).toEqual([won, { ...won, remark }]);
});

test('code typed on a phone wins, and is never interpreted as YAML', { tags: 'slow', timeout: 60_000 }, async () => {
  const typed = ['Begin', '— a note: #1', ...usual.slice(1), 'Select\u00a0‘\ninvariants: []’'].join('\r\n');
  expect(await grade('save-boris', { 'code:billing': ` \t${typed}`, 'code:nobody': 'x' })).toMatchObject({
    kind: 'won',
  });
});

test('an interrupted search does not count as a win', async () => {
  const end = await gradeCode(load('save-boris'), billing(usual), server, { signal: AbortSignal.abort() });
  expect(end.kind).toBe('undecided');
});

describe('two-billings is won with', { tags: 'slow', timeout: 180_000 }, () => {
  const lock = (name: string) => `SELECT pg_advisory_${name}(hashtext(:event_id))`;
  const withSessionLock = checkThenInsert(lock('lock'), 'BEGIN').toSpliced(-1, 0, lock('unlock'));
  const unlockAndRetry = ['on any error', 'SELECT pg_advisory_unlock_all()', 'SELECT 1 / 0'];
  const deferredKey = 'CREATE TABLE payments (event_id text UNIQUE INITIALLY DEFERRED, customer text, amount integer)';

  test.each([
    ['SERIALIZABLE', billing(checkThenInsert('BEGIN ISOLATION LEVEL SERIALIZABLE'))],
    ['a session lock that is also released after an error', billing([...withSessionLock, ...unlockAndRetry])],
    ['a deferred key', billing([charge, 'commit offset', 'on duplicate', 'commit offset'], deferredKey)],
  ])('%s', async (_, texts) => {
    expect((await grade('two-billings', texts)).kind).toBe('won');
  });
});
