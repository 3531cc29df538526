import { expect, test } from 'vitest';
import { exploreScenario, type Handler } from '../../../src/index.ts';
import { charges, search, violated } from '../../support/modules/scenarios.ts';
import { consumer } from './kafka/services.ts';

const twoRecords = charges.replace(/ {2}- counter-matches-events.*\n/, '');
const twoPoisonRecords = twoRecords.replace('balance int', 'balance int CHECK (balance < 5)');

test('a handler that only a restart would repair is stuck, and the report has its error', async () => {
  const billing: Handler = () => {
    let firstPartition: number | undefined;
    return async ({ partition, commitOffset }) => {
      firstPartition ??= partition;
      if (partition !== firstPartition) throw new Error('unknown partition');
      await commitOffset();
    };
  };
  const { counterexample, text } = await exploreScenario(
    { yaml: twoRecords },
    { programs: { billing }, maxFaults: 0, quick: true },
  );
  expect(counterexample).toMatchObject({ faults: 0, violated: ['drained'] });
  expect(text.replace(/\s+/g, ' ')).toMatch(/Not restarted: billing\..* each delivery fails \(unknown partition/);
});

test('a handler that a fault has broken is still restarted', async () => {
  const billing: Handler = () => {
    let isBroken = false;
    return async ({ commitOffset }) => {
      if (isBroken) throw new Error('restart me');
      isBroken = true;
      await commitOffset();
      isBroken = false;
    };
  };
  const options = { programs: { billing }, faults: ['error'] } as const;
  expect(await exploreScenario({ yaml: twoRecords }, { ...options, quick: true })).toMatchObject({
    violated: [],
    complete: true,
  });
});

test('a search ends if a handler fails on two partitions in turn', async () => {
  const billing: Handler = () => () => Promise.reject(new Error('broken'));
  expect(await search(twoRecords, { billing }, { maxFaults: 0 })).toEqual(violated(0, 'drained'));
});

test('so does a search of inline code', async () => {
  const code = 'code: "UPDATE accounts SET balance = :amount\\ncommit offset"';
  const yaml = twoPoisonRecords.replace('group: billing }', `group: billing, ${code} }`);
  expect(await exploreScenario({ yaml }, { maxFaults: 0, quick: true })).toMatchObject({
    violated: ['drained'],
    complete: true,
  });
});

test('so does a search of an entry', { tags: 'slow' }, async () => {
  const result = await exploreScenario({ yaml: twoPoisonRecords }, { entries: consumer(), maxFaults: 0, quick: true });
  expect(result).toMatchObject({ violated: ['drained'], complete: true });
});
