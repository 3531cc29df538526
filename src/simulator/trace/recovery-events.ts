import { scenarioStart } from '../../common/base/time.ts';
import type { TraceEvent } from './event.ts';
import { eventsOf } from './steps.ts';

/** What processes record even if they achieve nothing. */
const attemptKinds: readonly TraceEvent['kind'][] = [
  'operation',
  'concluded',
  'process',
  'position-moved',
  'query-answered',
];

export function findRecoveryStart(events: readonly TraceEvent[]): number {
  return events.findIndex((event) => event.kind === 'drain-began' && event.isRecovery);
}

/** Returns the virtual time that the run's recovery took, in milliseconds. */
export function measureRecovery(trace: readonly TraceEvent[]): number {
  const start = findRecoveryStart(trace);
  const clockAfter = (events: readonly TraceEvent[]) =>
    eventsOf(events, 'clock-advanced').at(-1)?.clock ?? scenarioStart;
  return start < 0 ? 0 : clockAfter(trace) - clockAfter(trace.slice(0, start));
}

/** Omits the rounds of a recovery that change nothing, so that the time between the others passes at once. */
export function withoutIdleRecovery(events: readonly TraceEvent[]): readonly TraceEvent[] {
  const start = findRecoveryStart(events);
  if (start < 0) return events;
  const kept = events.slice(0, start);
  let round: TraceEvent[] = [];
  const endRound = () => {
    if (round.some(({ kind }) => !attemptKinds.includes(kind))) for (const event of round) kept.push(event);
    round = [];
  };
  for (const event of events.slice(start + 1)) {
    if (event.kind !== 'clock-advanced' && event.kind !== 'step-ended') {
      round.push(event);
      continue;
    }
    endRound();
    if (kept.at(-1)?.kind === event.kind) kept.pop();
    kept.push(event);
  }
  endRound();
  return kept;
}
