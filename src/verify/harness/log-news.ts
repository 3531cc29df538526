// Finds the log lines that the service prints because of a fault.

import type { ServiceCopy } from '../launch/service-copy.js';

const mostLines = 3;
const complaint = /err|exception|fail|warn|panic|fatal|ошиб/i;
/** Matches an indented line such as a stack frame, with an optional process name prefix. */
const continuation = /^(?:[^\s:]+: )?\s/;

/** Masks times, ids and amounts, so that lines that differ only in these compare equal. */
const shapeOf = (line: string): string => line.replace(/[\w-]+/g, (word) => (/\d/.test(word) ? '#' : word));

export class LogNews {
  #since: () => string[] = () => [];
  #hasStarted = false;

  /** Starts collecting the instance's output. */
  begin(copy: ServiceCopy): void {
    [this.#since, this.#hasStarted] = [copy.followLog(), false];
  }

  /** A restart logs different lines than the first startup, so from now on only error lines are reported. */
  restarts(): void {
    this.#hasStarted = true;
  }

  /** Stops collecting. The output of a restart that we initiate says nothing about the fault. */
  end(): void {
    const lines = this.#since();
    this.#since = () => lines;
  }

  /** Returns the first few collected lines that match no baseline line, preferring errors. */
  beside(usual: readonly string[]): string[] {
    const seen = new Set(usual.map(shapeOf));
    const news = this.#since().filter(
      (line) => !continuation.test(line) && !seen.has(shapeOf(line)) && seen.add(shapeOf(line)),
    );
    const complaints = news.filter((line) => complaint.test(line));
    return (complaints.length > 0 || this.#hasStarted ? complaints : news).slice(0, mostLines);
  }
}
