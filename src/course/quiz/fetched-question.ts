import { fetchedRecords } from '../../simulator/trace/fetched-records.ts';
import { isAborted, isCommitted } from '../../simulator/trace/partition-state.ts';
import { emptyFetchReason } from '../../simulator/trace/step-facts.ts';
import { operationsSentByStep, type StepEvents } from '../../simulator/trace/steps.ts';
import type { WorldState } from '../../simulator/trace/world-state.ts';
import { numberOptions } from './number-options.ts';

/**
 * Asks how many records an actor's fetch returns, if that depends on its isolation level. `world` is the state after
 * the step.
 */
export function fetchedQuestion(step: StepEvents, world: WorldState) {
  const [fetch] = operationsSentByStep(step);
  if (fetch?.client !== 'ok' || fetch.fault) return [];
  const records = fetchedRecords(fetch);
  const dependsOnIsolationLevel =
    emptyFetchReason(fetch)?.kind === 'transaction' ||
    records.some(({ topic, partition, offset }) => {
      const log = world.partition(topic, partition);
      const stored = log.at(offset);
      // An abort marker occupies the offset between an aborted record and the next record.
      return (stored && !isCommitted(stored)) || isAborted(log.at(offset - 2));
    });
  if (!dependsOnIsolationLevel) return [];
  const { actor } = fetch;
  const subject = world.processes.get(actor)?.readsCommitted ? 'read_committed' : 'read_uncommitted';
  const options = numberOptions(0, 1, 2, records.length);
  return [{ step: step.began.step, kind: 'fetched' as const, actor, subject, options, right: String(records.length) }];
}
