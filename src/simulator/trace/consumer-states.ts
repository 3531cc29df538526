import { type PartitionOffset, partitionKey } from '../../common/model/record.ts';
import type { ProcessChanged } from './event.ts';
import type { AssignmentChanged, PauseChanged, PositionMoved } from './group-event.ts';

interface ConsumerState {
  /** The partitions that the consumer was assigned or discovered, by topic. */
  readonly assigned: Map<string, readonly number[]>;
  /** The paused partitions, by topic. The lists are never empty. */
  readonly paused: Map<string, readonly number[]>;
  /** The consumer's positions, by partition name. */
  readonly positions: Map<string, number>;
  /** See `ProcessChanged.startOffsets`. Empty after the first assignment. */
  readonly startOffsets: Map<string, number>;
}

/** What each running consumer has in its memory, rebuilt from the trace. */
export class ConsumerStates {
  readonly #states = new Map<string, ConsumerState>();
  /** Each pair of consumer and partition that ever had a position. */
  readonly #everPositioned = new Set<string>();

  start({ name, startOffsets = [] }: ProcessChanged): void {
    for (const { topic, partition, offset } of startOffsets)
      this.#stateOf(name).startOffsets.set(partitionName(topic, partition), offset);
  }

  assign({ process, topic, partitions }: AssignmentChanged): void {
    const { assigned, startOffsets } = this.#stateOf(process);
    assigned.set(topic, partitions);
    startOffsets.clear();
  }

  pause({ process, topic, partitions }: PauseChanged): void {
    const { paused } = this.#stateOf(process);
    if (partitions.length > 0) paused.set(topic, partitions);
    else paused.delete(topic);
  }

  /** Clears a consumer's paused partitions. Leaving the group closes its client, which discards them. */
  forgetPauses(process: string): void {
    this.#states.get(process)?.paused.clear();
  }

  setPosition({ process, topic, partition, offset }: PositionMoved): void {
    this.#stateOf(process).positions.set(partitionName(topic, partition), offset);
    this.#everPositioned.add(partitionKey(process, topic, partition));
  }

  movePast(process: string, { topic, partition, offset }: PartitionOffset): void {
    this.#stateOf(process).positions.set(partitionName(topic, partition), offset + 1);
  }

  clear(process: string): void {
    this.#states.delete(process);
  }

  assigned(process: string, topic: string): readonly number[] | undefined {
    return this.#states.get(process)?.assigned.get(topic);
  }

  paused(process: string, topic: string): readonly number[] {
    return this.#states.get(process)?.paused.get(topic) ?? [];
  }

  position(process: string, topic: string, partition: number): number | null {
    return this.#states.get(process)?.positions.get(partitionName(topic, partition)) ?? null;
  }

  startOffset(process: string, topic: string, partition: number): number | null {
    return this.#states.get(process)?.startOffsets.get(partitionName(topic, partition)) ?? null;
  }

  everHadPosition(process: string, topic: string, partition: number): boolean {
    return this.#everPositioned.has(partitionKey(process, topic, partition));
  }

  fingerprint(process: string): unknown[] {
    const { assigned = [], positions = [], paused = [] } = this.#states.get(process) ?? {};
    return [Object.fromEntries(assigned), Object.fromEntries(positions), Object.fromEntries(paused)];
  }

  #stateOf(process: string): ConsumerState {
    const state = this.#states.get(process) ?? {
      assigned: new Map(),
      paused: new Map(),
      positions: new Map(),
      startOffsets: new Map(),
    };
    this.#states.set(process, state);
    return state;
  }
}

function partitionName(topic: string, partition: number): string {
  return `${topic}-${partition}`;
}
