import { describe, expect, it } from 'vitest';
import { withoutDeadLetters } from '../../../../src/verify/run/dead-letters.ts';
import { event, iso, lineOf, type Options, shifting, stamp, state, table, trainChecker, uuid } from './states.ts';

const invalid = JSON.stringify({ eventId: 'evt-1', amount: -50 });
const valid = JSON.stringify({ eventId: 'evt-2', amount: 700 });

type Store = (name: string, messages: string[], run: number) => Parameters<typeof state>;

const inEnvelopes: Store = (name, messages, run) =>
  messages.map((original, index) => event(name, null, { id: uuid(10 * run + index), at: iso(run + index), original }));

const inRows: Store = (name, messages, run) => [
  table(
    `${name}: id serial key, payload, at timestamptz`,
    ...messages.map((payload, index) => [index + 1, payload, stamp(run + index)]),
  ),
];

/** The service stores its first input under `name`, and adds the second to a total. */
function train(store: Store, { name = 'dlq', first = invalid, totals = [0, 700], lists = {} as Options } = {}) {
  const stateWith = (total: number, messages: string[], run = 3) =>
    state(table('accounts: id int4 key, total int4', [1, total]), ...store(name, messages, run));
  const runs = [1, 2].map((run) => [stateWith(0, [], run), ...totals.map((total) => stateWith(total, [first], run))]);
  return { ...trainChecker(() => state(), { runs, given: [first, valid], ...lists }), stateWith };
}

describe.each([
  ['an invalid input in a topic', inEnvelopes, invalid],
  ['an invalid input in a table', inRows, invalid],
  ['a malformed input in a topic', inEnvelopes, 'not JSON'],
  ['a malformed input in a table', inRows, 'not JSON'],
])('a baseline that dead-letters %s', (_title, store, first) => {
  const { lines, name, stateWith, checker, expected } = train(store, { first });

  it('makes a second copy a question, which either list answers', () => {
    const found = stateWith(700, [first, first]);
    const answer = (lists: Options) => train(store, { first, lists }).lines(found);
    expect(lines(found)).toEqual(['? copies of dlq']);
    expect(answer({ ignore: ['copies of dlq'] })).toEqual([]);
    expect(answer({ compare: ['copies of dlq'] })).toEqual(['dlq copy']);
  });

  it('reports another input in that sink as parked', () => {
    expect(name(stateWith(0, [first, valid]))).toBe('parked dlq');
  });

  it('does not let that dead letter excuse lost or duplicated work', () => {
    expect(name(stateWith(0, [first]))).toBe('lost');
    expect(name(stateWith(0, [first, first]))).toBe('lost');
    expect(name(stateWith(1400, [first, first]))).toBe('duplicated');
  });

  it('counts the first dead letter as an effect of its input', () => {
    expect(checker.compare(stateWith(0, []), stateWith(0, [first])).map(lineOf)).toEqual(['dlq extra']);
  });

  it('requires the dead letter', () => {
    expect(lines(stateWith(700, []))).toEqual(['dlq missing']);
  });

  it('removes only the new dead letters from a state', () => {
    expect(withoutDeadLetters(checker, stateWith(700, [first, valid]), expected)).toEqual(expected);
  });
});

describe('a copy of a business event is still a bug', () => {
  const withoutInput: Store = (name, messages, run) =>
    inEnvelopes(
      name,
      messages.map(() => 'evt-1'),
      run,
    );

  it.each([
    ['the topic has an ordinary name', inEnvelopes, 'refunds', [0, 700]],
    ['its input also changes a table', inEnvelopes, 'car-parked', [-50, 700]],
    ['no input does other work', inEnvelopes, 'car-parked', [0, 0]],
    ['it does not hold the whole input', withoutInput, 'car-parked', [0, 700]],
  ])('if %s', (_title, store, name, totals) => {
    const { lines, stateWith } = train(store, { name, totals });
    expect(lines(stateWith(totals[1]!, [invalid, invalid]))).toEqual([`${name} copy`]);
  });
});

it('a second dead letter with another offset is a question about copies, whose answer hides no loss', () => {
  const shift = shifting();
  const first = JSON.stringify({ email: 'boris@example.com', amount: -50 });
  const withOffsets: Store = (name, messages, run) =>
    messages.map((message, offset) =>
      event(name, null, message, { 'original-offset': offset + (run === 2 ? shift.offsets : 0) }),
    );
  const linesWith = (lists: Options) => {
    const { lines, stateWith } = train(withOffsets, { first, lists: { ...lists, shift } as Options });
    return [lines(stateWith(700, [first, first])), lines(stateWith(700, []))];
  };
  expect([{}, { ignore: ['copies of dlq'] }, { compare: ['copies of dlq'] }].map(linesWith)).toEqual([
    [['? copies of dlq'], ['dlq missing']],
    [[], ['dlq missing']],
    [['dlq copy'], ['dlq missing']],
  ]);
});
