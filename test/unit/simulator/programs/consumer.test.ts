import { describe, expect, test } from 'vitest';
import { assertDefined } from '../../../../src/common/base/assert.ts';
import { isApplied, type Outcome } from '../../../../src/common/model/names.ts';
import {
  type ConsumerStrategy,
  consumeNextHistoryEvent,
  newConsumerMemory,
  type OnUnknown,
} from '../../../../src/simulator/programs/history/consumer.ts';
import { historyVariants } from '../../../../src/simulator/programs/history/variants.ts';
import { type ConsumedRecord, KafkaError } from '../../../../src/simulator/programs/ports.ts';
import { consumed, fakePorts, type PortScript, topic } from '../../../support/fake-ports.ts';

const right = assertDefined(
  historyVariants.find(({ name }) => name === 'inbox'),
  'inbox',
).strategy;

/** Runs `units` units of work without a restart; by default one for each fetch. */
async function consume(
  script: PortScript,
  { strategy = right, onUnknown = 'continue' as OnUnknown, units = script.fetches.length } = {},
) {
  const { ports, calls, conclusions } = fakePorts(script);
  const memory = newConsumerMemory();
  const ends: string[] = [];
  for (let unit = 0; unit < units; unit++) ends.push(await consumeNextHistoryEvent(ports, memory, strategy, onUnknown));
  return { calls, conclusions, ends };
}

/** A strategy whose handler returns the given outcomes in order, without a database. */
function concluding(outcomes: readonly Outcome[], strategy: ConsumerStrategy = right): ConsumerStrategy {
  const left = [...outcomes];
  return {
    ...strategy,
    handle: async () => {
      const outcome = assertDefined(left.shift(), 'outcome');
      return isApplied(outcome) ? { outcome } : { outcome, error: new Error('no reply') };
    },
  };
}

/** The offsets that were sent to be committed, as `partition@offset`. */
function commits(calls: readonly string[]): string[] {
  return calls.filter((call) => call.startsWith('commit-offset')).map((call) => call.replace(/^.*-/, ''));
}

const at = (offset: number) => `${topic}-1@${offset}`;

describe('one record', () => {
  test('is fetched, handled in the database, concluded, and only then is its offset committed', async () => {
    expect(await consume({ fetches: [consumed(0)] })).toEqual({
      calls: ['fetch', 'begin', 'tryInbox', 'saveHistory', 'commit', 'conclude 0 applied', `commit-offset ${at(1)}`],
      conclusions: [{ offset: 0, outcome: 'applied', error: undefined }],
      ends: ['handled'],
    });
  });

  test('that is a duplicate also moves the offset', async () => {
    expect(await consume({ fetches: [consumed(4)], isNew: false })).toEqual({
      calls: ['fetch', 'begin', 'tryInbox', 'rollback', 'conclude 4 already-applied', `commit-offset ${at(5)}`],
      conclusions: [{ offset: 4, outcome: 'already-applied', error: undefined }],
      ends: ['handled'],
    });
  });

  test('with an unknown outcome propagates the same error and does not advance the offset', async () => {
    const value = new Error('no reply');
    const { calls, conclusions } = await consume({
      fetches: [consumed(0)],
      sqlFailure: { call: 'commit', value },
    });
    expect(calls).toEqual(['fetch', 'begin', 'tryInbox', 'saveHistory', 'commit', 'rollback', 'conclude 0 unknown']);
    expect(conclusions).toEqual([{ offset: 0, outcome: 'unknown', error: value }]);
    expect(conclusions[0]?.error).toBe(value);
  });

  test.each([
    ['null', null, new Error('the value is not a JSON object')],
    ['without an event id', '{}', new Error('the value has no text "event_id"')],
  ])('whose value is %s has an unknown outcome and causes no database call', async (_, value, error) => {
    expect(await consume({ fetches: [consumed(0, { value })] })).toEqual({
      calls: ['fetch', 'conclude 0 unknown'],
      conclusions: [{ offset: 0, outcome: 'unknown', error }],
      ends: ['handled'],
    });
  });
});

describe('a fetch', () => {
  test.each([
    ['gives nothing', null],
    ['fails', new KafkaError('TOPIC_AUTHORIZATION_FAILED', 'injected')],
  ])('that %s leaves the unit idle, and the next unit fetches again', async (_, nothing) => {
    const { calls, ends } = await consume({ fetches: [nothing, consumed(0)] }, { strategy: concluding(['applied']) });
    expect(ends).toEqual(['idle', 'handled']);
    expect(calls).toEqual(['fetch', 'fetch', 'conclude 0 applied', `commit-offset ${at(1)}`]);
  });
});

interface Lesson {
  readonly what: string;
  /** The records in fetch order, each with its outcome. */
  readonly deliveries: readonly (readonly [record: ConsumedRecord, outcome: Outcome])[];
  readonly strategy?: Partial<ConsumerStrategy>;
  readonly failingCommits?: readonly number[];
  readonly committed: readonly string[];
}

const lessons: readonly Lesson[] = [
  {
    what: 'each resolved record in turn',
    deliveries: [
      [consumed(3), 'applied'],
      [consumed(4), 'already-applied'],
    ],
    committed: ['1@4', '1@5'],
  },
  {
    what: 'nothing over an unknown record, however many later ones are resolved',
    deliveries: [
      [consumed(0), 'unknown'],
      [consumed(1), 'applied'],
      [consumed(2), 'already-applied'],
    ],
    committed: [],
  },
  {
    what: 'all waiting records in one commit once the unknown record is resolved',
    deliveries: [
      [consumed(0), 'unknown'],
      [consumed(1), 'applied'],
      [consumed(0), 'already-applied'],
    ],
    committed: ['1@2'],
  },
  {
    what: 'each partition separately',
    deliveries: [
      [consumed(0), 'unknown'],
      [consumed(0, { partition: 2 }), 'applied'],
      [consumed(1), 'applied'],
      [consumed(1, { partition: 2 }), 'applied'],
    ],
    committed: ['2@1', '2@2'],
  },
  {
    what: 'nothing for a redelivered record',
    deliveries: [
      [consumed(0), 'applied'],
      [consumed(0), 'already-applied'],
      [consumed(1), 'applied'],
    ],
    committed: ['1@1', '1@2'],
  },
  {
    what: 'past the offsets that a forward jump skips',
    deliveries: [
      [consumed(0), 'applied'],
      [consumed(5), 'applied'],
    ],
    committed: ['1@1', '1@6'],
  },
  {
    what: 'nothing past an unknown record, even after a forward jump',
    deliveries: [
      [consumed(0), 'unknown'],
      [consumed(5), 'applied'],
    ],
    committed: [],
  },
  {
    what: 'past an unknown record that retention has deleted',
    deliveries: [
      [consumed(0), 'unknown'],
      [consumed(1, { logStart: 1 }), 'applied'],
    ],
    committed: ['1@2'],
  },
  {
    what: 'again after a commit that failed, with the next record',
    deliveries: [
      [consumed(0), 'applied'],
      [consumed(1), 'applied'],
    ],
    failingCommits: [1],
    committed: ['1@1', '1@2'],
  },
  {
    // Reading began at offset 1, so record 0 was never resolved. Once it is read with an unknown outcome, it blocks
    // later records.
    what: 'nothing past an unknown record that a seek has fetched from below the first position',
    deliveries: [
      [consumed(1), 'applied'],
      [consumed(0), 'unknown'],
      [consumed(1), 'already-applied'],
      [consumed(2), 'applied'],
    ],
    committed: ['1@2'],
  },
  {
    what: '(rule `highest`) past the highest resolved record, over an unknown one',
    strategy: { checkpoint: 'highest' },
    deliveries: [
      [consumed(0), 'unknown'],
      [consumed(1), 'applied'],
      [consumed(2), 'unknown'],
    ],
    committed: ['1@2'],
  },
  {
    what: '(unknown resolves) past every record, whatever its outcome',
    strategy: { commitsPastUnknown: true },
    deliveries: [
      [consumed(0), 'unknown'],
      [consumed(1), 'applied'],
    ],
    committed: ['1@1', '1@2'],
  },
];

test.each(lessons.map((row) => [row.what, row] as const))('the consumer commits %s', async (_, lesson) => {
  const { deliveries, failingCommits = [], committed } = lesson;
  const strategy = concluding(
    deliveries.map(([, outcome]) => outcome),
    { ...right, ...lesson.strategy },
  );
  const { calls, conclusions, ends } = await consume(
    { fetches: deliveries.map(([record]) => record), failingCommits },
    { strategy },
  );
  expect(commits(calls)).toEqual(committed);
  expect(conclusions.map(({ offset, outcome }) => [offset, outcome])).toEqual(
    deliveries.map(([{ offset }, outcome]) => [offset, outcome]),
  );
  expect(ends).toEqual(deliveries.map(() => 'handled'));
});

describe('committing before handling', () => {
  const early: ConsumerStrategy = { ...right, commitOffset: 'before' };

  test('sends the offset before the database has seen the event, and never again', async () => {
    const { calls } = await consume({ fetches: [consumed(0)] }, { strategy: early });
    expect(calls).toEqual([
      'fetch',
      `commit-offset ${at(1)}`,
      'begin',
      'tryInbox',
      'saveHistory',
      'commit',
      'conclude 0 applied',
    ]);
  });

  test("continues when that commit fails, and when the record's outcome is unknown", async () => {
    const { calls, ends } = await consume(
      { fetches: [consumed(0), consumed(1)], failingCommits: [1] },
      { strategy: concluding(['unknown', 'applied'], early) },
    );
    expect(calls).toEqual([
      'fetch',
      `commit-offset ${at(1)}`,
      'conclude 0 unknown',
      'fetch',
      `commit-offset ${at(2)}`,
      'conclude 1 applied',
    ]);
    expect(ends).toEqual(['handled', 'handled']);
  });
});

describe('after unknown', () => {
  const deliveries: Record<OnUnknown, { calls: string[]; ends: string[] }> = {
    continue: {
      calls: ['fetch', 'conclude 0 unknown', 'fetch', 'conclude 1 applied'],
      ends: ['handled', 'handled'],
    },
    'seek-back': {
      calls: ['fetch', 'conclude 0 unknown', `seek ${at(0)}`, 'fetch', 'conclude 1 applied'],
      ends: ['handled', 'handled'],
    },
    stop: { calls: ['fetch', 'conclude 0 unknown'], ends: ['handled', 'stopped'] },
  };

  test.each(Object.keys(deliveries) as OnUnknown[])('the consumer follows on-unknown: %s', async (onUnknown) => {
    const { calls, ends } = await consume(
      { fetches: [consumed(0), consumed(1)] },
      { strategy: concluding(['unknown', 'applied']), onUnknown },
    );
    expect({ calls, ends }).toEqual(deliveries[onUnknown]);
  });

  test.each(['seek-back', 'stop'] as const)('%s does not affect a resolved record', async (onUnknown) => {
    const { calls } = await consume(
      { fetches: [consumed(0), consumed(1)] },
      { strategy: concluding(['applied', 'already-applied']), onUnknown },
    );
    expect(calls).toEqual([
      'fetch',
      'conclude 0 applied',
      `commit-offset ${at(1)}`,
      'fetch',
      'conclude 1 already-applied',
      `commit-offset ${at(2)}`,
    ]);
  });

  test('the consumer reads again after a restart', async () => {
    const strategy = concluding(['unknown', 'applied']);
    const first = fakePorts({ fetches: [consumed(0)] });
    await consumeNextHistoryEvent(first.ports, newConsumerMemory(), strategy, 'stop');
    const second = fakePorts({ fetches: [consumed(0)] });
    expect(await consumeNextHistoryEvent(second.ports, newConsumerMemory(), strategy, 'stop')).toBe('handled');
    expect(second.calls).toEqual(['fetch', 'conclude 0 applied', `commit-offset ${at(1)}`]);
  });
});
