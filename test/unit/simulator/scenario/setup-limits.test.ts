import { expect, test } from 'vitest';
import { listDiagnostics } from './diagnose.ts';

const listErrors = (text: string) => listDiagnostics(`id: s\n${text}`).filter((line) => line.includes('wrong-value'));
const topics = (count: number) =>
  `topics:\n  small: { partitions: 1 }\n${Array.from({ length: count }, (_, index) => `  t${index}: { partitions: 1024 }\n`).join('')}`;
const tooManyPartitions = 'wrong-value: expected at most 200000 partitions across all topics';

test('only the topic or the step that exceeds the total of partitions gets an error', () => {
  expect(listErrors(`${topics(195)}steps: [{ say: hi }]`)).toEqual([]);
  expect(listErrors(`${topics(2000)}steps: [{ say: hi }]`)).toEqual([`199 ${tooManyPartitions}`]);
  const grow = (partitions: number) => `steps: [{ add-partitions: { topic: small, partitions: ${partitions} } }]`;
  expect([listErrors(topics(195) + grow(320)), listErrors(topics(195) + grow(321))]).toEqual([
    [],
    [`199 ${tooManyPartitions}`],
  ]);
});

test('the initial records have a total size', () => {
  const withRecords = (count: number) =>
    `topics: { t: { partitions: 1, records: [{ count: ${count}, value: ${'x'.repeat(10_000)} }] } }\nsteps: [{ say: hi }]`;
  expect([listErrors(withRecords(40_000)), listErrors(withRecords(100_000))]).toEqual([
    [],
    ['2 wrong-value: expected at most 400 MiB of records across all topics; lower "count" or shorten the value'],
  ]);
});
