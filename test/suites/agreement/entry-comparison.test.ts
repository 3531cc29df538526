import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import {
  expectCurrentFindings,
  findDisagreements,
  invariantByCode,
  searchOnlyReasons,
} from '../../support/entries/comparison.ts';
import { readFindings, serviceFile, serviceNames } from '../../support/entries/services.ts';

describe.for(serviceNames)('the stored findings of %s', (name) => {
  test('match its current source', () => expectCurrentFindings(name));

  test('confirm the label in its first line', () => {
    const hasPlantedBug = readFileSync(serviceFile(name, 'index.cjs'), 'utf8').startsWith('// Bug:');
    const { verdict, bugs } = readFindings(name);
    expect(bugs.length > 0).toBe(hasPlantedBug);
    expect(verdict).toBe(bugs.some(({ code }) => code !== 'needs-restart') ? 'failed' : 'passed');
    for (const { code } of bugs) expect(invariantByCode).toHaveProperty([code]);
  });
});

test('search-only.yaml names only existing services', () => {
  expect(serviceNames).toEqual(expect.arrayContaining(Object.keys(searchOnlyReasons)));
});

describe('the comparison', () => {
  const correct = { bugs: [] };
  const loses = { bugs: [{ code: 'lost', schedules: ['1d'] }] };
  const held = { verdict: 'held', violated: [] } as const;
  const violates = (...violated: string[]) => ({ verdict: 'violated', violated }) as const;
  const reason = { 'no-lost-event': 'It needs a pause of an hour.' };

  test('accepts equal results, and a violation that has a reason', () => {
    expect(findDisagreements(correct, held)).toEqual([]);
    expect(findDisagreements(loses, violates('no-lost-event'))).toEqual([]);
    expect(findDisagreements(correct, violates('no-lost-event'), reason)).toEqual([]);
  });

  test('rejects a missed bug, even if another invariant is violated', () => {
    const missed = expect.stringContaining('the search missed it');
    expect(findDisagreements(loses, held)).toEqual([missed]);
    expect(findDisagreements(loses, violates('drained'))).toContainEqual(missed);
  });

  test('rejects an unfinished search', () => {
    expect(findDisagreements(correct, { verdict: 'inconclusive', violated: [] })).toHaveLength(1);
  });

  test('rejects a violation without a reason', () => {
    expect(findDisagreements(correct, violates('drained'))).toEqual([expect.stringContaining('has no reason')]);
  });

  test('rejects a reason that no longer applies', () => {
    const obsolete = [expect.stringContaining('no longer applies')];
    expect(findDisagreements(correct, held, reason)).toEqual(obsolete);
    expect(findDisagreements(loses, violates('no-lost-event'), reason)).toEqual(obsolete);
  });
});
