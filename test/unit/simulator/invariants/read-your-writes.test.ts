import { expect, test } from 'vitest';
import type { Evidence } from '../../../../src/simulator/invariants/invariant.ts';
import { evaluateCases, holds, notExercised, type TraceCase, violated } from '../../../support/trace-builder.ts';

const unseen = (step: number, wrote: string, saw: string, client = 'U'): Evidence => ({
  code: 'own-write-unseen',
  step,
  args: { client, item: 'order', wrote, saw },
});

const cases: readonly TraceCase[] = [
  {
    what: 'is not exercised without a read',
    trace: (t) => t.step().writes('U', 'order', 'new'),
    verdict: notExercised,
  },
  {
    what: 'is not exercised without a write',
    trace: (t) => t.step().reads('U', 'order'),
    verdict: notExercised,
  },
  {
    what: 'is not exercised by the writes of other clients',
    trace: (t) => t.step().writes('V', 'order', 'new').reads('U', 'order'),
    verdict: notExercised,
  },
  {
    what: 'is not exercised by a read of another item',
    trace: (t) => t.step().writes('U', 'order', 'new').reads('U', 'bill'),
    verdict: notExercised,
  },
  {
    what: 'is not exercised by an unacknowledged write',
    trace: (t) => t.step().writes('U', 'order', 'new', { client: 'no-reply' }).reads('U', 'order'),
    verdict: notExercised,
  },
  {
    what: 'holds if the read shows the written value',
    trace: (t) => t.step().writes('U', 'order', 'new').reads('U', 'order', 'new'),
    verdict: holds,
  },
  {
    what: 'holds if the read shows a later version from any client',
    trace: (t) => t.step().writes('U', 'order', 'new').writes('V', 'order', 'paid').reads('U', 'order', 'paid'),
    verdict: holds,
  },
  {
    what: 'holds if another client has deleted the item',
    trace: (t) => t.step().writes('U', 'order', 'new').writes('V', 'order', null).reads('U', 'order'),
    verdict: holds,
  },
  {
    what: 'holds if a repeated value may be the later version',
    trace: (t) =>
      t.step().writes('U', 'order', 'a').writes('U', 'order', 'b').writes('V', 'order', 'a').reads('U', 'order', 'a'),
    verdict: holds,
  },
  {
    what: 'holds if the read or the write names no value',
    trace: (t) => t.step().writes('U', 'order').reads('U', 'order', null).reads('U', 'order', 'anything'),
    verdict: holds,
  },
  {
    what: 'holds if the read shows a later write that was never acknowledged',
    trace: (t) =>
      t.step().writes('U', 'order', 'a').writes('V', 'order', 'b', { client: 'crashed' }).reads('U', 'order', 'b'),
    verdict: holds,
  },
  {
    what: 'is violated if the item is not found, at the step of the read',
    trace: (t) => t.step().writes('U', 'order', 'new').step().reads('U', 'order').step(),
    verdict: violated(unseen(2, 'new', '-')),
  },
  {
    what: 'is violated if the read shows the initial value',
    trace: (t) =>
      t.step().insert('tickets.outbox', 'order', 'new').writes('U', 'order', 'paid').reads('U', 'order', 'new'),
    verdict: violated(unseen(1, 'paid', 'new')),
  },
  {
    what: 'is not exercised by a value that is neither the initial one nor from a declared write',
    trace: (t) => t.step().writes('U', 'order', 'new').reads('U', 'order', 'paid'),
    verdict: notExercised,
  },
  {
    what: 'is not exercised after a deletion that is not a declared write',
    trace: (t) =>
      t
        .step()
        .insert('tickets.outbox', 'order', 'new')
        .writes('U', 'order', 'new')
        .delete('tickets.outbox', 'order', 'new')
        .reads('U', 'order'),
    verdict: notExercised,
  },
  {
    what: 'is violated if the read shows an earlier write of the same client',
    trace: (t) => t.step().writes('U', 'order', 'new').writes('U', 'order', 'paid').reads('U', 'order', 'new'),
    verdict: violated(unseen(1, 'paid', 'new')),
  },
  {
    what: 'is violated if the read finds an item that the client has deleted',
    trace: (t) => t.step().writes('U', 'order', 'new').writes('U', 'order', null).reads('U', 'order', 'new'),
    verdict: violated(unseen(1, '-', 'new')),
  },
  {
    what: 'counts a late acknowledgement from its arrival, and the write from when it was applied',
    trace: (t) =>
      t
        .step()
        .writes('U', 'order', 'a', { client: 'waiting' })
        .reads('U', 'order')
        .writes('V', 'order', 'b')
        .writes('U', 'order', 'a', { id: 1, client: 'ok' })
        .reads('U', 'order', 'b')
        .step()
        .reads('U', 'order'),
    verdict: violated(unseen(2, 'a', '-')),
  },
  {
    what: 'forgets the writes of a client that has crashed',
    trace: (t) =>
      t.step().writes('U', 'order', 'new').process('crashed', 'U').process('started', 'U').reads('U', 'order'),
    verdict: notExercised,
  },
];

test.each(evaluateCases('read-your-writes', cases))('%s', (_, judge) => {
  const [found, expected] = judge();
  expect(found).toEqual(expected);
});
