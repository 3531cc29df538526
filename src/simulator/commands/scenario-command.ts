import type { Language } from '../../common/model/text.ts';
import type { EngineOptions, PostgresEngine } from '../../servers/engine.ts';
import { startEngine } from '../../terminal/engine.ts';
import { resolveLanguage } from '../../terminal/terminal.ts';
import { readScenario, type ScenarioFile } from '../load/scenario-files.ts';
import type { ForceFlag } from './files/named-output.ts';

export interface ScenarioFlags extends EngineOptions, ForceFlag {
  readonly lang?: string;
  readonly out?: string;
}

/** A command that runs one scenario: `run`, `compare` or `explore`. */
export interface ScenarioCommand<Flags extends ScenarioFlags> {
  readonly file: ScenarioFile;
  readonly flags: Flags;
  readonly lang: Language;
  readonly engine: Promise<PostgresEngine>;
}

/**
 * Reads the file, starts PostgreSQL and calls `run`. PostgreSQL takes longest, so import the rest of the command inside
 * `run`. Cleans up a server even if `run` fails.
 */
export async function withCommand<Flags extends ScenarioFlags>(
  target: string,
  flags: Flags,
  run: (command: ScenarioCommand<Flags>) => Promise<number>,
): Promise<number> {
  const lang = resolveLanguage(flags.lang, process.stdout, process.env);
  const file = readScenario(target);
  const engine = startEngine(flags);
  try {
    return await run({ file, flags, lang, engine });
  } finally {
    // PGlite needs no cleanup, and Ctrl-C must not wait for it to start.
    if (flags.postgres !== undefined) await engine.then((opened) => opened.close()).catch(() => {});
  }
}
