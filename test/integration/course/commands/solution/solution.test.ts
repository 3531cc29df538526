import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { cli, inFolder } from '../../../../support/cli.ts';
import { oneLine, winsIn } from '../../../../support/student.ts';
import { SimulatedTerminal } from '../../../../support/terminal.ts';
import { writeFiles } from '../../../../support/write-files.ts';

const insert = 'INSERT INTO payments VALUES (:event_id, :customer, :amount)';
const code = (...lines: string[]) =>
  `# A comment\ncode:\n  billing: |\n${lines.map((line) => `    ${line}\n`).join('')}`;
const move = (step: number, operation: string, fault: string) =>
  `moves:\n  - { step: ${step}, operation: ${operation}, fault: ${fault} }\n`;
const winningMove = move(4, 'commit-offset', 'crash-before');
const fix = 'save-boris';
const breakIt = 'make-boris-pay-twice';

/** Standard input stays open, so a prompt would hang the test. */
const grade = (id: string, content: string | Buffer, ...flags: string[]) =>
  inFolder((cwd) => {
    writeFileSync(join(cwd, 's.yaml'), content);
    return cli(['run', id, '--solution', 's.yaml', ...flags], { cwd, input: null });
  });

async function gradeAsJson(id: string, content: string | Buffer, ...flags: string[]) {
  const ended = await grade(id, content, '--format', 'json', ...flags);
  const { format, version, challenge, challengeVersion, gradedAt, language, solution, ...rest } = JSON.parse(ended.out);
  expect(language).toBe('en');
  expect([format, version, challenge, solution]).toEqual(['inbox-sim/solution', 1, id, 's.yaml']);
  expect(`${challengeVersion} ${gradedAt}`).toMatch(/^[\da-f]{12} [\d-]{10}T[\d:.]{12}Z$/);
  return { exitCode: ended.code, ...rest };
}

test('a solution with a savepoint wins, also in UTF-16 with CRLF', { tags: 'slow', timeout: 60_000 }, async () => {
  const text = code(
    'BEGIN',
    'INSERT INTO inbox VALUES (:event_id) ON CONFLICT DO NOTHING',
    'if row',
    '\tSAVEPOINT s',
    insert,
    'end',
    'COMMIT',
    'commit offset',
    'on bad data',
    'ROLLBACK TO SAVEPOINT s',
    'INSERT INTO bad_orders VALUES (:event_id, :value)',
    'COMMIT',
    'commit offset',
  );
  const saved = Buffer.from(`\ufeff${text.replaceAll('\n', '\r\n')}`, 'utf16le');
  expect(await gradeAsJson('get-past-the-bad-order', saved)).toEqual({
    exitCode: 0,
    result: 'won',
    message: expect.stringContaining('Your code survived a fault at any step'),
    warning: null,
  });
});

test('a loss names the lines of the file', { tags: 'slow', timeout: 60_000 }, async () => {
  expect(await gradeAsJson(fix, code(insert, 'commit offset'))).toMatchInlineSnapshot(`
    {
      "culprit": null,
      "exitCode": 1,
      "faults": 1,
      "lines": [
        4,
        5,
      ],
      "message": "Boris paid twice for order-2.",
      "missing": null,
      "reason": "Line 5 never reached the server, and the code does not repeat a failed offset commit, so order-2 was redelivered after the next restart. Nothing stopped line 4 from writing to payments again.",
      "result": "lost",
      "violations": [
        {
          "details": [
            "billing.payments has 2 rows for event_id=order-2, customer=Boris, amount=300 (events: order-2).",
          ],
          "invariant": "every-order-is-paid-once",
        },
        {
          "details": [
            "order-2 has 2 rows in billing.payments.",
          ],
          "invariant": "one-row-per-event",
        },
      ],
    }
  `);
});

test('without a terminal, progress goes to stderr', { tags: 'slow', timeout: 60_000 }, async () => {
  // Every update sees a clock that has advanced by a minute.
  const { StatusLine } = await import(
    new URL('../../../../../src/terminal/interactive/status-line.ts', import.meta.url).href
  );
  const { update } = StatusLine.prototype;
  const spy = vi.spyOn(StatusLine.prototype, 'update').mockImplementation(function (this: unknown, text: unknown) {
    const later = performance.now() + 60_000;
    const clock = vi.spyOn(performance, 'now').mockReturnValue(later);
    update.call(this, text);
    clock.mockRestore();
  });
  onTestFinished(() => spy.mockRestore());
  const ends = [await grade(fix, code('end')), await cli(['run', fix], { input: '1\n' })];
  expect(ends.map(({ err }) => err.split('\n')[0])).toEqual(Array(2).fill('Trying every fault at every line…'));
});

test('a solution that exceeds a limit is undecided', async () => {
  expect(await gradeAsJson(fix, code('SELECT generate_series(1, 20000)'))).toEqual({
    exitCode: 3,
    result: 'undecided',
    message:
      'The check ended early: a statement returned more than 10000 rows (--max-rows raises the limit). It stopped at line 4 of the billing code.',
    lines: [4],
  });
});

test('a loss in a replay shows both deliveries', { tags: 'slow', timeout: 60_000 }, async () => {
  const keepsTen = code(
    'BEGIN',
    'INSERT INTO inbox VALUES (:event_id) ON CONFLICT DO NOTHING',
    'if row',
    insert,
    'end',
    'DELETE FROM inbox WHERE seq <= (SELECT max(seq) - 10 FROM inbox)',
    'COMMIT',
    'commit offset',
  );
  const tables =
    'CREATE TABLE payments (event_id text, customer text, amount integer); CREATE TABLE inbox (event_id text UNIQUE, seq serial);';
  const { code: exitCode, out } = await grade(fix, `${keepsTen}schema: { billing: "${tables}" }`);
  expect(exitCode).toBe(1);
  expect(out).toMatchSnapshot();
});

test('moves win or lose a break challenge', async () => {
  const counts = { moves: 1, fewestMoves: 1 };
  expect([
    await gradeAsJson(breakIt, winningMove),
    await gradeAsJson(breakIt, move(4, 'commit-offset', 'crash-after')),
  ]).toEqual([
    { exitCode: 0, result: 'won', message: 'Goal reached in 1 move; the fewest possible is 1.', ...counts },
    { exitCode: 1, result: 'lost', message: 'Not yet. The final tables are the same as without a fault.', ...counts },
  ]);
});

test.each<[id: string, text: string, line: number | null, message: string]>([
  [fix, code('', 'SELECT 1', 'FROM inbx'), 6, 'the schema has no table "inbx"'],
  [fix, code('BEGIN', 'if row'), 5, 'needs a matching "end"'],
  [fix, '\n\ncode: { billing: SELEC 1 }', 3, 'did you mean "SELECT"?'],
  [fix, '{"code":\n{"billing": "\\n\\nSELEC 1"}}', 2, 'code.billing:3: the line with "SELEC" is neither a command'],
  [fix, 'schema:\n  billing: |\n    CREATE TABLE payments (event_id text,\n    amount txet);', 4, 'txet'],
  [fix, 'code:\n\tbilling: x', 2, 'tab'],
  [
    fix,
    'code:\n  shop: x',
    2,
    'code.shop is not editable in this challenge; you can edit schema.billing, code.billing',
  ],
  ['mend-the-relay', code(insert), 3, 'code.billing is not editable'],
  [fix, `${code(insert)}invariants: []`, 5, 'invariants'],
  [fix, winningMove, 1, 'needs "schema" or "code"'],
  [fix, '', null, 'only these top-level keys: schema, code'],
  [fix, '\0\0\0', null, 'not UTF-8'],
  [breakIt, code(insert), 2, 'needs "moves"'],
  [breakIt, move(1, 'produce', 'crash-before'), 2, 'step 1 takes no fault in a challenge'],
  [breakIt, move(4, 'comit', 'crash-before'), 2, 'step 4 has no comit that can take a fault; available: fetch,'],
  [breakIt, winningMove + winningMove.replace('moves:\n', ''), 3, 'step 4 has no commit-offset'],
  ['twice-without-a-crash', winningMove, 2, 'does not allow crash-before'],
])('%s rejects %j', async (id, text, line, message) => {
  expect(await gradeAsJson(id, text)).toEqual({
    exitCode: 2,
    result: 'error',
    message: 'The solution cannot run.',
    errors: [{ line, message: expect.stringContaining(message) }],
  });
});

test('a missing "|" is named as the cause', async () => {
  const { out } = await grade(fix, code(insert, 'commit offset').replace(' |', ''));
  expect(out).toContain('s.yaml:3: YAML joins these lines into one; write "billing: |" above them\n 3 | billing:\n');
});

test('bare SQL gets a starter file that can be graded', { tags: 'slow', timeout: 60_000 }, async () => {
  const [, starter = ''] = (await grade(fix, insert)).out.split('You can start from this file:');
  expect((await grade(fix, starter)).code).toBe(1);
});

test.each([
  ['duplicate-900', '--lang en', 'is not a challenge'],
  [fix, '--format html', 'supports only text, json and csv'],
  [fix, '--branch 1', 'cannot be used with'],
  [fix, '--predict', 'cannot be used with'],
  [fix, '--out s.yaml --force', 'is an input of this command'],
  [fix, '--save s.yaml --force', 'is an input of this command'],
  [fix, '--save a --out a', '--save'],
])('%s with --solution and %s is a usage error', async (id, flags, message) => {
  expect(await grade(id, code(insert), ...flags.split(' '))).toEqual({
    code: 2,
    signal: null,
    out: '',
    err: expect.stringContaining(message),
  });
});

test('winning moves can be saved as a scenario, and count as progress only on a terminal', () =>
  inFolder(async (cwd) => {
    writeFiles(cwd, { 's.yaml': winningMove });
    const args = ['run', breakIt, '--solution', 's.yaml'];
    const options = { cwd, env: { XDG_STATE_HOME: cwd } };
    await cli([...args, '--save', 'run.yaml'], options);
    const replay = await cli(['run', 'run.yaml'], options);
    expect([replay.code, replay.out, winsIn(cwd)]).toEqual([0, expect.stringContaining('boris-pays-once'), []]);
    await new SimulatedTerminal(args, options).shown(/Goal reached/);
    expect(winsIn(cwd)).toEqual([breakIt]);
  }));

test('`test` reports each listed solution that does not get its result', () =>
  inFolder(async (cwd) => {
    const entry = (operation: string) => `{ moves: [{ step: 4, operation: ${operation}, fault: crash-before }] }`;
    const entries = `{ a: ${entry('commit-offset')}, b: ${entry('fetch')}, c: ${entry('typo')} }`;
    const source = readFileSync(
      new URL(`../../../../../scenarios/challenges/${breakIt}.yaml`, import.meta.url),
      'utf8',
    );
    writeFiles(cwd, { 'c.yaml': source.replace('  solution:', `  must-win: ${entries}\n  must-lose: ${entries}\n$&`) });
    const ended = await cli(['test', 'c.yaml', '--no-snapshots'], { cwd });
    expect([ended.code, oneLine(ended.out).match(/must-\w+\.\w [^.]+/g)]).toEqual([
      1,
      ['must-win.b loses', 'must-win.c cannot run', 'must-lose.a wins', 'must-lose.c cannot run'],
    ]);
  }));
