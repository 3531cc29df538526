import { faultText } from '../../common/model/fault-text.ts';
import { lsnText } from '../../common/model/lsn.ts';
import type { LogRecord } from '../../common/model/record.ts';
import type { Row, TableInfo } from '../../common/model/sql.ts';
import type { Language } from '../../common/model/text.ts';
import type { Run } from '../engine/run.ts';
import type {
  BranchDocument,
  ChangesDocument,
  FinalDocument,
  OperationDocument,
  PartitionDocument,
  ResultDocument,
  RowDocument,
  StepDocument,
} from '../json-trace/document.ts';
import { deadLetteredRecords } from '../trace/dead-lettered-records.ts';
import type { OperationDone } from '../trace/event.ts';
import { runsExternalHandler } from '../trace/external-handler.ts';
import type { ProgramFailed } from '../trace/program-event.ts';
import { eventsOf, groupBySteps, type StepEvents } from '../trace/steps.ts';
import { topicsOf } from '../trace/world-event.ts';
import type { WorldState } from '../trace/world-state.ts';
import { kafkaChanges, kafkaFinal } from './kafka-document.ts';
import { storedLimits } from './limits.ts';
import { problemsOf } from './problems/problems.ts';
import { type TraceWords, traceEn } from './words/trace-en.ts';
import { traceRu } from './words/trace-ru.ts';

const traceWords: Readonly<Record<Language, TraceWords>> = { en: traceEn, ru: traceRu };

/** One branch of the JSON trace. A release may add keys, but must not change existing ones. */
export function branchDocument(
  run: Run,
  language: Language,
  programFailure: (failed: ProgramFailed) => string,
): BranchDocument {
  const wording = { ...traceWords[language], programFailure };
  return {
    branch: run.branch.name,
    steps: groupBySteps(run.trace).map((step) => stepDocument(step, run.world, language)),
    final: finalDocument(run),
    invariants: run.invariants.map(({ name, verdict, expectsViolation, evidence }) => ({
      name,
      verdict,
      announced: expectsViolation,
      evidence: evidence
        .slice(0, storedLimits.evidence)
        .map(({ code, step, args }) => ({ code, step, args, text: wording.evidence[code](args) })),
    })),
    problems: problemsOf(run, wording, storedLimits).map(({ code, line, text }) => ({ code, line, text })),
  };
}

/** One step of the JSON trace. `world` supplies the column names. */
export function stepDocument({ began, events }: StepEvents, world: WorldState, language: Language): StepDocument {
  const concluded = eventsOf(events, 'concluded');
  return {
    index: began.step,
    actor: began.actor,
    action: began.action,
    question: began.ask?.[language] ?? null,
    operations: eventsOf(events, 'operation').map((event) => operationDocument(event, world)),
    outcome: began.action === 'run' ? (concluded.at(-1)?.outcome ?? null) : null,
    records: concluded.map(({ process, record, outcome, reason }) => ({
      ...record,
      process,
      outcome,
      ...(reason && runsExternalHandler(process, world) && { reason }),
    })),
    changes: changesDocument(events, world),
  };
}

function operationDocument(event: OperationDone, world: WorldState): OperationDocument {
  const { id, arrived, actor, name, subject, fault, client, server, blockedBy, resumed } = event;
  return {
    id,
    late: arrived,
    actor,
    name,
    subject,
    fault: fault && faultText(fault),
    client,
    server,
    blockedBy: blockedBy ?? null,
    resumed: resumed ?? null,
    result: resultDocument(event),
    ...(event.attempt && { attempt: event.attempt }),
    ...(event.sql && runsExternalHandler(actor, world) && { sql: { text: event.sql.text, values: event.sql.values } }),
    ...(event.writes ? { writes: event.writes } : {}),
    ...(event.reads ? { reads: event.reads } : {}),
  };
}

function replicaDocuments(world: WorldState): NonNullable<FinalDocument['replicas']> {
  const lsn = (database: string) => lsnText(world.commitCounts.get(database) ?? 0);
  return Object.fromEntries(
    [...world.replicas].map(([name, { of }]) => [name, { of, replayLsn: lsn(name), currentLsn: lsn(of) }]),
  );
}

function deadLetterDocuments(world: WorldState): NonNullable<FinalDocument['parked']> {
  const place = ({ topic, partition, offset }: LogRecord) => ({ topic, partition, offset });
  return deadLetteredRecords(world).map(({ group, event, record, copy }) => ({
    group,
    ...place(record),
    event,
    copy: place(copy),
  }));
}

function resultDocument({ result, error }: OperationDone): ResultDocument | null {
  if (error) {
    const { code, constraint, exception } = error;
    return { error: code, constraint, ...(exception === undefined ? {} : { exception }) };
  }
  switch (result?.kind) {
    case 'sql':
      return { tag: result.tag, columns: result.columns, rows: result.rows };
    case 'record':
      return {
        record: result.record,
        ...(result.batch && { batch: result.batch }),
        ...(result.isFromBatch && { isFromBatch: true }),
      };
    case 'offset':
      return { topic: result.topic, partition: result.partition, offset: result.offset };
    case 'records':
      return { records: result.records };
    case 'changes':
      return { transactions: result.transactions, position: result.position };
    case 'position':
      return { position: result.position };
    case 'membership':
      return { group: result.group };
    case 'transaction':
      return { transactionalId: result.transactionalId };
    case 'offsets':
      return { group: result.group, offsets: result.offsets };
    case 'response':
      return { status: result.status, body: result.body };
    case 'effect':
    case 'wait':
    case undefined:
      return null;
  }
}

function changesDocument(events: StepEvents['events'], world: WorldState): ChangesDocument {
  return {
    rows: eventsOf(events, 'rows-committed').flatMap(({ database, changes }) =>
      changes.map(({ table, kind, before, after }) => {
        const { info } = world.table(database, table);
        return {
          database,
          table,
          change: kind,
          before: before && rowDocument(info, before),
          after: after && rowDocument(info, after),
        };
      }),
    ),
    records: eventsOf(events, 'record-appended').map(({ record, event }) => ({
      topic: record.topic,
      partition: record.partition,
      offset: record.offset,
      event,
    })),
    offsets: events.flatMap((event): ChangesDocument['offsets'] => {
      if (event.kind !== 'offset-committed' && event.kind !== 'offset-expired') return [];
      const { group, topic, partition, offset } = event;
      if (event.kind === 'offset-expired') return [{ group, topic, partition, from: offset, to: null }];
      return [{ group, topic, partition, from: event.previous, to: offset }];
    }),
    log: eventsOf(events, 'log-start-moved').map(({ topic, partition, offset }) => ({
      topic,
      partition,
      logStart: offset,
    })),
    effects: eventsOf(events, 'effect-done').map(({ effect, event, actor }) => ({ effect, event, actor })),
    ...kafkaChanges(events),
  };
}

function rowDocument({ columns }: TableInfo, row: Row): RowDocument {
  return Object.fromEntries(columns.map((column, index) => [column, row[index] ?? null]));
}

function groupPartitions(group: string, topic: string, world: WorldState): Record<string, PartitionDocument> {
  return Object.fromEntries(
    (world.partitions.get(topic) ?? []).map(({ partition, start, highWatermark: end }) => {
      const committed = world.committed(group, topic, partition);
      return [partition, { committed, logStart: start, logEnd: end, lag: committed === null ? null : end - committed }];
    }),
  );
}

function finalDocument({ world, trace }: Run): FinalDocument {
  const tables = [...world.databases].map(([database, tablesByName]) => [
    database,
    Object.fromEntries(
      [...tablesByName].map(([name, table]) => [
        name,
        [...table.rows()].map(({ values }) => rowDocument(table.info, values)),
      ]),
    ),
  ]);
  const groups = [...world.groups.values()].map((group) => [
    group.name,
    Object.fromEntries(topicsOf(group).map((topic) => [topic, groupPartitions(group.name, topic, world)])),
  ]);
  const log = [...world.partitions].map(([topic, partitions]) => [
    topic,
    Object.fromEntries(
      partitions.map(({ partition, records }) => [
        partition,
        records.map(({ record: { offset, key, headers, value }, transaction }) => ({
          offset,
          key,
          headers,
          value,
          ...(transaction && { transaction: { id: transaction.id, state: transaction.state } }),
        })),
      ]),
    ),
  ]);
  const memberships = [...world.memberships].map(([name, { protocol, state, generation, assignor, members }]) => [
    name,
    {
      state,
      generation,
      ...(protocol && { protocol }),
      ...(assignor !== undefined && { assignor }),
      members: members.map(({ instanceId, ...member }) => member),
    },
  ]);
  return {
    tables: Object.fromEntries(tables),
    groups: Object.fromEntries(groups),
    log: Object.fromEntries(log),
    memberships: Object.fromEntries(memberships),
    ...(world.replicas.size > 0 ? { replicas: replicaDocuments(world) } : {}),
    ...([...world.groups.values()].some(({ deadLetter }) => deadLetter) && { parked: deadLetterDocuments(world) }),
    ledger: world.ledger.map(({ effect, event, actor }) => ({ effect, event, actor })),
    blocked: eventsOf(trace, 'run-ended').flatMap(({ blocked }) => blocked),
    ...kafkaFinal(world),
  };
}
