// Chooses the edited solutions that the search for a culprit tries, and their order.

import { assertDefined } from '../../../common/base/assert.ts';
import { limits } from '../../../common/base/limits.ts';
import { withScope } from '../../../simulator/diagnosis/scope.ts';
import type { ChallengePart } from '../../../simulator/scenario/challenge.ts';
import type { Scenario } from '../../../simulator/scenario/scenario.ts';
import type { Culprit } from '../../messages/challenge-culprit.ts';
import { listUncheckedHints } from '../diagnose-parts.ts';
import { findPartError, type PartTexts } from '../edited-challenge.ts';
import { splitCode, splitSchema } from '../mutants/lines.ts';
import { normalizeTypography } from '../typography.ts';
import { Distance } from './distance.ts';
import { applyEdit, type Edit, listEdits, minSimilarity } from './edits.ts';
import { locateEdit } from './locate.ts';
import { measureSimilarity, splitWords, toKey } from './words.ts';

export interface Candidate {
  readonly part: ChallengePart;
  /** The part's edited text. It may have the author's words, so it must never be shown. */
  readonly text: string;
  readonly kind: Edit['kind'];
  /** What the student is told if this candidate wins. */
  toCulprit(): Culprit;
}

interface RankedCandidate extends Candidate {
  /** How much closer it is to the author's solution. */
  readonly gain: number;
  /** For a change, the share of the instruction that stays. */
  readonly keptShare: number;
}

const editKinds = ['borrow', 'change', 'move', 'add', 'remove', 'key'] as const;

/** Yields the distinct candidates that `isWanted` accepts and that parse, with the likely ones first. */
export function* listCandidates(
  scenario: Scenario,
  texts: PartTexts,
  isWanted = (_candidate: Candidate) => true,
): Generator<Candidate> {
  const { parts } = assertDefined(scenario.challenge, 'challenge');
  const textOf = ({ id, start }: ChallengePart) => normalizeTypography(texts[id] ?? start);
  const ranked = parts.flatMap((part) => listPartCandidates(part, textOf(part)));
  const seen = new Set(parts.map((part) => `${part.id} ${toKey(textOf(part))}`));
  for (const candidate of [...listCorrections(scenario, texts), ...orderCandidates(ranked)]) {
    const { part, text } = candidate;
    const key = `${part.id} ${toKey(text)}`;
    if (seen.has(key) || !isWanted(candidate)) continue;
    seen.add(key);
    if (!findPartError(part, text, scenario)) yield candidate;
  }
}

function orderCandidates(candidates: readonly RankedCandidate[]): Candidate[] {
  const byGain = candidates.toSorted((one, other) => other.gain - one.gain);
  const isOverwrite = ({ kind, keptShare }: RankedCandidate) => kind === 'borrow' && keptShare < minSimilarity;
  const edits = byGain.filter((candidate) => !isOverwrite(candidate));
  // A smaller change comes first, because it marks a narrower clause.
  const closer = edits.filter(({ gain }) => gain > 0).sort((one, other) => other.keptShare - one.keptShare);
  return [
    ...alternateKinds(closer),
    // If a line is only missing, writing it over a harmless one would win too, and blame that one.
    ...byGain.filter((candidate) => isOverwrite(candidate) && candidate.gain > 0),
    ...alternateKinds(edits.filter(({ gain }) => gain <= 0)),
  ];
}

/** No kind of edit may use up the budget alone. */
function alternateKinds(candidates: readonly RankedCandidate[]): Candidate[] {
  return editKinds
    .flatMap((kind) => [...candidates.filter((candidate) => candidate.kind === kind).entries()])
    .sort(([one], [other]) => one - other)
    .map(([, candidate]) => candidate);
}

function listPartCandidates(part: ChallengePart, text: string): RankedCandidate[] {
  if (part.solution === null) return [];
  const split = part.kind === 'code' ? splitCode : splitSchema;
  const lines = split(text);
  if (lines.length > limits.culprit.instructions) return [];
  const target = split(part.solution);
  const distance = new Distance(target);
  const startDistance = distance.measure(lines.map((line) => line.text));
  const words = lines.map((line) => splitWords(line.text));
  // Without a semicolon, an instruction could become a part of its new neighbor.
  const separator = part.kind === 'code' ? ';\n' : '\n';
  return listEdits(lines, target, part.kind).map((edit) => {
    const instructions = applyEdit(lines, edit);
    return {
      part,
      text: instructions.join(separator),
      kind: edit.kind,
      gain: startDistance - distance.measure(instructions),
      keptShare:
        edit.kind === 'borrow' || edit.kind === 'change'
          ? measureSimilarity(words[edit.at] ?? [], splitWords(edit.text))
          : 0,
      toCulprit: () => ({ part: part.id, ...locateEdit(edit, lines, text), correctedLine: null }),
    };
  });
}

/** The corrected lines of the diagnosis, which come from the student's text alone. */
function listCorrections(scenario: Scenario, texts: PartTexts): Candidate[] {
  const parts = assertDefined(scenario.challenge, 'challenge').parts.map((part) => withScope(part, scenario));
  return listUncheckedHints(parts, texts).flatMap(({ part: id, line, column, word, correctedLine }) => {
    const part = parts.find((candidate) => candidate.id === id);
    if (!part || correctedLine === null) return [];
    const lines = normalizeTypography(texts[id] ?? part.start).split('\n');
    const culprit: Culprit = {
      part: id,
      edit: 'change',
      line,
      lastLine: line,
      clause: { column, word },
      correctedLine,
    };
    return { part, kind: 'change', text: lines.with(line - 1, correctedLine).join('\n'), toCulprit: () => culprit };
  });
}
