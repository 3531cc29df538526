import { programs } from '../programs/registry.js';
import type { Scenario } from '../scenario/scenario.js';
import type { CatalogueEntry } from './course.js';

/** Creates a lesson's entry for the index that the build writes. */
export function catalogueEntry({ id, title, teaches, processes }: Scenario): CatalogueEntry {
  const defaults = processes.map(({ variant }) => variant);
  const all = processes.flatMap(({ program }) => programs.find(({ name }) => name === program)?.variants ?? []);
  return {
    id,
    title,
    teaches: teaches ?? title,
    variants: [...new Set([...defaults, ...all.map(({ name }) => name)])],
  };
}
