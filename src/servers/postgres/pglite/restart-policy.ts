import { limits } from '../../../common/base/limits.js';
import { mayChangeServer, maySetCustomSetting } from '../sql/setting-changes.js';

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

  /** A definition runs in the first backend, which is never replaced and would keep a custom setting. */
  recordDefinition(text: string): void {
    this.#hasPersistentSetting ||= mayChangeServer(text) || maySetCustomSetting(text);
  }

  recordStatement(text: string): void {
    this.#hasPersistentSetting ||= mayChangeServer(text);
  }

  recordDatabase(): void {
    this.#databases++;
  }

  recordReset(): void {
    this.#resets++;
  }
}
