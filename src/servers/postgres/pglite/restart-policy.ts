import { limits } from '../../../common/base/limits.js';
import { maySurviveReset } from '../sql/setting-changes.js';

/** Tracks the changes that a reset cannot undo: catalog bloat and settings that persist. */
export class RestartPolicy {
  #databases = 0;
  #resets = 0;
  #hasPersistentSetting = false;

  get needsRestart(): boolean {
    return (
      this.#hasPersistentSetting ||
      this.#databases >= limits.databasesPerThread ||
      this.#resets >= limits.resetsPerThread
    );
  }

  recordSql(text: string): void {
    this.#hasPersistentSetting ||= maySurviveReset(text);
  }

  recordDatabase(): void {
    this.#databases++;
  }

  recordReset(): void {
    this.#resets++;
  }
}
