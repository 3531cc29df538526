// Names the cause of work that a fault interrupted for good.

import type { CauseName } from '../../common/model/causes.ts';
import { type ExecutedLine, type Iteration, isApplied } from './iterations.ts';
import type { LossExplainer } from './loss-explainer.ts';
import { listWrites } from './writes.ts';

/** Returns null if the order of the iteration's commits fits no cause. `work` is what is missing. */
export function nameInterruption(
  { process, attempts, allIterations }: LossExplainer,
  iteration: Iteration,
  failure: ExecutedLine,
  work: { readonly tables: readonly string[]; readonly maySend: boolean },
): CauseName | null {
  if (process.role === 'poller' || !failure.operation.fault) return null;
  const writes = listWrites([iteration]);
  const offsetCommit = iteration.lines.find((line) => line.instruction.kind === 'commit-offset' && isApplied(line));
  if (offsetCommit && offsetCommit.sentAt <= failure.sentAt) return writes.length === 0 ? 'offset-first' : null;
  if (offsetCommit) return writes.length === 0 ? 'skipped' : null;
  const hasCommittedPart = writes.some(({ commit }) => commit.sentAt <= failure.sentAt);
  if (!hasCommittedPart || writes.some(({ change }) => work.tables.includes(change.table))) return null;
  if (work.tables.length > 0) return process.role === 'endpoint' || attempts.length > 1 ? 'split-transaction' : null;
  const hasRelay = allIterations.some((other) => other.process.role === 'poller');
  return work.maySend && !hasRelay ? 'dual-write' : null;
}
