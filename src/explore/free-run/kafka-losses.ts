import { partitionKey } from '../../common/model/record.ts';
import { matchesBuiltIn } from '../../simulator/invariants/matches-built-in.ts';
import { groupLogs } from '../../simulator/invariants/read-offsets.ts';
import { hasEvidenceTrait, invariantTraits, type NamedVerdict } from '../../simulator/invariants/registry.ts';
import type { BaseScenario } from '../../simulator/scenario/generate/scenario-yaml.ts';
import type { GroupInfo, TraceEvent } from '../../simulator/trace/event.ts';
import { restartPosition } from '../../simulator/trace/restart-position.ts';
import type { WorldState } from '../../simulator/trace/world-state.ts';
import { hasTrait } from './event-traits.ts';

/** Which losses do not count as violations. */
export interface LossRule {
  /** Whether a loss through a group's `reset` is tolerated too, if time may have removed the group's offset. */
  readonly excusesResets: boolean;
  /**
   * Whether it is tolerated if the consumer was running while retention deleted its unread record. Only a search lets a
   * running consumer idle for that long; it finds the same loss again with a crash, which shows the downtime.
   */
  readonly excusesIdling: boolean;
  /** Whether enough time passes to expire an offset. */
  readonly offsetsExpire: boolean;
}

/** A student cannot change `reset`, so a challenge excuses it unless its author says otherwise. */
export function chooseLossRule(base: BaseScenario, offsetsExpire = false): LossRule {
  const { challenge } = (base.origin?.base ?? base).scenario;
  return {
    excusesResets: challenge?.kind === 'fix' && !challenge.isStrict,
    excusesIdling: !base.asWritten,
    offsetsExpire,
  };
}

/**
 * Tracks what a group loses over time. A consumer can be down for any length of time, so nothing prevents retention from
 * deleting an unread record. But `reset: earliest` prevents the loss of a record that is still in the log.
 */
export class KafkaLosses {
  readonly rule: LossRule;
  /** The expired offset of each group and partition, kept until the next commit. */
  readonly #expired = new Map<string, number>();
  /** The groups and partitions where the passage of time may have changed a consumer's starting offset. */
  readonly #affected = new Set<string>();
  /** Those in which that happened while a consumer was running, kept until the next commit; see `excusesIdling`. */
  readonly #idled = new Set<string>();
  /** Whether a group lost a record that it had not committed. */
  #hasSkipped = false;
  /** Whether a reset passed an uncommitted record that was still in the log. */
  #hasAvoidableSkip = false;

  constructor(rule: LossRule) {
    this.rule = rule;
  }

  /** If retention may delete a record, the effect of an `advance` also depends on who is running. */
  fingerprintIn(world: WorldState, mayDelete: boolean): unknown {
    const running = mayDelete && [...world.groups.keys()].map((group) => countRunning(group, world));
    const sets = [this.#affected, this.#idled].map((keys) => [...keys].sort());
    return [Object.fromEntries(this.#expired), sets, this.#hasSkipped, this.#hasAvoidableSkip, running];
  }

  observe(event: TraceEvent, world: WorldState): void {
    if (!hasTrait(event, 'affects-losses')) return;
    switch (event.kind) {
      case 'offset-committed':
        this.#expired.delete(groupPartitionKey(event));
        this.#idled.delete(groupPartitionKey(event));
        break;
      case 'offset-expired':
        this.#expired.set(groupPartitionKey(event), event.offset);
        this.#affected.add(groupPartitionKey(event));
        break;
      case 'log-start-moved':
        for (const groupPartition of listGroupPartitions(world)) {
          if (groupPartition.topic !== event.topic || groupPartition.partition !== event.partition) continue;
          this.#affected.add(groupPartitionKey(groupPartition));
          if (!this.#skipsTo(event.offset, groupPartition, world)) continue;
          this.#hasSkipped = true;
          const isRunning = countRunning(groupPartition.group, world) > 0;
          if (isRunning && this.rule.excusesIdling) this.#idled.add(groupPartitionKey(groupPartition));
        }
        break;
      case 'clock-advanced':
        for (const groupPartition of listGroupPartitions(world))
          if (groupPartition.info.reset.startsWith('by_')) this.#affected.add(groupPartitionKey(groupPartition));
        break;
      case 'position-moved':
        if (event.cause !== 'reset' || !this.#isAffected(event)) break;
        this.#hasSkipped ||= this.#skipsTo(event.offset, event, world);
        this.#hasAvoidableSkip ||= this.#skipsAvoidably(event.offset, event, world);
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
    const restarts = listGroupPartitions(world)
      .filter((groupPartition) => this.#isAffected(groupPartition))
      .map((groupPartition) => ({ groupPartition, start: findRestartOffset(groupPartition, world) }));
    if (this.#hasAvoidableSkip) return false;
    if (restarts.some(({ groupPartition, start }) => this.#skipsAvoidably(start, groupPartition, world))) return false;
    const hasLoss =
      this.#hasSkipped || restarts.some(({ groupPartition, start }) => this.#skipsTo(start, groupPartition, world));
    return hasLoss || (toleratedBy === 'skipped-records-or-expired-offsets' && this.#expired.size > 0);
  }

  /**
   * If offsets can expire, every partition is affected: having no committed offset yet is equivalent to losing it
   * later.
   */
  #isAffected(groupPartition: GroupPartition): boolean {
    return this.rule.offsetsExpire || this.#affected.has(groupPartitionKey(groupPartition));
  }

  /** Whether a record lies between the last committed offset and `offset`, even a deleted one. */
  #skipsTo(offset: number, groupPartition: GroupPartition, world: WorldState): boolean {
    const log = world.partition(groupPartition.topic, groupPartition.partition);
    return log.skipsRecord(this.#findLastCommitted(groupPartition, world), offset);
  }

  #skipsAvoidably(offset: number, groupPartition: GroupPartition, world: WorldState): boolean {
    if (this.rule.excusesResets || this.#idled.has(groupPartitionKey(groupPartition))) return false;
    const log = world.partition(groupPartition.topic, groupPartition.partition);
    return log.skipsRecord(Math.max(this.#findLastCommitted(groupPartition, world), log.start), offset);
  }

  /** The offset that the group committed last, even if that has expired. */
  #findLastCommitted(groupPartition: GroupPartition, world: WorldState): number {
    const { group, topic, partition } = groupPartition;
    return world.committed(group, topic, partition) ?? this.#expired.get(groupPartitionKey(groupPartition)) ?? 0;
  }
}

function countRunning(group: string, world: WorldState): number {
  return world.consumersOf(group).filter(({ alive }) => alive).length;
}

function findRestartOffset(
  { topic, partition, info }: GroupPartition & { readonly info: GroupInfo },
  world: WorldState,
) {
  return restartPosition(world, info, partition, topic) ?? world.partition(topic, partition).end;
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
