import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { UsageError } from '../app/errors.js';
import { words } from '../app/words.js';
import type { Counterexample } from '../explore/counterexample/counterexample.js';
import type { Language } from '../model/text.js';
import { visible } from '../report/text/visible.js';
import { wordings } from '../report/wording/wordings.js';
import { fileOutput } from './output.js';

/** Writes down what a user has made by hand. */
export class SavedScenarios {
  /** The files that it has written, which it may write again. */
  readonly #paths = new Set<string>();

  constructor(readonly lang: Language) {}

  /** Returns the message for the user; a file that was there before is not overwritten. */
  async save(name: string, made: Counterexample | null): Promise<string> {
    const { notSaved, isTaken } = words().stepping;
    if (!made) return notSaved;
    const path = resolve(name);
    if (existsSync(path) && !this.#paths.has(path)) return isTaken(visible(name));
    try {
      const output = fileOutput(name);
      output.put(made.text);
      await output.finish();
      this.#paths.add(path);
      return wordings[this.lang].exploration.saved(visible(name));
    } catch (error) {
      if (error instanceof UsageError) return error.message;
      throw error;
    }
  }
}
