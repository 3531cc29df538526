import { describe, expect, test } from 'vitest';
import { exploreScenario } from '../../../../src/index.ts';
import { charges, held, violated } from '../../../support/modules/scenarios.ts';
import { withSlowRows } from '../../../support/slow.ts';
import { batch, consumer, outbox, relay, search } from './services.ts';

const wrongBalance = violated(1, 'counter-matches-events');
const stuck = violated(1, 'drained');
const onePayment = batch.replace(/.*e2.*\n/, '');

describe('a search of a kafkajs consumer', { timeout: 120_000 }, () => {
  withSlowRows(test, { except: ['correct', 'swallows'] }).each([
    ['correct', held],
    ['swallows', wrongBalance],
    ['not-awaited', wrongBalance],
    ['cache-first', wrongBalance],
    ['batch-returns', wrongBalance],
    ['batch-correct', held],
  ])('judges the design %s', async (DESIGN, expected) => {
    expect(await search(onePayment, consumer({ DESIGN }))).toEqual(expected);
  });

  test.each([
    [{ DESIGN: 'resumes' }, held],
    [{ DESIGN: 'never-resumes' }, stuck],
    [{ DESIGN: 'exits', LISTENS: 'yes' }, held],
    [{ DESIGN: 'stops', LISTENS: 'yes' }, stuck],
    // Nothing keeps Node running, so the service is restarted.
    [{ DESIGN: 'stops' }, held],
    // The broker closes the idle connection of the producer.
    [{ DESIGN: 'stops', PRODUCES: 'yes' }, held],
    // Only a fetch that fails more often than kafkajs retries it stops this consumer.
    [{ DESIGN: 'exits', NO_RESTART: 'yes', LISTENS: 'yes' }, stuck],
  ])('follows its lifecycle after an error: %o', async (variables, expected) => {
    expect(await search(onePayment, consumer(variables), { faults: ['error'] })).toEqual(expected);
  });

  test.each(['correct', 'exits'])(
    'ends if a record always fails in the design %s',
    { tags: 'slow' },
    async (DESIGN) => {
      const poisoned = onePayment.replace('balance int', 'balance int CHECK (balance < 5)');
      expect(await search(poisoned, consumer({ DESIGN }), { maxFaults: 0 })).toEqual(violated(0, 'drained'));
    },
  );

  test.each([
    ['correct', held],
    ['not-awaited', wrongBalance],
  ])('sends SIGTERM to the design %s', async (DESIGN, expected) => {
    const entries = consumer({ DESIGN, STOPS_GRACEFULLY: 'yes' });
    expect(await search(onePayment, entries, { faults: ['shutdown'] })).toEqual(expected);
  });

  test.each([
    ['correct', held],
    ['manual', held],
    ['buffers', wrongBalance],
  ])('takes the partitions from the design %s', async (DESIGN, expected) => {
    expect(await search(onePayment, consumer({ DESIGN }), { faults: ['rebalance'] })).toEqual(expected);
  });

  withSlowRows(test, { except: ['waits-for-two'] }).each([
    ['correct', held],
    ['waits-for-two', wrongBalance],
  ])('also delivers a batch record by record to the design %s', async (DESIGN, expected) => {
    expect(await search(batch, consumer({ DESIGN }), { faults: ['crash-before'] })).toEqual(expected);
  });

  test('finds a batch that is committed although a failed heartbeat has ended it', { tags: 'slow' }, async () => {
    expect(await search(batch, consumer({ DESIGN: 'leaves-batch' }), { faults: ['rebalance'] })).toEqual(wrongBalance);
  });

  test('finds a loss early with two instances, although the second one repairs most schedules', {
    tags: 'slow',
  }, async () => {
    const options = { processes: 2, faults: ['crash-after'], budget: { schedules: 30 } } as const;
    expect(await search(charges, consumer({ DESIGN: 'not-awaited' }), options)).toEqual(wrongBalance);
  });

  test.each([
    ['manual', 'held', 'held'],
    ['goes-on', 'held', 'violated'],
  ])('sends another record after an error to the design %s', { tags: 'slow' }, async (DESIGN, ...expected) => {
    const options = { entries: consumer({ DESIGN }), faults: ['error'], depth: 1 } as const;
    const alone = await exploreScenario({ yaml: onePayment }, { ...options, quick: true });
    const followed = await exploreScenario({ yaml: `${onePayment}survives: [outages]` }, options);
    expect([alone.verdict, followed.verdict]).toEqual(expected);
  });

  test('tries a rebalance as a part of races', { tags: 'slow' }, async () => {
    const yaml = `${onePayment}survives: [races]`;
    const entries = consumer({ DESIGN: 'buffers' });
    const { verdict, text } = await exploreScenario({ yaml }, { entries, faults: ['crash-before'] });
    expect([verdict, text]).toEqual(['violated', expect.stringContaining('billing lost its partitions')]);
  });
});

describe('a search of a kafkajs relay', { timeout: 120_000 }, () => {
  withSlowRows(test, { except: ['correct', 'gives-up'] }).each([
    ['correct', held],
    ['marks-first', violated(1, 'no-lost-event')],
    ['no-acks', violated(1, 'no-lost-event')],
    ['gives-up', violated(1, 'no-lost-event')],
  ])('judges the design %s', async (DESIGN, expected) => {
    expect(await search(outbox, relay({ DESIGN }), { faults: ['crash-before', 'lost-request'] })).toEqual(expected);
  });

  test.each([
    // The client's retries alone would use up the 20 attempts.
    [{ SENDS: '6' }, 'violated'],
    [{ SENDS: '1', RETRIES: '15' }, 'violated'],
    [{ SENDS: '1', RETRIES: '1000' }, 'held'],
  ])(
    'counts only the sends of the code as attempts in an outage: %o',
    { tags: 'slow' },
    async (variables, expected) => {
      const entries = relay({ DESIGN: 'gives-up', ...variables });
      const { verdict } = await exploreScenario({ yaml: `${outbox}survives: [outages]` }, { entries, faults: [] });
      expect(verdict).toBe(expected);
    },
  );
});
