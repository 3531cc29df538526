import { programs } from '../programs/registry.js';
import type { Scenario } from '../scenario/scenario.js';
import type { CatalogueEntry } from './course.js';
import { courseQuestions, type WrittenQuestion } from './questions.js';

export function catalogueEntry({ id, title, teaches, processes, branches, challenge }: Scenario): CatalogueEntry {
  const defaults = processes.map(({ variant }) => variant);
  const all = processes.flatMap(({ program }) => programs.find(({ name }) => name === program)?.variants ?? []);
  return {
    id,
    title,
    teaches: teaches ?? title,
    variants: [...new Set([...defaults, ...all.map(({ name }) => name)])],
    questions: courseQuestions(id, writtenQuestionsOf(branches)),
    ...(challenge && { challenge: challenge.kind }),
  };
}

export function writtenQuestionsOf(branches: Scenario['branches']): WrittenQuestion[] {
  return branches.flatMap(({ steps }) => steps.flatMap(({ ask, quiz }) => (ask && quiz ? { text: ask, ...quiz } : [])));
}
