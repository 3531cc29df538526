import { assertDefined } from '../../common/base/assert.ts';
import type { Instant } from '../../common/base/time.ts';
import { type EventIdPaths, extractEventId } from '../../common/model/event-id.ts';
import { type LogRecord, type NewRecord, type PartitionOffset, partitionKey } from '../../common/model/record.ts';
import type { TableRole } from '../../common/model/sql.ts';
import { ConsumerStates } from './consumer-states.ts';
import { DeadLetters } from './dead-letters.ts';
import type { GroupInfo, ParticipantInfo, ReplicaInfo, RunNote, TraceEvent, WorldBegan } from './event.ts';
import { polledRecords } from './fetched-records.ts';
import { type GroupChanged, memberPartitions } from './group-event.ts';
import { type LogChange, PartitionState, type StoredRecord } from './partition-state.ts';
import { RecordsByEvent } from './records-by-event.ts';
import type { BrokerChanged, EffectDone, LogTruncated, PartitionsAdded, RecordAppended } from './store-event.ts';
import { TableRows } from './table-rows.ts';
import type { OffsetPending } from './transaction-event.ts';
import { TransactionStates } from './transaction-states.ts';
import { WriteTargets } from './write-targets.ts';

/** The state of tables, logs, groups and participants, rebuilt from trace events for invariants and reports. */
export class WorldState {
  /** The current step, counted from 1; 0 before the first. */
  step = 0;
  clock: Instant = 0;
  readonly databases = new Map<string, Map<string, TableRows>>();
  readonly partitions = new Map<string, PartitionState[]>();
  /** The event id locations of each topic that does not use the default. */
  readonly eventIdPlaces = new Map<string, EventIdPaths>();
  readonly groups = new Map<string, GroupInfo>();
  readonly processes = new Map<string, ParticipantInfo & { alive: boolean }>();
  /** The latest state of each group that has or had members. */
  readonly memberships = new Map<string, GroupChanged>();
  readonly replicas = new Map<string, ReplicaInfo>();
  /** The number of commits that each primary made or each replica replayed. The setup counts as commit 1. */
  readonly commitCounts = new Map<string, number>();
  /** The calls to external systems, in order. */
  readonly ledger: (EffectDone & { readonly step: number })[] = [];
  readonly coordinator = new TransactionStates();
  readonly deadLetters = new DeadLetters(this.coordinator);
  /** The coordinator's latest state of each `transactional.id`. */
  readonly transactions = this.coordinator.latest;
  readonly writeTargets = new WriteTargets();
  readonly #crashed = new Set<string>();
  readonly #consumers = new ConsumerStates();
  readonly #committed = new Map<string, number>();
  readonly #recordsByEvent = new RecordsByEvent();

  get pendingOffsets(): readonly OffsetPending[] {
    return this.coordinator.pendingOffsets;
  }

  apply(event: TraceEvent): void {
    this.writeTargets.apply(event);
    switch (event.kind) {
      case 'world-began':
        this.#begin(event);
        break;
      case 'step-began':
        this.step = event.step;
        break;
      case 'clock-advanced':
        this.clock = event.clock;
        break;
      case 'process': {
        const process = this.processes.get(event.name);
        if (process) process.alive = event.state === 'started';
        if (event.state === 'crashed') this.#crashed.add(event.name);
        else this.#crashed.delete(event.name);
        if (event.state === 'started') {
          this.#consumers.start(event);
          break;
        }
        this.#consumers.clear(event.name);
        this.coordinator.endProducer(event.name);
        break;
      }
      case 'rows-committed':
        if (event.position !== undefined) this.commitCounts.set(event.database, event.position);
        for (const change of event.changes) this.table(event.database, change.table).apply(change, this.step);
        break;
      case 'offset-expired':
        this.#committed.delete(partitionKey(event.group, event.topic, event.partition));
        break;
      case 'assignment-changed':
        // Only discovery changes a manual assignment.
        if (event.cause === 'discovered' || !this.processes.get(event.process)?.partitions)
          this.#consumers.assign(event);
        break;
      case 'pause-changed':
        this.#consumers.pause(event);
        break;
      case 'transaction-changed':
      case 'offset-pending':
        this.coordinator.apply(event);
        break;
      case 'group-changed':
        this.memberships.set(event.group, event);
        break;
      case 'effect-done':
        this.ledger.push({ ...event, step: this.step });
        break;
      case 'offset-committed':
        this.#committed.set(partitionKey(event.group, event.topic, event.partition), event.offset);
        break;
      case 'position-moved':
        this.#consumers.setPosition(event);
        break;
      case 'operation':
        if (event.name === 'produce') this.deadLetters.claim(this.groupOf(event.actor));
        if (event.name === 'leave') this.#consumers.forgetPauses(event.actor);
        for (const record of polledRecords(event)) this.#consumers.movePast(event.actor, record);
        break;
      case 'concluded':
      case 'transaction-began':
      case 'session-ended':
      case 'record-queued':
      case 'member-removed':
      case 'membership-lost':
      case 'commit-refused':
        break;
      default:
        this.#applyToLogs(event);
    }
  }

  #applyToLogs(event: RecordAppended | LogChange | LogTruncated | BrokerChanged | PartitionsAdded | RunNote): void {
    switch (event.kind) {
      case 'record-appended':
        this.#append(event);
        break;
      case 'log-start-moved':
      case 'marker-appended':
      case 'log-compacted':
      case 'replicas-changed':
        this.partition(event.topic, event.partition).apply(event, this.step);
        break;
      case 'log-truncated':
        this.#truncate(event.topic, event.partition, event.offset);
        break;
      case 'broker-changed':
        for (const log of this.partitions.get(event.replication?.topic ?? '') ?? []) {
          if (event.replication?.isPaused) log.pauseReplication();
          else log.resumeReplication();
        }
        break;
      case 'partitions-added':
        this.#addPartitions(event.topic, event.partitions);
        break;
      default:
        event satisfies RunNote;
    }
  }

  #begin(event: WorldBegan): void {
    this.clock = event.clock;
    for (const { name, tables, replica } of event.databases) {
      this.databases.set(name, new Map(tables.map((info) => [info.name, new TableRows(info)])));
      if (!replica) continue;
      this.replicas.set(name, replica);
      for (const database of [name, replica.of]) this.commitCounts.set(database, 1);
    }
    for (const { name, partitions, eventId } of event.topics) {
      if (eventId) this.eventIdPlaces.set(name, eventId);
      this.partitions.set(name, []);
      this.#addPartitions(name, partitions);
    }
    for (const group of event.groups) {
      this.groups.set(group.name, group);
      this.deadLetters.watch(group);
    }
    for (const process of event.processes) this.processes.set(process.name, { ...process, alive: false });
  }

  table(database: string, table: string): TableRows {
    return assertDefined(this.databases.get(database)?.get(table), `table ${database}.${table}`);
  }

  /** The tables bound to `role` in `database`, or in all databases. */
  tablesOf(role: TableRole, database?: string): { readonly database: string; readonly table: TableRows }[] {
    return [...this.databases].flatMap(([name, tables]) => {
      if (database !== undefined && database !== name) return [];
      const withRole = [...tables.values()].filter((table) => table.info.binding?.role === role);
      return withRole.map((table) => ({ database: name, table }));
    });
  }

  /** The tables with the role `effect` in the databases of the group's consumers, unless bound to another group. */
  effectTablesOf(group: string): { readonly database: string; readonly table: TableRows }[] {
    const databases = new Set(this.consumersOf(group).flatMap(({ database }) => database ?? []));
    return [...databases]
      .flatMap((database) => this.tablesOf('effect', database))
      .filter(({ table: { info } }) => info.binding?.group === undefined || info.binding.group === group);
  }

  partition(topic: string, partition: number): PartitionState {
    return assertDefined(this.partitions.get(topic)?.[partition], `partition ${topic}-${partition}`);
  }

  /** Whether the record is still in the log, rather than removed by retention, `delete-records` or compaction. */
  isInLog({ topic, partition, offset }: PartitionOffset): boolean {
    const log = this.partition(topic, partition);
    return offset >= log.start && log.atIncludingRemoved(offset) === log.at(offset);
  }

  /** The record with its event and transaction, even if the log no longer holds it. */
  stored({ topic, partition, offset }: PartitionOffset): StoredRecord | undefined {
    return this.partition(topic, partition).atIncludingRemoved(offset);
  }

  eventIdOf(record: Omit<NewRecord, 'partition'>): string | null {
    return extractEventId(record, this.eventIdPlaces.get(record.topic));
  }

  groupOf(participant: string): GroupInfo | undefined {
    return this.groups.get(this.processes.get(participant)?.group ?? '');
  }

  committed(group: string, topic: string, partition: number): number | null {
    return this.#committed.get(partitionKey(group, topic, partition)) ?? null;
  }

  /** The consumer's fetch position; null if it has none or is not running. */
  position(process: string, topic: string, partition: number): number | null {
    return this.#consumers.position(process, topic, partition);
  }

  /** Its position, or the one that it gets when its group has formed. */
  nextPosition(process: string, topic: string, partition: number): number | null {
    return this.position(process, topic, partition) ?? this.#consumers.startOffset(process, topic, partition);
  }

  /**
   * Whether the consumer ever had a position in the partition, even if it later crashed, stopped or lost the partition.
   */
  everHadPosition(process: string, topic: string, partition: number): boolean {
    return this.#consumers.everHadPosition(process, topic, partition);
  }

  /**
   * Each member's partitions: the coordinator's assignment, or during a rebalance those that the member still reads.
   */
  assignment(group: string, topic = this.groups.get(group)?.topic ?? ''): ReadonlyMap<string, readonly number[]> {
    const assignment = new Map<string, readonly number[]>();
    const { state, members = [] } = this.memberships.get(group) ?? {};
    for (const member of members) {
      const name = member.process ?? member.memberId;
      const alive = this.processes.get(name)?.alive === true;
      let ownedPartitions: readonly number[] = [];
      if (state === 'Stable') ownedPartitions = memberPartitions(member, topic);
      else if (alive) ownedPartitions = this.partitionsOf(name, topic);
      // A restarted participant can have two members, because the crashed one stays until its session expires.
      assignment.set(name, [...new Set([...(assignment.get(name) ?? []), ...ownedPartitions])]);
    }
    return assignment;
  }

  recordsOf(event: string): readonly LogRecord[] {
    return this.#recordsByEvent.of(event);
  }

  eventsInLog(): IterableIterator<string> {
    return this.#recordsByEvent.events();
  }

  /** Whether the participant has shut down or has never started. Unlike a crashed one, nothing restarts it. */
  isStopped(name: string): boolean {
    return !this.processes.get(name)?.alive && !this.#crashed.has(name);
  }

  consumersOf(group: string): (ParticipantInfo & { alive: boolean })[] {
    return [...this.processes.values()].filter((process) => process.group === group);
  }

  /** The consumer's partitions in one of its group's topics, whether assigned manually or by the group. */
  partitionsOf(process: string, topic = this.groupOf(process)?.topic ?? ''): readonly number[] {
    const info = this.processes.get(process);
    const manualPartitions = info?.partitions ? memberPartitions({ ...info, partitions: info.partitions }, topic) : [];
    return this.#consumers.assigned(process, topic) ?? manualPartitions;
  }

  pausedPartitions(process: string, topic: string): readonly number[] {
    return this.#consumers.paused(process, topic);
  }

  /**
   * The state that all participants share, as plain data for comparing schedules. It omits how the state was reached,
   * the tables and Kafka: PostgreSQL and the broker are fingerprinted separately.
   */
  fingerprint(): unknown {
    const effects = this.ledger.map(({ effect, event, key }) => JSON.stringify([effect, event, key])).sort();
    return [effects, Object.fromEntries(this.commitCounts), this.clock, this.deadLetters.fingerprint()];
  }

  /** Like `fingerprint`, for the state of one participant. */
  fingerprintOf(name: string): unknown {
    return [this.processes.get(name)?.alive, ...this.#consumers.fingerprint(name)];
  }

  #addPartitions(topic: string, count: number): void {
    const partitions = assertDefined(this.partitions.get(topic), `topic ${topic}`);
    for (let partition = partitions.length; partition < count; partition++) {
      partitions.push(new PartitionState(topic, partition));
    }
  }

  #truncate(topic: string, partition: number, end: number): void {
    for (const stored of this.partition(topic, partition).truncate(end)) this.#recordsByEvent.remove(stored);
    this.deadLetters.truncate(topic, partition, end);
  }

  #append({ record, event, initial, logEnd = 0, transactionalId: id }: RecordAppended): void {
    const partition = this.partition(record.topic, record.partition);
    const transaction = id === undefined ? null : partition.getOrBeginTransaction(id, record.offset);
    const stored = { record, event, step: this.step, ...(transaction && { transaction }) };
    partition.append(stored);
    partition.extendTo(logEnd);
    this.deadLetters.append(stored, initial === true);
    this.#recordsByEvent.add(stored);
  }
}
