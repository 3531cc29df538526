import type { Fault, FaultKind } from '../../common/model/fault.ts';
import type { Operation } from '../../common/model/names.ts';
import type { Scenario, Step } from '../../simulator/scenario/scenario.ts';
import { causesRetry, createFault } from '../free-run/move.ts';

/** The fault that a user has picked from a menu. It outlasts the Kafka client's retries, so that the code gets to see it. */
export function createChosenFault(
  kind: FaultKind,
  operation: Operation,
  step: Step,
  { processes, actors }: Scenario,
): Fault {
  const sender = 'actor' in step ? step.actor : null;
  const actor = actors.find(({ name }) => name === sender);
  const producer = (actor ?? processes.find(({ name }) => name === sender))?.producer ?? {};
  const isSingleAttempt =
    operation === 'produce'
      ? step.action === 'ack' || producer.acks === '0' || producer.retries === 0
      : step.action === 'commit-offset' && step.async;
  const isLasting = causesRetry(kind, operation) && !isSingleAttempt;
  return createFault(kind, operation, { form: isLasting ? 'lasting' : undefined, isActor: actor !== undefined });
}
