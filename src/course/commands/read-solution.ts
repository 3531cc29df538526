import { readFileSync, statSync } from 'node:fs';
import { fileErrorText } from '../../common/messages/common-messages.ts';
import type { LoadedScenario } from '../../simulator/load/load.ts';
import {
  type InvalidSolution,
  parseSolutionFile,
  type SolutionFile,
  toUnreadableSolution,
} from '../challenge/solution-file.ts';
import { solutionMessages } from '../challenge/solution-texts.ts';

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
