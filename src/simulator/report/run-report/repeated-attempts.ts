// Finds the attempts at a record that fail exactly as an earlier one in the same step did.

import { isApplied } from '../../../common/model/names.ts';
import type { OperationDone, RecordConcluded, TraceEvent } from '../../trace/event.ts';
import type { UnitLookup } from '../../trace/step-facts.ts';
import { eventsOf } from '../../trace/steps.ts';

/** The units of work that repeat the failed unit `original`. */
export interface RepeatedAttempts {
  readonly original: string;
  readonly repeats: string[];
  /** The outcome of the last repeat. */
  lastOutcome: RecordConcluded;
}

export function findRepeatedAttempts(events: readonly TraceEvent[], unitOf: UnitLookup): RepeatedAttempts[] {
  const failures = eventsOf(events, 'concluded').filter(({ unit, outcome }) => unit > 0 && !isApplied(outcome));
  if (failures.length < 2) return [];
  const operationsByUnit = new Map(failures.map((failure) => [unitOf(failure), [] as OperationDone[]]));
  for (const operation of eventsOf(events, 'operation')) operationsByUnit.get(unitOf(operation))?.push(operation);
  const bySignature = new Map<string, RepeatedAttempts>();
  for (const failure of failures) {
    const unit = unitOf(failure) ?? '';
    const signature = describeAttempt(failure, operationsByUnit.get(unit) ?? []);
    const attempts = bySignature.get(signature);
    if (attempts) {
      attempts.repeats.push(unit);
      attempts.lastOutcome = failure;
    } else bySignature.set(signature, { original: unit, repeats: [], lastOutcome: failure });
  }
  return [...bySignature.values()].filter(({ repeats }) => repeats.length > 0);
}

/** A fetch returns the same record whether or not it comes from a batch, so only its fault counts. */
function describeAttempt(
  { process, record, outcome, reason }: RecordConcluded,
  operations: readonly OperationDone[],
): string {
  const requests = operations.map(({ name, subject, sql, fault, client, server, result, error }) =>
    name === 'fetch' ? [name, fault] : [name, subject, sql, fault, client, server, result, error],
  );
  return JSON.stringify([process, record, outcome, reason, requests]);
}
