// Converts a verification to test cases for the reporters of the `test` command.

import { escapeControlChars } from '../../common/text/visible.ts';
import type { SkippedCase, SuiteSummary } from '../../simulator/report/reporters/reporter.ts';
import type { CaseResult } from '../../simulator/report/reporters/result.ts';
import type { ScheduleResult } from '../model/result.ts';
import type { Schedule } from '../model/schedule.ts';
import { effectiveSeverity, type FoundBug, groupIntoBugs } from '../verdict/bugs.ts';
import { outcomeCode, outcomeName } from '../verdict/severity.ts';
import { isServiceFailure } from '../verdict/verdict.ts';
import { expectationCases } from './expectations.ts';
import { findInputEffects } from './input-summary.ts';
import { outcomeSentence } from './outcome.ts';
import { outcomeDetails } from './outcome-details.ts';
import { inputContent, scheduleText } from './phrases.ts';
import { setupErrorDetails, setupErrorSentence } from './setup-error.ts';
import { explainIncompleteRun, findOpenWarnings, type ReportedVerification, verificationStatus } from './verdict.ts';
import type { ReportView } from './view.ts';
import { formatBaselineWarning, lateWarnings, questionDetails } from './warnings.ts';

const joinText = (sentence: string, details: readonly string[] = []) =>
  [escapeControlChars(sentence), ...details].join('\n');
const toFinding = (code: string, text: string, causeKey: string) => ({
  code,
  line: null,
  text,
  frame: [],
  causeKey,
});

/**
 * Creates one case per expectation and schedule, plus one for the whole run if it failed outside any schedule.
 * `view` must have colors disabled.
 */
export function toSuiteSummary(verification: ReportedVerification, view: ReportView): SuiteSummary {
  const { baselineSummary, schedules, results: completedResults, stoppedBy } = verification;
  const file = view.subject.invocation.target;
  const toCase = (schedule: Schedule) => ({ name: `${schedule.id}: ${scheduleText(schedule, view)}`, file });
  const results: CaseResult[] = expectationCases(verification, view);
  const skipped: SkippedCase[] = [];
  const { isStrict } = view.subject;
  const bugs = groupIntoBugs(completedResults, baselineSummary, view.service);
  for (const result of completedResults) {
    const { schedule, milliseconds } = result;
    const code = outcomeCode(outcomeName(result));
    const severity = effectiveSeverity(bugs, result);
    const questions = questionDetails(result.questions, view).flat();
    const text = joinText(outcomeSentence(result, view), [
      ...(baselineSummary ? outcomeDetails(result, baselineSummary, view) : []),
      ...questions,
    ]);
    const causeKey = findSharedCause(result, bugs) ?? schedule.id;
    const findings = code === 'same' ? [] : [{ ...toFinding(code, text, causeKey), brief: schedule.id }];
    const durationMs = Math.round(milliseconds);
    if (severity === 'known') skipped.push({ ...toCase(schedule), code: severity, text: view.words.bug.known(text) });
    else if (severity === 'inapplicable' || (severity === 'warning' && !isStrict))
      skipped.push({ ...toCase(schedule), code, text });
    else
      results.push({
        ...toCase(schedule),
        status: severity === 'warning' ? 'failed' : severity,
        snapshot: null,
        findings,
        durationMs,
      });
  }
  const baselineWarnings = findOpenWarnings(verification).map((warning) => formatBaselineWarning(warning, view));
  for (const { code, sentence, details } of [...baselineWarnings, ...lateWarnings(verification, view)]) {
    const name = escapeControlChars(sentence);
    const text = joinText(sentence, details);
    if (isStrict)
      results.push({ name, file, status: 'failed', snapshot: null, findings: [toFinding(code, text, name)] });
    else skipped.push({ name, file, code, text });
  }
  const runCase = wholeRunCase(verification, results, view);
  if (runCase) results.push(runCase);
  const completedIds = new Set(completedResults.map(({ schedule }) => schedule.id));
  const unrunCases = schedules.filter(({ id }) => !completedIds.has(id)).map(toCase);
  // `obstacle` is the JSON code for a setup error.
  const earlyEnd = unrunCases.length > 0 ? 'obstacle' : null;
  const endedBy = stoppedBy === 'interrupt' ? 'interrupted' : earlyEnd;
  const inputs = findInputEffects(verification).map((effects, index) => ({
    name: inputContent(index, view),
    ...effects,
  }));
  return {
    ...(inputs.length > 0 && { inputs }),
    results,
    skipped,
    notRun: unrunCases,
    endedBy,
    obsolete: [],
    pruned: false,
  };
}

/** Returns a key that is equal for schedules with the same cause, so that a reporter can group them. */
function findSharedCause(result: ScheduleResult, bugs: readonly FoundBug[]): string | null {
  const code = outcomeName(result);
  if (code === 'out-of-time') return code;
  const bug = bugs.find(({ reproductions }) => reproductions.includes(result));
  if (bug) return bug.representative.schedule.id;
  return code === 'question' ? result.questions.map(({ entry }) => entry).join() : null;
}

/** Returns the case for a run that did not pass, or null if the other cases already show why. */
function wholeRunCase(
  verification: ReportedVerification,
  otherCases: readonly CaseResult[],
  view: ReportView,
): CaseResult | null {
  const { stoppedBy } = verification;
  const status = verificationStatus(verification, view.subject);
  if (stoppedBy === 'interrupt' || status === 'passed') return null;
  // Unmet expectations have their own cases.
  const hasUnreportedSetupError = stoppedBy && stoppedBy.setupError.kind !== 'unmet-expectations';
  if (!hasUnreportedSetupError && otherCases.some((testCase) => testCase.status === status)) return null;
  const text = stoppedBy
    ? joinText(setupErrorSentence(stoppedBy, view), setupErrorDetails(stoppedBy, view, verification.outsideCalls))
    : joinText(explainIncompleteRun(verification, view) ?? '');
  let code: 'out-of-time' | 'without-fault' | 'cannot-verify' = 'cannot-verify';
  if (status === 'inconclusive' && !verification.undecoded) code = 'out-of-time';
  else if (status === 'failed' && (!stoppedBy || isServiceFailure(stoppedBy.setupError))) code = 'without-fault';
  const file = view.subject.invocation.target;
  return { name: view.words.wholeRun, file, status, snapshot: null, findings: [toFinding(code, text, code)] };
}
