import { limits } from '../../../common/base/limits.ts';
import { headers } from '../../stored/state-rows.ts';
import type { ReplicasChanged } from '../../trace/log-event.ts';
import {
  offsetOfEntry,
  type PartitionState,
  type StoredMarker,
  type StoredRecord,
} from '../../trace/partition-state.ts';
import type { WorldState } from '../../trace/world-state.ts';
import type { Formatter } from '../formatter.ts';
import { logName } from '../narration/places.ts';
import { drawTable, omittedNote, type ShownRow } from './store-grid.ts';
import type { ViolationSubjects } from './violation-subjects.ts';

/** Whether a record count alone would hide important details, such as transactions, compaction or lagging replicas. */
export function needsTable({ markers, records, compacted, replicas, end }: PartitionState): boolean {
  if (replicas) return end > 0 && replicas.replicas.some(({ inSync, logEnd }) => !inSync || logEnd < end);
  return markers.length > 0 || compacted.length > 0 || records.some(({ transaction }) => transaction);
}

/** The last records and transaction markers of a partition, and its replicas. */
export function logLines(
  log: PartitionState,
  world: WorldState,
  violationSubjects: ViolationSubjects,
  format: Formatter,
): string[] {
  const { kafka, rowsAbove } = format.wording;
  const { step } = world;
  const entries = log.recordsAndMarkers;
  const shownEntries = entries.slice(-limits.report.records);
  const hasTransactions = shownEntries.some((entry) => !('record' in entry) || entry.transaction);
  const header = hasTransactions ? [...headers.log, 'TRANSACTION'] : headers.log;
  const rows = shownEntries.map(
    (entry): ShownRow => ({
      sign: entry.step === step && step > 0 ? '+' : '',
      values: toCells(entry, format).slice(0, header.length),
      isViolating: violationSubjects.hasRecord(log, offsetOfEntry(entry)),
    }),
  );
  const offsetNotes = [
    ...(log.lastStableOffset < log.highWatermark ? [kafka.lastStableOffset(log.lastStableOffset)] : []),
    ...(log.replicas ? [kafka.highWatermark(log.highWatermark)] : []),
  ];
  const title = logName(log, world, format, 'alone');
  return [
    ...format.item(offsetNotes.length > 0 ? `${title}: ${offsetNotes.join(', ')}` : title),
    ...omittedNote(entries.length - shownEntries.length, rowsAbove, format),
    ...drawTable(header, rows, format),
    ...(log.replicas ? replicaLines(log.replicas, format) : []),
  ];
}

function toCells(entry: StoredRecord | StoredMarker, { wording: { kafka } }: Formatter): (string | null)[] {
  if (!('record' in entry)) return [String(entry.offset), '', kafka.markerCell(entry.outcome), ''];
  const { record, event, transaction } = entry;
  const nullValueCell = record.key === null ? null : kafka.tombstoneCell;
  const content = event ?? record.value ?? nullValueCell;
  return [String(record.offset), record.key, content, transaction ? kafka.transactionCell[transaction.state] : ''];
}

function replicaLines({ leader, replicas }: ReplicasChanged, format: Formatter): string[] {
  const { replicaColumns, role, yesOrNo } = format.wording.kafka;
  const rows = replicas.map(
    ({ broker, state, inSync, logEnd }): ShownRow => ({
      sign: '',
      values: [String(broker), role(broker === leader, state), yesOrNo(inSync), String(logEnd)],
    }),
  );
  return drawTable(replicaColumns, rows, format);
}
