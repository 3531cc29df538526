// What the service prints because of a fault.

import type { ServiceCopy } from '../launch/service-copy.js';

const mostLines = 3;
const complaint = /err|exception|fail|warn|panic|fatal|ошиб/i;
/** Such as a frame of a stack, behind the name of its process. */
const continuation = /^(?:[^\s:]+: )?\s/;

/** Times, ids and amounts do not make it another line. */
const shapeOf = (line: string): string => line.replace(/[\w-]+/g, (word) => (/\d/.test(word) ? '#' : word));

export class LogNews {
  #since: () => string[] = () => [];
  #hasStarted = false;

  /** Only what the copy prints from now on is news. */
  begin(copy: ServiceCopy): void {
    [this.#since, this.#hasStarted] = [copy.followLog(), false];
  }

  /** A later start prints other lines than the first, so only a complaint among them is news. */
  restarts(): void {
    this.#hasStarted = true;
  }

  /** Our own restart says nothing about the fault. */
  end(): void {
    const lines = this.#since();
    this.#since = () => lines;
  }

  /** The first lines that are like none of `usual`. */
  beside(usual: readonly string[]): string[] {
    const seen = new Set(usual.map(shapeOf));
    const news = this.#since().filter(
      (line) => !continuation.test(line) && !seen.has(shapeOf(line)) && seen.add(shapeOf(line)),
    );
    const complaints = news.filter((line) => complaint.test(line));
    return (complaints.length > 0 || this.#hasStarted ? complaints : news).slice(0, mostLines);
  }
}
