import { limits } from '../../../common/base/limits.ts';
import { scenarioStart } from '../../../common/base/time.ts';
import type { Span } from '../../../common/model/diagnostic.ts';
import { numberedRecord } from '../../../common/model/numbered-record.ts';
import type { Read } from '../../../common/yaml/rules.ts';
import { referencesOf, type ValueTemplate } from '../../../common/yaml/template.ts';
import { PartitionLog } from '../../../servers/kafka/broker/partition-log.ts';
import { topicSettings } from '../../../servers/kafka/config/broker-config.ts';
import { configure } from '../../../servers/kafka/config/settings.ts';
import { KafkaRejection } from '../../../servers/kafka/errors.ts';
import { createBatch } from '../../../servers/kafka/protocol/record-text.ts';
import type { initialRecords } from '../grammar/record.ts';
import type { ParsedScenario } from '../grammar/scenario.ts';
import { constantPayload, type Payload } from '../grammar/values.ts';
import { type InitialRecord, isCompacted, type TopicSpec } from '../setup.ts';
import { linkRecord } from './record.ts';
import type { SymbolTable } from './symbol-table.ts';

type ParsedRecord = Read<typeof initialRecords>[number];

/** The topics with their `records`. Link the events first. */
export function withInitialRecords(parsed: ParsedScenario, symbols: SymbolTable): TopicSpec[] {
  const recordsByTopic = new Map(parsed.topics?.map(({ name, value }) => [name.value, value.records]));
  checkTotal(
    [...recordsByTopic.values()].flatMap((records) => records ?? []),
    symbols,
  );
  let bytes = 0;
  const link = (parsedRecord: ParsedRecord, topic: TopicSpec) => {
    const record = linkInitialRecord(parsedRecord, topic, symbols);
    if (!record) return [];
    const wasWithinLimit = bytes <= limits.initialRecordBytes;
    bytes += record.count * measureRecord(record);
    if (wasWithinLimit && bytes > limits.initialRecordBytes)
      symbols.reader.wrongValue(parsedRecord.span, {
        is: 'at-most-record-mebibytes',
        count: limits.initialRecordBytes / 1024 / 1024,
      });
    return record;
  };
  return symbols.topics.map((topic) => {
    const records = recordsByTopic.get(topic.name)?.flatMap((parsedRecord) => link(parsedRecord, topic));
    return records ? { ...topic, records } : topic;
  });
}

function measureRecord({ key, value, headers }: InitialRecord): number {
  return new TextEncoder().encode([key, value, ...headers.flat()].join('')).length;
}

function checkTotal(records: readonly ParsedRecord[], { reader }: SymbolTable): void {
  let total = 0;
  for (const { count, span } of records) {
    total += count?.value ?? 1;
    if (total <= limits.initialRecords) continue;
    reader.wrongValue(span, { is: 'at-most-records', count: limits.initialRecords });
    return;
  }
}

function linkInitialRecord(parsed: ParsedRecord, topic: TopicSpec, symbols: SymbolTable): InitialRecord | undefined {
  const { reader } = symbols;
  const { span } = parsed;
  const checkReferences = (template: ValueTemplate, templateSpan: Span) => {
    if (referencesOf(template).length > 0)
      reader.report('wrong-expression', templateSpan, { found: '${...}', why: 'records' });
  };
  const linked = linkRecord(
    { ...parsed, topic: { value: topic.name, span } },
    { symbols, reader, span, checkReferences },
  );
  if (!linked) return undefined;
  const textOf = (payload: Payload) => constantPayload(payload) ?? null;
  const partition = textOf(linked.partition);
  const record: InitialRecord = {
    ...linked,
    count: parsed.count?.value ?? 1,
    partition: partition === null ? null : Number(partition),
    key: textOf(linked.key),
    value: textOf(linked.value),
    headers: linked.headers.map(([name, value]) => [name, textOf(value)]),
  };
  // The remaining checks need valid events and topic settings.
  if (reader.errorCount > 0) return record;
  // An event of another topic may name a partition that this topic lacks.
  if (record.partition !== null) symbols.checkPartition({ value: record.partition, span }, topic.name);
  if (record.key === null && isCompacted(topic)) return reader.wrongValue(span, 'key-for-compaction');
  const rejectionCode = findRejectionCode(record, topic);
  if (rejectionCode === null) return record;
  return reader.wrongValue(span, rejectionCode === 'INVALID_TIMESTAMP' ? 'earlier-timestamp' : 'smaller-record');
}

/**
 * Returns the error code with which the broker would reject the record, or null. With `count`, checks the last record,
 * which is the largest.
 */
function findRejectionCode(record: InitialRecord, { name, config, eventId }: TopicSpec): string | null {
  const log = new PartitionLog(name, 0, configure(topicSettings, config), scenarioStart);
  const largest = numberedRecord(record, record.count, record.count, eventId);
  try {
    log.append(createBatch(largest, record.timestamp ?? scenarioStart), scenarioStart);
    return null;
  } catch (error) {
    if (error instanceof KafkaRejection) return error.code;
    throw error;
  }
}
