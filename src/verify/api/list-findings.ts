import { assert, assertDefined } from '../../common/base/assert.ts';
import { escapeControlChars } from '../../common/text/visible.ts';
import { replayId } from '../model/schedule.ts';
import { buildBugEntry } from '../report/bug-entry.ts';
import { toSuiteSummary } from '../report/cases.ts';
import type { ReportedVerification } from '../report/verdict.ts';
import type { ReportView } from '../report/view.ts';
import { groupIntoBugs } from '../verdict/bugs.ts';
import { outcomeCode } from '../verdict/severity.ts';
import { impactName } from '../verdict/symptoms.ts';
import type { VerificationResult } from './verification-types.ts';

/** Copies each property by name, so that an internal one never becomes public by accident. */
export function listFindings(
  verification: ReportedVerification,
  view: ReportView,
): Pick<VerificationResult, 'bugs' | 'cases' | 'skipped'> {
  const { baselineSummary, results } = verification;
  const { results: cases, skipped = [] } = toSuiteSummary(verification, view);
  return {
    bugs: groupIntoBugs(results, baselineSummary, view.service).map((bug) => ({
      name: escapeControlChars(buildBugEntry(bug, assertDefined(baselineSummary, 'baseline'), view).name),
      code: outcomeCode(impactName(bug.representative)),
      severity: bug.severity,
      schedules: bug.reproductions.map(({ schedule }) => replayId(schedule)),
    })),
    cases: cases.map(({ name, status, durationMs = 0, findings }) => {
      assert(status === 'passed' || status === 'failed' || status === 'inconclusive', `a case is ${status}`);
      return { name, status, durationMs, findings: findings.map(({ code, text }) => ({ code, text })) };
    }),
    skipped: skipped.map(({ name, code, text }) => ({ name, code, text })),
  };
}
