// Decides which violations each step reports. They are known only from the verdicts at the end of the run.

import { assertDefined } from '../../../common/base/assert.ts';
import { formatLocation } from '../../../common/model/place-text.ts';
import { quoteBlank } from '../../../common/text/visible.ts';
import type { CodeTrace } from '../../engine/listings/trace-code.ts';
import type { Run } from '../../engine/run.ts';
import { hasEvidenceTrait, invariantTraits } from '../../invariants/registry.ts';
import { type LocatedViolation, locateViolations } from '../../invariants/violations/locate-violations.ts';
import { eventsOf } from '../../trace/steps.ts';
import type { Formatter } from '../formatter.ts';
import type { LazyText } from './moment.ts';
import { findRoutines, type Routine } from './routines.ts';
import { findUnusedTopics } from './unused-topics.ts';

/** An invariant violation caused by one step. */
export interface Violation {
  readonly invariant: string;
  /** The step that caused the violation. It may be reported in a later step. */
  readonly step: number;
  readonly occurrences: readonly LocatedViolation[];
  /** A sentence that names the invariant. */
  readonly text: LazyText<string>;
}

/** Facts from the finished run that are needed to narrate its earlier steps. */
export interface Lookahead {
  readonly violations: readonly LocatedViolation[];
  /** The steps that begin with a question to the reader. */
  readonly questions: readonly number[];
  /** The topics that the run does not use. Their replicas are omitted from the report. */
  readonly unusedTopics?: readonly string[];
  /** The steps that a lesson may show as one. */
  readonly routines?: readonly Routine[];
  readonly code?: CodeTrace | undefined;
  readonly warnings?: Run['warnings'];
  /** Set to ask questions even where the author's remarks are hidden. */
  readonly isQuiz?: true;
  /** The first step that is shown. It also reports the violations from earlier steps. */
  readonly from?: number;
}

export function buildLookahead(run: Run): Lookahead {
  const checkedInvariants = new Set(
    run.invariants.flatMap(({ name, applies }) => (applies && !invariantTraits(name)?.isCheckedAfterDrain ? name : [])),
  );
  const violations = locateViolations(run).filter(
    ({ invariant, step }) => step > 0 && checkedInvariants.has(invariant),
  );
  const violatingSteps = violations.map(({ step }) => step);
  return {
    violations,
    code: run.code,
    warnings: run.warnings,
    routines: run.verdict === 'as-expected' ? findRoutines(run.trace, violatingSteps) : [],
    questions: eventsOf(run.trace, 'step-began').flatMap(({ ask, step }) => (ask ? step : [])),
    unusedTopics: findUnusedTopics(run),
  };
}

/**
 * Queues violations so that each is reported once: at the step that caused it, or with the last question that it could
 * spoil.
 */
export class ViolationQueue {
  #waiting: readonly LocatedViolation[];
  readonly #lastQuestion: number;
  readonly #firstShownStep: number;

  constructor({ violations, questions, from = 0 }: Lookahead) {
    this.#waiting = violations;
    this.#lastQuestion = questions.reduce((last, step) => Math.max(last, step), 0);
    this.#firstShownStep = from;
  }

  take(currentStep: number, showsQuestions: boolean): Violation[] {
    if (currentStep < this.#firstShownStep) return [];
    const mayRevealAnswers = !showsQuestions || currentStep >= this.#lastQuestion;
    // The tables show a duplicate anyway, but only the verdict says that something missing will never arrive.
    const foretells = ({ invariant, evidence }: LocatedViolation) =>
      invariantTraits(invariant)?.reportsLostEvents || hasEvidenceTrait(evidence.code, 'missing');
    const isDue = (violation: LocatedViolation) =>
      violation.step <= currentStep && (mayRevealAnswers || !foretells(violation));
    const groups = new Map<string, LocatedViolation[]>();
    for (const violation of this.#waiting.filter(isDue)) {
      const key = `${violation.step} ${violation.invariant}`;
      groups.set(key, [...(groups.get(key) ?? []), violation]);
    }
    this.#waiting = this.#waiting.filter((violation) => !isDue(violation));
    return [...groups.values()].map((occurrences) => buildViolation(occurrences, currentStep));
  }
}

function buildViolation(occurrences: readonly LocatedViolation[], reportedAt: number): Violation {
  const first = assertDefined(occurrences[0], 'breach');
  const { invariant, step } = first;
  const earlierStep = step === reportedAt ? null : step;
  const text: LazyText<string> = (format) => {
    const sentence = format.truncate(
      format.words.invariantFails(invariant, earlierStep, describeViolation(first, format)),
    );
    return occurrences.length > 1 ? `${sentence} ${format.wording.furtherItems(occurrences.length - 1)}` : sentence;
  };
  return { invariant, step, occurrences, text };
}

/**
 * Describes a violation at the time it occurs. The evidence describes the final state, so its offsets and counts may
 * not apply yet.
 */
export function describeViolation(
  { invariant, evidence, rows }: LocatedViolation,
  { words, wording, language }: Formatter,
): string {
  const { code, args, shownArgs } = evidence;
  if (invariantTraits(invariant)?.reportsLostEvents && code !== 'lost-tombstone' && code !== 'lost-part') {
    const { event = '-', record = '' } = args;
    return words.isLost(event === '-' ? formatLocation(record, language, 'inside') : quoteBlank(event));
  }
  if (code === 'rows-of-one-event') return wording.evidence[code]({ ...args, count: String(Math.max(2, rows.length)) });
  return wording.evidence[code](args, shownArgs);
}

/** Describes a custom invariant's evidence without repeating the author's message. Null for any other evidence. */
export function describeFoundRow(evidence: LocatedViolation['evidence'], { words }: Formatter): string | null {
  const { row } = evidence.shownArgs ?? evidence.args;
  return evidence.code === 'query-found-rows' ? words.foundRow(row ?? '') : null;
}
