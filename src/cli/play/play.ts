import { createInterface } from 'node:readline';
import type { Language } from '../../common/model/text.ts';
import type { EngineOptions, PostgresEngine } from '../../servers/engine.ts';
import { withoutScenarioTimeout } from '../../servers/postgres/limit-options.ts';
import { loadAndWarn } from '../../simulator/commands/load.ts';
import type { LoadedScenario } from '../../simulator/load/load.ts';
import { readScenario, type ScenarioFile } from '../../simulator/load/scenario-files.ts';
import { checkVariant } from '../../simulator/load/variants.ts';
import { startEngine } from '../../terminal/engine.ts';
import { exitCodes } from '../../terminal/exit-codes.ts';
import { LineInput } from '../../terminal/interactive/line-input.ts';
import { raiseSigint } from '../../terminal/interrupt.ts';
import { standardOutput } from '../../terminal/output.ts';
import { detectDisplay, resolveLanguage } from '../../terminal/terminal.ts';
import { programTemplate } from '../new/templates/program.ts';

export interface PlayFlags extends EngineOptions {
  readonly variant?: string;
  readonly lang?: string;
  readonly plain?: boolean;
}

/** Runs the steps that the user types, with the setup of the given or default scenario. Returns the exit code. */
export async function play(target: string | undefined, flags: PlayFlags): Promise<number> {
  const lang = resolveLanguage(flags.lang, process.stdout, process.env);
  const file = target === undefined ? defaultScenario(lang) : readScenario(target);
  const loaded = await loadAndWarn(file, lang);
  checkVariant(loaded.scenario, flags.variant);
  const engine = await startEngine(withoutScenarioTimeout(flags));
  try {
    return await runSandbox(loaded, engine, flags);
  } finally {
    await engine.close();
  }
}

async function runSandbox(
  { file, scenario, lang }: LoadedScenario,
  { server, description }: PostgresEngine,
  flags: PlayFlags,
): Promise<number> {
  const { Sandbox } = await import('./sandbox.ts');
  const output = standardOutput(process.stdout);
  const guestDatabase = scenario.databases.find(({ replica }) => replica === null)?.name;
  const base = {
    source: file.text,
    scenario,
    branch: scenario.branches[0]?.name ?? null,
    variant: flags.variant ?? null,
    processes: 1,
    asWritten: true,
    guest: guestDatabase,
    guestGroup: scenario.branches[0]?.groups[0]?.name,
  };
  const options = { target: file.target, variant: base.variant, lang, server: description };
  const textOptions = { ...detectDisplay(process.stdout, process.env, false), tables: 'changed' as const };
  const sandbox = new Sandbox(base, server, options, textOptions, output);
  await sandbox.welcome();
  const lines = openInput(sandbox.vocabulary, flags.plain === true);
  for (let line = await lines.next(); line !== null; line = await lines.next()) {
    if (!(await sandbox.handleLine(line))) break;
  }
  lines.close();
  await output.finish();
  return exitCodes.success;
}

/** A consumer with an inbox, and one unpublished event. */
function defaultScenario(lang: Language): ScenarioFile {
  return { target: 'sandbox', path: 'sandbox.yaml', name: 'sandbox', text: programTemplate('sandbox', lang) };
}

/** On a terminal, the input has history and completion unless `plain` is set. */
function openInput(vocabulary: readonly string[], plain: boolean): { next(): Promise<string | null>; close(): void } {
  const { stdin, stdout } = process;
  if (!stdin.isTTY || !stdout.isTTY || plain) return new LineInput(stdin);
  const completer = (line: string): [string[], string] => {
    const lastWord = /[\w.-]*$/.exec(line)?.[0] ?? '';
    return [vocabulary.filter((completion) => completion.startsWith(lastWord)), lastWord];
  };
  const readline = createInterface({ input: stdin, output: stdout, completer, historySize: 500, prompt: '> ' });
  // Several lines may be pasted at once.
  const lines = readline[Symbol.asyncIterator]();
  let isAtPrompt = false;
  // Ctrl-C interrupts a running step. At the prompt it clears the line, or quits if the line is empty.
  readline.on('SIGINT', () => {
    if (!isAtPrompt) raiseSigint();
    else if (readline.line === '') readline.close();
    else {
      // Move to the end of the line, and delete back to its start.
      readline.write(null, { ctrl: true, name: 'e' });
      readline.write(null, { ctrl: true, name: 'u' });
    }
  });
  return {
    next: async () => {
      // The last line of a paste may be unfinished, so the cursor must stay at its end.
      readline.prompt(true);
      isAtPrompt = true;
      const { done, value } = await lines.next();
      isAtPrompt = false;
      return done ? null : value;
    },
    close: () => readline.close(),
  };
}
