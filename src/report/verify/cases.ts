// A verification as the cases of a suite, for the reporters of `test`.

import { visible } from '../../text/visible.js';
import type { Schedule } from '../../verify/result.js';
import type { SkippedCase, SuiteSummary } from '../reporters/reporter.js';
import type { CaseResult, FindingCode } from '../reporters/result.js';
import { obstacleDetails, obstacleSentence } from './obstacle.js';
import { nameOf, outcomeDetails, outcomeSentence, weights } from './outcome.js';
import { scheduleText } from './phrases.js';
import { type Ending, shortfallOf, statusOf } from './verdict.js';
import type { View } from './view.js';

/** One case for each schedule, and one for the whole run if it has failed outside them. `view` has no colours. */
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
  for (const each of played) {
    const { schedule, outcome, milliseconds } = each;
    const code = nameOf(each);
    const status = weights[code];
    const text = textOf(outcomeSentence(each, view), clean ? outcomeDetails(each, clean, view) : []);
    const cause = outcome.kind === 'like' ? outcome.like : outcome.kind === 'out-of-time' ? code : schedule.id;
    const findings = code === 'same' ? [] : [{ ...findingOf(code, text, cause), brief: schedule.id }];
    if (status === 'warning') skipped.push({ ...caseOf(schedule), code, text });
    else results.push({ ...caseOf(schedule), status, snapshot: null, findings, durationMs: Math.round(milliseconds) });
  }
  const status = statusOf(ending);
  if (stoppedBy !== 'interrupt' && status !== 'passed' && !results.some((each) => each.status === status)) {
    const text = stoppedBy
      ? textOf(obstacleSentence(stoppedBy, view), obstacleDetails(stoppedBy, view))
      : textOf(shortfallOf(ending, view) ?? '');
    const code = status === 'inconclusive' ? 'out-of-time' : 'cannot-verify';
    results.push({ name: view.words.wholeRun, file, status, snapshot: null, findings: [findingOf(code, text, code)] });
  }
  const ended = new Set(played.map(({ schedule }) => schedule.id));
  const notRun = schedules.filter(({ id }) => !ended.has(id)).map(caseOf);
  const endedBy = stoppedBy === 'interrupt' ? 'interrupted' : notRun.length > 0 ? 'obstacle' : null;
  return { results, skipped, notRun, endedBy, obsolete: [], pruned: false };
}
