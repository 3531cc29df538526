import type { LogRecord } from '../../../common/model/record.ts';
import type { Row } from '../../../common/model/sql.ts';
import type { RecordRef } from '../../trace/event.ts';
import type { TableRows } from '../../trace/table-rows.ts';
import { isSameValue } from '../../trace/values/value-type.ts';
import { WorldState } from '../../trace/world-state.ts';
import { fieldsKey, keyTypes } from '../data/comparison.ts';
import { type FieldReader, parseFields, readNamedRows, valuesText } from '../data/fields.ts';
import { type DataInvariantSpec, type TableRef, tableName } from '../data/spec.ts';
import type { Evidence, EvidenceArgs } from '../invariant.ts';
import { rowText } from '../matches-built-in.ts';
import { isCommittedRecord } from '../transactions.ts';
import { findViolatingResult, mentionsTable } from './by-queries.ts';
import type { CheckedRun, InvariantQuery } from './checked-run.ts';

export interface AffectedData {
  /** The committed rows, with their values after the event. */
  readonly rows: readonly { readonly database: string; readonly table: string; readonly values: Row }[];
  /** The records concerned, which may no longer be in the log. */
  readonly records: readonly Omit<RecordRef, 'event'>[];
  /** Indexes into the world's ledger of external calls. */
  readonly calls: readonly number[];
}

type LocatedEvidence = {
  readonly invariant: string;
  readonly evidence: Evidence;
  /** The index of the event in the trace. */
  readonly traceIndex: number;
  /** The index of the evidence in its verdict. */
  readonly evidenceIndex: number;
};

/**
 * Finds the rows, records and calls that each piece of evidence concerns, as of its event. `located` must be in trace
 * order.
 */
export function findAffectedData(located: readonly LocatedEvidence[], run: CheckedRun): AffectedData[] {
  const world = new WorldState();
  let appliedCount = 0;
  return located.map((piece) => {
    for (const event of run.trace.slice(appliedCount, piece.traceIndex + 1)) world.apply(event);
    appliedCount = piece.traceIndex + 1;
    const { args, shownArgs = args } = piece.evidence;
    const query = run.branch.customInvariants.find(({ name }) => name === piece.invariant);
    const spec = run.branch.dataInvariants.find(({ name }) => name === piece.invariant);
    let foundData: Partial<AffectedData> | null = null;
    if (query) foundData = findDataOfQuery(query, piece, run, world);
    else if (spec) foundData = findDataOfDataInvariant(spec, piece.evidence, world);
    return { rows: [], records: [], calls: [], ...(foundData ?? findDataOfBuiltInEvidence(shownArgs, world)) };
  });
}

/** Captures the topic, partition and offset of a record name such as `orders-0@7`. */
const recordNamePattern = /^(.*)-(\d+)@(\d+)$/;

function findDataOfBuiltInEvidence(args: EvidenceArgs, world: WorldState): Partial<AffectedData> {
  const { event = '', table, record, effect, found, where, via } = args;
  if (effect !== undefined) return { calls: findCalls(effect, [event], world) };
  const rows = listTables(world)
    .filter((ref) => tableName(ref) === table)
    .flatMap((ref) => {
      const { binding, columns } = ref.rows.info;
      return rowsWhere(ref, world, (fields) =>
        found === undefined
          ? isSameValue(ref.rows.eventType, fields(binding?.eventColumn ?? ''), event)
          : rowText(columns.map((column) => fields(column) ?? null)) === found,
      );
    });
  const [, topic, partition, offset] = recordNamePattern.exec(record ?? '') ?? [];
  if (topic !== undefined) return { rows, records: [{ topic, partition: Number(partition), offset: Number(offset) }] };
  // For an event that arrived out of order, `where` names a topic or a group, and `via` names a retry topic.
  const namedTopic = where ?? via;
  const namesGroup = world.groups.has(where ?? '');
  const isInNamedTopic = ({ topic: name }: LogRecord) => name === namedTopic || namesGroup;
  return { rows, records: world.recordsOf(event).filter(isInNamedTopic).slice(0, 1).map(recordLocation) };
}

function findDataOfDataInvariant(
  spec: DataInvariantSpec,
  { code, args }: Evidence,
  world: WorldState,
): Partial<AffectedData> {
  const types = keyTypes(spec, world);
  // The evidence has one spelling of the key, and other rows or records may spell it differently.
  const createKeyFilter = (candidates: readonly FieldReader[], names: readonly string[]) => {
    const namedInEvidence = candidates.find((fields) => valuesText(fields, names) === (args.fact ?? args.key));
    const key = namedInEvidence && fieldsKey(namedInEvidence, names, types);
    return (fields: FieldReader) => fieldsKey(fields, names, types) === key;
  };
  const rowsIn = (table: TableRef, names: readonly string[]) => {
    const candidates = readNamedRows(world, table).map(({ fields }) => fields);
    return rowsWhere(table, world, createKeyFilter(candidates, names));
  };
  const recordsIn = (topic: string, names: readonly string[]) => {
    const topicRecords = (world.partitions.get(topic) ?? []).flatMap(({ records }) =>
      records.map(({ record }) => record),
    );
    const candidates = topicRecords.map(({ value }) => parseFields(value));
    const matches = candidates.map(createKeyFilter(candidates, names));
    return topicRecords.filter((_, index) => matches[index]).map(recordLocation);
  };
  if (spec.kind === 'once-per-fact') {
    const { target, source, fact } = spec;
    if (source && args.topic !== undefined && code !== 'fact-of-aborted')
      return { records: recordsIn(source.topic, source.fields) };
    if ('table' in target) return { rows: rowsIn(target, fact) };
    if ('output' in target)
      return { records: recordsIn(target.output, fact).filter((record) => isCommittedRecord(world, record)) };
    return { calls: findCalls(target.effect, args.events?.split(', ') ?? [], world) };
  }
  const table = spec.kind === 'copy-matches-source' ? spec.copy : spec.counter;
  const columns = spec.key.map(({ column }) => column);
  const fields = spec.key.map(({ from }) => from);
  const rows = rowsIn(table, columns);
  if (rows.length > 0) return { rows };
  const source = spec.kind === 'copy-matches-source' ? spec.source : spec;
  if ('topic' in source) return { records: recordsIn(source.topic, fields).slice(-1) };
  return { rows: rowsIn(source, fields) };
}

/**
 * Finds the table rows that match the query's result row on same-named columns. Falls back to the rows that the event
 * wrote.
 */
function findDataOfQuery(
  query: InvariantQuery,
  { evidenceIndex, traceIndex }: LocatedEvidence,
  run: CheckedRun,
  world: WorldState,
): Partial<AffectedData> {
  const { columns = [], rows = [] } = findViolatingResult(query, run.trace) ?? {};
  const tables = listTables(world).filter(
    ({ database, table }) => database === query.database && mentionsTable(query, table),
  );
  const event = run.trace[traceIndex];
  const changes = event?.kind === 'rows-committed' ? event.changes : [];
  const writtenRows = changes.flatMap(({ table, after }) =>
    after && mentionsTable(query, table) ? [{ database: query.database, table, values: after }] : [],
  );
  const matching = tables.flatMap((ref) => {
    const sharedColumns = columns.flatMap((name, index) =>
      ref.rows.info.columns.includes(name) ? [{ name, index }] : [],
    );
    const matchesResultRow = (fields: FieldReader) =>
      sharedColumns.every(({ name, index }) => fields(name) === rows[evidenceIndex]?.[index]);
    return sharedColumns.length === 0 ? [] : rowsWhere(ref, world, matchesResultRow);
  });
  const matchingInWrittenTables = matching.filter(({ table }) => writtenRows.some((row) => row.table === table));
  if (matchingInWrittenTables.length > 0) return { rows: matchingInWrittenTables };
  if (matching.length > 0) return { rows: matching };
  if (writtenRows.length > 0) return { rows: writtenRows };
  // The query may name an event that has no row yet.
  const values = (rows[evidenceIndex] ?? []).filter((value) => value !== null);
  return { records: values.flatMap((value) => world.recordsOf(value).slice(0, 1).map(recordLocation)) };
}

function listTables(world: WorldState): (TableRef & { readonly rows: TableRows })[] {
  return [...world.databases].flatMap(([database, tables]) =>
    [...tables].map(([table, rows]) => ({ database, table, rows })),
  );
}

function rowsWhere(
  { database, table }: TableRef,
  world: WorldState,
  test: (row: FieldReader) => boolean,
): AffectedData['rows'] {
  const rows = world.table(database, table);
  return [...rows.rows()]
    .filter(({ values }) => test((name) => values[rows.info.columns.indexOf(name)]))
    .map(({ values }) => ({ database, table, values }));
}

function findCalls(name: string, events: readonly string[], { ledger }: WorldState): number[] {
  return ledger.flatMap(({ effect, event }, index) => (effect === name && events.includes(event ?? '') ? [index] : []));
}

function recordLocation({ topic, partition, offset }: LogRecord): AffectedData['records'][number] {
  return { topic, partition, offset };
}
