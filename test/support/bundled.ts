import { readdirSync, readFileSync } from 'node:fs';
import { courseLessons } from '../../src/simulator/catalog/course.ts';
import { bundledCourse } from '../../src/simulator/catalog/current-course.ts';
import type { Scenario } from '../../src/simulator/scenario/scenario.ts';
import { loadValidScenario } from './play.ts';

const folder = new URL('../../scenarios/', import.meta.url);

/** The text of a bundled scenario. */
export function bundledText(id: string): string {
  return readFileSync(new URL(`${id}.yaml`, folder), 'utf8');
}

export function bundledIds(): string[] {
  return readdirSync(folder)
    .filter((file) => file.endsWith('.yaml'))
    .map((file) => file.replace('.yaml', ''))
    .sort();
}

export function bundledChallengeIds(): string[] {
  return readdirSync(new URL('challenges/', folder))
    .filter((file) => file.endsWith('.yaml'))
    .map((file) => file.replace('.yaml', ''))
    .sort();
}

/** The ids in the order of the course. */
export function courseIds(): string[] {
  return courseLessons(bundledCourse()).map(({ id }) => id);
}

const scenarios = new Map<string, Scenario>();

/** A bundled scenario, loaded once for all tests of the process. */
export function bundledScenario(id: string): Scenario {
  const scenario = scenarios.get(id) ?? loadValidScenario(bundledText(id));
  scenarios.set(id, scenario);
  return scenario;
}

export function bundledScenarios(): readonly Scenario[] {
  return bundledIds().map(bundledScenario);
}
