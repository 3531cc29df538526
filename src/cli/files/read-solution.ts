import { readFileSync, statSync } from 'node:fs';
import {
  type InvalidSolution,
  parseSolutionFile,
  type SolutionFile,
  toUnreadableSolution,
} from '../../app/challenge/solution-file.js';
import { solutionMessages } from '../../app/challenge/solution-texts.js';
import { fileErrorText } from '../../app/cli-messages.js';
import type { LoadedScenario } from '../../app/load.js';

export function readSolutionFile(
  path: string,
  loaded: LoadedScenario,
  maxBytes: number,
): SolutionFile | InvalidSolution {
  let bytes: Uint8Array;
  try {
    const stats = statSync(path);
    // Reading a pipe or a device might never end.
    if (!stats.isFile()) return toUnreadableSolution(solutionMessages.notFile[loaded.lang]);
    if (stats.size > maxBytes) return toUnreadableSolution(solutionMessages.tooLarge(maxBytes)[loaded.lang]);
    bytes = readFileSync(path);
  } catch (error) {
    return toUnreadableSolution(fileErrorText(error));
  }
  return parseSolutionFile(bytes, loaded);
}
