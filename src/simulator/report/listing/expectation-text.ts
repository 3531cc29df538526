import type { SqlValue } from '../../../common/model/sql.ts';
import type { SubjectWording } from '../../messages/end.en.ts';
import type {
  ExpectedOffset,
  ExpectedPartitions,
  ExpectedPartitionValue,
  ExpectedRecord,
  ExpectedRow,
  KafkaExpectation,
  StateExpectation,
  StepExpectation,
} from '../../scenario/expectation.ts';

/** Formats each part of a step's `expect` in the scenario language. */
export function expectationTexts(expect: StepExpectation, subjects: SubjectWording): string[] {
  const { outcome, rows, count, tag, error, constraint, blocked, resumed, records, client, server, state } = expect;
  const errors = error && { value: error.value.length === 1 ? error.value[0] : listText(error.value) };
  const scalars = { outcome, count, tag, error: errors, constraint, client, server };
  const texts = Object.entries(scalars).flatMap(([name, expected]) => (expected ? [`${name}: ${expected.value}`] : []));
  if (rows) texts.push(`rows: ${rowsText(rows.value)}`);
  if (records) texts.push(`records: ${recordsText(records.value)}`);
  if (blocked) texts.push(`blocked: ${blocked.value.length === 0 ? 'true' : listText(blocked.value)}`);
  if (resumed) {
    const sessions = resumed.value.map(({ session, rows: rowCount }) =>
      rowCount === null ? session : `${session}: ${rowCount}`,
    );
    texts.push(`resumed: ${listText(sessions)}`);
  }
  return [...texts, ...stateTexts(state, subjects)];
}

/** Formats each part of an expected state in the scenario language. */
export function stateTexts(state: StateExpectation, subjects: SubjectWording): string[] {
  const { tables, offsets, lag, log, assignment, lsn, ledger, violates } = state;
  return [
    ...tables.map(({ database, table, rows }) => `${database}.${table}: ${rowsText(rows)}`),
    ...log.map(({ topic, partition, records }) => `log ${topic} partition ${partition}: ${recordsText(records)}`),
    ...offsets.map((expected) => partitionValueText(subjects.offset, expected)),
    ...lag.map((expected) => partitionValueText(subjects.lag, expected)),
    ...assignment.map(({ group, members }) => {
      const memberTexts = Object.entries(members).map(
        ([member, partitions]) => `${member}: ${partitionsText(partitions)}`,
      );
      return `assignment of ${group}: {${memberTexts.join(', ')}}`;
    }),
    ...kafkaTexts(state),
    ...lsn.map(({ database, lsn: position }) => `${subjects.lsn(database)}: ${position}`),
    ...(ledger
      ? [`ledger: ${listText(ledger.value.map(({ effect, event }) => listText([effect, valueText(event)])))}`]
      : []),
    ...(violates ? violatesTexts(violates, subjects) : []),
  ];
}

function violatesTexts(
  { byDefault, byVariant }: NonNullable<StateExpectation['violates']>,
  subjects: SubjectWording,
): string[] {
  const variants = Object.entries(byVariant);
  if (variants.length === 0) return [`violates: ${listText(byDefault)}`];
  return variants.map(([variant, names]) => `${subjects.violatesFor(variant)}: ${listText(names)}`);
}

function kafkaTexts({ paused, transactions, lastStableOffset, highWatermark, replicas }: KafkaExpectation): string[] {
  const offsetTexts = (key: string, offsets: readonly ExpectedOffset[]) =>
    offsets.map(({ topic, partition, offset }) => `${key} ${topic} partition ${partition}: ${offset}`);
  return [
    ...paused.map(({ consumer, partitions }) => `paused ${consumer}: ${partitionsText(partitions)}`),
    ...transactions.map(({ id, state }) => `transactions ${id}: ${state}`),
    ...offsetTexts('last-stable-offset', lastStableOffset),
    ...offsetTexts('high-watermark', highWatermark),
    ...replicas.map(({ topic, partition, leader, inSync, logEnds }) => {
      const logEndEntries = logEnds.map(({ broker, end }) => [String(broker), String(end)] as const);
      const parts = {
        leader,
        'in-sync': inSync && listText(inSync.map(String)),
        'log-end': logEndEntries.length > 0 ? mappingText(logEndEntries) : null,
      };
      const presentParts = Object.entries(parts).flatMap(([name, text]) => (text ? [[name, text] as const] : []));
      return `replicas ${topic} partition ${partition}: ${mappingText(presentParts)}`;
    }),
  ];
}

function partitionsText(partitions: ExpectedPartitions): string {
  return listText(
    partitions.map(({ topic, partition }) => (topic ? `${topic} partition ${partition}` : String(partition))),
  );
}

function partitionValueText(
  subject: SubjectWording['offset'],
  { group, topic, partition, value }: ExpectedPartitionValue,
): string {
  return `${subject(group, `${topic}-${partition}`)}: ${value ?? '-'}`;
}

function rowsText(rows: readonly ExpectedRow[]): string {
  return listText(rows.map(rowText));
}

/** Formats a row as `[value, ...]` or `{column: value, ...}`. */
export function rowText(row: ExpectedRow): string {
  if (Array.isArray(row)) return listText((row as readonly SqlValue[]).map(valueText));
  return mappingText(Object.entries(row as Readonly<Record<string, SqlValue>>));
}

function recordsText(records: readonly ExpectedRecord[]): string {
  return listText(
    records.map((record) => {
      const parts = Object.entries(record) as [string, SqlValue][];
      return parts.length === 1 && 'event' in record ? valueText(record.event ?? null) : mappingText(parts);
    }),
  );
}

function mappingText(parts: readonly (readonly [string, SqlValue])[]): string {
  return `{${parts.map(([name, value]) => `${name}: ${valueText(value)}`).join(', ')}}`;
}

function valueText(value: SqlValue): string {
  return value ?? 'NULL';
}

function listText(items: readonly string[]): string {
  return `[${items.join(', ')}]`;
}
