import { describe, expect, test } from 'vitest';
import { declaredCases, findVariantCase } from '../../../../src/simulator/suite/cases.ts';
import { bundledScenarios } from '../../../support/bundled.ts';
import { loadValidScenario, smallWorld } from '../../../support/play.ts';

const names = (text: string) => declaredCases(loadValidScenario(text)).map(({ name, variant }) => [name, variant]);
const run = '  - publisher: {produce: e1}\n  - run: p';

describe('the cases of a scenario', () => {
  test.each([
    ['a scenario without expectations', smallWorld(run), [['small', null]]],
    ['one that names no variant', `${smallWorld(run)}\nend: {violates: []}`, [['small', null]]],
    [
      'the default variant is the scenario as written',
      `${smallWorld(run, 'invariants: [drained]')}\nend: {violates: {no-inbox: [], inbox: [], offset-first: []}}`,
      [
        ['small', null],
        ['small.no-inbox', 'no-inbox'],
        ['small.offset-first', 'offset-first'],
      ],
    ],
  ])('%s', (_, text, expected) => {
    expect(names(text)).toEqual(expected);
  });

  test('each variant is a separate run if two processes have different variants', () => {
    const two = smallWorld(run, 'invariants: [drained]').replace(
      'processes: {p: {program: history, group: g, database: history}}',
      'processes: {p: {program: history, group: g, database: history}, q: {program: history, variant: offset-first, group: g, database: history}}',
    );
    expect(names(`${two}\nend: {violates: {inbox: [], offset-first: []}}`)).toEqual([
      ['small', null],
      ['small.inbox', 'inbox'],
      ['small.offset-first', 'offset-first'],
    ]);
  });

  test('include every variant that a bundled scenario names', () => {
    const all = bundledScenarios().flatMap((scenario) => declaredCases(scenario).map(({ name }) => name));
    expect(all).toHaveLength(114);
    expect(new Set(all).size).toBe(all.length);
  });

  test('a requested variant', () => {
    const scenario = loadValidScenario(smallWorld(run));
    expect(findVariantCase(scenario, 'inbox')).toEqual({ name: 'small', scenario, variant: null });
    expect(findVariantCase(scenario, 'no-inbox')).toEqual({ name: 'small.no-inbox', scenario, variant: 'no-inbox' });
    expect(findVariantCase(scenario, 'nobody')).toBeNull();
  });
});
