import type { Run } from '../../simulator/engine/run.ts';
import type { Formatter } from '../../simulator/report/formatter.ts';
import { eventsOf } from '../../simulator/trace/steps.ts';
import { feedbackWordings } from '../messages/feedback-wordings.ts';

/**
 * Describes the impact, or returns null if there is none. Several invariants often report the same problem, so this
 * picks the shortest message.
 */
export function describeImpact({ invariants, trace }: Run, format: Formatter): string | null {
  const { workNotDone, wrongResponse, nothing } = feedbackWordings[format.language].impact;
  const [shortestEvidence] = invariants
    .flatMap(({ verdict, evidence: [first] }) =>
      verdict === 'violated' && first ? format.wording.evidence[first.code](first.args, first.shownArgs) : [],
    )
    .toSorted((one, other) => one.length - other.length);
  const failedExpectation = eventsOf(trace, 'expectation').find(({ met }) => !met);
  const formatRows = (rows: readonly string[]) => rows.join('; ') || nothing;
  if (!shortestEvidence && failedExpectation?.subject === 'response')
    return wrongResponse(formatRows(failedExpectation.expected), formatRows(failedExpectation.found));
  if (shortestEvidence !== undefined) return shortestEvidence;
  return failedExpectation
    ? workNotDone(
        failedExpectation.subject,
        formatRows(failedExpectation.expected),
        formatRows(failedExpectation.found),
      )
    : null;
}
