// Grades weakened versions of the author's solution, to find the wrong code that a challenge accepts.

import { assertDefined } from '../../../common/base/assert.ts';
import { findDeclared } from '../../../common/model/instance-name.ts';
import type { DatabaseServer } from '../../../servers/postgres/database.ts';
import type { LoadedScenario } from '../../../simulator/load/load.ts';
import type { ChallengePart } from '../../../simulator/scenario/challenge.ts';
import type { Scenario } from '../../../simulator/scenario/scenario.ts';
import { findPartError, type PartTexts } from '../edited-challenge.ts';
import { type GradingResult, gradeCode } from '../grade-code.ts';
import { solutionTexts } from '../soundness.ts';
import { splitCode, splitSchema } from './lines.ts';
import { type Mutation, mutateCode, mutateCounters, mutateSchema } from './mutations.ts';

export interface Mutant extends Mutation {
  readonly part: ChallengePart;
  /** The author's solution, laid out like `text`. */
  readonly original: string;
  /** The other parts that had to change, so that the mutant can run. */
  readonly adaptedTexts: PartTexts;
}

export interface GradedMutant extends Mutant {
  readonly result: GradingResult;
}

/** Lists the distinct mutants that parse, with the likely bugs first. */
export function listMutants(scenario: Scenario): Mutant[] {
  const mutants = assertDefined(scenario.challenge, 'challenge').parts.flatMap((part) => {
    const { kind, solution } = part;
    if (solution === null) return [];
    const lines = kind === 'code' ? splitCode(solution) : splitSchema(solution);
    const original = lines.map(({ text }) => text).join('\n');
    const byText = new Map<string, Mutant>();
    for (const mutation of kind === 'code' ? listCodeMutations(part, solution, scenario) : mutateSchema(solution)) {
      const first = byText.get(mutation.text) ?? mutation;
      const adaptedTexts = adaptCodeParts(first, part, scenario);
      byText.set(mutation.text, { ...first, rank: Math.min(first.rank, mutation.rank), part, original, adaptedTexts });
    }
    byText.delete(original);
    return [...byText.values()];
  });
  return mutants.sort((one, other) => one.rank - other.rank);
}

function adaptCodeParts({ adaptCode }: Mutation, schema: ChallengePart, { challenge, processes }: Scenario): PartTexts {
  const entries = assertDefined(challenge, 'challenge').parts.flatMap(({ id, kind, of: owner, solution }) => {
    const usesSchema = kind === 'code' && findDeclared(owner, processes)?.database === schema.of;
    const adapted = usesSchema && solution !== null ? adaptCode?.(solution) : null;
    return adapted ? [[id, adapted]] : [];
  });
  return Object.fromEntries(entries);
}

function listCodeMutations(part: ChallengePart, code: string, scenario: Scenario): Mutation[] {
  const isHandler = findDeclared(part.of, scenario.processes)?.program === 'handler';
  return [...mutateCounters(code), ...mutateCode(code, isHandler)].filter(
    ({ text }) => !findPartError(part, text, scenario),
  );
}

/** A mutant whose grading `signal` interrupts is left out, like those after it. */
export async function* gradeMutants(
  loaded: LoadedScenario,
  mutants: readonly Mutant[],
  server: DatabaseServer,
  signal: AbortSignal,
): AsyncGenerator<GradedMutant> {
  const solution = solutionTexts(assertDefined(loaded.scenario.challenge, 'challenge'));
  for (const mutant of mutants) {
    if (signal.aborted) return;
    const texts = { ...solution, ...mutant.adaptedTexts, [mutant.part.id]: mutant.text };
    const result = await gradeCode(loaded, texts, server, { signal });
    if (!signal.aborted) yield { ...mutant, result };
  }
}
