// Finds the inputs that the service does not process even without faults. No schedule would test their work.

import type { Sink } from '../compare/difference.ts';
import { type Entry, isWholeColumn, recordEntry, rowEntry, sinkKey } from '../compare/entries.ts';
import { isReadMethod } from '../compare/roles/call-roles.ts';
import { isInputData } from '../compare/roles/input-data.ts';
import { wholeMessageLeaves } from '../compare/roles/rejected-inputs.ts';
import type { Roles } from '../compare/roles/roles.ts';
import type { BaselineRun, Checkpoint } from '../model/checkpoint.ts';
import { type DeadLetteredInput, errorKey, type Failure } from '../model/failure.ts';
import { CannotVerify } from '../model/setup-error.ts';
import type { Call } from '../model/state.ts';
import { findInputChanges, type InputChanges } from './input-changes.ts';

interface InputOutcome {
  /** Where the input was dead-lettered, if it was. */
  readonly sink: Sink | undefined;
  readonly didWork: boolean;
  readonly failures: readonly Failure[];
}

export function findDeadLetteredInputs(checkpoints: readonly Checkpoint[], roles: Roles): DeadLetteredInput[] {
  return listDeadLettered(reviewInputs(checkpoints, roles));
}

/** @throws CannotVerify if no input did any work, because all got the same error or were dead-lettered. */
export function requireProcessedInput({ checkpoints, log }: BaselineRun, roles: Roles): void {
  const outcomes = reviewInputs(checkpoints, roles);
  if (outcomes.some(({ didWork }) => didWork)) return;
  const inputs = listDeadLettered(outcomes);
  const hitsEveryInput = (failure: Failure) =>
    outcomes.every(({ failures }) => failures.some((other) => errorKey(other) === errorKey(failure)));
  const failure = outcomes[0]?.failures.findLast(hitsEveryInput);
  const sinks = [...new Map(inputs.map(({ sink }) => [sinkKey(sink), sink])).values()];
  if (failure) throw new CannotVerify({ kind: 'inputs-fail', failure, sinks }, log);
  if (inputs.length > 0) throw new CannotVerify({ kind: 'inputs-dead-lettered', inputs }, log);
}

function listDeadLettered(outcomes: readonly InputOutcome[]): DeadLetteredInput[] {
  return outcomes.flatMap(({ sink, failures }, input) =>
    sink ? { input, sink, failure: failures.at(-1) ?? null } : [],
  );
}

function reviewInputs(checkpoints: readonly Checkpoint[], roles: Roles): InputOutcome[] {
  // An error that the service also gets before any input belongs to its background work.
  const idleFailures = new Set(checkpoints[0]?.failures.map(({ failure }) => JSON.stringify(failure)));
  return findInputChanges(checkpoints, roles).map((changes, input) => {
    const failures = checkpoints[input + 1]?.failures.map(({ failure }) => failure) ?? [];
    const sink = findDeadLetter(changes, roles)?.sink;
    const isWrite = (call: Call) => !isReadMethod(call.method) && !failures.some((failure) => hasFailed(call, failure));
    const hasEffect = listWrites(changes, roles).length > 0 || changes.calls.some(isWrite);
    return {
      sink,
      didWork: sink === undefined && hasEffect,
      failures: failures.filter((failure) => !idleFailures.has(JSON.stringify(failure))),
    };
  });
}

const hasFailed = ({ stub, method, path }: Call, failure: Failure): boolean =>
  failure.kind === 'call' && failure.stub === stub && failure.request === `${method} ${path}`;

function listWrites({ rows, records }: InputChanges, roles: Roles): Entry[] {
  const entries = [
    ...rows.map(({ table, before, after }) => rowEntry(table, after ?? before ?? [])),
    ...records.map(recordEntry),
  ];
  return entries.filter(
    ({ sink }) => !(roles.kindOf(sink) === 'inbox' && roles.holdsOnlyMessages(sink)) || roles.mayHoldDeadLetters(sink),
  );
}

/** An input that also changes business data is not dead-lettered, whatever the names of its tables are. */
function findDeadLetter(changes: InputChanges, roles: Roles): Entry | undefined {
  const { messages, observed } = roles.evidence;
  // A name such as `parked_cars` is no proof. A row that spreads the input over several columns is business data.
  const isBusinessRow = (entry: Entry) =>
    entry.leaves.filter((leaf) => isWholeColumn(leaf) && isInputData(observed.knownValues, leaf)).length > 1 &&
    !messages.containsWholeMessage(wholeMessageLeaves(entry));
  const isDeadLetter = (entry: Entry) =>
    roles.mayHoldDeadLetters(entry.sink) && !roles.isComparedByUser(entry.sink) && !isBusinessRow(entry);
  const writes = listWrites(changes, roles);
  return writes.every(isDeadLetter) ? writes[0] : undefined;
}
