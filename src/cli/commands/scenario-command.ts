import type { EngineOptions, PostgresEngine } from '../../app/engine.js';
import { readScenario, type ScenarioFile } from '../../app/scenario-files.js';
import type { Language } from '../../model/text.js';
import { startEngine } from '../engine.js';
import { languageOf } from '../terminal/terminal.js';

export interface ScenarioFlags extends EngineOptions {
  readonly lang?: string;
  readonly out?: string;
}

/** A command that plays one scenario: `run`, `compare` or `explore`. */
export interface ScenarioCommand<Flags extends ScenarioFlags> {
  readonly file: ScenarioFile;
  readonly flags: Flags;
  readonly lang: Language;
  readonly engine: Promise<PostgresEngine>;
}

/** Reads the file and starts PostgreSQL, which takes longest. Call this before importing the rest of the command. */
export function startCommand<Flags extends ScenarioFlags>(target: string, flags: Flags): ScenarioCommand<Flags> {
  const lang = languageOf(flags.lang, process.stdout, process.env);
  const file = readScenario(target);
  return { file, flags, lang, engine: startEngine(flags) };
}
