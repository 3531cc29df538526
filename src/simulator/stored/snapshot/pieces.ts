/** The layout of snapshots and of the text of `runScenario`. */

import { recordName } from '../../../common/model/record.ts';
import { padEnd, widthOf } from '../../../common/text/layout.ts';
import { quoteForPosix } from '../../../common/text/visible.ts';
import { hasExpectationsFor, runningVariants } from '../../engine/participants/running-variants.ts';
import type { CheckedInvariant, Run } from '../../engine/run.ts';
import { overallVerdict } from '../../engine/run.ts';
import type { BranchSpec, Scenario } from '../../scenario/scenario.ts';
import { deadLetteredRecords } from '../../trace/dead-lettered-records.ts';
import { StepCollector } from '../../trace/step-collector.ts';
import { eventsOf, type StepEvents } from '../../trace/steps.ts';
import { WorldState } from '../../trace/world-state.ts';
import { storedLimits } from '../limits.ts';
import { problemsOf, unmetInStepText } from '../problems/problems.ts';
import { notExercisedReason } from '../problems/run-findings.ts';
import { storedWords as wording } from '../words/en.ts';
import { storedSummary } from '../words/summaries.ts';
import { differenceLine, line } from './lines.ts';
import { stepLines } from './step.ts';

export interface ExecutedScenario {
  readonly scenario: Scenario;
  /** Null keeps the variants that the scenario configures. */
  readonly variant: string | null;
}

/** A part of a snapshot, and the scenario line that produced it, if any. */
export interface TextPiece {
  readonly text: string;
  readonly line: number | null;
}

/** Yields the header, then each branch's heading, steps and end, then the overall verdict. */
export function* snapshotPieces(executed: ExecutedScenario, runs: readonly Run[]): Generator<TextPiece> {
  yield { text: `${headerLines(executed).join('\n')}\n`, line: null };
  for (const run of runs) {
    const world = new WorldState();
    const steps = new StepCollector();
    yield piece(branchLines(executed.scenario, run.branch), null);
    for (const event of run.trace) {
      world.apply(event);
      const step = steps.add(event);
      if (step && !isEmptyDrain(step)) yield piece(stepLines(step, world), step.began.line);
    }
    yield piece(endLines(run), run.branch.end.violates?.line ?? null);
  }
  yield piece(closingLines(executed, runs), null);
}

function piece(lines: readonly string[], scenarioLine: number | null): TextPiece {
  return { text: lines.length === 0 ? '' : `\n${lines.join('\n')}\n`, line: scenarioLine };
}

function headerLines({ scenario, variant: override }: ExecutedScenario): string[] {
  const variants = runningVariants(scenario, override).map(({ program, variant, processes }, _, allVariants) => {
    const processNames = allVariants.length > 1 ? wording.ofProcesses(processes.join(', ')) : '';
    const bugNote = variant.correct ? '' : ` (${wording.wrongOnPurpose})`;
    return `${wording.variant} ${variant.name}${processNames}${bugNote}: ${storedSummary(program, variant)}`;
  });
  const heading = scenario.hasTitle ? `${scenario.id} · ${scenario.title.en}` : scenario.id;
  return [heading, ...(scenario.teaches ? [scenario.teaches.en] : []), ...variants].map((text) => line(0, text));
}

function branchLines({ branches }: Scenario, branch: BranchSpec): string[] {
  if (branch.name === null) return [];
  const number = branches.findIndex(({ name }) => name === branch.name) + 1;
  return [line(0, wording.branch(branch.title?.en ?? branch.name, number, branches.length))];
}

/** The drain of a world without processes. */
function isEmptyDrain({ events }: StepEvents): boolean {
  return events.length === 2 && events[0]?.kind === 'drain-began';
}

/** The minimum width of the name column. Every built-in invariant fits, so verdicts align in all scenarios. */
const invariantColumns = 23;

function endLines(run: Run): string[] {
  const nameColumns = Math.max(invariantColumns, ...run.invariants.map(({ name }) => widthOf(name) + 2));
  // The unexercised invariants of a stopped run say nothing about the scenario.
  const isStopped = run.trace.some(({ kind }) => kind === 'run-stopped');
  const isUnexercised = ({ verdict, needed: isRequired }: CheckedInvariant) =>
    !isStopped && verdict === 'not-exercised' && isRequired;
  const blocked = eventsOf(run.trace, 'run-ended').flatMap((ended) => ended.blocked);
  const lines = [
    ...(blocked.length > 0 ? [line(3, wording.atEnd.stillBlocked(blocked.join(', ')))] : []),
    ...run.invariants.flatMap((invariant) => [
      ...invariantLines(invariant, nameColumns),
      ...(isUnexercised(invariant) ? [line(5, notExercisedReason(invariant, wording))] : []),
    ]),
    ...(run.invariants.some(isUnexercised) ? [line(3, wording.atEnd.howToExercise)] : []),
    ...deadLetterLines(run),
    ...problemLines(run),
  ];
  return lines.length === 0 ? [] : [wording.end, ...lines];
}

function deadLetterLines({ world }: Run): string[] {
  const deadLetters = deadLetteredRecords(world);
  const texts = deadLetters
    .slice(0, storedLimits.evidence)
    .map(({ group, event, record, copy }) => wording.parked(group, recordName(record), event, recordName(copy)));
  const omitted = deadLetters.length - texts.length;
  return [...texts, ...(omitted > 0 ? [wording.atEnd.furtherUnmet(omitted)] : [])].map((text) => line(3, text));
}

function invariantLines(
  { name, verdict, applies, expectsViolation, evidence }: CheckedInvariant,
  nameColumns: number,
): string[] {
  const sign = { holds: '✓', violated: '✗', 'not-exercised': '○' }[verdict];
  const words = [applies ? wording.verdict[verdict] : wording.notClaimed];
  if (verdict === 'violated') words.push(expectsViolation ? wording.asExpected : wording.notExpected);
  else if (expectsViolation) words.push(wording.expectedViolationMissing);
  return [
    `   ${sign} ${padEnd(name, nameColumns)}${words.join(', ')}`,
    ...evidence
      .slice(0, storedLimits.evidence)
      .map(({ code, step, args }) => line(5, wording.evidence[code](args) + wording.atStep(step))),
  ];
}

/** The run's problems. An unmet expectation that was already printed at its step gets only a one-line summary. */
function problemLines(run: Run): string[] {
  const shownCounts = storedLimits;
  const problems = problemsOf(run, wording, shownCounts);
  const summaries = problems.flatMap(({ unmetInStep }) =>
    unmetInStep ? [unmetInStepText(unmetInStep, run.branch.name, wording, shownCounts)] : [],
  );
  const omitted = summaries.length - shownCounts.unmet;
  return [
    ...[...summaries.slice(0, shownCounts.unmet), ...(omitted > 0 ? [wording.atEnd.furtherUnmet(omitted)] : [])].map(
      (text) => line(3, text),
    ),
    ...problems
      .filter(({ unmetInStep }) => unmetInStep === null)
      .flatMap(({ text }) => text.split('\n'))
      .map((text) => differenceLine(3, text)),
  ];
}

/** The overall verdict. If the runs did not end as expected, adds the command that repeats them. */
function closingLines({ scenario, variant }: ExecutedScenario, runs: readonly Run[]): string[] {
  const overall = overallVerdict(runs);
  if (overall === 'as-expected') return [wording.run[overall]];
  const branches = (['not-as-expected', 'inconclusive'] as const).flatMap((verdict) => {
    const names = runs.filter((run) => run.verdict === verdict).map(({ branch }) => branch.name ?? '');
    return scenario.branches.length < 2 || names.length === 0
      ? []
      : [wording.atEnd.inBranches(verdict, names.join(', '))];
  });
  return [
    wording.run[overall],
    ...(variant === null || hasExpectationsFor(scenario, variant) ? [] : [wording.noExpectationsFor(variant)]),
    ...branches.map((text) => line(0, text)),
    `${wording.again} inbox-sim run ${quoteForPosix(scenario.id)}${variant === null ? '' : ` --variant ${variant}`}`,
  ];
}
