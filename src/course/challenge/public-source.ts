import { withKeys, withoutEntry, withoutYamlComments } from '../../common/yaml/rewrite.ts';
import type { Challenge, FixChallenge } from '../../simulator/scenario/challenge.ts';
import type { InputDeclaration } from '../../simulator/scenario/challenge-inputs.ts';

/** What a copy without the solution must know about it. */
export type SubtestLists = Pick<FixChallenge, 'skippedSubtests' | 'addedSubtests'> &
  Partial<Pick<InputDeclaration, 'storedResults'>>;

/** Returns a scenario's YAML for a site or a link: without `must-win` and `must-lose`, and otherwise unchanged. */
export function withoutTestSolutions(source: string): string {
  return ['must-win', 'must-lose'].reduce(
    (text, key) => (text.includes(key) ? withoutEntry(text, ['challenge'], key) : text),
    source,
  );
}

/**
 * Returns a challenge's YAML for graded work. It also drops `teaches` and all comments, where authors often name the
 * fix.
 */
export function withoutSolutions(
  source: string,
  challenge: Challenge,
  { skippedSubtests, addedSubtests, storedResults = {} }: SubtestLists = { skippedSubtests: [], addedSubtests: [] },
): string {
  const publicKeys = {
    hints: null,
    'must-win': null,
    'must-lose': null,
    solution: emptySolution(challenge),
    withheld: true,
    'skipped-trials': skippedSubtests.length > 0 ? skippedSubtests : null,
    'added-trials': addedSubtests.length > 0 ? addedSubtests : null,
    'compared-results': Object.keys(storedResults).length > 0 ? storedResults : null,
  };
  return withKeys(withKeys(withoutYamlComments(source), { teaches: null }), publicKeys, ['challenge']);
}

/** A fix challenge still lists its editable parts. */
function emptySolution({ kind, parts }: Challenge): object {
  if (kind === 'break') return { moves: [] };
  if (kind === 'schedule') return { schedule: [] };
  const solution: Record<string, Record<string, null>> = {};
  for (const part of parts)
    if (part.solution !== null) solution[part.kind] = { ...solution[part.kind], [part.of]: null };
  return solution;
}
