// A fetch position cannot show a call of `seek()`: kafkajs also moves past a record that `resolveOffset()` has skipped.

import { findRunningEntry } from '../network/entry-sandbox.ts';
import { type FilePatch, wrapFunction } from '../sandbox/patches.ts';
import { isKafkajsFile } from './kafkajs-files.ts';

export function findSeekPatch(file: string): FilePatch | null {
  return isKafkajsFile(file, 'group') ? watchSeeks : null;
}

function watchSeeks({ exports }: { exports: unknown }): void {
  if (typeof exports !== 'function') return;
  wrapFunction(exports.prototype, 'seek', ([{ topic, partition, offset }], real) => {
    const entry = findRunningEntry();
    entry?.noteSeek({ topic, partition: Number(partition), offset: Number(offset), location: entry.caller.location });
    return real();
  }).apply();
}
