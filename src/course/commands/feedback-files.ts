// Writes one feedback file for each student. A teacher may add to a file, so an edited one is not replaced.

import { lstatSync, mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ForceFlag } from '../../simulator/commands/files/named-output.ts';
import { hasChecksum, withChecksum } from '../../terminal/files/saved-mark.ts';
import { fileOutput, withWriteError } from '../../terminal/output.ts';

/** Do not reword this: later releases use it to recognize files from earlier ones. */
const checksumLabel = '\n-- inbox-sim ';

/** At four bytes for each character, the name still fits in 255 bytes. */
const maxStemLength = 58;

export interface Feedback {
  /** What to name the file after. */
  readonly name: string;
  readonly text: string;
}

/** Returns the paths of the files that it wrote, and of the edited ones that it kept. @throws UsageError */
export async function writeFeedbackFiles(folder: string, feedbacks: readonly Feedback[], { force }: ForceFlag) {
  withWriteError(folder, () => mkdirSync(folder, { recursive: true }));
  const usedNames = new Set<string>();
  const written: string[] = [];
  const kept: string[] = [];
  for (const { name, text } of feedbacks) {
    const path = join(folder, chooseFileName(name, usedNames));
    if (!force && !withWriteError(path, () => isReplaceable(path))) {
      kept.push(path);
      continue;
    }
    const output = fileOutput(path);
    try {
      output.write(withChecksum(text, checksumLabel));
      await output.finish();
    } finally {
      output.abandon();
    }
    written.push(path);
  }
  return { written, kept };
}

/** A student chooses the name, so it must not be a path, an option, or a device on Windows. */
function chooseFileName(name: string, usedNames: Set<string>): string {
  const plainName = name.replace(/[^\p{L}\p{M}\p{N} ._()@'-]/gu, '_');
  const safeName = /^(?:[ .-]|(?:con|prn|aux|nul|com\d|lpt\d)(?:\.|$))/i.test(plainName) ? `_${plainName}` : plainName;
  const stem = [...safeName].slice(0, maxStemLength).join('');
  let fileName = `${stem}.txt`;
  for (let number = 2; usedNames.has(fileName.toLowerCase()); number++) fileName = `${stem} (${number}).txt`;
  usedNames.add(fileName.toLowerCase());
  return fileName;
}

function isReplaceable(path: string): boolean {
  const stats = lstatSync(path, { throwIfNoEntry: false });
  return !stats || (stats.isFile() && hasChecksum(readFileSync(path, 'utf8'), checksumLabel));
}
