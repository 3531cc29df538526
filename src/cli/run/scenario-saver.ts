import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { UsageError } from '../../common/model/errors.ts';
import type { Language } from '../../common/model/text.ts';
import { escapeControlChars } from '../../common/text/visible.ts';
import type { Counterexample } from '../../explore/counterexample/counterexample.ts';
import { exploreWordings } from '../../explore/messages/explore-wordings.ts';
import { simulatorMessages } from '../../simulator/messages/simulator-messages.ts';
import { fileOutput } from '../../terminal/output.ts';

/** Saves the steps of `play` or `run --step` as a scenario file. */
export class ScenarioSaver {
  readonly lang: Language;
  readonly #savedPaths = new Set<string>();

  constructor(lang: Language) {
    this.lang = lang;
  }

  /** Returns the message for the user. Overwrites only files that this instance saved earlier. */
  async save(name: string, scenario: Counterexample | null): Promise<string> {
    const { notSaved, fileExists } = simulatorMessages().stepping;
    if (!scenario) return notSaved;
    const path = resolve(name);
    if (existsSync(path) && !this.#savedPaths.has(path)) return fileExists(escapeControlChars(name));
    try {
      const output = fileOutput(name);
      output.write(scenario.text);
      await output.finish().finally(output.abandon);
      this.#savedPaths.add(path);
      return exploreWordings[this.lang].exploration.saved(escapeControlChars(name));
    } catch (error) {
      if (error instanceof UsageError) return error.message;
      throw error;
    }
  }
}
