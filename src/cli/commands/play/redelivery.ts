import { cliMessages } from '../../../app/cli-messages.js';
import type { TraceEvent } from '../../../simulator/trace/event.js';
import { restartPosition } from '../../../simulator/trace/restart-position.js';
import { eventsOf, groupBySteps } from '../../../simulator/trace/steps.js';
import { WorldState } from '../../../simulator/trace/world-state.js';

/**
 * Suggests how to redeliver a record whose outcome was `unknown` in the given step. The consumer has read past it,
 * so the next poll would not return it.
 */
export function redeliveryHints(trace: readonly TraceEvent[], number: number): string[] {
  const events = groupBySteps(trace).find(({ began }) => began.step === number)?.events ?? [];
  const concluded = eventsOf(events, 'concluded').findLast(({ outcome }) => outcome === 'unknown');
  if (!concluded) return [];
  const world = new WorldState();
  for (const event of trace) {
    world.apply(event);
    if (event === events.at(-1)) break;
  }
  const { process, unit, record } = concluded;
  const { topic, partition, offset } = record;
  const group = world.groupOf(process);
  if (!group || !world.holds(record)) return [];
  const { again } = cliMessages().sandbox;
  const read = unit === 0 ? `${process}: fetch` : `run ${process}`;
  if ((world.position(process, topic, partition) ?? Number.POSITIVE_INFINITY) <= offset) return [again.next(read)];
  const restart = restartPosition(world, group, partition, topic);
  return restart !== null && restart <= offset
    ? [again.afterRestart(process, `restart ${process}`, read)]
    : [
        again.never(
          process,
          `${process}: seek ${offset} partition ${partition}${group.topics ? ` topic ${topic}` : ''}`,
        ),
      ];
}
