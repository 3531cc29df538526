import type { LogRecord } from '../../common/model/record.ts';
import type { StoredRecord } from './partition-state.ts';
import type { WorldState } from './world-state.ts';

export interface DeadLetteredRecord extends StoredRecord {
  readonly group: string;
  /** The record in the dead-letter topic. */
  readonly copy: LogRecord;
}

/** The records whose copies are in a dead-letter topic now. Duplicates of a record appear once. */
export function deadLetteredRecords(world: WorldState): DeadLetteredRecord[] {
  return [...world.groups.values()].flatMap((group) => {
    const byCopy = new Map<LogRecord, DeadLetteredRecord>();
    for (const stored of world.deadLetters.recordsOf(group)) {
      const copy = world.deadLetters.findCopy(group, stored);
      if (copy && world.isInLog(copy) && !byCopy.has(copy)) byCopy.set(copy, { ...stored, group: group.name, copy });
    }
    return [...byCopy.values()];
  });
}
