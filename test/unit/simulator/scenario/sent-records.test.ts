import { expect, test } from 'vitest';
import { listDiagnostics } from './diagnose.ts';

const send = (word: string, times: number) =>
  `{ P: { ${word}: { topic: t, value: { event_id: e }, count: 100000 } }, times: ${times} }`;
const listErrors = (rest: string, language?: 'ru') =>
  listDiagnostics(`id: s\ntopics: { t: { partitions: 1 } }\n${rest}`, language).filter((text) =>
    text.includes('wrong-value'),
  );
const refusal = 'wrong-value: expected at most 1000000 records from all steps of a branch; lower "count" or "times"';

test('the steps of each branch may send a million records', () => {
  const steps = `steps: [${send('produce', 5)}]`;
  expect(listErrors(`${steps}\nbranches: { a: { ${steps} }, b: { ${steps} } }`)).toEqual([]);
});

test('only the step that exceeds the limit gets an error', () => {
  const steps = `steps:\n  - ${send('produce', 6)}\n  - ${send('enqueue', 6)}\n  - ${send('produce', 6)}`;
  expect(listErrors(steps)).toEqual([`5 ${refusal}`]);
  expect(listErrors(steps, 'ru')).toMatchInlineSnapshot(`
    [
      "5 wrong-value: ожидается не больше 1000000 записей в сумме по всем шагам ветки; уменьшите "count" или "times"",
    ]
  `);
});

test('the shared steps count towards the limit of a branch', () => {
  const text = `steps: [${send('produce', 10)}]\nbranches:\n  a: {}\n  b: { steps: [${send('produce', 1)}] }`;
  expect(listErrors(text)).toEqual([`6 ${refusal}`]);
});
