import { limits } from '../../common/base/limits.ts';

interface AttemptCounts {
  attempts: number;
  /** Serialization failures are counted separately, because a retry after one is ordinary. */
  conflicts: number;
}

/** Counts a consumer's failed attempts at each record. The records of different partitions may fail in turn. */
export class FailedAttempts {
  readonly #counts = new Map<string, AttemptCounts>();

  get fingerprint(): unknown {
    return [...this.#counts.keys()].sort().map((record) => [record, this.#counts.get(record)]);
  }

  /** Whether more attempts would show a search nothing new. */
  get isExhausted(): boolean {
    const { failedAttempts, serializationFailures } = limits.explore;
    return this.#hasRecord(
      ({ attempts, conflicts }) => attempts >= failedAttempts || conflicts >= serializationFailures,
    );
  }

  /** Whether a record has failed so often that a `run` step gives up. */
  get isStuck(): boolean {
    return this.#hasRecord(({ attempts, conflicts }) => attempts + conflicts >= limits.attemptsPerRecord);
  }

  has(record: string): boolean {
    return this.#counts.has(record);
  }

  /** A fault shows nothing about the code, so the counting starts again. */
  add(record: string, cause: 'fault' | 'conflict' | 'error'): void {
    if (cause === 'fault') this.clear();
    const counts = this.#counts.get(record) ?? { attempts: 0, conflicts: 0 };
    this.#counts.set(record, {
      attempts: counts.attempts + Number(cause === 'error'),
      conflicts: counts.conflicts + Number(cause === 'conflict'),
    });
  }

  clear(): void {
    this.#counts.clear();
  }

  #hasRecord(matches: (counts: AttemptCounts) => boolean): boolean {
    return [...this.#counts.values()].some(matches);
  }
}
