import type { LogRecord } from '../../common/model/record.js';
import type { StoredRecord } from './partition-state.js';
import type { WorldState } from './world-state.js';

export interface ParkedRecord extends StoredRecord {
  readonly group: string;
  /** The record in the dead-letter topic. */
  readonly copy: LogRecord;
}

/** The records whose copies are in a dead-letter topic now. Duplicates of a record appear once. */
export function parkedRecords(world: WorldState): ParkedRecord[] {
  return [...world.groups.values()].flatMap((group) => {
    const byCopy = new Map<LogRecord, ParkedRecord>();
    for (const stored of world.deadLetters.recordsOf(group)) {
      const copy = world.deadLetters.copyOf(group, stored);
      if (copy && world.holds(copy) && !byCopy.has(copy)) byCopy.set(copy, { ...stored, group: group.name, copy });
    }
    return [...byCopy.values()];
  });
}
