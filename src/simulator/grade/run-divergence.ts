import type { Run } from '../engine/run.js';
import type { TraceEvent } from '../trace/event.js';
import { groupBySteps } from '../trace/steps.js';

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
  for (const withValues of [false, true]) {
    const [one = [], other = []] = [first, second].map(({ trace }) =>
      groupBySteps(trace).map(({ events }) => events.flatMap((event) => describeAction(event, withValues) ?? [])),
    );
    for (const [index, actions] of one.entries()) {
      const others = other[index] ?? [];
      const at = [...actions, undefined].findIndex((action, index) => action !== others[index]);
      if (at >= 0) return { step: index + 1, first: actions[at] ?? null, second: others[at] ?? null };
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
