import { partitionKey } from '../../common/model/record.js';
import { matchesBuiltIn } from '../../simulator/invariants/matches-built-in.js';
import { groupLogs } from '../../simulator/invariants/read-offsets.js';
import { hasEvidenceTrait, invariantTraits, type NamedVerdict } from '../../simulator/invariants/registry.js';
import type { GroupInfo, TraceEvent } from '../../simulator/trace/event.js';
import { restartPosition } from '../../simulator/trace/restart-position.js';
import type { WorldState } from '../../simulator/trace/world-state.js';
import { hasTrait } from './event-traits.js';

/**
 * Tracks what a group loses over time: records deleted by retention, and expired offsets. A consumer can be down for
 * any length of time, so no program can prevent the resulting loss or lag. It can prevent the duplicates.
 */
export class KafkaLosses {
  /** The expired offset of each group and partition, kept until the next commit. */
  readonly #expired = new Map<string, number>();
  /** The groups and partitions where the passage of time may have changed a consumer's starting offset. */
  readonly #affected = new Set<string>();
  /** Whether a group lost a record that it had not committed. */
  #hasSkipped = false;

  constructor(readonly offsetsExpire: boolean) {}

  get fingerprint(): unknown {
    return [Object.fromEntries(this.#expired), [...this.#affected].sort(), this.#hasSkipped];
  }

  observe(event: TraceEvent, world: WorldState): void {
    if (!hasTrait(event, 'affects-losses')) return;
    switch (event.kind) {
      case 'offset-committed':
        this.#expired.delete(groupPartitionKey(event));
        break;
      case 'offset-expired':
        this.#expired.set(groupPartitionKey(event), event.offset);
        this.#affected.add(groupPartitionKey(event));
        break;
      case 'log-start-moved':
        for (const groupPartition of listGroupPartitions(world)) {
          if (groupPartition.topic !== event.topic || groupPartition.partition !== event.partition) continue;
          this.#affected.add(groupPartitionKey(groupPartition));
          this.#hasSkipped ||= this.#skipsTo(event.offset, groupPartition, world);
        }
        break;
      case 'clock-advanced':
        for (const groupPartition of listGroupPartitions(world))
          if (groupPartition.info.reset.startsWith('by_')) this.#affected.add(groupPartitionKey(groupPartition));
        break;
      case 'position-moved':
        if (event.cause === 'reset' && this.#isAffected(event))
          this.#hasSkipped ||= this.#skipsTo(event.offset, event, world);
        break;
      default:
        event satisfies never;
    }
  }

  /** Whether retention or offset expiration caused this violation at the end of a run. */
  explains({ name, evidence }: Pick<NamedVerdict, 'name' | 'evidence'>, world: WorldState): boolean {
    if (evidence.some(({ code }) => hasEvidenceTrait(code, 'unrelated-to-reads'))) return false;
    if (evidence.some(({ code }) => hasEvidenceTrait(code, 'irreparable'))) return false;
    // Custom and data invariants may depend on any record.
    const toleratedBy = invariantTraits(name)?.toleratedBy ?? 'skipped-records';
    if (toleratedBy === 'nothing' || name === matchesBuiltIn) return false;
    const hasLoss =
      this.#hasSkipped ||
      listGroupPartitions(world).some((groupPartition) => this.#skipsAfterRestart(groupPartition, world));
    return hasLoss || (toleratedBy === 'skipped-records-or-expired-offsets' && this.#expired.size > 0);
  }

  /**
   * If offsets can expire, every partition is affected: having no committed offset yet is equivalent to losing it
   * later.
   */
  #isAffected(groupPartition: GroupPartition): boolean {
    return this.offsetsExpire || this.#affected.has(groupPartitionKey(groupPartition));
  }

  #skipsAfterRestart(groupPartition: GroupPartition & { readonly info: GroupInfo }, world: WorldState): boolean {
    if (!this.#isAffected(groupPartition)) return false;
    const { topic, partition, info } = groupPartition;
    const start = restartPosition(world, info, partition, topic) ?? world.partition(topic, partition).end;
    return this.#skipsTo(start, groupPartition, world);
  }

  /** Whether a record lies between `offset` and the offset that the group committed last, even if that has expired. */
  #skipsTo(offset: number, groupPartition: GroupPartition, world: WorldState): boolean {
    const lastCommittedOffset =
      world.committed(groupPartition.group, groupPartition.topic, groupPartition.partition) ??
      this.#expired.get(groupPartitionKey(groupPartition));
    return world
      .partition(groupPartition.topic, groupPartition.partition)
      .skipsRecord(lastCommittedOffset ?? 0, offset);
  }
}

interface GroupPartition {
  readonly group: string;
  readonly topic: string;
  readonly partition: number;
}

function groupPartitionKey({ group, topic, partition }: GroupPartition): string {
  return partitionKey(group, topic, partition);
}

function listGroupPartitions(world: WorldState): (GroupPartition & { readonly info: GroupInfo })[] {
  return [...world.groups.values()].flatMap((info) =>
    groupLogs(world, info).map(({ topic, partition }) => ({
      group: info.name,
      topic,
      partition,
      info,
    })),
  );
}
