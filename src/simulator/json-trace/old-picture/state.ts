// A trace without a picture stores the final state and each step's changes. Undoing the changes yields the initial
// state.

import type { Row } from '../../../common/model/sql.ts';
import type { PictureChange } from '../../picture/picture.ts';
import { isSameRow } from '../../picture/scene.ts';
import type { BranchDocument, ChangesDocument, RecordRefDocument } from '../document.ts';

export function deriveInitialState(branch: BranchDocument): PictureChange[] {
  return [...initialRows(branch), ...initialLog(branch), ...initialOffsets(branch)];
}

export function rowChange({
  before,
  after,
  ...rest
}: ChangesDocument['rows'][number]): PictureChange & { kind: 'row' } {
  return { ...rest, kind: 'row', before: before && Object.values(before), after: after && Object.values(after) };
}

/** Record keys by offset, for each log. Offsets may have gaps, so they cannot be used as array indices. */
const keysByLog = new WeakMap<object, ReadonlyMap<number, string | null>>();

/** Builds the change for an appended record. Its key is known only if the record is still in the final log. */
export function recordChange({ final }: BranchDocument, record: RecordRefDocument): PictureChange {
  const { topic, partition, offset, event } = record;
  const log = final.log[topic]?.[partition] ?? [];
  const keys = keysByLog.get(log) ?? new Map(log.map((document) => [document.offset, document.key]));
  keysByLog.set(log, keys);
  return { kind: 'record', topic, partition, offset, event, key: keys.get(offset) ?? null };
}

/**
 * Reconstructs the initial rows. A row that was touched only by TRUNCATE is not in the trace and cannot be recovered.
 */
function initialRows({ steps, final }: BranchDocument): PictureChange[] {
  const newestFirst = steps.flatMap(({ changes }) => changes.rows.map(rowChange)).reverse();
  return Object.entries(final.tables).flatMap(([database, tables]) =>
    Object.entries(tables).flatMap(([table, finalRows]) => {
      const rows: Row[] = finalRows.map((row) => Object.values(row));
      for (const { before, after } of newestFirst.filter((row) => row.database === database && row.table === table)) {
        const index = after ? rows.findLastIndex((row) => isSameRow(row, after)) : -1;
        if (index >= 0 && before) rows[index] = before;
        else if (index >= 0) rows.splice(index, 1);
        else if (before) rows.unshift(before);
      }
      return rows.map(
        (after): PictureChange => ({ kind: 'row', database, table, change: 'insert', before: null, after }),
      );
    }),
  );
}

function fetchedRecords({ steps }: BranchDocument): RecordRefDocument[] {
  return steps
    .flatMap(({ operations }) => operations)
    .flatMap(({ result }) => {
      if (result && 'records' in result) return result.records;
      return result && 'record' in result && result.record ? [result.record] : [];
    });
}

function initialLog(branch: BranchDocument): PictureChange[] {
  const { steps, final } = branch;
  const appended = steps.flatMap(({ changes }) => changes.records);
  const deletions = steps.flatMap(({ changes }) => changes.log);
  const fetched = fetchedRecords(branch);
  return Object.entries(final.log).flatMap(([topic, partitions]): PictureChange[] => [
    { kind: 'partitions', topic, count: Object.keys(partitions).length },
    ...Object.values(partitions).flatMap((finalRecords, partition): PictureChange[] => {
      const isInPartition = (location: { topic: string; partition: number }) =>
        location.topic === topic && location.partition === partition;
      const firstAppendedOffset = appended.find(isInPartition)?.offset ?? Infinity;
      const events = new Map(fetched.filter(isInPartition).map(({ offset, event }) => [offset, event]));
      const offsets = [...new Set([...events.keys(), ...finalRecords.map(({ offset }) => offset)])]
        .filter((offset) => offset < firstAppendedOffset)
        .sort((left, right) => left - right);
      const readingGroup = Object.values(final.groups).find((topics) => topics[topic]);
      const groupOffset = readingGroup?.[topic]?.[partition];
      const reportedStart = (deletions.find(isInPartition) ?? groupOffset)?.logStart;
      const emptyLogStart = firstAppendedOffset < Infinity ? firstAppendedOffset : reportedStart;
      const start = offsets[0] ?? emptyLogStart;
      return [
        { kind: 'log-start', topic, partition, offset: start ?? 0 },
        ...offsets.map((offset) =>
          recordChange(branch, { topic, partition, offset, event: events.get(offset) ?? null }),
        ),
      ];
    }),
  ]);
}

function initialOffsets({ steps, final }: BranchDocument): PictureChange[] {
  const offsetChanges = steps.flatMap(({ changes }) => changes.offsets);
  return Object.entries(final.groups).flatMap(([group, topics]) =>
    Object.entries(topics).flatMap(([topic, partitions]) =>
      Object.values(partitions).map(({ committed }, partition): PictureChange => {
        const firstMove = offsetChanges.find(
          (move) => move.group === group && move.topic === topic && move.partition === partition,
        );
        return { kind: 'committed', group, topic, partition, offset: firstMove ? firstMove.from : committed };
      }),
    ),
  );
}

/**
 * Finds the records lost in broker failures. The trace shows a loss only as a reused or missing offset, so each loss is
 * attributed to the first `broker` step after the record was appended.
 */
export function lostRecords({ steps, final }: BranchDocument): { step: number; change: PictureChange }[] {
  const deletions = steps.flatMap(({ changes }) => changes.log);
  const appended = steps.flatMap(({ index, changes }) => changes.records.map((record) => ({ ...record, index })));
  const nextOffsets = new Map<string, number>();
  return appended.reverse().flatMap(({ topic, partition, offset, index }) => {
    const lastRecord = final.log[topic]?.[partition]?.at(-1);
    const deletion = deletions.findLast((location) => location.topic === topic && location.partition === partition);
    const finalLogEnd = lastRecord ? lastRecord.offset + 1 : (deletion?.logStart ?? 0);
    const nextOffset = nextOffsets.get(`${topic}/${partition}`) ?? finalLogEnd;
    nextOffsets.set(`${topic}/${partition}`, offset);
    if (nextOffset > offset) return [];
    const nextBrokerStep = steps.find((other) => other.index > index && other.action === 'broker');
    const step = nextBrokerStep?.index ?? index;
    return [{ step, change: { kind: 'log-end', topic, partition, offset: nextOffset } }];
  });
}
