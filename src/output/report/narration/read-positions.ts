import { type PartitionOffset, partitionKey } from '../../../common/model/record.js';
import type { TraceEvent } from '../../../simulator/trace/event.js';
import { fetchedRecords } from '../../../simulator/trace/fetched-records.js';
import { isAborted } from '../../../simulator/trace/partition-state.js';
import type { WorldState } from '../../../simulator/trace/world-state.js';

/** The skipped offset range [from, offset). */
interface SkippedRange extends PartitionOffset {
  readonly from: number;
}

/** Tracks each consumer's position to find the records that it skips. */
export class ReadPositions {
  readonly #positions = new Map<string, number>();
  readonly #jumps = new WeakMap<TraceEvent, SkippedRange[]>();

  add(event: TraceEvent): void {
    if (event.kind === 'position-moved') this.#move(event, event.process, event, 0, event.cause === 'skipped');
    else if (event.kind === 'operation')
      for (const record of fetchedRecords(event)) this.#move(event, event.actor, record, 1, true);
  }

  /** Returns the aborted records that a fetch or a position change skipped. */
  abortedBefore(event: TraceEvent, world: WorldState): PartitionOffset[] {
    return (this.#jumps.get(event) ?? []).flatMap(({ topic, partition, from, offset }) =>
      world
        .partition(topic, partition)
        .between(from, offset)
        .filter(isAborted)
        .map(({ record }) => record),
    );
  }

  #move(event: TraceEvent, consumer: string, to: PartitionOffset, length: number, passes: boolean): void {
    const { topic, partition, offset } = to;
    const key = partitionKey(consumer, topic, partition);
    // The logs have no aborted record before the first step, so an earlier position does not matter.
    const from = this.#positions.get(key) ?? 0;
    this.#positions.set(key, offset + length);
    if (!passes || from >= offset) return;
    const jumps = this.#jumps.get(event) ?? [];
    jumps.push({ topic, partition, from, offset });
    this.#jumps.set(event, jumps);
  }
}
