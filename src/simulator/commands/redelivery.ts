import { simulatorMessages } from '../../messages/simulator-messages.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { restartPosition } from '../../trace/restart-position.ts';
import { eventsOf, groupBySteps } from '../../trace/steps.ts';
import { WorldState } from '../../trace/world-state.ts';

/**
 * Suggests how to redeliver a record whose outcome was `unknown` in the given step. The consumer has read past it,
 * so the next poll would not return it.
 */
export function redeliveryHints(trace: readonly TraceEvent[], stepNumber: number): string[] {
  const events = groupBySteps(trace).find(({ began }) => began.step === stepNumber)?.events ?? [];
  const unknownOutcome = eventsOf(events, 'concluded').findLast(({ outcome }) => outcome === 'unknown');
  if (!unknownOutcome) return [];
  const world = new WorldState();
  for (const event of trace) {
    world.apply(event);
    if (event === events.at(-1)) break;
  }
  const { process, unit, record } = unknownOutcome;
  const { topic, partition, offset } = record;
  const group = world.groupOf(process);
  if (!group || !world.isInLog(record)) return [];
  const { redeliveryHints: hints } = simulatorMessages().sandbox;
  const isScriptedConsumer = unit === 0;
  const readCommand = isScriptedConsumer ? `${process}: fetch` : `run ${process}`;
  const position = world.position(process, topic, partition) ?? Number.POSITIVE_INFINITY;
  if (position <= offset) return [hints.next(readCommand)];
  const restartOffset = restartPosition(world, group, partition, topic);
  if (restartOffset !== null && restartOffset <= offset)
    return [hints.afterRestart(process, `restart ${process}`, readCommand)];
  const topicSuffix = group.topics ? ` topic ${topic}` : '';
  return [hints.never(process, `${process}: seek ${offset} partition ${partition}${topicSuffix}`)];
}
