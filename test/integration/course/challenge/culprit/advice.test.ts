import { afterAll, expect, test } from 'vitest';
import { findMissingPiece } from '../../../../../src/course/challenge/culprit/missing-piece.ts';
import { FailingSchedule, type Loss } from '../../../../../src/course/challenge/culprit/screening.ts';
import type { PartTexts } from '../../../../../src/course/challenge/edited-challenge.ts';
import { gradeCode } from '../../../../../src/course/challenge/grade-code.ts';
import { CachingServerPool } from '../../../../../src/explore/reply-cache/caching-server-pool.ts';
import { loadFile } from '../../../../../src/simulator/load/load.ts';
import { readScenario } from '../../../../../src/simulator/load/scenario-files.ts';
import { cli, inFolder } from '../../../../support/cli.ts';
import { openServer } from '../../../../support/server.ts';
import { writeFiles } from '../../../../support/write-files.ts';
import { billing } from '../solutions.ts';

const server = openServer();
afterAll(() => server.close());

const pay = 'INSERT INTO payments VALUES (:event_id, :customer, :amount)';
const mark = (table: string) => `INSERT INTO ${table} VALUES (:event_id) ON CONFLICT DO NOTHING`;
const guarded = (table: string) => [mark(table), 'if row', pay, 'end'];
const payments = 'CREATE TABLE payments (event_id text, customer text, amount integer);';
const withTables = (lines: string[], tables: string) => ({ ...billing(lines), 'schema:billing': payments + tables });

async function findMissing(challenge: string, texts: PartTexts): Promise<string | undefined> {
  const loaded = loadFile(readScenario(challenge), 'en');
  const loss = (await gradeCode(loaded, texts, server)) as Loss;
  return (await findMissingPiece(new FailingSchedule(loaded, loss), texts, new CachingServerPool(server)))?.en;
}

test('names a table that is read and never written', async () => {
  const texts = billing(['SELECT 1 FROM inbox WHERE event_id = :event_id', 'if no row', pay, 'end', 'commit offset']);
  expect(await findMissing('save-boris', texts)).toBe(
    "In the runs of your solution, billing never commits a write to the table inbox. In the author's, it does.",
  );
});

test("names one difference from the author's runs, with the student's names", { tags: 'slow' }, async () => {
  const solutions = {
    'no table': withTables([pay, 'commit offset'], ''),
    'no key': withTables([...guarded('seen'), 'commit offset'], 'CREATE TABLE seen (id text);'),
    'no transaction': withTables([...guarded('seen'), 'commit offset'], 'CREATE TABLE seen (id text PRIMARY KEY);'),
    'no transaction, and a third table': withTables(
      [...guarded('seen').toSpliced(2, 0, mark('log')), 'commit offset'],
      'CREATE TABLE seen (id text PRIMARY KEY); CREATE TABLE log (id text);',
    ),
    'an early commit': withTables(
      ['commit offset', 'BEGIN', ...guarded('seen'), 'COMMIT'],
      'CREATE TABLE seen (id text PRIMARY KEY);',
    ),
    'a key on the offset': withTables(
      ['BEGIN', ...guarded('seen').with(0, mark('seen').replace(':event_id', ':offset')), 'COMMIT', 'commit offset'],
      'CREATE TABLE seen (id text PRIMARY KEY);',
    ),
    'no offset commit': withTables(['BEGIN', ...guarded('seen'), 'COMMIT'], 'CREATE TABLE seen (id text PRIMARY KEY);'),
    'only wrong values': withTables(
      [
        'BEGIN',
        ...guarded('seen').with(2, "INSERT INTO payments VALUES (:event_id, 'x', 0)"),
        'COMMIT',
        'commit offset',
      ],
      'CREATE TABLE seen (id text PRIMARY KEY);',
    ),
  };
  const pieces: Record<string, unknown> = {};
  for (const [name, texts] of Object.entries(solutions)) pieces[name] = await findMissing('two-billings', texts);
  expect(pieces).toMatchSnapshot();
});

const toFile = (lines: readonly string[], schema = '') =>
  `${schema && `schema: |\n  ${payments}\n  ${schema}\n`}code: |\n${lines.map((line) => `  ${line}\n`).join('')}`;
const inbox = ['BEGIN', ...guarded('inbox'), 'COMMIT', 'commit offset'];

test.for<[string, string, string]>([
  [
    'a line that the explanation names',
    'move-the-commit',
    toFile(['BEGIN', mark('inbox'), 'if row', pay, 'COMMIT', 'commit offset', 'end']),
  ],
  ['a line of an error section', 'work-and-bookmark', toFile([...inbox, 'on any error', 'ROLLBACK', 'commit offset'])],
  [
    'a row that the relay never selects',
    'keep-every-order',
    toFile([
      'BEGIN',
      'INSERT INTO orders VALUES (:event_id, :customer, :amount)',
      'INSERT INTO outbox VALUES (:event_id, :customer, :amount, true)',
      'COMMIT',
      'send',
    ]),
  ],
  [
    'no edit that only makes a wrong statement fail',
    'keep-every-order',
    toFile([
      'BEGIN',
      'INSERT INTO orders VALUES (:event_id, :customer, :amount)',
      'COMMIT',
      'INSERT INTO outbox VALUES (:event_id, :customer, :amount, true)',
    ]),
  ],
  ['a table that is not in the file', 'two-billings', toFile(inbox)],
  [
    'an index that is not unique',
    'two-billings',
    toFile(
      inbox.with(1, 'INSERT INTO seen_msgs (msg_id) VALUES (:event_id) ON CONFLICT DO NOTHING'),
      'CREATE TABLE seen_msgs (id serial PRIMARY KEY, msg_id text NOT NULL);\n  CREATE INDEX seen_idx ON seen_msgs (msg_id);',
    ),
  ],
  [
    'nothing but the offer of a hint',
    'save-boris',
    toFile(['BEGIN', mark('inbox'), pay.replace(':amount', '0'), 'COMMIT', 'commit offset']),
  ],
])('a loss starts with its verdict, and ends with %s', { tags: 'slow' }, ([, challenge, solution]) =>
  inFolder(async (cwd) => {
    writeFiles(cwd, { 's.yaml': solution });
    const { out } = await cli(['run', challenge, '--solution', 's.yaml'], { cwd, input: null });
    const blocks = out.trim().split('\n\n');
    expect([blocks[0], ...blocks.slice(-2)].join('\n\n')).toMatchSnapshot();
  }),
);
