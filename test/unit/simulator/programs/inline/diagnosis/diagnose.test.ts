// Each line of the two text files is one piece of code. Its role, if it is not a handler, comes first.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { diagnoseCode } from '../../../../../../src/simulator/programs/inline/diagnosis/diagnose.ts';
import { describeHint } from '../../../../../../src/simulator/programs/inline/diagnosis/hint.ts';
import type { CodeContext } from '../../../../../../src/simulator/programs/inline/diagnosis/source.ts';

const schema = `
  CREATE TABLE payments (event_id text PRIMARY KEY, customer text, amount integer);
  CREATE TABLE inbox (event_id text PRIMARY KEY);
  CREATE TABLE jobs (token integer, done boolean, status text, lease timestamptz);`;

const read = (name: string) =>
  readFileSync(new URL(name, import.meta.url), 'utf8')
    .trimEnd()
    .split('\n');

function diagnose(sample: string) {
  const [prefix = '', role = 'handler'] = /^(schema|endpoint|poller): /.exec(sample) ?? [];
  const text = sample
    .slice(prefix.length)
    .replaceAll(' ⏎ ', '\n')
    .replaceAll('MARK', 'INSERT INTO inbox VALUES (:event_id) ON CONFLICT DO NOTHING')
    .replaceAll('PAY', 'INSERT INTO payments VALUES (:event_id, :customer, :amount)');
  const hints = diagnoseCode(text, {
    role: role as CodeContext['role'],
    fields: ['event_id', 'customer', 'amount'],
    words: ['Anna', 'Boris'],
    topics: ['orders'],
    schema: role === 'schema' ? null : schema,
  });
  return { lines: text.split('\n'), hints };
}

test('each mistake gets its word, its cause and its corrected line', async () => {
  const samples = read('mistakes.txt');
  const report = samples.flatMap((sample) => [
    sample,
    ...diagnose(sample).hints.map((hint) => `    ${hint.line} [${hint.word}] ${describeHint(hint).en}`),
  ]);
  await expect(`${report.join('\n')}\n`).toMatchFileSnapshot('mistakes.expected.txt');
  expect(samples.filter((sample) => diagnose(sample).hints.length === 0)).toEqual([]);
});

test.each(read('valid.txt'))('%s gets no hint', (sample) => {
  expect(diagnose(sample).hints.map(({ cause }) => cause.en)).toEqual([]);
});

test('in half-typed code, every hint points at text that is there', { tags: 'slow' }, () => {
  const prefixes = [...read('mistakes.txt'), ...read('valid.txt')].flatMap((sample) =>
    [...sample.matchAll(/\W/g)].map(({ index }) => sample.slice(0, index + 1)),
  );
  const misplaced = prefixes.filter((prefix) => {
    const { lines, hints } = diagnose(prefix);
    return hints.some(({ line, column, word }) => word === '' || !lines[line - 1]?.startsWith(word, column - 1));
  });
  expect(misplaced).toEqual([]);
});
