import { limits } from '../../base/limits.js';
import { isIndelible } from '../sql/setting-words.js';

/** What a server has done that no reset takes back: catalogues that have grown, and settings that stay. */
export class Wear {
  #databases = 0;
  #resets = 0;
  #isIndelible = false;

  /** Whether the server has to be thrown away instead of being used again. */
  get isTooMuch(): boolean {
    return this.#isIndelible || this.#databases >= limits.databasesPerThread || this.#resets >= limits.resetsPerThread;
  }

  /** `text` is about to run. */
  runs(text: string): void {
    this.#isIndelible ||= isIndelible(text);
  }

  makesDatabase(): void {
    this.#databases++;
  }

  resets(): void {
    this.#resets++;
  }
}
