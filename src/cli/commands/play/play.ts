import { createInterface } from 'node:readline';
import { type LimitOptions, withoutScenarioTimeout } from '../../../app/limits.js';
import { readScenario, type ScenarioFile } from '../../../app/scenario-files.js';
import { checkVariant } from '../../../app/variants.js';
import { words } from '../../../app/words.js';
import type { Language } from '../../../model/text.js';
import { startEngine } from '../../engine.js';
import { exitCodes } from '../../exit.js';
import { interruptByKey } from '../../interrupt.js';
import { standardOutput } from '../../output.js';
import { Lines } from '../../terminal/lines.js';
import { languageOf, surfaceOf } from '../../terminal/terminal.js';
import { loadAndWarn } from '../load.js';
import { program } from '../new/templates/program.js';

export interface PlayFlags extends LimitOptions {
  readonly variant?: string;
  readonly lang?: string;
  readonly plain?: boolean;
}

/** Lets somebody type steps, in the world of a scenario or in a small one of its own. Returns the exit code. */
export async function play(wanted: string | undefined, flags: PlayFlags): Promise<number> {
  const lang = languageOf(flags.lang, process.stdout, process.env);
  const file = wanted === undefined ? ownWorld(lang) : readScenario(wanted);
  const { scenario } = await loadAndWarn(file, lang);
  checkVariant(scenario, flags.variant);
  const { Sandbox } = await import('./sandbox.js');
  const { server } = await startEngine(withoutScenarioTimeout(flags));
  const output = standardOutput(process.stdout);
  const guest = scenario.databases.find(({ replica }) => replica === null)?.name;
  const world = {
    ...{ source: file.text, scenario, branch: scenario.branches[0]?.name ?? null, variant: flags.variant ?? null },
    ...{ processes: 1, asWritten: true, guest, guestGroup: scenario.branches[0]?.groups[0]?.name },
  };
  const options = { target: file.wanted, variant: world.variant, lang, server: null };
  const look = { ...surfaceOf(process.stdout, process.env, false), tables: 'changed' as const };
  const sandbox = new Sandbox(world, server, options, look, output);
  output.put(`${words().sandbox.welcome}\n`);
  const lines = linesOf(sandbox.vocabulary, flags.plain === true);
  for (let line = await lines.next(); line !== null; line = await lines.next()) {
    if (!(await sandbox.take(line))) break;
  }
  lines.close();
  await output.finish();
  return exitCodes.asAnnounced;
}

/** A consumer with an inbox, and an event that nobody has published yet. */
function ownWorld(lang: Language): ScenarioFile {
  return { wanted: 'sandbox', path: 'sandbox.yaml', name: 'sandbox', text: program('sandbox', lang) };
}

/** What is typed, with a history and completion where that is at a terminal. */
function linesOf(vocabulary: readonly string[], plain: boolean): { next(): Promise<string | null>; close(): void } {
  const { stdin, stdout } = process;
  if (!stdin.isTTY || !stdout.isTTY || plain) return new Lines(stdin);
  const completer = (line: string): [string[], string] => {
    const word = /[\w.-]*$/.exec(line)?.[0] ?? '';
    return [vocabulary.filter((each) => each.startsWith(word)), word];
  };
  const typed = createInterface({ input: stdin, output: stdout, completer, historySize: 500, prompt: '> ' });
  // Several lines may be pasted at once.
  const lines = typed[Symbol.asyncIterator]();
  let isAsking = false;
  // Ctrl-C ends a step that is being played, leaves a line that has been begun, and an empty one altogether.
  typed.on('SIGINT', () => {
    if (!isAsking) interruptByKey();
    else if (typed.line === '') typed.close();
    else {
      typed.write(null, { ctrl: true, name: 'e' });
      typed.write(null, { ctrl: true, name: 'u' });
    }
  });
  return {
    next: async () => {
      typed.prompt();
      isAsking = true;
      const { done, value } = await lines.next();
      isAsking = false;
      return done ? null : value;
    },
    close: () => typed.close(),
  };
}
