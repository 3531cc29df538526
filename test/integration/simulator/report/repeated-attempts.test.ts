import { expect, test } from 'vitest';
import { handler, printLines, setup } from './story-report.ts';

const fails = 'SELECT 1 / 0\\ncommit offset';
const untilIdle = '{ run: a, until: idle }';

/** The failures and the lines that stand for omitted work. */
async function listFailures(code: string, steps: string, lang = 'en'): Promise<string[]> {
  const lines = await printLines(
    `${setup}processes: { a: ${handler(code)} }\nsteps: [${steps}]`,
    'run',
    '--lang',
    lang,
  );
  return lines.filter((line) => /^(?:✗|\.\.\.) /.test(line));
}

const failure = '✗ SELECT (line 1): error 22012';

test('a step shows a repeated failure once, and counts the other attempts', async () => {
  expect(await listFailures(fails, untilIdle)).toEqual([failure, '... a tries e1 9 more times, with the same result']);
  expect((await listFailures(fails, untilIdle, 'ru')).slice(1)).toEqual([
    '... a берётся за e1 ещё 9 раз, с тем же результатом',
  ]);
});

test('each step shows its own attempt', async () => {
  expect(await listFailures(fails, '{ run: a, times: 3 }')).toEqual([failure, failure, failure]);
});

test('an attempt that fails in another way is shown too', async () => {
  expect(await listFailures(fails, '{ run: a, until: idle, fault: { sql: { error: "40001" } } }')).toEqual([
    '✗ SELECT (line 1): error 40001 serialization_failure',
    failure,
    '... a tries e1 9 more times, with the same result',
  ]);
});

test('omitted attempts that differ are not counted as records', async () => {
  const failures = await listFailures(`send to orders\\n${fails}`, untilIdle);
  expect(failures).toEqual([
    ...Array(8).fill(failure.replace('line 1', 'line 2')),
    '... 2 more attempts at 1 record: unknown 2',
  ]);
});
