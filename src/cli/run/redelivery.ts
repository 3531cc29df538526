import { simulatorMessages } from '../../simulator/messages/simulator-messages.ts';
import type { RecordConcluded, TraceEvent } from '../../simulator/trace/event.ts';
import { restartPosition } from '../../simulator/trace/restart-position.ts';
import { eventsOf, groupBySteps } from '../../simulator/trace/steps.ts';
import { WorldState } from '../../simulator/trace/world-state.ts';

interface Redelivery {
  /** What returns the record again: the next poll, a restart, or only a seek. */
  readonly after: 'poll' | 'restart' | 'seek';
  readonly outcome: RecordConcluded;
  readonly readsSeveralTopics: boolean;
}

/** Suggests what to type to redeliver a record whose outcome was `unknown` in the given step. */
export function redeliveryHints(trace: readonly TraceEvent[], stepNumber: number): string[] {
  const redelivery = findRedelivery(trace, stepNumber);
  if (!redelivery) return [];
  const { process, unit, record } = redelivery.outcome;
  const { redeliveryHints: hints } = simulatorMessages().sandbox;
  const isScriptedConsumer = unit === 0;
  const readCommand = isScriptedConsumer ? `${process}: fetch` : `run ${process}`;
  if (redelivery.after === 'poll') return [hints.next(readCommand)];
  if (redelivery.after === 'restart') return [hints.afterRestart(process, `restart ${process}`, readCommand)];
  const topicSuffix = redelivery.readsSeveralTopics ? ` topic ${record.topic}` : '';
  return [hints.never(process, `${process}: seek ${record.offset} partition ${record.partition}${topicSuffix}`)];
}

/** Says why a consumer moves on from such a record instead of retrying it. */
export function explainMovingOn(trace: readonly TraceEvent[], stepNumber: number): string[] {
  const redelivery = findRedelivery(trace, stepNumber);
  return redelivery?.after === 'restart' ? [simulatorMessages().stepping.movesOn(redelivery.outcome.process)] : [];
}

function findRedelivery(trace: readonly TraceEvent[], stepNumber: number): Redelivery | null {
  const events = groupBySteps(trace).find(({ began }) => began.step === stepNumber)?.events ?? [];
  const unknownOutcome = eventsOf(events, 'concluded').findLast(({ outcome }) => outcome === 'unknown');
  if (!unknownOutcome) return null;
  const world = new WorldState();
  for (const event of trace) {
    world.apply(event);
    if (event === events.at(-1)) break;
  }
  const { process, record } = unknownOutcome;
  const { topic, partition, offset } = record;
  const group = world.groupOf(process);
  if (!group || !world.isInLog(record)) return null;
  const facts = { outcome: unknownOutcome, readsSeveralTopics: Boolean(group.topics) };
  const position = world.position(process, topic, partition) ?? Number.POSITIVE_INFINITY;
  if (position <= offset) return { after: 'poll', ...facts };
  const restartOffset = restartPosition(world, group, partition, topic);
  return { after: restartOffset !== null && restartOffset <= offset ? 'restart' : 'seek', ...facts };
}
