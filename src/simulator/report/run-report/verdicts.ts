import { limits } from '../../../common/base/limits.ts';
import { externalHandlerVariantName } from '../../../common/model/external-handler.ts';
import { wrapDiffLine } from '../../../common/text/layout.ts';
import { escapeControlChars } from '../../../common/text/visible.ts';
import type { CheckedInvariant, Run } from '../../engine/run.ts';
import { matchesBuiltIn } from '../../invariants/matches-built-in.ts';
import { hasEvidenceTrait, invariantTraits } from '../../invariants/registry.ts';
import { locateViolations } from '../../invariants/violations/locate-violations.ts';
import { problemsOf, unmetInStepText } from '../../stored/problems/problems.ts';
import { isOptionalOperation } from '../../trace/external-handler.ts';
import { eventsOf } from '../../trace/steps.ts';
import { explainNotExercised } from '../findings/not-exercised.ts';
import { describeFailureHints } from '../findings/run-warnings.ts';
import { type Formatter, indent } from '../formatter.ts';
import { describeFoundRow, type Violation } from '../narration/violation.ts';
import { deadLetterAdvice, deadLetterTexts } from './dead-letters.ts';
import { exemptionLines } from './external-handler.ts';
import { missingIdTexts } from './missing-ids.ts';

const shownCounts = limits.report;

/**
 * Lists the verdicts, with evidence for violations. If more than two invariants hold, they are all named only with
 * `--tables all`.
 */
export function invariantLines(run: Run, format: Formatter): string[] {
  const { invariants, trace } = run;
  const { wording, words, paint } = format;
  const blocked = eventsOf(trace, 'run-ended').flatMap((ended) => ended.blocked);
  const withVerdict = (wanted: CheckedInvariant['verdict']) =>
    invariants.filter(({ verdict, applies }) => applies && verdict === wanted);
  const joinNames = (subset: readonly CheckedInvariant[]) => subset.map(({ name }) => name).join(', ');
  const violated = withVerdict('violated');
  const holding = withVerdict('holds');
  const unexercised = withVerdict('not-exercised').filter(({ name }) => name !== matchesBuiltIn);
  const listsNames = format.options.tables === 'all' || holding.length <= 2;
  let holdingText = words.othersHolding(holding.length);
  if (listsNames) holdingText = words.holdingNames(joinNames(holding), holding.length);
  else if (violated.length + unexercised.length === 0)
    holdingText = words.allHolding(joinNames(holding.slice(0, 1)), holding.length - 1);
  return [
    ...(blocked.length > 0 ? format.item(wording.atEnd.stillBlocked(blocked.join(', '))).map(paint.warning) : []),
    ...violated.flatMap((invariant) => [
      ...format.item(`✗ ${words.violated(invariant.name, invariant.expectsViolation)}`).map(paint.bad),
      ...evidenceTexts(invariant, format, run).flatMap((text) => format.prose(text, indent + 2)),
    ]),
    ...exemptionLines(run, format),
    ...(holding.length > 0 ? format.item(`✓ ${holdingText}`).map(paint.good) : []),
    ...holding.flatMap((invariant) => columnLines(invariant, format)),
    ...[...missingIdTexts(run, format), ...deadLetterAdvice(run, format)].flatMap((text) =>
      format.item(escapeControlChars(text)).map(paint.warning),
    ),
    ...deadLetterTexts(run.world, format).flatMap((text) => format.item(text).map(paint.warning)),
    ...(unexercised.length > 0 ? format.item(`○ ${words.notExercised(joinNames(unexercised))}`).map(paint.quiet) : []),
  ];
}

/** The lines at the end of a step that breaks invariants. */
export function violationLines(violations: readonly Violation[], format: Formatter): string[] {
  return violations.flatMap(({ text }) => format.item(`✗ ${text(format)}`).map(format.paint.bad));
}

/**
 * Reports which columns were compared. A misspelled column in a copied table is skipped, so "holds" alone would
 * mislead.
 */
function columnLines({ name, columns }: CheckedInvariant, format: Formatter): string[] {
  if (!columns) return [];
  const { words, paint } = format;
  const compared = escapeControlChars(columns.compared.join(', '));
  const skipped = escapeControlChars(columns.skipped.join(', '));
  return [
    ...format.prose(words.comparedColumns(name, compared), indent + 2).map(paint.quiet),
    ...(skipped ? format.prose(words.skippedColumns(skipped), indent + 2).map(paint.warning) : []),
  ];
}

/**
 * Describes the evidence. A sentence that applies to several steps appears once, with all their numbers. So does a
 * custom invariant's message, unless the caller already shows it.
 */
export function evidenceTexts(
  { name, evidence, furtherEvidence }: CheckedInvariant,
  format: Formatter,
  run: Run,
  { isMessageShown = false } = {},
): string[] {
  const { wording } = format;
  const shownEvidence = evidence.slice(0, shownCounts.evidence);
  const stepsByText = new Map<string, Set<number>>();
  for (const evidenceItem of shownEvidence) {
    const { code, args, shownArgs } = evidenceItem;
    // The second copy violates the invariant, but the sentence counts all of them.
    const countsLaterCopies = hasEvidenceTrait(code, 'duplicated') && Number(args.count) > 2;
    const step = Math.max(findViolatingStep(name, evidenceItem, run), countsLaterCopies ? evidenceItem.step : 0);
    const row = isMessageShown || evidenceItem !== shownEvidence[0] ? describeFoundRow(evidenceItem, format) : null;
    const text = format.truncate(row ?? wording.evidence[code](args, shownArgs));
    stepsByText.set(text, (stepsByText.get(text) ?? new Set<number>()).add(step));
  }
  const texts = [...stepsByText].map(([text, stepNumbers]) => {
    const steps = [...stepNumbers].filter((step) => step > 0);
    if (steps.length > 1) return wording.step.ofSteps(steps, text);
    return steps[0] ? wording.step.ofStep(steps[0], text) : text;
  });
  const omitted = evidence.length - shownEvidence.length + furtherEvidence;
  return omitted > 0 ? [...texts, wording.furtherItems(omitted)] : texts;
}

/** Returns the step that the report identified as violating the invariant, or 0 if there is none. */
export function findViolatingStep(name: string, evidenceItem: CheckedInvariant['evidence'][number], run: Run): number {
  return invariantTraits(name)?.isCheckedAfterDrain
    ? evidenceItem.step
    : (locateViolations(run).find(({ evidence }) => evidence === evidenceItem)?.step ?? evidenceItem.step);
}

/** Explains why a run did not end as expected. */
export function reasonLines(run: Run, format: Formatter): string[] {
  const { wording, columns } = format;
  const { name } = run.branch;
  const inBranch = (text: string) => (name === null ? text : wording.atEnd.inBranch(name, text));
  const problems = problemsOf(run, wording, shownCounts);
  const stepProblems = problems.flatMap(({ unmetInStep }) =>
    unmetInStep ? [unmetInStepText(unmetInStep, name, wording, shownCounts)] : [],
  );
  const omitted = stepProblems.length - shownCounts.unmet;
  const otherProblems = problems
    .filter(({ unmetInStep }) => unmetInStep === null)
    .map(({ text }) => inBranch(text).split('\n'));
  return [
    ...[...stepProblems.slice(0, shownCounts.unmet), ...(omitted > 0 ? [wording.furtherItems(omitted)] : [])].flatMap(
      (text) => format.item(text),
    ),
    ...otherProblems.flatMap(([first = '', ...rows]) => [
      ...format.item(first),
      ...rows.flatMap((row) => wrapDiffLine(format.truncate(row), indent, columns)),
    ]),
    ...eventsOf(run.trace, 'step-skipped')
      .filter((event) => !isOptionalOperation(event))
      .slice(0, 1)
      .flatMap((event) => format.item(wording.step.skipped[event.why](event.subject, event))),
    ...[...invariantReasons(run, format), ...describeFailureHints(run, format.language)].flatMap((text) =>
      format.item(inBranch(text)),
    ),
  ];
}

export function invariantReasons(run: Run, format: Formatter): string[] {
  const { invariants, trace, world } = run;
  const { wording, words } = format;
  // The unexercised invariants of a stopped run say nothing about the scenario.
  const isStopped = trace.some(({ kind }) => kind === 'run-stopped');
  const unexercised = invariants.filter(
    ({ verdict, needed: isRequired }) => verdict === 'not-exercised' && isRequired && !isStopped,
  );
  const hasExternalHandler = [...world.processes.values()].some(
    ({ variant }) => variant === externalHandlerVariantName,
  );
  const unexpected = invariants.flatMap((invariant) => {
    const { name, verdict, expectsViolation } = invariant;
    if (verdict === 'holds' && expectsViolation) return [words.expectedViolated(name)];
    return verdict === 'violated' && !expectsViolation
      ? [`${words.expectedToHold(name)} ${evidenceTexts(invariant, format, run)[0] ?? ''}`]
      : [];
  });
  return [
    ...unexpected,
    ...unexercised.map(
      (invariant) => `${words.notExercised(invariant.name)} ${explainNotExercised(invariant, wording)}`,
    ),
    ...(unexercised.length > 0 && !hasExternalHandler ? [wording.atEnd.howToExercise] : []),
  ];
}
