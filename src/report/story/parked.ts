import { limits } from '../../base/limits.js';
import type { LogRecord } from '../../model/record.js';
import { parkedRecords } from '../../trace/parked-records.js';
import type { WorldState } from '../../trace/world-state.js';
import type { Formatter } from './formatter.js';

/** A sentence for each record that waits in a dead-letter topic. */
export function parkedTexts(world: WorldState, format: Formatter): string[] {
  const { words, wording } = format;
  const place = ({ topic, partition, offset }: LogRecord) => words.record(`${topic}-${partition}`, String(offset));
  const all = parkedRecords(world);
  const texts = all
    .slice(0, limits.report.evidence)
    .map(({ group, event, record, copy }) => format.truncate(words.parked(group, event ?? place(record), place(copy))));
  return all.length > texts.length ? [...texts, wording.furtherItems(all.length - texts.length)] : texts;
}
