import { scenarioStart } from '../../src/common/base/time.ts';
import type { InvariantName, Operation, Outcome, ResetPolicy } from '../../src/common/model/names.ts';
import type { LogRecord } from '../../src/common/model/record.ts';
import type { Row, RowChange, TableInfo, TableRole } from '../../src/common/model/sql.ts';
import type { Evidence, Verdict } from '../../src/simulator/invariants/invariant.ts';
import { InvariantMonitor } from '../../src/simulator/invariants/registry.ts';
import type {
  DatabaseInfo,
  GroupInfo,
  OperationDone,
  ParticipantInfo,
  ProcessChanged,
  TraceEvent,
  WorldBegan,
} from '../../src/simulator/trace/event.ts';
import type { PositionMoved } from '../../src/simulator/trace/group-event.ts';

export const topic = 'tickets.status.v1';

export const holds: Verdict = { verdict: 'holds', evidence: [], furtherEvidence: 0 };
export const notExercised: Verdict = { verdict: 'not-exercised', evidence: [], furtherEvidence: 0 };
export function violated(...evidence: Evidence[]): Verdict {
  return { verdict: 'violated', evidence, furtherEvidence: 0 };
}

/** A table of events; a source has a column that is null while the row is pending. */
export function table(name: string, role: TableRole): TableInfo {
  const pending = role === 'source' ? { pendingColumns: ['published_at'] } : {};
  return {
    name,
    columns: role === 'source' ? ['event_id', 'published_at'] : ['event_id'],
    binding: { table: name, role, eventColumn: 'event_id', ...pending },
  };
}

export function historyDatabase(name: string): DatabaseInfo {
  return { name, tables: [table('inbox', 'marker'), table('history_events', 'effect')] };
}

export function group(name: string, reset: ResetPolicy = 'earliest'): GroupInfo {
  return { name, topic, reset };
}

/** A History consumer whose group and database have the same name as the consumer. */
export function consumer(name: string, fields: Partial<ParticipantInfo> = {}): ParticipantInfo {
  return {
    name,
    program: 'history',
    variant: 'inbox',
    group: name,
    database: name,
    partitions: [0, 1, 2],
    claims: ['repository-contract'],
    ...fields,
  };
}

export type WorldFields = Partial<Omit<WorldBegan, 'kind'>>;

/**
 * The setup that most bundled scenarios use: one History consumer, its database, and the tickets database with an
 * outbox.
 */
const usualWorld: WorldBegan = {
  kind: 'world-began',
  clock: scenarioStart,
  databases: [historyDatabase('history'), { name: 'tickets', tables: [table('outbox', 'source')] }],
  topics: [{ name: topic, partitions: 3 }],
  groups: [group('history')],
  processes: [consumer('history')],
};

interface Place {
  /** Defaults to 1, the partition of the key `ticket-42`. */
  readonly partition?: number;
  /** Defaults to `history`; also the name of its group. */
  readonly process?: string;
}

/** Builds a trace event by event. Every method returns the builder. */
export class TraceBuilder {
  readonly events: TraceEvent[];
  #step = 0;
  #unit = 1;
  #operation = 0;
  readonly #records: LogRecord[] = [];
  /** The end of each partition's log. */
  readonly #ends = new Map<string, number>();

  constructor(world: WorldFields = {}) {
    this.events = [{ ...usualWorld, ...world }];
  }

  /** The id of the last operation. */
  get operation(): number {
    return this.#operation;
  }

  add(event: TraceEvent): this {
    this.events.push(event);
    return this;
  }

  /** Begins the next step. Steps count from 1. */
  step(): this {
    this.#step++;
    return this.add({
      kind: 'step-began',
      step: this.#step,
      line: this.#step,
      actor: null,
      action: 'run',
      subject: {},
      ask: null,
      say: null,
    });
  }

  process(state: ProcessChanged['state'], name = 'history'): this {
    return this.add({ kind: 'process', name, state });
  }

  position(cause: PositionMoved['cause'], offset: number, { partition = 1, process = 'history' }: Place = {}): this {
    return this.add({ kind: 'position-moved', process, group: process, topic, partition, offset, cause });
  }

  /** Appends the record of `event`; null appends a value without an event. */
  record(
    event: string | null,
    place: Partial<Pick<LogRecord, 'topic' | 'partition' | 'key' | 'timestamp' | 'offset'>> = {},
    logEnd?: number,
  ): this {
    const at = { topic, partition: 1, key: 'ticket-42', timestamp: scenarioStart, ...place };
    const offset = place.offset ?? this.#ends.get(`${at.topic}-${at.partition}`) ?? 0;
    this.#ends.set(`${at.topic}-${at.partition}`, logEnd ?? offset + 1);
    const value = event === null ? 'no JSON' : JSON.stringify({ event_id: event });
    const record = { ...at, offset, value, headers: [] };
    this.#records.push(record);
    return this.add({ kind: 'record-appended', record, event, ...(logEnd && { logEnd }) });
  }

  /** A producer accepts the record of `event` for sending. */
  queued(event: string | null, key: string | null = 'ticket-42'): this {
    return this.add({ kind: 'record-queued', actor: 'publisher', topic, partition: 1, key, event });
  }

  /** Deletes the records below `offset`. */
  logStart(offset: number, partition = 1): this {
    return this.add({ kind: 'log-start-moved', topic, partition, from: 0, offset, cause: 'delete-records' });
  }

  /** A new leader has lost the records from `offset` on, so the next append reuses that offset. */
  truncated(offset: number, partition = 1): this {
    const from = this.#ends.get(`${topic}-${partition}`) ?? 0;
    this.#ends.set(`${topic}-${partition}`, offset);
    return this.add({ kind: 'log-truncated', topic, partition, from, offset });
  }

  clock(milliseconds: number): this {
    return this.add({ kind: 'clock-advanced', clock: scenarioStart + milliseconds });
  }

  effect(effect: string, event: string | null, actor = 'history'): this {
    return this.add({ kind: 'effect-done', actor, effect, event });
  }

  rows(database: string, ...changes: RowChange[]): this {
    return this.add({ kind: 'rows-committed', database, changes });
  }

  insert(place: string, ...after: Row): this {
    const [database = '', name = ''] = place.split('.');
    return this.rows(database, { table: name, kind: 'insert', before: null, after });
  }

  delete(place: string, ...before: Row): this {
    const [database = '', name = ''] = place.split('.');
    return this.rows(database, { table: name, kind: 'delete', before, after: null });
  }

  truncate(place: string): this {
    const [database = '', name = ''] = place.split('.');
    return this.rows(database, { table: name, kind: 'truncate', before: null, after: null });
  }

  /** Commits the inbox row and the data row that a correct handler writes for `event`. */
  pair(event: string, database = 'history'): this {
    return this.rows(
      database,
      { table: 'inbox', kind: 'insert', before: null, after: [event] },
      { table: 'history_events', kind: 'insert', before: null, after: [event] },
    );
  }

  unit(): this {
    this.#unit++;
    return this;
  }

  /** An operation that succeeds unless `fields` say otherwise. */
  call(name: Operation, fields: Partial<OperationDone> = {}): this {
    return this.add({
      kind: 'operation',
      id: fields.arrived ? this.#operation : ++this.#operation,
      arrived: false,
      actor: 'history',
      unit: this.#unit,
      name,
      subject: null,
      fault: null,
      client: 'ok',
      server: 'done',
      result: null,
      error: null,
      ...fields,
    });
  }

  /** A statement in which `actor` sets `item` to `value`. Null deletes the item; undefined leaves the value unknown. */
  writes(actor: string, item: string, value?: string | null, fields: Partial<OperationDone> = {}): this {
    const writes = value === undefined ? { item } : { item, value };
    return this.call('sql', { actor, writes, ...fields });
  }

  /** A query in which `actor` reads `values` of `item`. No values mean a missing item; null means an unknown value. */
  reads(actor: string, item: string, ...values: readonly (string | null)[]): this {
    const isThere = values.length === 1 && values[0] === null;
    return this.call('sql', { actor, reads: { item, found: values.length > 0, values: isThere ? null : values } });
  }

  /** A fetch that returns the record at `offset`. */
  fetch(offset: number, { partition = 1, process = 'history' }: Place = {}): this {
    const record = { topic, partition, offset, event: this.#eventAt(partition, offset) };
    return this.call('fetch', { actor: process, result: { kind: 'record', record } });
  }

  concluded(
    outcome: Outcome,
    offset: number,
    { partition = 1, process = 'history', errorFrom = null }: Place & { errorFrom?: number | 'other' | null } = {},
  ): this {
    const record = { topic, partition, offset, event: this.#eventAt(partition, offset) };
    return this.add({ kind: 'concluded', process, unit: this.#unit, record, outcome, errorFrom, reason: null });
  }

  /** Commits an offset for the group of `process`; null means the scenario's initial offset. */
  commit(
    offset: number,
    {
      partition = 1,
      process = 'history',
      group = 'history',
    }: { partition?: number; process?: string | null; group?: string } = {},
  ): this {
    return this.add({
      kind: 'offset-committed',
      topic,
      partition,
      previous: null,
      offset,
      group: process ?? group,
      process,
    });
  }

  drain(): this {
    return this.add({ kind: 'drain-began' });
  }

  end(...unfinished: string[]): this {
    return this.add({ kind: 'run-ended', unfinished, blocked: [] });
  }

  /** The verdict of one invariant on the trace so far. */
  verdict(name: InvariantName): Verdict {
    const watch = new InvariantMonitor([name]);
    for (const event of this.events) watch.observe(event);
    const [evaluateCases] = watch.verdicts();
    if (!evaluateCases) throw new Error(`${name} is no invariant`);
    return {
      verdict: evaluateCases.verdict,
      evidence: evaluateCases.evidence,
      furtherEvidence: evaluateCases.furtherEvidence,
    };
  }

  #eventAt(partition: number, offset: number): string | null {
    const record = this.#records.findLast(
      (candidate) => candidate.topic === topic && candidate.partition === partition && candidate.offset === offset,
    );
    const value: unknown = record?.value?.startsWith('{') ? JSON.parse(record.value) : null;
    return (value as { event_id: string } | null)?.event_id ?? null;
  }
}

/** One row of a table test: its name, how to build its trace, and the expected verdict. */
export interface TraceCase {
  readonly what: string;
  readonly world?: WorldFields;
  readonly trace: (trace: TraceBuilder) => unknown;
  readonly verdict: Verdict;
}

/** For `test.each`: the name, the actual verdict and the expected verdict. */
export function evaluateCases(
  name: InvariantName,
  cases: readonly TraceCase[],
): [what: string, judge: () => [Verdict, Verdict]][] {
  return cases.map(({ what, world, trace, verdict }) => [
    what,
    () => {
      const builder = new TraceBuilder(world);
      trace(builder);
      return [builder.verdict(name), verdict];
    },
  ]);
}
