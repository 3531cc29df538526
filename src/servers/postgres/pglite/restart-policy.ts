import { limits } from '../../../common/base/limits.ts';
import { mayChangeServer, maySetCustomSetting } from '../sql/setting-changes.ts';

/** Tracks the changes that a reset cannot undo: catalog bloat and settings that persist. */
export class RestartPolicy {
  #databaseCount = 0;
  #resetCount = 0;
  #hasPersistentSetting = false;

  get needsRestart(): boolean {
    return (
      this.#hasPersistentSetting ||
      this.#databaseCount >= limits.databasesPerThread ||
      this.#resetCount >= limits.resetsPerThread
    );
  }

  /** A definition runs in the first backend, which is never replaced and would keep a custom setting. */
  recordDefinition(text: string): void {
    this.#hasPersistentSetting ||= mayChangeServer(text) || maySetCustomSetting(text);
  }

  recordStatement(text: string): void {
    this.#hasPersistentSetting ||= mayChangeServer(text);
  }

  recordDatabase(): void {
    this.#databaseCount++;
  }

  recordReset(): void {
    this.#resetCount++;
  }
}
