import { beforeAll, describe, expect, it } from 'vitest';
import { withSlowRows } from '../../../support/slow.ts';
import { FAULTS, type Fault, shop } from './model.ts';
import { createChecker, event, lineOf, stamp, state, table, uuid } from './states.ts';

const SEEDS = 25;
const seeds = Array.from({ length: SEEDS }, (_, seed) => seed);

const NAMES: Record<Fault, string[]> = {
  twice: ['duplicated'],
  'debit twice': ['duplicated'],
  'marker alone': ['lost'],
  skipped: ['lost'],
  'event lost': ['half-done lost'],
  'new event id': ['duplicated'],
  phantom: ['half-done phantom'],
  'call twice': ['duplicated'],
  'other order': ['half-done phantom'],
  'item lost': ['lost', 'half-done phantom'],
};

withSlowRows(describe, { only: ['more'] }).each([
  ['the first', seeds.slice(0, 4)],
  ['more', seeds.slice(4)],
])('random services from %s seeds', (_, chosen) => {
  let shops: ReturnType<typeof generate>[];
  beforeAll(() => {
    shops = chosen.map(generate);
  });

  function generate(seed: number) {
    const made = shop(seed);
    return { seed, ...made, checker: createChecker(made) };
  }

  it('cause no false positives with new ids, shifted sequences and times, duplicates, retries and reordering', () => {
    const alarms = shops.flatMap(({ seed, design, checker, runs, play }) =>
      runs[0]!.flatMap((expected, count) =>
        [runs[1]![count]!, play(3, count, true), play(4, count, true)].flatMap((found) => {
          const lines = checker.compare(expected, found).map(lineOf);
          return lines.length === 0 ? [] : [JSON.stringify({ seed, count, lines, design })];
        }),
      ),
    );
    expect(alarms.slice(0, 5)).toEqual([]);
  });

  it.each(FAULTS)('have one real bug detected despite the noise, and reported concisely by name: %s', (kind) => {
    const mistakes = shops.flatMap(({ seed, design, checker, runs, play, inputs, random }) => {
      const at = random(inputs.length);
      const count = at + 1 + random(inputs.length - at);
      const before = runs[0]![at]!;
      const expected = runs[0]![count]!;
      const found = play(5, count, true, { kind, at });
      const lines = checker.compare(expected, found).map(lineOf);
      const name = Object.values(checker.diagnose({ before, expected, found })).slice(0, 2).join(' ');
      // One input writes at most eight rows, events and calls.
      const isRight = lines.length >= 1 && lines.length <= 8 && NAMES[kind].includes(name);
      return isRight ? [] : [JSON.stringify({ seed, at, count, name, lines, design })];
    });
    expect(mistakes.slice(0, 5)).toEqual([]);
  });
});

describe('a large state', { tags: 'slow' }, () => {
  it('reveals a single changed row among 100,000 seed rows', () => {
    const seed = table('accounts: id uuid key, balance int8, created_at timestamptz');
    const rows = Array.from({ length: 100_000 }, (_, n) => [uuid(n), '100', stamp(0)]);
    const end = (balance: number) => state({ ...seed, rows: rows.with(777, [uuid(777), String(balance), stamp(0)]) });
    const runs = [1, 2].map(() => [end(100), end(70)]);
    const checker = createChecker({ runs });
    expect(checker.compare(runs[0]![1]!, end(40)).map(lineOf)).toEqual(['accounts balance 40, not 70']);
    expect(checker.fingerprint(end(70))).toBe(checker.fingerprint(runs[0]![1]!));
  });

  it('has a different fingerprint from the empty database checked before it', () => {
    const checker = createChecker({ runs: [] });
    const end = (count: number, balance = 100) =>
      state(
        table(
          'accounts: id key, balance int8',
          ...Array.from({ length: count }, (_, n) => [n, n === 7 ? balance : 100]),
        ),
      );
    const prints = [end(0), end(5000), end(5000), end(5000, 70)].map((found) => checker.fingerprint(found));
    expect(prints.map((print) => prints.indexOf(print))).toEqual([0, 1, 1, 3]);
  });

  it('may have JSON that is nested too deeply to walk', () => {
    const nested = (amount: number) => state(event('out', null, `${'['.repeat(20_000)}${amount}${']'.repeat(20_000)}`));
    const checker = createChecker({ runs: [] });
    expect([30, 60].map((amount) => checker.compare(nested(30), nested(amount)).length)).toEqual([0, 1]);
  });

  it('reveals a single lost event among 1,000 identical orders from one new customer', () => {
    const end = (run: number, lost = -1) => {
      const ids = Array.from({ length: 1000 }, (_, n) => uuid(run * 10_000 + n + 1));
      return state(
        table('orders: id uuid key, customer uuid', ...ids.map((id) => [id, uuid(run * 10_000)])),
        ...ids
          .filter((_, n) => n !== lost)
          .map((id) => event('out', uuid(run * 10_000), { id }))
          .reverse(),
      );
    };
    const checker = createChecker({ runs: [] });
    expect([end(2), end(2, 500)].map((found) => checker.compare(end(1), found).map(lineOf))).toEqual([
      [],
      ['out missing'],
    ]);
  });
});
