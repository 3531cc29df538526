import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { bundledScenarios, bundledText } from '../../support/bundled.ts';

const scenarios = bundledScenarios();
const page = readFileSync(new URL('../../../scenarios/CLAIMS.md', import.meta.url), 'utf8');
const rows = page
  .split('\n')
  .filter((line) => line.startsWith('| ') && !/^\| (?:claim |-)/.test(line))
  .map((line) => line.split('|').map((cell) => cell.trim()));
const place = /^(?:`([a-z0-9-]+)` )?(\d+) `([a-z0-9-]+)`$/i;

describe('each claim has a scenario and a step', () => {
  test.each(rows)('%s%s', (_before, claim, command = '', step = '') => {
    expect(claim).toMatch(/[a-z].*\.$/i);
    const [, id, variant] = /^`([a-z0-9-]+)(?: --variant ([a-z-]+))?`$/.exec(command) ?? [];
    const scenario = scenarios.find((candidate) => candidate.id === id);
    const [, branch = null, number, who] = place.exec(step) ?? [];
    const steps = scenario?.branches.find(({ name }) => name === branch)?.steps;
    const found = steps?.[Number(number) - 1];
    expect(found && ('actor' in found ? found.actor : found.action)).toBe(who);
    // A claim may name only a variant for which the scenario has expectations.
    const announced = scenario?.branches.flatMap(({ end }) => Object.keys(end.violates?.byVariant ?? {}));
    if (variant !== undefined) expect(announced).toContain(variant);
  });

  test('the list of claims is long', () => {
    expect(rows.length).toBeGreaterThan(100);
  });
});

/** People, and names that are also common nouns. */
const mayBeCapitalized = ['anna', 'boris', 'relay', 'publisher', 'consumer', 'producer'];

test('a lesson writes a name as its steps do, even at the start of a sentence', () => {
  const capitalized = scenarios.flatMap(({ id, processes, actors, databases }) =>
    [...new Set(['history', ...[...processes, ...actors, ...databases].map(({ name }) => name)])]
      .filter((name) => /^[a-z]+$/.test(name) && !mayBeCapitalized.includes(name))
      .map((name) => name.charAt(0).toUpperCase() + name.slice(1))
      .filter((name) => new RegExp(`\\b${name}\\b`).test(bundledText(id)))
      .map((name) => `${id}: ${name}`),
  );
  expect(capitalized).toEqual([]);
});
