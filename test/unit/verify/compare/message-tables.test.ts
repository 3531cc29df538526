import { expect, it } from 'vitest';
import { commit, event, state, table, trainChecker } from './states.ts';

const given = ['{"item":"tea","amount":30}'];

it.each([
  ['is marked after the produce', 'outbox', [0, 1], 'tea', 'outbox'],
  ['has an arbitrary name', 'pending', [0, 1], 'tea', 'outbox'],
  ['is inserted after the produce', 'outbox', [1, 1], 'tea', 'unsent-outbox'],
  ['shares no value with the event', 'outbox', [0, 1], 'ping', 'unsent-outbox'],
])(
  'the role of a table whose event has one renamed column, and that %s',
  (_title, name, producedBefore, what, role) => {
    const rows = (sent: string) => table(`${name}: item key, amount int4, sent bool`, ['tea', 30, sent]);
    const { checker } = trainChecker(() => state(rows('t'), event('out', null, { what })), {
      given,
      producedBefore,
      polled: [name],
      commits: [commit([], [rows('f')]), commit([rows('f')], [rows('t')])],
    });
    expect(checker.roles.kindOf({ kind: 'table', name })).toBe(role);
  },
);

it('finds the topics that bypass the outbox', () => {
  const payload = { item: 'tea', amount: 30 };
  const end = state(
    table('outbox: id key, payload jsonb', ['a', payload]),
    event('relayed', null, payload),
    event('mirrored', null, payload),
    event('direct', null, { sold: 'tea' }),
  );
  expect(trainChecker(() => end, { given }).checker.roles.evidence.messageTables.findDirectTargets()).toEqual([
    'direct',
  ]);
});

it('a job is parked by its attempts, not by their limit', () => {
  const payload = { item: 'tea', amount: 30 };
  const jobs = (...attempts: number[]) =>
    table(
      'outbox: id key, payload jsonb, attempts int4, max_attempts int4',
      ...attempts.map((n) => ['a', payload, n, 25]),
    );
  const { name } = trainChecker(() => state(table('orders: item key', ['tea']), jobs(), event('out', null, payload)), {
    given,
    polled: ['outbox'],
    commits: [commit([], [jobs(0)]), commit([jobs(0)], [jobs(1)]), commit([jobs(1)], [jobs()])],
  });
  expect([1, 25].map((n) => name(state(table('orders: item key', ['tea']), jobs(n))))).toEqual([
    'half-done lost',
    'parked outbox',
  ]);
});

it('an outbox is published if the envelope in each row holds a sent event', () => {
  const payloads = ['tea', 'milk'].map((item) => ({ item, amount: 30 }));
  const outbox = table(
    'outbox: id key, outgoing jsonb',
    ...payloads.map((payload, at) => [`m${at}`, [{ destination: 'out', payload }]]),
  );
  const findUnpublished = (sent: readonly object[]) => {
    const end = state(outbox, ...sent.map((payload) => event('out', null, payload)));
    const inputs = payloads.map((payload, at) => JSON.stringify({ id: `m${at}`, ...payload }));
    return trainChecker(() => end, { given: inputs }).checker.roles.evidence.messageTables.findUnpublished();
  };
  expect({ allSent: findUnpublished(payloads), oneSent: findUnpublished(payloads.slice(1)) }).toEqual({
    allSent: [],
    oneSent: ['outbox'],
  });
});
