import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { Producer } from '../../../../src/servers/kafka/producer/producer.ts';
import { labWith, newRecord } from '../../../support/kafka/rules/lab.ts';
import { rulesWithRows } from '../../../support/kafka/rules-with-rows.ts';
import { differs, refusedBeforehand } from './differs.ts';
import { recordingsOf } from './rules.ts';
import { simulate } from './simulated.ts';

const folder = new URL('./schedules/', import.meta.url);
const namesWith = (extension: string) =>
  readdirSync(folder).flatMap((file) => (file.endsWith(extension) ? [file.slice(0, -extension.length)] : []));
const read = (file: string) => readFileSync(new URL(file, folder), 'utf8');

const schedules = namesWith('.yaml');

describe('the simulation matches the results recorded from Kafka', () => {
  it.each(schedules)('%s', async (name) => {
    const simulated = await simulate(read(`${name}.yaml`));
    const recorded = read(`${name}.txt`);
    const refused = refusedBeforehand[name];
    if (refused !== undefined) expect([...new Set(simulated.trim().split('\n'))]).toEqual([refused]);
    else if (name in differs) {
      expect(simulated, 'It agrees now: take it out of differs.ts.').not.toBe(recorded);
      await expect(simulated).toMatchFileSnapshot(`known-differences/${name}.txt`);
    } else expect(simulated).toBe(recorded);
  });
});

it('records without a key stay in a partition as long as with the Java client', () => {
  const lines = [100, 1000, 5000].map((bytes) => {
    const producer = new Producer(labWith(0, 0));
    const record = newRecord({ key: null, partition: null, value: 'x'.repeat(bytes) });
    const partitions = Array.from({ length: 200 }, () => producer.enqueue(record).record.partition);
    return `${bytes} bytes: ${partitions.indexOf(1)} records\n`;
  });
  expect(lines.join('')).toBe(read('../keyless-batches.txt'));
});

/** The rules of Kafka as `test/support/kafka/rules` numbers them, also those that the simulated log does not follow. */
const allRules = [
  '1.3',
  ...Object.entries({ L: 12, C: 15, G: 18, R: 11, P: 10, T: 5, X: 9, N: 4 }).flatMap(([letter, count]) =>
    Array.from({ length: count }, (_, index) => `${letter}${index + 1}`),
  ),
];

describe('the recordings', () => {
  it('exist for every schedule, with no extras', () => {
    expect(namesWith('.txt')).toEqual(schedules);
    const listed = [...Object.keys(differs), ...Object.keys(refusedBeforehand)];
    expect(listed.filter((name) => !schedules.includes(name))).toEqual([]);
  });

  it('cover every rule that can be recorded', async () => {
    expect(Object.keys(recordingsOf).sort()).toEqual([...allRules].sort());
    const shown = Object.entries(recordingsOf).filter(([, recordings]) => typeof recordings !== 'string');
    expect((await rulesWithRows()).filter((rule) => !shown.some(([name]) => name === rule))).toEqual([]);
    const exists = (name: string) => schedules.includes(name) || existsSync(new URL(`../${name}.txt`, folder));
    expect(shown.flatMap(([, recordings]) => recordings).filter((name) => !exists(name))).toEqual([]);
  });
});
