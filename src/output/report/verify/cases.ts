// Converts a verification to test cases for the reporters of the `test` command.

import { visible } from '../../../common/text/visible.js';
import type { Schedule } from '../../../verify/schedule.js';
import type { SkippedCase, SuiteSummary } from '../reporters/reporter.js';
import type { CaseResult, FindingCode } from '../reporters/result.js';
import { bugsOf, weightAmong } from './bugs.js';
import { obstacleDetails, obstacleSentence } from './obstacle.js';
import { nameOf, outcomeSentence } from './outcome.js';
import { outcomeDetails } from './outcome-details.js';
import { scheduleText } from './phrases.js';
import { type Ending, shortfallOf, statusOf } from './verdict.js';
import type { View } from './view.js';
import { cleanWarning, lateWarnings, questionDetails } from './warnings.js';

/**
 * Creates one case per schedule, plus one for the whole run if it failed outside any schedule. `view` must have colors
 * disabled.
 */
export function summaryOf(ending: Ending, view: View): SuiteSummary {
  const { clean, schedules, played, stoppedBy } = ending;
  const file = view.subject.given.target;
  const caseOf = (schedule: Schedule) => ({ name: `${schedule.id}: ${scheduleText(schedule, view)}`, file });
  const textOf = (sentence: string, details: readonly string[] = []) => [visible(sentence), ...details].join('\n');
  const findingOf = (code: FindingCode, text: string, causeKey: string) => ({
    code,
    line: null,
    text,
    frame: [],
    causeKey,
  });
  const [results, skipped]: [CaseResult[], SkippedCase[]] = [[], []];
  const { isStrict } = view.subject;
  const bugs = bugsOf(played, clean, view.subject);
  for (const each of played) {
    const { schedule, milliseconds } = each;
    const [code, weight] = [nameOf(each), weightAmong(bugs, each)];
    const questions = each.questions.flatMap((question) => questionDetails(question, view));
    const text = textOf(outcomeSentence(each, view), [
      ...(clean ? outcomeDetails(each, clean, view) : []),
      ...questions,
    ]);
    const cause = bugs.find(({ shown }) => shown.includes(each))?.clearest.schedule.id;
    const asked = code === 'question' ? each.questions.map(({ entry }) => entry).join() : null;
    const causeKey = code === 'out-of-time' ? code : (cause ?? asked ?? schedule.id);
    const findings = code === 'same' ? [] : [{ ...findingOf(code, text, causeKey), brief: schedule.id }];
    const durationMs = Math.round(milliseconds);
    if (weight === 'known') skipped.push({ ...caseOf(schedule), code: weight, text: view.words.bug.known(text) });
    else if (weight === 'warning' && !isStrict) skipped.push({ ...caseOf(schedule), code, text });
    else
      results.push({
        ...caseOf(schedule),
        status: weight === 'warning' ? 'failed' : weight,
        snapshot: null,
        findings,
        durationMs,
      });
  }
  for (const { code, sentence, details } of [
    ...(clean?.warnings.map((each) => cleanWarning(each, view)) ?? []),
    ...lateWarnings(ending, view),
  ]) {
    const [name, text] = [visible(sentence), textOf(sentence, details)];
    if (isStrict)
      results.push({ name, file, status: 'failed', snapshot: null, findings: [findingOf(code, text, name)] });
    else skipped.push({ name, file, code, text });
  }
  const status = statusOf(ending, view.subject);
  if (
    stoppedBy !== 'interrupt' &&
    status !== 'passed' &&
    (stoppedBy || !results.some((each) => each.status === status))
  ) {
    const text = stoppedBy
      ? textOf(obstacleSentence(stoppedBy, view), obstacleDetails(stoppedBy, view))
      : textOf(shortfallOf(ending, view) ?? '');
    const code = status === 'inconclusive' ? 'out-of-time' : status === 'failed' ? 'without-fault' : 'cannot-verify';
    results.push({ name: view.words.wholeRun, file, status, snapshot: null, findings: [findingOf(code, text, code)] });
  }
  const ended = new Set(played.map(({ schedule }) => schedule.id));
  const notRun = schedules.filter(({ id }) => !ended.has(id)).map(caseOf);
  const endedBy = stoppedBy === 'interrupt' ? 'interrupted' : notRun.length > 0 ? 'obstacle' : null;
  return { results, skipped, notRun, endedBy, obsolete: [], pruned: false };
}
