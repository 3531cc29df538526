import { limits } from '../../../common/base/limits.ts';
import { isApplied } from '../../../common/model/names.ts';
import type { TraceEvent } from '../../trace/event.ts';
import type { SkipDetails } from '../../trace/skip-event.ts';
import { eventsOf } from '../../trace/steps.ts';

/** The limit at which a process that never becomes idle was stopped, if its last units of work show it. */
export function findReachedLimit(events: readonly TraceEvent[], process: string): SkipDetails {
  const outcomes = eventsOf(events, 'concluded').filter((event) => event.process === process);
  const last = outcomes.at(-1);
  if (!last) return {};
  const failures = outcomes.length - 1 - outcomes.findLastIndex(({ outcome }) => isApplied(outcome));
  if (failures >= limits.attemptsPerRecord) return { limit: 'attemptsPerRecord' };
  const hasRequeued = eventsOf(events, 'operation')
    .filter(({ actor, unit, name }) => actor === process && unit === last.unit && name === 'produce')
    .some(({ result }) => result?.kind === 'record' && result.record?.topic === last.record.topic);
  return hasRequeued ? { limit: 'requeues' } : {};
}
