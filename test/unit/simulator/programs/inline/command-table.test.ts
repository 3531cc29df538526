import { expect, test } from 'vitest';
import { describeVocabulary } from '../../../../../src/course/challenge/fields.ts';
import { meaningLines } from '../../../../../src/course/report/challenge/keywords.ts';
import { commandList, isAction } from '../../../../../src/simulator/programs/inline/commands.ts';
import { splitInstructions } from '../../../../../src/simulator/programs/inline/split.ts';
import { Formatter } from '../../../../../src/simulator/report/formatter.ts';
import { loadScenario } from '../../../../../src/simulator/scenario/load.ts';

test.each(commandList.flatMap((command) => command.forms.map((form) => [form, command] as const)))(
  '"%s" ends the statement above it, and is a form of exactly one command',
  (form, command) => {
    expect(splitInstructions(`SELECT * FROM t\n${form}`).map(({ text }) => text)).toEqual(['SELECT * FROM t', form]);
    expect(commandList.filter(({ pattern }) => pattern.test(form))).toEqual([command]);
    if (isAction(command)) expect(command.parse(command.pattern.exec(form)?.groups ?? {})).not.toBeNull();
  },
);

test('the help of a challenge lists the commands that its code uses, and those that all code has', () => {
  const loaded = loadScenario(`id: mail
databases: { d: { schema: CREATE TABLE t (id int) } }
processes: { job: { program: poller, database: d, code: effect mail } }
invariants: [effect-once]
steps: [run: job]
challenge:
  goal: Sleep.
  solution: { code: { job: wait for notification } }`);
  if (loaded.kind !== 'scenario') return expect.fail(JSON.stringify(loaded.diagnostics));
  const format = new Formatter('en', { columns: 120, color: 0, tables: 'changed' });
  expect(meaningLines(describeVocabulary('job', loaded.scenario), format)).toEqual([
    'A column returned by an earlier statement is also available, as :name.',
    '  effect NAME: calls an external service; "key :name" adds an idempotency key',
    '  wait for notification: sleeps until a notification arrives; "or 5s" adds a timeout',
    '  if row … else … end: checks whether the last statement returned or changed a row; "if no row" checks the opposite',
    '  for each row … end: repeats the enclosed lines for each row that the last statement returned',
    '  on duplicate: the lines below it run after a unique key violation',
    '  on bad data: the lines below it run if PostgreSQL rejects a value',
    '  on error 40001: the lines below it run after an error with this SQLSTATE',
    '  on any error: the lines below it run after any error',
    'An error stops the code and rolls back its transaction.',
  ]);
});
