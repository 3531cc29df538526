// Lists the solutions that the matrix submits to one challenge.

import { assertDefined } from '../../../src/common/base/assert.ts';
import type { PartTexts } from '../../../src/course/challenge/edited-challenge.ts';
import { listMutants } from '../../../src/course/challenge/mutants/mutants.ts';
import { solutionTexts } from '../../../src/course/challenge/soundness.ts';
import type { Challenge } from '../../../src/simulator/scenario/challenge.ts';
import type { Scenario } from '../../../src/simulator/scenario/scenario.ts';

export interface Candidate {
  /** The id of the mutated part, or `borrowed` for code from another challenge. */
  readonly group: string;
  readonly name: string;
  readonly texts: PartTexts;
}

/** An entry of `correct.yaml`. */
export interface CorrectMutants {
  readonly reason: string;
  readonly challenges: readonly string[];
  /** Names, by group. */
  readonly mutants: Readonly<Record<string, readonly string[]>>;
}

const challengeOf = ({ challenge }: Scenario) => assertDefined(challenge, 'challenge');

/** Omits a candidate that equals the reference solution or an earlier candidate. */
export function listCandidates(scenario: Scenario, others: readonly Scenario[]): Candidate[] {
  const reference = solutionTexts(challengeOf(scenario));
  const toKey = (texts: PartTexts) => Object.values(texts).join().replace(/\s+/g, ' ');
  const seen = new Set([toKey(reference)]);
  return [...mutateParts(scenario), ...others.flatMap((other) => borrowSolutions(other, reference))]
    .map((candidate) => ({ ...candidate, texts: { ...reference, ...candidate.texts } }))
    .filter(({ texts }) => !seen.has(toKey(texts)) && seen.add(toKey(texts)));
}

function mutateParts(scenario: Scenario): Candidate[] {
  return listMutants(scenario).map(({ part: { id }, name, text, adaptedTexts }) => ({
    group: id,
    name,
    texts: { ...adaptedTexts, [id]: text },
  }));
}

/** A solution fits if the target lets the student edit a process of the same name. */
function borrowSolutions(donor: Scenario, reference: PartTexts): Candidate[] {
  return listWrongSolutions(challengeOf(donor)).flatMap(({ name, texts }) => {
    const fitting = Object.entries(texts).filter(([id]) => id in reference);
    const code = fitting.filter(([id]) => id.startsWith('code:'));
    if (code.length === 0) return [];
    return [
      { group: 'borrowed', name: `${name} of ${donor.id}`, texts: Object.fromEntries(code) },
      { group: 'borrowed', name: `${name} of ${donor.id}, with its schema`, texts: Object.fromEntries(fitting) },
    ];
  });
}

/** Omits the read-only parts of a fix challenge, which are correct. */
function listWrongSolutions({ kind, parts, testSolutions }: Challenge) {
  const buggy = parts.filter(({ solution }) => kind === 'break' || solution !== null);
  const starter = Object.fromEntries(buggy.map(({ id, start }) => [id, start]));
  const losers = testSolutions.filter(({ mustWin }) => !mustWin);
  return [
    { name: 'the starter code', texts: starter },
    ...losers.map(({ name, texts }) => ({ name, texts: { ...starter, ...texts } })),
  ];
}
