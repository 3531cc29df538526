// A fetch position cannot show a call of `seek()`: kafkajs also moves past a record that `resolveOffset()` has skipped.

import { findRunningEntry } from '../network/entry-sandbox.js';
import { wrapFunction } from '../sandbox/patches.js';
import { isKafkajsFile } from './kafkajs-files.js';

/** Call it for each file that a start of an entry has evaluated. */
export function watchSeeks(file: string, exports: unknown): void {
  if (!isKafkajsFile(file, 'group') || typeof exports !== 'function') return;
  wrapFunction(exports.prototype, 'seek', ([{ topic, partition, offset }], real) => {
    const entry = findRunningEntry();
    entry?.noteSeek({ topic, partition: Number(partition), offset: Number(offset), location: entry.caller.location });
    return real();
  }).apply();
}
