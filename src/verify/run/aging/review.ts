import { columnNames } from '../../model/aging.ts';
import { NotTested } from '../../model/evidence.ts';
import type { Finding } from '../../model/result.ts';
import type { State } from '../../model/state.ts';
import type { ExpectedState } from '../expected-state.ts';
import { buildFinding, isDuplicatedWork, type UnconfirmedFinding } from '../recovery.ts';
import type { Aging } from './aging.ts';
import { findExpiryChecks } from './expiry-checks.ts';

/**
 * Decides whether a difference can be blamed on the service, given what was aged. `stalled` is the difference before
 * any aging. If the service reacted to the aging, the result asks for an aged control run.
 * @throws NotTested
 */
export async function reviewAgedFinding(
  aging: Aging,
  expectedState: ExpectedState,
  { before, stalled, candidate }: { before: State; stalled: Finding; candidate: UnconfirmedFinding },
): Promise<UnconfirmedFinding> {
  const { harness } = expectedState;
  const problem = isDuplicatedWork(expectedState, candidate.finding) ? null : aging.findProblem();
  if (problem) throw new NotTested(problem);
  if (aging.agedTimes.length === 0) return candidate;
  await aging.restore();
  const state = await harness.state();
  const finding = buildFinding(expectedState, before, state, { isDown: (await harness.readinessProblem()) !== null });
  if (JSON.stringify(finding.differences) === JSON.stringify(stalled.differences)) {
    const unreclaimed = columnNames(aging.agedTimes.filter(({ table }) => finding.pending?.includes(table)));
    return { ...candidate, finding: { ...finding, ...(unreclaimed.length > 0 && { unreclaimed }) }, state };
  }
  // A deadline may apply only to unfinished work, which a control run does not have. It never justifies a duplicate.
  const deadlines = isDuplicatedWork(expectedState, finding) ? [] : aging.agedTimes.filter(({ isLease }) => !isLease);
  const suspectTimes = aging.hasLeakedInto(finding.differences) ? aging.agedTimes : deadlines;
  if (suspectTimes.length > 0) throw new NotTested({ name: 'aging-interferes', columns: columnNames(suspectTimes) });
  const checks = aging.agedTimes.flatMap((time) => findExpiryChecks(harness.journal.statementTimes, time));
  return { ...candidate, finding, state, aged: { columns: aging.agedTimes, checks: checks.map(({ shape }) => shape) } };
}
