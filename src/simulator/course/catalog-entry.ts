import { programs } from '../programs/registry.js';
import { withFormerNames } from '../scenario/former-names.js';
import type { Scenario } from '../scenario/scenario.js';
import type { CatalogEntry } from './course.js';
import { type AuthoredQuestion, courseQuestions } from './questions.js';

export function toCatalogEntry({ id, title, teaches, processes, actors, branches, challenge }: Scenario): CatalogEntry {
  const defaults = processes.map(({ variant }) => variant);
  const all = processes.flatMap(({ program }) => programs.find(({ name }) => name === program)?.variants ?? []);
  return {
    id,
    title,
    teaches: teaches ?? title,
    variants: [...new Set([...defaults, ...all.map(({ name }) => name)])],
    questions: courseQuestions(id, collectAuthoredQuestions(branches), (text) => withFormerNames(text, { actors })),
    ...(challenge && { challenge: challenge.kind }),
  };
}

export function collectAuthoredQuestions(branches: Scenario['branches']): AuthoredQuestion[] {
  return branches.flatMap(({ steps }) => steps.flatMap(({ ask, quiz }) => (ask && quiz ? { text: ask, ...quiz } : [])));
}
