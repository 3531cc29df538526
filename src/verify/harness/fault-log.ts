// Finds the log lines that the service prints because of a fault.

import type { ServiceInstance } from '../launch/service-instance.ts';
import { selectProcessLines } from '../model/process-log.ts';

const maxLines = 3;
const errorPattern = /err|exception|fail|warn|panic|fatal|ошиб/i;
/** Matches an indented line such as a stack frame, with an optional process name prefix. */
const continuationLinePattern = /^(?:[^\s:]+: )?\s/;

/** Masks times, ids and amounts, so that lines that differ only in these compare equal. */
const normalizeLogLine = (line: string): string => line.replace(/[\w-]+/g, (word) => (/\d/.test(word) ? '#' : word));

export class FaultLog {
  #readCollectedLines: () => string[] = () => [];
  #hasRestarted = false;

  /** Starts collecting the instance's output. */
  begin(instance: ServiceInstance): void {
    this.#readCollectedLines = instance.followLog();
    this.#hasRestarted = false;
  }

  /** A restart logs different lines than the first startup, so from now on only error lines are reported. */
  onRestart(): void {
    this.#hasRestarted = true;
  }

  /** Stops collecting. The output of a restart that we initiate says nothing about the fault. */
  end(): void {
    const lines = this.#readCollectedLines();
    this.#readCollectedLines = () => lines;
  }

  /** Returns the first few collected lines that match no baseline line, preferring errors. */
  linesNotIn(baselineLines: readonly string[], limit = maxLines): string[] {
    return this.#selectNewLines(this.#readCollectedLines(), baselineLines).slice(0, limit);
  }

  /** Like {@link linesNotIn}, for one of several processes. */
  processLinesNotIn(baselineLines: readonly string[], process: string): string[] {
    const ownLines = selectProcessLines(this.#readCollectedLines(), process);
    return this.#selectNewLines(ownLines, baselineLines).slice(0, maxLines);
  }

  #selectNewLines(lines: readonly string[], baselineLines: readonly string[]): string[] {
    const seenLines = new Set(baselineLines.map(normalizeLogLine));
    const newLines: string[] = [];
    for (const line of lines) {
      const normalized = normalizeLogLine(line);
      if (continuationLinePattern.test(line) || seenLines.has(normalized)) continue;
      seenLines.add(normalized);
      newLines.push(line);
    }
    const errorLines = newLines.filter((line) => errorPattern.test(line));
    return errorLines.length > 0 || this.#hasRestarted ? errorLines : newLines;
  }
}
