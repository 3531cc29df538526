// Matches the `known` items of a service file against single schedules, so that no grouping decides a verdict.

import type { BaselineSummary, ScheduleResult } from '../model/result.ts';
import { scheduleTrigger } from '../model/schedule.ts';
import type { BugOrigin } from '../origin/bug-origin.ts';
import { type KnownBug, knownOutcomes, triggers } from '../service-file/service.ts';
import { knownNameByOutcome } from './known-names.ts';
import { differingSinks, impactName, scheduleFinding } from './symptoms.ts';

export interface TracedResult {
  readonly result: ScheduleResult;
  readonly origin: BugOrigin | null;
}

/** Returns the narrowest `known` item with `in` that accepts these schedules, or null if none can. */
export function toKnownBug(results: readonly ScheduleResult[]): KnownBug | null {
  const outcomes = knownOutcomes.filter((name) =>
    results.some((result) => knownNameByOutcome[impactName(result)] === name),
  );
  const after = triggers.filter((name) => results.some(({ schedule }) => scheduleTrigger(schedule) === name));
  if (outcomes.length === 0) return null;
  const sinks = [...new Set(results.flatMap(differingSinks))].sort();
  // `in` also accepts a subset of its sinks. So an entry for work that is stuck in a queue would accept its loss too.
  const pending = sinks.filter((table) => results.every((result) => scheduleFinding(result)?.pending?.includes(table)));
  return { is: outcomes, in: sinks, ...(pending.length > 0 && { pending }), after };
}

/** Whether the item lists the result's outcome and differences, whatever its triggers. */
export function isCoveredBy(item: KnownBug, result: ScheduleResult): boolean {
  const outcome = knownNameByOutcome[impactName(result)];
  const pendingTables = scheduleFinding(result)?.pending ?? [];
  return (
    outcome !== null &&
    item.is.includes(outcome) &&
    differingSinks(result).every((sink) => item.in.includes(sink)) &&
    (item.pending ?? []).every((table) => pendingTables.includes(table))
  );
}

/** Whether the item lists the schedule's outcome, differences and trigger. A stress run mixes all triggers. */
export function accepts(item: KnownBug, traced: TracedResult, summary: BaselineSummary): boolean {
  const { result } = traced;
  const trigger = scheduleTrigger(result.schedule);
  if (trigger !== 'stress' && !item.after.includes(trigger)) return false;
  if (!item.origin) return isCoveredBy(item, result);
  const sinks = item.in.length > 0 ? item.in : differingSinks(result);
  return startsIn(item.origin, traced, summary) && isCoveredBy({ ...item, in: sinks }, result);
}

function startsIn(names: readonly string[], { result, origin }: TracedResult, summary: BaselineSummary): boolean {
  const sinks = differingSinks(result);
  if (sinks.length === 0) return true;
  if (!origin) return false;
  if (scheduleTrigger(result.schedule) !== 'stress') return origin.sinks.every((sink) => names.includes(sink));
  // A stress run shows only what differs in the end, and a relay may have emptied the outbox.
  const outboxes = summary.senders?.flatMap(({ outbox, to }) => (sinks.includes(to) ? outbox : [])) ?? [];
  return [...sinks, ...outboxes].some((sink) => names.includes(sink));
}
