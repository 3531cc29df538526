import { programs } from '../programs/registry.js';
import type { Scenario } from '../scenario/scenario.js';
import type { CatalogueEntry } from './course.js';
import { courseQuestions } from './questions.js';

export function catalogueEntry({ id, title, teaches, processes, branches }: Scenario): CatalogueEntry {
  const defaults = processes.map(({ variant }) => variant);
  const all = processes.flatMap(({ program }) => programs.find(({ name }) => name === program)?.variants ?? []);
  const asked = branches.flatMap(({ steps }) =>
    steps.flatMap(({ ask, quiz }) => (ask && quiz ? { text: ask, ...quiz } : [])),
  );
  return {
    id,
    title,
    teaches: teaches ?? title,
    variants: [...new Set([...defaults, ...all.map(({ name }) => name)])],
    questions: courseQuestions(id, asked),
  };
}
