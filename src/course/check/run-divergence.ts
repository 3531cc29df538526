import type { Run } from '../../simulator/engine/run.ts';
import type { TraceEvent } from '../../simulator/trace/event.ts';
import { groupBySteps } from '../../simulator/trace/steps.ts';

/** The first point at which a program acted differently in two runs of one schedule. */
export interface RunDivergence {
  readonly step: number;
  /** A statement or an answer; null if the program did nothing more in that step. */
  readonly first: string | null;
  readonly second: string | null;
}

/**
 * Finds where two runs diverge. Parameters are compared last, because timestamps differ in every run and are rarely the
 * cause.
 */
export function findRunDivergence(first: Run, second: Run): RunDivergence | null {
  return (
    findFirstDifference(first, second, { withValues: false }) ??
    findFirstDifference(first, second, { withValues: true })
  );
}

function findFirstDifference(first: Run, second: Run, { withValues }: { withValues: boolean }): RunDivergence | null {
  const listActionsByStep = ({ trace }: Run) =>
    groupBySteps(trace).map(({ events }) => events.flatMap((event) => describeAction(event, withValues) ?? []));
  const secondActionsByStep = listActionsByStep(second);
  for (const [stepIndex, firstActions] of listActionsByStep(first).entries()) {
    const secondActions = secondActionsByStep[stepIndex] ?? [];
    for (let index = 0; index < Math.max(firstActions.length, secondActions.length); index++) {
      if (firstActions[index] === secondActions[index]) continue;
      return { step: stepIndex + 1, first: firstActions[index] ?? null, second: secondActions[index] ?? null };
    }
  }
  return null;
}

function describeAction(event: TraceEvent, withValues: boolean): string | null {
  if (event.kind === 'concluded') return event.outcome;
  if (event.kind !== 'operation' || !event.sql) return null;
  const text = event.sql.text.replace(/\s+/g, ' ').trim();
  return withValues ? `${text} ${JSON.stringify(event.sql.values)}` : text;
}
