import { isSqlOperation } from '../../common/model/names.ts';
import { recordName } from '../../common/model/record.ts';
import type { RecordRef } from '../trace/event.ts';
import { fetchedRecords } from '../trace/fetched-records.ts';
import type { StoredRecord } from '../trace/partition-state.ts';
import type { WorldState } from '../trace/world-state.ts';
import type { CheckedEvent } from './checked-event.ts';
import { type EvidenceArgs, newDictionary } from './invariant.ts';
import { recordKey } from './record-key.ts';

// Finds the record that blocks a group. It is not always at the committed offset, because a later record can fail the
// whole batch. Actors may report no outcomes, so the record is inferred from their errors and rows.

export interface RecordErrors {
  /**
   * The records of each actor's latest fetch. Cleared at the first failed operation, because later errors are only its
   * consequences.
   */
  readonly fetchedByActor: Record<string, readonly RecordRef[]>;
  /** The error of the latest delivery, by group and record. */
  readonly errorCodes: Record<string, string>;
}

export function newRecordErrors(): RecordErrors {
  return { fetchedByActor: newDictionary(), errorCodes: newDictionary() };
}

export function trackRecordErrors(
  { fetchedByActor, errorCodes }: RecordErrors,
  event: CheckedEvent,
  world: WorldState,
): void {
  if (event.kind !== 'operation') return;
  const actor = world.processes.get(event.actor);
  if (actor?.group == null) return;
  const isProcess = actor.program !== null;
  if (isProcess) return;
  if (event.name === 'fetch') {
    fetchedByActor[actor.name] = fetchedRecords(event);
    for (const record of fetchedRecords(event)) delete errorCodes[recordKey(actor.group, record)];
  } else if (event.error && (isSqlOperation(event.name) || event.name === 'effect')) {
    const batch = fetchedByActor[actor.name] ?? [];
    const values = event.sql?.values ?? [];
    // In a batch of several records, the failed statement's parameters must identify exactly one of them.
    const suspects = batch.length === 1 ? batch : batch.filter(({ event: id }) => id !== null && values.includes(id));
    const [record] = suspects;
    if (record && suspects.length === 1) errorCodes[recordKey(actor.group, record)] = event.error.code;
    delete fetchedByActor[actor.name];
  }
}

/** Among the records without an `effect` row, describes the first that failed, or else the first. */
export function findBlockingRecord(
  records: readonly StoredRecord[],
  group: string,
  errorOf: (key: string) => string | undefined,
  world: WorldState,
): EvidenceArgs | undefined {
  const effects = world.effectTablesOf(group);
  const recordsWithoutRow = records.filter(
    ({ event }) => event === null || effects.every(({ table }) => table.ofEvent(event).length === 0),
  );
  const firstFailed = recordsWithoutRow.find(({ record }) => errorOf(recordKey(group, record)) !== undefined);
  const blocking = firstFailed ?? recordsWithoutRow[0];
  if (!blocking) return undefined;
  const { record, event } = blocking;
  return { group, record: recordName(record), event: event ?? '-', error: errorOf(recordKey(group, record)) ?? '-' };
}
