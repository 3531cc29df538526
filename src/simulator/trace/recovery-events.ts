import type { TraceEvent } from './event.js';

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
