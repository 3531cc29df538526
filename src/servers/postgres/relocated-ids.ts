// PostgreSQL never assigns a transaction id twice, so statements get other ids when they run again after a restore.

/**
 * The first id of a scenario. No ordinary number is likely to be near it, so an id can be recognized by its value, even
 * after a cast. It starts a page of the commit log, and is below `autovacuum_freeze_max_age`.
 */
export const firstStableId = 5293 * 32_768;

/** Numbers this close to a scenario's first id count as ids. */
const idRange = 10_000;
const idPattern = /\b\d{9}\b/g;

/**
 * Translates between the server's transaction ids and stable ones, which repeat after a restore. They differ by a
 * constant, so their order and their gaps are those of the real ids.
 */
export class RelocatedIds {
  private readonly readNextRealId: () => number;
  #offset = 0;

  constructor(readNextRealId: () => number) {
    this.readNextRealId = readNextRealId;
    this.continueAt(firstStableId);
  }

  /** The stable id of the next transaction. */
  get next(): number {
    return this.readNextRealId() - this.#offset;
  }

  /** Gives the next transaction this stable id. Ids that the server has stored lose their meaning. */
  continueAt(stableId: number): void {
    this.#offset = this.readNextRealId() - stableId;
  }

  toStable(text: string): string {
    return shiftIds(text, firstStableId + this.#offset, -this.#offset);
  }

  toReal(text: string): string {
    return shiftIds(text, firstStableId, this.#offset);
  }
}

function shiftIds(text: string, firstId: number, distance: number): string {
  return text.replace(idPattern, (digits) => {
    const number = Number(digits);
    return Math.abs(number - firstId) < idRange ? String(number + distance) : digits;
  });
}
