import type { Picture } from '../../simulator/picture/picture.ts';

/**
 * Guesses which server a question is about: one that it names, or else the database of the step that answers it.
 * `at` is the 1-based moment of the answer. Returns selectors, from the least to the most important.
 */
export function findQuestionSubject({ cast, moments }: Picture, at: number): string[] {
  const answer = moments[at - 1];
  const words: readonly string[] = answer?.question?.text.en.match(/[\p{L}\p{N}_]+/gu) ?? [];
  const card = (id: string) => `.place-card[data-member="${CSS.escape(id)}"]`;
  const namedTables = cast
    .flatMap((member) => (member.kind === 'database' ? member.tables : []))
    .filter(({ name }) => words.includes(name))
    .map(({ name }) => `[data-table="${CSS.escape(name)}"]`);
  if (namedTables.length > 0) return namedTables;
  if (words.includes('Kafka')) return [card(':kafka')];
  const servers = moments.slice(at - 1).flatMap(({ step, message }) => (step === answer?.step && message?.to) || []);
  const server = servers.find((id) => id.startsWith('db:')) ?? servers[0];
  return server ? [card(server), `${card(server)} .place-row`] : [];
}
