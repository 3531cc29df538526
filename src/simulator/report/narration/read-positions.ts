import { type PartitionOffset, partitionKey } from '../../../common/model/record.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { polledRecords } from '../../trace/fetched-records.ts';
import { isAborted } from '../../trace/partition-state.ts';
import type { WorldState } from '../../trace/world-state.ts';

/** The skipped offset range [from, offset). */
interface SkippedRange extends PartitionOffset {
  readonly from: number;
}

/** Tracks each consumer's position to find the records that it skips. */
export class ReadPositions {
  readonly #positions = new Map<string, number>();
  readonly #skippedRanges = new WeakMap<TraceEvent, SkippedRange[]>();

  add(event: TraceEvent): void {
    if (event.kind === 'position-moved') {
      if (event.cause === 'skipped') this.#recordSkippedRange(event, event.process, event);
      this.#positions.set(partitionKey(event.process, event.topic, event.partition), event.offset);
    } else if (event.kind === 'operation') {
      for (const record of polledRecords(event)) {
        this.#recordSkippedRange(event, event.actor, record);
        this.#positions.set(partitionKey(event.actor, record.topic, record.partition), record.offset + 1);
      }
    }
  }

  /** Returns the aborted records that a fetch or a position change skipped. */
  abortedBefore(event: TraceEvent, world: WorldState): PartitionOffset[] {
    return (this.#skippedRanges.get(event) ?? []).flatMap(({ topic, partition, from, offset }) =>
      world
        .partition(topic, partition)
        .between(from, offset)
        .filter(isAborted)
        .map(({ record }) => record),
    );
  }

  #recordSkippedRange(event: TraceEvent, consumer: string, to: PartitionOffset): void {
    const { topic, partition, offset } = to;
    const key = partitionKey(consumer, topic, partition);
    // The logs have no aborted record before the first step, so an earlier position does not matter.
    const from = this.#positions.get(key) ?? 0;
    if (from >= offset) return;
    const ranges = this.#skippedRanges.get(event) ?? [];
    ranges.push({ topic, partition, from, offset });
    this.#skippedRanges.set(event, ranges);
  }
}
