import { siteText } from '../../../common/model/operation-site.ts';
import { describeUncaught } from '../../../common/model/program-module.ts';
import { hasChecks, type Run } from '../../engine/run.ts';
import type { ProblemDocument } from '../../json-trace/document.ts';
import type { Expectation, StepBegan, TraceEvent } from '../../trace/event.ts';
import { isOptionalOperation } from '../../trace/external-handler.ts';
import type { ShownCounts } from '../limits.ts';
import type { ProblemWords } from '../words/en.ts';
import type { TraceWords } from '../words/trace-en.ts';
import { differenceLines, summarizeUnmet } from './difference.ts';
import { stopText } from './stop.ts';

export interface Problem extends ProblemDocument {
  /** Set for an unmet expectation of a step. A report prints it at the step and summarizes it at the end. */
  readonly unmetInStep: UnmetInStep | null;
  /** The trace event that shows the problem. */
  readonly event?: TraceEvent;
}

interface UnmetInStep {
  readonly step: number;
  readonly expectation: Expectation;
}

/** The reasons why a run did not end as expected, in trace order. `runFindings` adds those about invariants. */
export function problemsOf(
  { trace, invariants, uncaughtErrors = [] }: Run,
  wording: TraceWords,
  shownCounts: ShownCounts,
): Problem[] {
  const problems: Problem[] = uncaughtErrors.map((error) => ({
    code: 'stopped',
    line: null,
    text: describeUncaught(error, wording.language ?? 'en').join(' '),
    unmetInStep: null,
  }));
  let step: StepBegan | null = null;
  let isWithinStep = false;
  const startedSteps: StepBegan[] = [];
  for (const event of trace) {
    if (isOptionalOperation(event)) continue;
    if (event.kind === 'step-began') {
      step = event;
      startedSteps.push(event);
      isWithinStep = true;
    } else if (event.kind === 'step-ended') {
      isWithinStep = false;
    } else if (event.kind === 'expectation' && !event.met) {
      const text = differenceLines(event, wording, shownCounts).join('\n');
      const unmetInStep = isWithinStep ? { step: stepOf(event, startedSteps), expectation: event } : null;
      problems.push({ code: 'expectation', line: event.line, text, unmetInStep, event });
    } else if (event.kind === 'fault-unfired') {
      const { line, fault, occurrence } = event;
      const text = wording.unfired(line, event.step, siteText(event), fault, occurrence);
      problems.push({ code: 'fault-unfired', line, text, unmetInStep: null, event });
    } else if (event.kind === 'step-skipped') {
      const line = event.of?.line ?? step?.line ?? null;
      const skippedStep = event.of ?? step;
      const text = wording.skippedStep(String(line ?? '-'), skippedStep?.step ?? 0, event.why);
      problems.push({ code: 'step-skipped', line, text, unmetInStep: null, event });
    } else if (event.kind === 'run-stopped') {
      const { line } = event;
      const programFailure = trace.find((candidate) => candidate.kind === 'program-failed');
      const text =
        programFailure && wording.programFailure
          ? `${programFailure.process}: ${wording.programFailure(programFailure)}`
          : wording.stoppedStep(String(line ?? '-'), event.step, stopText(event, wording));
      problems.push({ code: 'stopped', line, text, unmetInStep: null, event });
    }
  }
  if (!hasChecks(trace, invariants) && !problems.some(({ code }) => code === 'stopped')) {
    problems.push({ code: 'nothing-judged', line: null, text: wording.nothingChecked, unmetInStep: null });
  }
  return problems;
}

/** Finds an expectation's step by its source line, because a delayed reply is checked during a later step. */
function stepOf({ line }: Expectation, startedSteps: readonly StepBegan[]): number {
  const step =
    startedSteps.findLast((candidate) => candidate.line !== null && candidate.line <= line) ?? startedSteps.at(-1);
  return step?.step ?? 0;
}

/** A one-line summary of a step's unmet expectation, for the end of a report. */
export function unmetInStepText(
  { step, expectation }: UnmetInStep,
  branch: string | null,
  wording: ProblemWords,
  shownCounts: ShownCounts,
): string {
  return wording.atEnd.unmetInStep(branch, step, expectation.line, summarizeUnmet(expectation, wording, shownCounts));
}
